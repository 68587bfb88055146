import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { quote } from "../../../src/runtime/ssh/quote.js";
import { storedPaths } from "../../../src/runtime/stored-names.js";
import { onHost, onHosts } from "../../e2e/support/hosts.js";
import { balances } from "../../e2e/support/stack.js";
import { interruptCommand } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { underLoad } from "../under-load.js";
import { docker, withMonitoring } from "./monitoring-steps.js";

/** Longer than a lease without a renewal, and than the 100 s after which an unreachable server notifies. */
const jumpHostBootSeconds = 160;
const bootSeconds = 20;
/** `ledger-behind` takes the longest to fire: 3 minutes. */
const lateAlertSeconds = 200;

/** Restarts sshd and Docker, fails once on one server, and reboots s2 by itself. */
const command = [
  "echo $(hostname) $(id -un) >>/root/patched",
  'kill "$(cat /run/sshd.pid)" "$(cat /run/docker.pid)"',
  'if rm /root/broken 2>/dev/null; then echo "no mirror" >&2; exit 100; fi',
  '[ "$(hostname)" != s2 ] || reboot',
].join("; ");

interface Report {
  readonly order: readonly string[];
  readonly skipped: readonly string[];
  readonly finished: readonly string[];
  readonly failed?: string;
}

async function patchAll({ testEnv: { stack, hosts }, findings }: ScenarioContext): Promise<void> {
  const args = ["network", "patch", "--run", command, "--reboot", "--yes"];
  const bootIds = () => onHosts("cat /proc/sys/kernel/random/boot_id", hosts);
  const before = await bootIds();
  for (const host of hosts)
    await onHost(host, `echo ${host === "s1" ? jumpHostBootSeconds : bootSeconds} >/etc/lab-boot-seconds`);
  const [first = "", second = "", third = ""] = (await stack.consortium<Report>(...args, "--dry-run")).order;
  await onHost(second, "touch /root/broken");

  const begun = Date.now();
  const { code, stdout, stderr } = await stack.tryConsortium(...args);
  const { finished, failed = "" } = JSON.parse(stdout) as Report;
  findings.expect(
    code === 1 && String(finished) === first && failed.endsWith("100\nIts services run again"),
    `the patch did not stop at ${second}: it finished ${finished}; ${failed}`,
  );
  findings.expect(stderr.includes(`${second} | no mirror`), "the command's output was not shown");
  const { next } = JSON.parse((await stack.tryConsortium("status")).stdout);
  findings.expect(/^npx consortium network patch /.test(next[0]), `status recommends ${next}`);

  const resumed = await stack.consortium<Report>(...args);
  findings.expect(
    String(resumed.skipped) === first && String(resumed.finished) === `${second},${third}`,
    `the second run skipped ${resumed.skipped} and finished ${resumed.finished}`,
  );
  findings.note(`patched ${first}, ${second} and ${third} in ${Math.round((Date.now() - begun) / 1000)} s`);
  const [after, runs] = await Promise.all([bootIds(), onHosts("cat /root/patched", hosts)]);
  for (const host of hosts) {
    findings.expect(after[host] !== before[host], `${host} was not rebooted`);
    const expected = `${host} root\n`.repeat(host === second ? 2 : 1);
    findings.expect(runs[host]?.trim() === expected.trim(), `the command's runs on ${host}: ${runs[host]}`);
  }
}

export const patched: Scenario = {
  name: "patched",
  title:
    "`patch` restarts sshd and Docker and reboots all servers, among them the jump host, the registry's and the monitoring server; its command fails once",
  holds:
    "nothing is lost; no alert fires, also not later; no finished server is repeated; a later fault notifies",
  starts: "nothing",
  testEnv: "patched",
  run: (stage) =>
    withMonitoring(stage, "s3", async (webhook) => {
      const { testEnv } = stage;
      await underLoad("patched", stage, () =>
        webhook.expectQuiet(`the patch and the next ${lateAlertSeconds} s`, async () => {
          await patchAll(stage);
          await sleep(lateAlertSeconds * 1000);
        }),
      );
      await testEnv.stack.consortium("status");
      const orderer = "orderer0.example.com";
      await webhook.provoke(() => docker(testEnv, "kill", orderer), `unhealthy ${orderer}`);
      stage.findings.note(`a later fault notified: unhealthy ${orderer}`);
      await docker(testEnv, "start", orderer);
    }),
};

/** The refusal sees only the command's own text. The script waits for a file, so that the patch can be killed first. */
const cleanup = `#!/bin/sh
echo waiting
until [ -e /root/continue ]; do sleep 1; done
kill "$(cat /run/docker.pid)"
sleep 5
until docker info >/dev/null 2>&1; do sleep 1; done
docker system prune --all --force
docker volume prune --all --force || docker volume prune --force
`;

export const patchPruned: Scenario = {
  name: "patch-pruned",
  title:
    "`network patch` is killed during its command, a script that restarts Docker and prunes containers and volumes",
  holds:
    "the patch cannot be given up until the command has ended; no volume is deleted; the command that `status` names brings the nodes back with their data",
  starts: "network",
  testEnv: "small",
  async run({ testEnv, findings }) {
    const { stack } = testEnv;
    const volumes = () =>
      onHost("s2", `docker volume ls --quiet --filter label=consortium.stack=${stack.name}`);
    const expectOutput = async (args: readonly string[], words: string) =>
      findings.expectOutput((await stack.tryConsortium(...args)).stdout, words);
    const before = await volumes();
    const written = await balances(stack, "write");
    await onHost("s2", `printf %s ${quote(cleanup)} >/root/cleanup && chmod +x /root/cleanup`);
    const patch = ["network", "patch", "s2", "--run", "/root/cleanup", "--yes"];
    const abandon = ["network", "patch", "--abandon", "--yes"];
    const when = (line: string) => line.includes("s2 | waiting");
    const killed = await interruptCommand(stack, { when, delayMs: 0, how: "kill group" }, ...patch);
    if (killed.at === undefined) throw new Error(`the patch was not killed\n${killed.text}`);
    await expectOutput(abandon, "is still running");

    await onHost("s2", "touch /root/continue");
    await onHost("s2", `flock ${storedPaths(stack.name).jobs}/lock true`);
    findings.expect(before !== "" && (await volumes()) === before, "a volume was deleted");
    await expectOutput(patch, "has no container on s2");
    await expectOutput(["status"], "pulumi up --refresh");
    await testEnv.up("--refresh");
    await stack.consortium(...abandon);
    findings.expect(isDeepStrictEqual(await balances(stack), written), "the balances have changed");
    const left = await onHost("s2", "docker ps --all --quiet --filter name=-held");
    findings.expect(left === "", `containers remain: ${left}`);
  },
};
