import { once } from "node:events";
import { ledgerVolumes } from "../../../src/actions/fabric/ledger/ledger-volumes.js";
import { withVolumes } from "../../../src/runtime/volume.js";
import { hasFabric } from "../../../src/topology/fabric/plan/types.js";
import { onHost } from "../../e2e/support/hosts.js";
import { applyChange } from "../changes.js";
import { leaveUnrevoked, redefineChaincode } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import { fetchBlockHashes, findOrdererLeader } from "../orderers.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import type { TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";

const orderers = ["orderer0.example.com", "orderer1.example.com", "orderer2.example.com"] as const;
const peer = "peer0.org1.example.com";
const backUp = "rm -rf .backup; mkdir .backup; cp -a * .backup";
const restore = "rm -rf *; cp -a .backup/* .";
const wouldFork = "would fork the chain";

function runInVolumes(testEnv: TestEnvironment, nodes: readonly string[], script: string): Promise<void> {
  return testEnv.withContext(({ plan, connections }) =>
    withVolumes(connections, "write", async (open) => {
      if (!hasFabric(plan)) throw new Error("no Fabric network");
      const all = ledgerVolumes(plan);
      const chosen = [...all.orderers, ...all.peers].filter(({ name }) => nodes.includes(name));
      await Promise.all(chosen.map(async (volume) => (await open(volume))?.(script)));
    }),
  );
}

/** Runs a command that must fail with `words` in its output. @returns the output */
export async function expectFailure(
  { testEnv, findings }: ScenarioContext,
  command: string,
  words: string,
): Promise<string> {
  const [program, ...args] = command.split(" ");
  const { code, stdout, stderr } = await (program === "pulumi"
    ? testEnv.stack.pulumi(
        ...args,
        "--yes",
        "--skip-preview",
        "--suppress-outputs",
        "--stack",
        testEnv.stack.name,
      )
    : testEnv.stack.tryConsortium(...command.split(" ")));
  const output = stdout + stderr;
  if (code === 0 || !output.includes(words))
    throw new Error(`${command}: exit status ${code}, expected "${words}"\n${output.slice(-2500)}`);
  findings.logProgress(`${command}: ${words}`);
  return output;
}

/** Returns the arguments of the command that an error recommends. */
function recommended(output: string, command: string): string[] {
  const [, line] = new RegExp(`npx consortium (${command}[\\w .-]*)`).exec(output) ?? [];
  if (!line) throw new Error(`${command} is not recommended in: ${output.slice(-2500)}`);
  return line.trim().split(" ");
}

async function expectOneChain({ testEnv, findings }: ScenarioContext): Promise<void> {
  const chains = [...(await fetchBlockHashes(testEnv, "mychannel")).values()];
  const shared = Math.min(...chains.map(({ length }) => length));
  findings.expect(
    new Set(chains.map((chain) => chain[shared - 1])).size === 1,
    "the orderers' blocks differ",
  );
  await testEnv.stack.consortium("status");
}

const membershipChanged: Episode = {
  title: "an orderer is replaced, which changes the Raft membership, and Raft takes snapshots",
  interrupts: true,
  async run(stage, load) {
    await expectFailure(stage, `recover quorum --from ${orderers[0]} --yes`, "have a quorum");
    await stage.testEnv.stack.consortium("recover", "node", orderers[1], "--with-data", "--yes");
    await load.waitForCommits(24, 120);
    await runInVolumes(stage.testEnv, orderers, "ls etcdraft/snapshot/mychannel/*.snap");
  },
};

const laggingSurvivor: Episode = {
  title: "recovery from a lagging orderer is refused; that orderer starts with the others and catches up",
  interrupts: true,
  async run(stage, load) {
    const { stack } = stage.testEnv;
    await stack.consortium("service", "stop", orderers[2], "--yes");
    await load.waitForCommits(8, 120);
    await stack.consortium("service", "stop", "role:orderer", "--accept=outage", "--yes");
    await expectFailure(stage, `recover quorum --from ${orderers[2]} --yes`, `${peer} has blocks`);
    await stack.consortium("service", "start");
  },
};

