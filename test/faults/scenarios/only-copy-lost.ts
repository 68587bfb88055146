/** Recoveries that need several commands, each of which `status` must name, and none of which may fail. */

import { downHosts } from "../../../dev/lab/down.js";
import { up as labUp } from "../../../dev/lab/hosts.js";
import type { StackReport } from "../../../src/operations/inspect/unfinished.js";
import { killDestroyAt } from "../../e2e/support/kill.js";
import { changeOrdererLogLevel } from "../edits.js";
import { changingResource, interruptProcess } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { withBackups } from "./backup-steps.js";

const statusOf = async ({ stack }: TestEnvironment): Promise<StackReport> =>
  JSON.parse((await stack.tryConsortium("status")).stdout);

/** Runs the first command that `status` recommends until it has none, and requires a network that commits. */
async function followStatus({ testEnv, findings }: ScenarioContext, title: string): Promise<string[]> {
  const { stack } = testEnv;
  const history: string[] = [];
  for (;;) {
    const { next = [] } = await statusOf(testEnv);
    const line = next.find((one) => !one.includes("backup create"))?.replace(/ --stack \S+$/, "");
    if (line === undefined) break;
    if (history.push(line) > 6) throw new Error(`the remedies form a loop: ${history.join("; ")}`);
    const args = line.split(" ").slice(2);
    await (line.startsWith("pulumi up") ? testEnv.up(...args) : stack.consortium(...args, "--yes"));
  }
  await stack.consortium("ledger", "verify", "--write", "--org", "Org5");
  findings.note(`${title}: ${history.join("; ").replaceAll("npx consortium ", "")}`);
  return history;
}

async function loseServer(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  const { lab, hosts, stack } = testEnv;
  const { logProgress } = findings;
  await stack.consortium("backup", "create", "--yes");
  await downHosts(lab, ["s2"], logProgress);
  await labUp(lab, { names: hosts, disk: undefined, promise: undefined, logProgress });
  const forget = ["recover", "server", "s2", "--accept=data-loss", "--yes"];
  const { next } = await stack.consortium<{ next: string[] }>(...forget);
  const history = await followStatus(stage, "the replaced server");
  findings.expectOutput(next.join(), `${history[0]} --stack`);
  findings.expectOutput(history.join(), "backup restore latest bar.org5.example.com");
}

/** A suspended update writes nothing, like one that waits for a node. */
async function suspendAndKillUpdate(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  await testEnv.configurePermanently(changeOrdererLogLevel);
  const child = stack.spawnPulumi(
    "up",
    "--yes",
    "--skip-preview",
    "--non-interactive",
    "--stack",
    stack.name,
  );
  const suspended = Promise.withResolvers<void>();
  const when = (line: string) => {
    if (changingResource(line)?.includes("Container") && child.kill("SIGSTOP")) suspended.resolve();
    return false;
  };
  const ended = interruptProcess(child, { when, delayMs: 0, how: "kill" }, stack.log);
  try {
    await Promise.race([suspended.promise, ended]);
    const { update, next } = await statusOf(testEnv);
    findings.expect(
      update?.state === "running" && next?.length === 0,
      `live: ${update?.state}; next: ${next}`,
    );
    const { stderr } = await stack.tryConsortium("recover", "update", "--yes");
    findings.expectOutput(stderr, `is running (process ${child.pid} `);
  } finally {
    if (child.exitCode === null) process.kill(-Number(child.pid), "SIGKILL");
    await ended;
  }
  findings.expectOutput((await followStatus(stage, "the killed update")).join(), "recover update");
}

async function killDestroy(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  await killDestroyAt(testEnv.stack, /Container \S*orderer\S* deleted/);
  findings.expect(!(await statusOf(testEnv)).healthy, "a network that pulumi up refuses is called healthy");
  findings.expectOutput((await followStatus(stage, "the killed destroy")).join(), "recover update");
}

export const onlyCopyLost: Scenario = {
  name: "only-copy-lost",
  title:
    "a server with an orderer and an organisation's only peer is replaced; an update is suspended and killed; a destroy is killed early",
  holds:
    "status names each command to health, none of them fails, and none releases the lock of a live update",
  starts: "nothing",
  testEnv: "small",
  async run(stage) {
    const { testEnv, findings } = stage;
    await testEnv.configurePermanently((config) => {
      config["consortium:fabric"].ordering.orderers.orderer1 = "s2";
    });
    await testEnv.up();
    await withBackups(stage, async () => {
      for (const fault of [loseServer, suspendAndKillUpdate, killDestroy]) await fault(stage);
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    });
  },
};
