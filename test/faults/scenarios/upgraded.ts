/** The irreversible procedures of Fabric: upgrades of the minor version, and the migration from Raft to BFT. */
import { buildFabricImageSet } from "../../../dev/lab/images/build.js";
import { fabricPeer } from "../../../dev/lab/images/fabric-peer/image.js";
import { orderingAfter } from "../../../src/topology/fabric/changes/migration/stack-file.js";
import type { MinorVersion } from "../../../src/topology/fabric/plan/versions.js";
import { documented } from "../../support/guides.js";
import { retryUntil } from "../../support/load/load.js";
import { applyChange } from "../changes.js";
import { importOnAllNodes } from "../cluster.js";
import { leaveUnrevoked, organizationOf } from "../edits.js";
import { type Episode, episodeScenario, runEpisodes } from "../episodes.js";
import { interruptUp } from "../interrupt.js";
import { fetchChannelConfigs } from "../orderers.js";
import { fabricArchives, useFabric, withoutMsp } from "../releases.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { underLoad } from "../under-load.js";
import { backUpAndRestore } from "./backup.js";
import { preservingBlocks } from "./migrated.js";
import { upUnprotecting } from "./reverted.js";
import { expectAccess, steal } from "./revoked.js";

/** Checks the version of the program in each node, and the capabilities on each orderer. */
async function expectVersion(
  { testEnv, findings }: ScenarioContext,
  version: MinorVersion,
  capabilities: string,
) {
  for (const { name, role } of (await testEnv.plan()).services) {
    if (role !== "orderer" && role !== "peer") continue;
    const { stdout } = await testEnv.stack.consortiumRaw(
      ...["service", "exec", name, ...testEnv.stack.stackOptions, "--", role, "version"],
    );
    findings.expectOutput(stdout, `Version: ${version}.`);
  }
  for (const [orderer, config] of await fetchChannelConfigs(testEnv, "mychannel")) {
    const found = [...config.capabilities.channel, ...config.capabilities.application].join();
    findings.expect(found === capabilities, `${orderer} has the capabilities ${found}`);
  }
}

/** Selects a version, and gives the nodes of a cluster its images. */
async function selectVersion({ testEnv }: ScenarioContext, version: MinorVersion) {
  if (testEnv.onCluster)
    for (const image of ["fabric-orderer", "fabric-peer"])
      await importOnAllNodes(fabricArchives[version], image);
  await testEnv.configurePermanently(useFabric(version));
}

const failedUpgrade: Episode = {
  title: "the upgrade to 2.5 fails at the first peer, whose image does not start; a return to 2.4 is refused",
  interrupts: true,
  async run(stage) {
    const { testEnv, findings } = stage;
    const broken = withoutMsp(fabricPeer, "CORE_PEER_MSPCONFIGPATH");
    const archives = await buildFabricImageSet(
      `broken-peer-${testEnv.lab.name}`,
      [broken],
      findings.logProgress,
    );
    if (testEnv.onCluster) await importOnAllNodes(archives, broken.name);
    await testEnv.configure(useFabric("2.5", archives));
    findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), "/nowhere");
    for (const [orderer, { capabilities }] of await fetchChannelConfigs(testEnv, "mychannel"))
      findings.expect(
        capabilities.application.join() === "V2_0",
        `${orderer} has new capabilities too early`,
      );
    await testEnv.configure();
    findings.expectOutput(
      await testEnv.pulumiError("up", "--skip-preview"),
      'set version: "2.5" with working images',
    );
  },
};

const completedUpgrade: Episode = {
  title: "the upgrade to 2.5 is completed with a working image",
  interrupts: true,
  async run(stage) {
    await selectVersion(stage, "2.5");
    await stage.testEnv.up("--skip-preview=false");
    await expectVersion(stage, "2.5", "V2_0,V2_5");
  },
};

/** @param killAt the progress line at which the update is killed */
const killedUpgrade = (killAt: RegExp): Episode => ({
  title: "the upgrade to 3.1 is killed while it replaces the orderers, and is repeated",
  interrupts: true,
  async run(stage) {
    const { testEnv, findings } = stage;
    await selectVersion(stage, "3.1");
    const when = (line: string) => killAt.test(line);
    const { at } = await interruptUp(testEnv.stack, { when, delayMs: 300, how: "kill group" });
    findings.expect(at !== undefined, "the update was not killed");
    // The program outlives the killed CLI briefly, and holds the lease until it exits. The lease itself lasts 180 s.
    await retryUntil(Date.now() + 60_000, () => testEnv.stack.consortium("recover", "update", "--yes"));
    await testEnv.up("--skip-preview=false");
    await expectVersion(stage, "3.1", "V3_0,V2_5");
  },
});

