import { injectFault } from "../../../dev/lab/faults/index.js";
import { inParallel } from "../../../src/runtime/in-parallel.js";
import { onHost } from "../../e2e/support/hosts.js";
import { GatewayPeer, peersOf } from "../../support/load/gateway-peer.js";
import { retryUntil } from "../../support/load/load.js";
import { longestGap } from "../../support/load/record.js";
import { type Edit, leaveUnrevoked, mychannelOf, organizationOf, redefineChaincode } from "../edits.js";
import type { InterruptedRun, InterruptOptions } from "../interrupt.js";
import { interruptCommand, interruptUp } from "../interrupt.js";
import { userOf } from "../random/invariants.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { withBackups } from "./backup-steps.js";

const bar = "bar.org5.example.com";
export const foo = "foo27.org5.example.com";
/** With the default of 20,000 blocks, the ledger has more than 2 GiB, and one copy at this rate takes 11 minutes. */
const valueBytes = 105_000;
const megabits = 26;

/** Commits values of one size. Each gets its own block. The keys repeat, so the state is smaller than the ledger. */
export async function fill(testEnv: TestEnvironment, count: number, bytes: number): Promise<void> {
  const operations = await testEnv.operations();
  const node = operations.organizations.flatMap(peersOf).find(({ name }) => name === bar);
  if (!node) throw new Error(`no ${bar}`);
  const peer = new GatewayPeer(node, userOf(operations, "Org5", "User1"));
  const commit = async (index: number) => {
    const endorsed = await peer.endorse("mychannel", "mycc", [
      "fill",
      `value-${bytes}-${index % 500}`,
      String(bytes),
    ]);
    await endorsed.submit();
    const code = await peer.commitStatus("mychannel", endorsed.getTransactionId());
    if (code !== 0) throw new Error(`value ${index} has the validation code ${code}`);
  };
  await inParallel(8, [...Array(count).keys()], (index) =>
    retryUntil(Date.now() + 120_000, () => commit(index)),
  ).finally(() => peer.close());
}

/** Kills a command at a line. @throws Error if it does not print one */
async function killAt(
  line: RegExp,
  command: (options: InterruptOptions) => Promise<InterruptedRun>,
): Promise<string> {
  const { at, text } = await command({ when: (one) => line.test(one), delayMs: 1000, how: "kill" });
  if (at === undefined) throw new Error(`not killed at ${line}:\n${text.slice(-3000)}`);
  return `killed at: ${at}`;
}

type Stage = Pick<ScenarioContext, "testEnv" | "findings">;
type Steps = Readonly<Record<string, () => Promise<unknown>>>;

const apply = (testEnv: TestEnvironment, edit: Edit) =>
  testEnv.configurePermanently(edit).then(() => testEnv.up());
const withOrderers =
  (orderers: Readonly<Record<string, string>>): Edit =>
  (config) => {
    config["consortium:fabric"].ordering.orderers = { ...orderers };
  };

function peerSteps({ testEnv, findings }: Stage): Steps {
  const { stack } = testEnv;
  const status = async () => (await stack.tryConsortium("status")).stdout;
  const restore = async (...options: string[]) => {
    await testEnv.loseDisk(foo);
    await stack.consortium("backup", "restore", "latest", foo, ...options, "--yes");
    const log = await onHost(
      "s3",
      `docker logs ${stack.name}-${foo} 2>&1 | grep -F -e 'Recommitting block [0]' -e 'Committed block [1]' || true`,
    );
    findings.expect(log === "", `${foo} started at block 0: ${log}`);
  };
  const listPeers = (...Org5: string[]) =>
    apply(testEnv, (config) => Object.assign(mychannelOf(config), { peers: { Org5 } }));
  return {
    backup: () => stack.consortium("backup", "create", "--yes"),
    "restore of a peer": restore,
    "peer from its sibling": () => restore("--from", bar),
    async "state rebuild"() {
      const rebuild = ["service", "restart", foo, "--rebuild-state", "--yes"];
      findings.note(
        await killAt(/is replaying its blocks/, (options) => interruptCommand(stack, options, ...rebuild)),
      );
      findings.expectOutput(await status(), '"alarm": "replaying"');
      await stack.consortium(...rebuild);
    },
    async "move of a peer"() {
      await onHost("s3", "mkdir -p /mnt/disk2");
      await apply(testEnv, (config) =>
        Object.assign(organizationOf(config, "Org5"), {
          peers: { bar: "s4", foo27: { server: "s3", dataDirectory: "/mnt/disk2" } },
        }),
      );
      await onHost("s3", "ls /mnt/disk2/*/ledgersData/chains/chains/mychannel /mnt/disk2/*/shards");
    },
    async "pause and unjoin"() {
      await listPeers("bar");
      const retained = async () => /retains \d+/.exec(await status())?.[0];
      const before = await retained();
      await fill(testEnv, 3, valueBytes);
      findings.expect(
        before !== undefined && before === (await retained()),
        `the paused peer, which ${before} blocks, receives more`,
      );
      await listPeers("bar", "foo27");
      await listPeers("bar");
      await stack.consortium("channel", "unjoin", "mychannel", foo, "--yes");
      findings.expect((await retained()) === undefined, "the ledger is retained after the unjoin");
      const { stderr } = await stack.tryConsortium(
        "backup",
        "restore",
        "latest",
        foo,
        "--from",
        bar,
        "--dry-run",
      );
      findings.expectOutput(stderr, `its backup has mychannel, which ${foo} must not get`);
    },
  };
}

