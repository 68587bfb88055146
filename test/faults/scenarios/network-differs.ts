/** The heights and the state look right, but the network differs from them. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { onHost } from "../../e2e/support/hosts.js";
import { retryUntil } from "../../support/load/load.js";
import { withMycc } from "../edits.js";
import { interruptUp } from "../interrupt.js";
import { heal } from "../random/overlap.js";
import { commandsOf } from "../random/overlap-scenarios.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { returnToSnapshot, startWithDocker, takeSnapshot } from "../snapshots.js";
import { fromBinary } from "../source.js";
import { artifactDirectory, summaryText } from "../test-environment.js";

const bar = "bar.org5.example.com";
const foo = "foo27.org5.example.com";
const asUser = ["--org=Org5", "--user=User1"];
const onServer = { server: "s2" };

/** A peer commits a block while the only peer with its private data is down. */
async function privateDataMissed({ testEnv, findings }: ScenarioContext): Promise<void> {
  const { stack } = testEnv;
  const docker = async (command: string, name: string) => {
    const { server, container } = await testEnv.service(name);
    await onHost(server, `docker ${command} ${container}`);
  };
  const transient = join(artifactDirectory, "transient.json");
  await writeFile(transient, JSON.stringify({ value: "secret" }));
  await docker("stop", foo);
  await stack.consortium(
    ...["chaincode", "invoke", "mycc", "private", "_implicit_org_Org5MSP", "key"],
    ...[...asUser, "--endorsers=Org5", `--peer=${bar}`, `--transient=${transient}`, "--yes"],
  );
  await docker("stop", bar);
  await docker("start", foo);
  const rebuild = ["recover", "node", bar, "--with-data", "--dry-run"];
  await retryUntil(Date.now() + 180_000, async () => {
    const { code, stdout, stderr } = await stack.tryConsortium(...rebuild);
    if (!stderr.includes(`checking the private data of ${foo}`) || stderr.includes("cannot be read"))
      throw new Error(`the private data of ${foo} was not read: ${stderr}`);
    findings.expect(code !== 0, "the rebuild of the only holder is not refused");
    findings.expectOutput(stdout, "last copy of private data collection _implicit_org_Org5MSP");
  });
  await stack.consortium("service", "start", "--yes");
  // Peers reconcile once a minute.
  await retryUntil(Date.now() + 180_000, () => stack.consortium(...rebuild));
  findings.note("the rebuild is refused until the other peer has reconciled the private data");
}

/** The first organisation has switched to a faulty build when the update is killed. */
async function releaseKilled({ testEnv, findings }: ScenarioContext): Promise<void> {
  const { stack } = testEnv;
  const check = { function: "query", args: ["nobody"] };
  await testEnv.configure(withMycc({ ...fromBinary("killed", onServer), check }));
  const when = (line: string) => line.includes(" switches to ");
  const { at = "" } = await interruptUp(stack, { when, delayMs: 600, how: "kill group" });
  const [first = "a killed switch"] = /\S+ switches to/.exec(at) ?? [];
  await stack.consortium("recover", "update", "--yes");
  const retried = await testEnv.pulumiError("up", "--skip-preview");
  const switches = new Set(retried.match(/\S+ switches to/g));
  findings.expect(String([...switches]) === first, `after "${first}", the retry reports ${[...switches]}`);
  findings.expectOutput(retried, "is approved again");
  await testEnv.configure();
  await testEnv.up();
}

/** First one orderer returns to a snapshot from before a release, and then all ledgers do. */
async function releaseReturned({ testEnv, findings }: ScenarioContext): Promise<void> {
  const nodes = (await testEnv.plan()).quorums.flatMap(({ members }) => members);
  const healBy = async (remedy: string) => {
    const commands = (await heal(commandsOf(testEnv))).join("; ");
    findings.note(commands);
    findings.expectOutput(commands, remedy);
  };
  await takeSnapshot(nodes);
  await testEnv.configurePermanently(withMycc({ ...fromBinary("later", onServer), version: "2.0" }));
  await testEnv.up();
  await returnToSnapshot(nodes);
  await startWithDocker(nodes);
  await healBy("mychannel-mycc-install");

  const { stack } = testEnv;
  const { raft } = JSON.parse((await stack.tryConsortium("status")).stdout);
  // Only the leader that saw a follower's acknowledgements makes it crash.
  const follower = nodes
    .filter(({ role, name }) => role === "orderer" && name !== raft.channels.mychannel.leader)
    .slice(0, 1);
  await takeSnapshot(follower);
  await stack.consortium("chaincode", "invoke", "mycc", "invoke", "A", "B", "1", ...asUser, "--yes");
  await returnToSnapshot(follower);
  await startWithDocker(follower);
  await retryUntil(Date.now() + 90_000, async () => {
    const { stdout } = await stack.tryConsortium("status");
    if (!stdout.includes("its Raft log has returned")) throw new Error(stdout.slice(-2000));
  });
  await healBy(`recover node ${follower[0]?.name} --with-data`);
}

export const networkDiffers: Scenario = {
  name: "network-differs",
  title:
    "a faulty release is killed and retried; a peer has the height but not the private data; all ledgers return to before a release, and then one orderer's does",
  holds:
    "no organisation keeps the faulty build; the only holder is not rebuilt; the recommended commands heal the network",
  starts: "network",
  testEnv: "drills",
  async run(stage) {
    await releaseKilled(stage);
    await privateDataMissed(stage);
    await releaseReturned(stage);
    stage.findings.rerun(summaryText((await stage.testEnv.up("--expect-no-changes")).text));
  },
};
