import { buildFabricImageSet } from "../../../dev/lab/images/build.js";
import { myccJava } from "../../../dev/lab/images/mycc-java/image.js";
import { countLogins, newLogins } from "../../e2e/support/hosts.js";
import {
  applyChange,
  batchChanged,
  chaincodeUpgraded,
  channelAdded,
  consenterAdded,
  consenterRemoved,
  organizationAdded,
  organizationRemoved,
  peerAdded,
} from "../changes.js";
import { changeOrdererLogLevel, redefineChaincode, useArchives } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import { findOrdererLeader } from "../orderers.js";
import type { Scenario } from "../scenario.js";

const batchAtOrderersOnly: Episode = {
  title: batchChanged.title,
  async run(stage) {
    const { testEnv, findings } = stage;
    const before = await countLogins(testEnv.hosts);
    await applyChange(batchChanged).run(stage);
    const reached = Object.keys(newLogins(before, await countLogins(testEnv.hosts))).join(", ");
    findings.expect(!reached.includes("s4"), "the batch size update logged in to s4, which has no orderer");
    findings.note(`the batch size update logged in to ${reached}`);
  },
};

const joinRefusedWhileMemberDown: Episode = {
  title: "adding a fourth consenter is refused while one of the three consenters is stopped",
  interrupts: true,
  async run({ testEnv, findings }) {
    await testEnv.stack.consortium("service", "stop", "orderer1.example.com", "--yes");
    await testEnv.configure(consenterAdded(4).edit);
    findings.expectOutput(
      await testEnv.pulumiError("up", "--skip-preview"),
      "cannot join while a member is down",
    );
    await testEnv.configure();
    await testEnv.stack.consortium("service", "start", "orderer1.example.com");
  },
};

const leaderLast: Episode = {
  title: "all orderer containers are replaced, the leader last",
  interrupts: true,
  async run({ testEnv, findings }) {
    const leader = await findOrdererLeader(testEnv);
    await testEnv.configurePermanently(changeOrdererLogLevel);
    await testEnv.up();
    const order = Object.entries(await testEnv.containers())
      .filter(([name]) => name.startsWith("orderer"))
      .sort(([, one], [, other]) => one.created - other.created)
      .map(([name]) => name);
    findings.note(`leader: ${leader}; replacement order: ${order.join(", ")}`);
    findings.expect(order.at(-1) === leader, "the leader was not replaced last");
  },
};

const toJava: Episode = {
  title: "the chaincode switches to Java, and one organisation's endorsement is enough again",
  async run({ testEnv, findings }) {
    const archives = await buildFabricImageSet("java", [myccJava], findings.logProgress);
    await testEnv.configurePermanently((config) => {
      useArchives(config, archives);
      redefineChaincode(config, {
        image: myccJava.name,
        memory: "512MiB",
        policy: "OR('Org1MSP.peer','Org5MSP.peer')",
      });
    });
    await testEnv.up();
  },
};

/** Typical day-2 changes, each applied by one `pulumi up`. */
export const raftChanged: Scenario = episodeScenario(
  {
    name: "raft-changed",
    title: "organisations, consenters, peers, channels, batch size and chaincode change under load",
    holds: "nothing is lost, every orderer shows each change, and no call fails unless an orderer stops",
    testEnv: "raft",
  },
  [
    batchAtOrderersOnly,
    applyChange(organizationAdded),
    applyChange(organizationRemoved),
    joinRefusedWhileMemberDown,
    applyChange(consenterAdded(4)),
    applyChange(consenterRemoved(3)),
    leaderLast,
    applyChange(peerAdded),
    applyChange(channelAdded),
    applyChange(chaincodeUpgraded),
    toJava,
    applyChange({
      ...chaincodeUpgraded,
      title: "the Java chaincode is upgraded, and both organisations must endorse",
    }),
  ],
);
