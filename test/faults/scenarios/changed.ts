import { buildFabricImageSet } from "../../../dev/lab/images/build.js";
import { myccJava } from "../../../dev/lab/images/mycc-java/image.js";
import {
  applyChange,
  chaincodeUpgraded,
  channelAdded,
  consenterAdded,
  consenterRemoved,
  organizationAdded,
  organizationRemoved,
} from "../changes.js";
import { changeOrdererLogLevel, redefineChaincode, useArchives } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import { interruptUp } from "../interrupt.js";
import { findOrdererLeader } from "../orderers.js";
import type { Scenario, ScenarioContext } from "../scenario.js";

async function killedInChannelUpdate({ testEnv, findings, chance }: ScenarioContext): Promise<void> {
  const when = (line: string) => line.includes("mychannel-config updating");
  const { at, text } = await interruptUp(testEnv.stack, { how: "kill", when, delayMs: chance() * 600 });
  findings.expect(at !== undefined, `the update was not killed: ${text.slice(-800)}`);
  await testEnv.stack.consortium("recover", "update", "--yes");
}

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
  title: "the chaincode switches to Java",
  async run({ testEnv, findings }) {
    const archives = await buildFabricImageSet("java", [myccJava], findings.logProgress);
    await testEnv.configurePermanently((config) => {
      useArchives(config, archives);
      redefineChaincode(config, {
        image: myccJava.name,
        memory: "512MiB",
      });
    });
    await testEnv.up();
  },
};

/** Typical day-2 changes, each applied by one `pulumi up`. */
export const raftChanged: Scenario = episodeScenario(
  {
    name: "raft-changed",
    title: "organisations, consenters, channels and chaincode change under load; three updates are killed",
    holds: "nothing is lost, every orderer shows each change, and no call fails unless an orderer stops",
    testEnv: "raft",
  },
  [
    applyChange(organizationAdded, killedInChannelUpdate),
    applyChange(organizationRemoved, killedInChannelUpdate),
    joinRefusedWhileMemberDown,
    applyChange(consenterAdded(4)),
    applyChange(consenterRemoved(3), killedInChannelUpdate),
    leaderLast,
    applyChange(channelAdded),
    toJava,
    applyChange({
      ...chaincodeUpgraded,
      title: "the Java chaincode is upgraded, and both organisations must endorse",
    }),
  ],
);
