import { randomBytes } from "node:crypto";
import { common } from "@hyperledger/fabric-protos";
import { configOf, configUpdate, updateEnvelope } from "../../../src/protocols/fabric/blocks/index.js";
import { signUpdate } from "../../support/protocols/blocks/signed.js";
import { applyChange, consenterAdded, peerAdded } from "../changes.js";
import { leaveUnrevoked } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import { findOrdererLeader, queryEachOrderer, requireBlock } from "../orderers.js";
import type { Scenario } from "../scenario.js";

const leaderStopped: Episode = {
  title: "the leader is stopped, and three of four orderers continue",
  interrupts: true,
  run: async ({ testEnv }) =>
    testEnv.stack.consortium("service", "stop", await findOrdererLeader(testEnv), "--yes"),
};

const orderersRestarted: Episode = {
  title: "all orderers restart in turn",
  interrupts: true,
  // The heartbeat timeout is 10 s. A leader that returns before it stalls the channel for 25 s or more.
  maxGapSeconds: 20,
  run: ({ testEnv }) => testEnv.stack.consortium("service", "restart", "role:orderer", "--yes"),
};

const startedAgain: Episode = {
  title: "the stopped orderer is started",
  run: ({ testEnv }) => testEnv.stack.consortium("service", "start", "role:orderer"),
};

const swapped = applyChange({
  title: "one of four orderers loses its disk, and is swapped for a new one in a single update",
  interrupts: true,
  edit(config) {
    const { ordering } = config["consortium:fabric"];
    leaveUnrevoked(config, "orderer1.example.com");
    delete ordering.orderers.orderer1;
    ordering.orderers.orderer8 = { server: "s2", port: 7150 };
  },
  shows: ({ ordering }) => ordering.consenters.length === 4,
});

const diskLost: Episode = {
  ...swapped,
  async run(stage) {
    await stage.testEnv.loseDisk("orderer1.example.com");
    await swapped.run(stage);
  },
};

const withoutBlockValidation: Episode = {
  title: "an update that removes a consenter without changing BlockValidation is rejected",
  async run({ testEnv, findings }) {
    const responses = await queryEachOrderer(testEnv, async (client, admins) => {
      const update = removeLastConsenter(requireBlock(await client.configBlock("mychannel")));
      const signatures = admins.map((admin) => signUpdate(update, admin, randomBytes(24)));
      return (await client.update("mychannel", updateEnvelope(update, signatures)))?.info ?? "";
    });
    for (const response of new Set(responses.values())) {
      findings.expectOutput(response, "block validation policy");
      findings.note(`orderer response: ${response.slice(0, 200)}`);
    }
  },
};

function removeLastConsenter(configBlock: Uint8Array): common.ConfigUpdate {
  const present = configOf(configBlock).config.getChannelGroup();
  const to = present?.cloneMessage();
  const value = to?.getGroupsMap().get("Orderer")?.getValuesMap().get("Orderers");
  const orderers = common.Orderers.deserializeBinary(value?.getValue_asU8() ?? new Uint8Array());
  orderers.setConsenterMappingList(orderers.getConsenterMappingList().slice(0, -1));
  value?.setValue(orderers.serializeBinary());
  const update = present && to && configUpdate("mychannel", present, to);
  if (!update) throw new Error("mychannel has no BFT consenters");
  return update;
}

/** This scenario requires the Fabric 3.1 binaries. */
export const bftChanged: Scenario = episodeScenario(
  {
    name: "bft-changed",
    title:
      "the BFT orderers restart, the leader is stopped, a lost orderer is swapped, then a consenter and a peer are added under load",
    holds: "nothing is lost, and the new peer accepts every block from block 0",
    testEnv: "bft",
  },
  [
    orderersRestarted,
    leaderStopped,
    startedAgain,
    diskLost,
    applyChange(consenterAdded(5)),
    applyChange(peerAdded),
    withoutBlockValidation,
  ],
);