function ordererSteps({ testEnv, findings }: Stage): Steps {
  const { stack } = testEnv;
  return {
    async "one orderer to three"() {
      // Both new orderers share this link.
      await injectFault(testEnv.lab, "slow-link", ["s1"], { rate: `${2 * megabits}mbit` });
      await apply(testEnv, withOrderers({ orderer0: "s1", orderer1: "s2", orderer2: "s3" }));
    },
    async "exchange of an orderer"() {
      await injectFault(testEnv.lab, "slow-link", ["s1", "s2", "s3"], { rate: `${megabits}mbit` });
      await testEnv.configurePermanently((config) => leaveUnrevoked(config, "orderer2.example.com"));
      await testEnv.configurePermanently(withOrderers({ orderer0: "s1", orderer1: "s2", orderer3: "s4" }));
      findings.note(
        await killAt(/orderer3\S+ height \d+ of \d+ \(/, (options) => interruptUp(stack, options)),
      );
      await stack.consortium("recover", "update", "--yes");
      await testEnv.up();
    },
    async "recover quorum"() {
      // Stopped first, so that the survivor has every committed block.
      await stack.consortium("service", "stop", "orderer1.example.com", "--yes");
      for (const name of ["orderer1", "orderer3"]) await testEnv.loseDisk(`${name}.example.com`);
      const recover = ["recover", "quorum", "--from", "orderer0.example.com", "--yes"];
      findings.note(
        await killAt(/through the backup repository/, (options) =>
          interruptCommand(stack, options, ...recover),
        ),
      );
      const { code, stderr } = await stack.tryConsortium(...recover);
      findings.expect(code === 0, stderr.slice(-2000));
      findings.expectOutput(stderr, "copying 0 MiB to orderer3");
    },
  };
}

/**
 * Runs the scenario.
 * @param measure called without load, at about 20 blocks and again with all of them
 * @returns the seconds that each step took
 */
export async function runLongLedger(
  stage: Stage,
  blocks = 20_000,
  measure = async () => {},
): Promise<Record<string, number>> {
  const { testEnv, findings } = stage;
  const durations: Record<string, number> = {};
  await apply(testEnv, (config) => {
    delete config["consortium:images"]?.registry;
    const { organizations, ordering } = config["consortium:fabric"];
    delete organizations.Org1;
    Object.assign(ordering, { orderers: { orderer0: "s1" }, batch: { preferredMaxBytes: "64KiB" } });
    mychannelOf(config).organizations = ["Org5"];
    redefineChaincode(config, { sequence: 1, policy: "OR('Org5MSP.peer')" });
  });
  await withBackups(stage, async () => {
    await fill(testEnv, 15, valueBytes);
    await measure();
    await fill(testEnv, blocks, valueBytes);
    await fill(testEnv, 1, 9_000_000);
    // A probe that reads the newest block would otherwise be measured on the largest.
    await fill(testEnv, 1, valueBytes);
    findings.note(`generated ${blocks} blocks, and one with a value of 9 MB`);
    await measure();
    for (const [name, step] of Object.entries({ ...peerSteps(stage), ...ordererSteps(stage) })) {
      const record = await underLoad("long-ledger", stage, async () => {
        const begun = Date.now();
        await step();
        durations[name] = Math.round((Date.now() - begun) / 1000);
      });
      const seconds = durations[name];
      if (seconds === undefined) throw new Error(`${name} failed`);
      findings.note(`${name}: ${seconds} s, longest gap ${Math.round(longestGap(record) / 1000)} s`);
    }
  });
  findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  const database = `${testEnv.stack.name}-couchdb-${foo}`;
  const exited = await onHost(
    "s3",
    `docker stop ${database} >/dev/null; docker wait ${database}; docker start ${database} >/dev/null`,
  );
  findings.expect(exited.trim() === "0", `CouchDB stops with exit status ${exited}`);
  return durations;
}

export const longLedger: Scenario = {
  name: "long-ledger",
  title:
    "on a ledger of 20,000 blocks (--steps) with CouchDB, a peer is restored, rebuilt, moved and taken off the channel; over slow links, orderers are added, exchanged and recovered",
  holds:
    "no transaction is lost; a restored peer replays nothing; a paused peer receives no block; a value of 9 MB commits",
  starts: "nothing",
  testEnv: "couchdb",
  async run(stage) {
    await runLongLedger(stage, stage.steps);
  },
};
