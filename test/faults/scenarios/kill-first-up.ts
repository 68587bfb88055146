import { setTimeout as pause } from "node:timers/promises";
import { onHosts } from "../../e2e/support/hosts.js";
import { balances } from "../../e2e/support/stack.js";
import { creatingResource, interruptUp } from "../interrupt.js";
import type { Findings } from "../result.js";
import type { Scenario } from "../scenario.js";
import type { Random } from "../seeded-random.js";
import { isServerResource, type TestEnvironment } from "../test-environment.js";

const kills = 20;
/** Number of initial deployments that the kills are spread over. The deployments use alternate kill points. */
const rounds = 2;
/** Maximum delay between the start of a resource operation and the kill, so that the kill lands mid-operation. */
const longestDelayMs = 2_500;
/** Delay between the kill and the repair, which simulates the operator's reaction time. */
const noticeMs = 1_000;

/**
 * Repeatedly kills, repairs and resumes an initial deployment. The server resources are divided into 20 equal ranges,
 * and one kill occurs at a random point in each range.
 */
export const killFirstUp: Scenario = {
  name: "kill-first-up",
  title: `pulumi is killed (\`kill -9\`) at ${kills} points of the initial deployment, and each kill is followed by \`npx consortium recover update --yes\` and a re-run`,
  holds: "every repair succeeds; the last run completes the network; no resource is duplicated or orphaned",
  starts: "nothing",
  testEnv: "kafka",
  async run({ testEnv, chance, findings }) {
    const rows: (readonly string[])[] = [];
    const lastRuns: string[] = [];
    for (let round = 0; round < rounds; round += 1) {
      await testEnv.reset();
      const total = await testEnv.countPendingChanges();
      for (const moment of killPoints(round, total, chance)) {
        const row = await killAt(testEnv, moment, total, Math.floor(chance() * longestDelayMs), findings);
        rows.push([String(rows.length + 1), String(round + 1), ...row]);
        findings.logProgress(row.join("; "));
      }
      const begun = Date.now();
      const { text } = await testEnv.up();
      const seconds = ((Date.now() - begun) / 1000).toFixed(0);
      lastRuns.push(`deployment ${round + 1}: the last run created the rest in ${seconds} s`);
      await verifyComplete(testEnv, text, findings);
    }
    findings.rerun(lastRuns.join("; "));
    findings.expect(rows.length === kills, `only ${rows.length} kills occurred`);
    findings.detail({
      title: "Kills",
      header: [
        "kill",
        "deployment",
        "resources started",
        "killed while creating",
        "pending",
        "removed",
        "repair, s",
      ],
      rows,
    });
  },
};

export const setUpKilled: Scenario = {
  name: "set-up-killed",
  title: "the initial deployment is killed while its channel has the short batch timeout of the set-up",
  holds: "status reports that timeout, and the next update applies the stack file's",
  starts: "nothing",
  testEnv: "small",
  async run({ testEnv, findings }) {
    const { stack } = testEnv;
    const when = (line: string) => creatingResource(line)?.includes("mychannel-mycc-approve") === true;
    await interruptUp(stack, { how: "kill", delayMs: 0, when });
    findings.expectOutput((await stack.tryConsortium("status")).stdout, "its batch timeout is 17ms");
    await stack.consortium("recover", "update", "--yes");
    await verifyComplete(testEnv, (await testEnv.up()).text, findings);
  },
};

/** A resumed update may print fewer resources than the first would have, and would then never reach a later point. */
const lastResources = 4;

/** Returns a round's kill points in ascending order. Each is the number of resources started before the kill. */
export function killPoints(round: number, total: number, chance: Random): number[] {
  return Array.from({ length: kills }, (_, index) => index)
    .filter((index) => index % rounds === round)
    .map((index) => Math.max(1, Math.floor(((total - lastResources) * (index + chance())) / kills)));
}