/** @param lose destroys an orderer and its volume */
export const disksLost = (
  lose: (testEnv: TestEnvironment, orderer: string) => Promise<unknown>,
): Episode => ({
  title:
    "two of three orderers lose their disks; recover quorum is killed while copying data and is then run again",
  interrupts: true,
  async run(stage) {
    const { testEnv, findings } = stage;
    // Only the leader is sure to have every committed block.
    const survivor = await findOrdererLeader(testEnv);
    await Promise.all(orderers.filter((name) => name !== survivor).map((name) => lose(testEnv, name)));
    const command = ["recover", "quorum", "--from", survivor, "--yes"];
    if (testEnv.hosts.length > 0)
      await expectFailure(stage, "pulumi up --refresh", command.slice(0, 4).join(" "));
    const child = testEnv.stack.spawnConsortium(...command);
    let output = "";
    child.stderr.on("data", (chunk) => {
      output += chunk;
      if (output.match(/^copying/gm)?.length === 2 && child.pid) process.kill(-child.pid, "SIGKILL");
    });
    const [, signal] = await once(child, "exit");
    if (signal !== "SIGKILL") throw new Error(`recover quorum exited before the second copy:\n${output}`);
    await expectFailure(stage, `service start ${survivor}`, "recover quorum is not finished");
    const begun = Date.now();
    await testEnv.stack.consortium(...command);
    findings.note(`recover quorum took ${Math.round((Date.now() - begun) / 1000)} s`);
  },
});

/** Restores two orderers' volumes from older backups. */
export const majorityRestored: Episode = {
  title: "two orderers are restored from backups: no command starts them, and recover quorum rebuilds them",
  interrupts: true,
  async run(stage, load) {
    const { testEnv } = stage;
    const stop = (...names: string[]) =>
      testEnv.stack.consortium("service", "stop", ...names, "--accept=outage", "--yes");
    await stop("role:orderer");
    await runInVolumes(testEnv, orderers, backUp);
    await testEnv.stack.consortium("service", "start");
    await load.waitForCommits(8, 180);
    const survivor = await findOrdererLeader(testEnv);
    const restored = orderers.filter((name) => name !== survivor);
    await stop(...restored);
    await runInVolumes(testEnv, restored, restore);
    await expectFailure(stage, `service restart ${restored[0]} --yes`, wouldFork);
    // On a cluster, `up` does not start a stopped StatefulSet.
    if (testEnv.hosts.length > 0) await expectFailure(stage, "pulumi up --refresh", wouldFork);
    const refusal = await expectFailure(stage, "service start", wouldFork);
    await testEnv.stack.consortium(...recommended(refusal, "recover quorum"), "--yes");
    await load.waitForCommits(8, 180);
    await expectOneChain(stage);
  },
};

/** The loss of a Raft majority on servers. */
export const raftQuorumLost: Scenario = episodeScenario(
  {
    name: "raft-quorum-lost",
    title: "a majority of the Raft orderers lose their disks, or are restored from backups, under load",
    holds:
      "no command forks the chain; recover quorum refuses a lagging survivor, resumes after a kill, and loses nothing",
    testEnv: "onePeer",
  },
  [
    membershipChanged,
    laggingSurvivor,
    disksLost((testEnv, name) => testEnv.loseDisk(name)),
    majorityRestored,
  ],
);