const migratedToBft = preservingBlocks("the ordering service migrates to BFT", async ({ testEnv }) => {
  const [network = "", migrate = ""] = documented("migrate-raft.md", /^network migrate raft/);
  await testEnv.stack.consortium(network, migrate, "bft", "--yes");
});

const stackFileSwitched = applyChange({
  title: "the stack file switches to BFT",
  interrupts: true,
  edit({ "consortium:fabric": fabric }) {
    Object.assign(fabric, { ordering: orderingAfter("to bft", fabric.ordering) });
  },
  shows: ({ ordering }) => ordering.type === "BFT",
});

/** Replaces and revokes a consenter, and revokes a peer and an admin before the backup, and a user after it. */
async function revocations(stage: ScenarioContext) {
  const { testEnv } = stage;
  const admin = "Admin@org5.example.com";
  const peer = "foo27.org5.example.com";
  const user = "Eve@org5.example.com";
  const orderer = "orderer1.example.com";
  const refused = await testEnv.stack.tryConsortium("certs", "revoke", orderer, "--yes");
  stage.findings.expectOutput(refused.stderr, "replace the orderer by one with another name");
  await testEnv.configurePermanently((config) => {
    organizationOf(config, "Org5").users = ["User1", "Eve"];
    const { orderers } = config["consortium:fabric"].ordering;
    delete orderers.orderer1;
    leaveUnrevoked(config, orderer);
    orderers.orderer8 = { server: "s2", port: 7150 };
  });
  await underLoad("fabric-upgraded-replaced", stage, () => upUnprotecting(stage));
  const stolen = await steal(testEnv, [admin, `${peer}-identity`]);
  await expectAccess(stage, stolen, ["mychannel"], "granted");
  for (const identity of [orderer, peer, admin])
    await testEnv.stack.consortium("certs", "revoke", identity, "--yes");
  await underLoad("fabric-upgraded-revoked", stage, async () => void (await testEnv.up()));
  await expectAccess(stage, stolen, ["mychannel"], "denied");
  stolen.push(...(await steal(testEnv, [user])));
  return async (restoreNode: () => Promise<unknown>) => {
    await testEnv.stack.consortium("certs", "revoke", user, "--yes");
    await testEnv.up();
    await restoreNode();
    return () => expectAccess(stage, stolen, ["mychannel"], "denied");
  };
}

export const fabricUpgraded: Scenario = {
  name: "fabric-upgraded",
  title:
    "Fabric 2.4 is upgraded to 2.5 with one failure, and to 3.1 with one kill, and migrates to BFT under load; identities are revoked; all hosts and the state are lost, and a backup is restored",
  holds:
    "nothing is lost; capabilities rise only after all nodes; the orderers keep their blocks; revoked identities are refused, also after the restore",
  starts: "network",
  testEnv: "fabric24",
  async run(stage) {
    await expectVersion(stage, "2.4", "V2_0,V2_0");
    await runEpisodes("fabric-upgraded", stage, [
      failedUpgrade,
      completedUpgrade,
      killedUpgrade(/-orderer\d\S* created replacement/),
      migratedToBft,
      stackFileSwitched,
    ]);
    await backUpAndRestore(stage, {
      name: "fabric-upgraded-backup",
      killAt: /^orderer.* stopped after/,
      node: "foo27.org5.example.com",
      prepare: revocations,
    });
  },
};

export const podsUpgraded: Scenario = episodeScenario(
  {
    name: "kubernetes-fabric-upgraded",
    title: "Fabric 2.4 is upgraded to 2.5 with one failure, and to 3.1 with one kill, under load",
    holds: "nothing is lost, and capabilities rise only after all nodes",
    testEnv: "kubernetesFabric24",
  },
  [failedUpgrade, completedUpgrade, killedUpgrade(/StatefulSet \S*orderer\d\S* updating/)],
);