/** Kills the update once `moment` server resources have been started in total, then runs `recover update`. */
async function killAt(
  testEnv: TestEnvironment,
  moment: number,
  total: number,
  delayMs: number,
  findings: Findings,
): Promise<readonly string[]> {
  const before = await countCreatedResources(testEnv);
  // Use a set, because a waiting gate prints its progress line repeatedly.
  const begun = new Set<string>();
  const run = await interruptUp(
    testEnv.stack,
    {
      how: "kill",
      delayMs,
      when: (line) => {
        const resource = creatingResource(line);
        if (resource !== undefined) begun.add(resource);
        return resource !== undefined && before + begun.size >= moment;
      },
    },
    ...["--parallel", "16"],
  );
  if (run.at === undefined)
    findings.problem(
      `an update exited before it could be killed, exit status ${run.code}: ${run.text.slice(-800)}`,
    );
  await pause(noticeMs);
  const pending = ((await testEnv.state()).deployment?.pending_operations ?? []).map(({ resource }) =>
    resource.urn.slice(resource.urn.lastIndexOf("::") + 2),
  );
  const repairBegun = Date.now();
  const { code, stdout, stderr } = await testEnv.stack.tryConsortium("recover", "update", "--yes");
  const repairSeconds = (Date.now() - repairBegun) / 1000;
  findings.expect(code === 0, `repair: exit status ${code}: ${stderr.slice(-800)}`);
  const removed =
    code === 0 ? (JSON.parse(stdout) as { removed: { name: string }[] }).removed.map(({ name }) => name) : [];
  return [
    `${before + begun.size} of ${total}`,
    run.at === undefined ? "-" : `${creatingResource(run.at)}, +${(delayMs / 1000).toFixed(1)} s`,
    pending.join(", ") || "-",
    removed.join(", ") || "-",
    repairSeconds.toFixed(0),
  ];
}

/** Checks that the network matches its plan without duplicates, and that the next update has no changes. */
async function verifyComplete(testEnv: TestEnvironment, text: string, findings: Findings): Promise<void> {
  findings.expect(!/errored|error:/.test(text), "the last run reported an error");
  const plan = await testEnv.plan();
  const everywhere = async (script: string) =>
    Object.values(await onHosts(script, testEnv.hosts)).flatMap((reported) =>
      reported.split("\n").filter((line) => line !== ""),
    );
  const containers = await everywhere("docker ps -a --format '{{.Names}}'");
  // Anonymous volumes come from the images' VOLUME instructions and belong to their containers.
  const volumes = await everywhere("docker volume ls -q | grep -vxE '[0-9a-f]{64}' || true");
  const left = await everywhere("docker volume ls -q --filter dangling=true");
  findings.expect(left.length === 0, `dangling volumes: ${left.join(", ")}`);
  const same = (found: readonly string[], planned: readonly string[], what: string) => {
    const extra = found.filter((name) => !planned.includes(name));
    const missing = planned.filter((name) => !found.includes(name));
    findings.expect(extra.length === 0, `unplanned ${what}: ${extra.join(", ")}`);
    findings.expect(missing.length === 0, `missing ${what}: ${missing.join(", ")}`);
    findings.expect(found.length === planned.length, `${found.length} ${what}, expected ${planned.length}`);
  };
  same(
    containers,
    plan.services.map(({ container }) => container),
    "containers",
  );
  same(
    volumes,
    plan.services.flatMap((service) => service.volumes.map(({ name }) => name)),
    "volumes",
  );
  await testEnv.waitUntilHealthy();
  const readings = await balances(testEnv.stack);
  for (const { peer, A } of readings) findings.expect(A === 10, `${peer} returns ${A}`);
  findings.note(
    `${containers.length} containers and ${volumes.length} volumes, as planned; A=10 at ${readings.length} peers; height ${readings[0]?.height}`,
  );
  await testEnv.up("--expect-no-changes");
  const drift = await testEnv.stack.tryConsortium("drift");
  findings.expect(drift.code === 0, `drift: ${drift.stdout}${drift.stderr}`);
  findings.note("the next update had no changes, and the channel has the stack file's settings");
}

async function countCreatedResources(testEnv: TestEnvironment): Promise<number> {
  return ((await testEnv.state()).deployment?.resources ?? []).filter(({ type }) => isServerResource(type))
    .length;
}