/** These restores deliberately lose blocks, so the load does not run during a restore. */
export const raftRestored: Scenario = {
  name: "raft-restored",
  title: "all volumes are restored from a backup; then only the orderers are restored and started manually",
  holds:
    "wake fails immediately, but wake --accept lower-heights proceeds; status reports the fork; the only peer can be replaced",
  starts: "network",
  testEnv: "onePeer",
  async run(stage) {
    const { testEnv } = stage;
    const { stack } = testEnv;
    await stack.consortium("network", "hibernate", "--yes");
    await runInVolumes(testEnv, [...orderers, peer], backUp);
    await stack.consortium("network", "wake");
    await stack.consortium("ledger", "verify", "--write", "--org", "Org1");
    await stack.consortium("network", "hibernate", "--yes");
    await runInVolumes(testEnv, orderers, restore);
    await expectFailure(stage, "network wake", wouldFork);
    await runInVolumes(testEnv, [peer], restore);
    await stack.consortium(
      ...recommended(
        await expectFailure(stage, "network wake", "older than"),
        "network wake --accept lower-heights",
      ),
    );
    await stack.consortium("ledger", "verify", "--write", "--org", "Org1");

    await stack.consortium("service", "stop", "role:orderer", "--accept=outage", "--yes");
    await runInVolumes(testEnv, orderers, restore);
    for (const name of orderers) {
      const { server, container } = await testEnv.service(name);
      await onHost(server, `docker start ${container}`);
    }
    await expectFailure(stage, "status", '"alarm": "ledger-fork"');
    await stack.consortium("recover", "node", peer, "--with-data", "--accept=data-loss", "--yes");
    await underLoad("raft-restored", stage, () => expectOneChain(stage));

    await stack.consortium("service", "stop", "role:orderer", "role:peer", "--accept=outage", "--yes");
    await runInVolumes(testEnv, orderers, restore);
    await expectFailure(stage, "service start", "A peer is ahead");
    await testEnv.loseDisk(peer);
    await stack.consortium("service", "start", "role:orderer");
    await stack.consortium("recover", "node", peer, "--yes");
    // The organisation's chaincode approval was private data on the lost peer. A new sequence is approved from scratch.
    await testEnv.configurePermanently((config) => redefineChaincode(config, {}));
    await testEnv.up();
    await expectOneChain(stage);
  },
};

/** Adds an orderer after others have lost their disks, and runs the command that the failed update recommends. */
const addedAfterLoss = (id: number, server: string, lostDisks: number, command: string): Episode =>
  applyChange(
    {
      title: `orderer${id} is a consenter after ${command} and pulumi up`,
      interrupts: true,
      edit(config) {
        config["consortium:fabric"].ordering.orderers[`orderer${id}`] = {
          server,
          port: 7050 + 100 * id,
        };
      },
      shows: ({ ordering }) => ordering.consenters.length === id + 1,
    },
    async (stage) => {
      const { testEnv } = stage;
      const leader = await findOrdererLeader(testEnv);
      const lost = orderers.filter((name) => name !== leader).slice(0, lostDisks);
      await Promise.all(lost.map((name) => testEnv.loseDisk(name)));
      const output = await expectFailure(stage, "pulumi up", "have lost their data");
      await testEnv.stack.consortium(...recommended(output, command), "--accept=pending-changes", "--yes");
      await expectOneChain(stage);
    },
  );

const lostDuringCrashLoop: Episode = {
  title:
    "a disk is lost while a new orderer is in a crash loop, and is rebuilt after the addition is reverted",
  interrupts: true,
  async run(stage) {
    const { testEnv, findings } = stage;
    await testEnv.configure((config) => {
      config["consortium:fabric"].ordering.orderers.orderer9 = { server: "s4", port: 7950 };
      Object.assign(config, {
        "consortium:overrides": { "orderer9.example.com": { env: { GOMEMLIMIT: "invalid" } } },
      });
    });
    await expectFailure(stage, "pulumi up", "malformed GOMEMLIMIT");
    await testEnv.loseDisk(orderers[2]);
    const output = await expectFailure(stage, "pulumi up --refresh", "have lost their data");
    const command = [...recommended(output, "recover node"), "--yes"];
    const refusal = await expectFailure(stage, command.join(" "), "First correct or remove it");
    findings.expect(!refusal.includes("cannot operate"), `the new orderer counts as down: ${refusal}`);
    await testEnv.configurePermanently((config) => leaveUnrevoked(config, "orderer9.example.com"));
    await testEnv.stack.consortium(...command, "--accept=pending-changes");
    await expectOneChain(stage);
  },
};

export const additionUnfinished: Scenario = episodeScenario(
  {
    name: "addition-unfinished",
    title:
      "updates that add an orderer fail: it is in a crash loop, one of three disks is lost, two of four are",
    holds:
      "the new orderer counts neither as down nor as a survivor; the recommended commands succeed; nothing is lost",
    testEnv: "raft",
  },
  [
    lostDuringCrashLoop,
    addedAfterLoss(3, "s4", 1, "recover node"),
    addedAfterLoss(4, "s1", 2, "recover quorum"),
  ],
);
