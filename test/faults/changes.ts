import type { ChannelConfig } from "../../src/protocols/fabric/blocks/index.js";
import { type Edit, leaveUnrevoked, mychannelOf, organizationOf, redefineChaincode } from "./edits.js";
import type { Episode } from "./episodes.js";
import { fetchChannelConfigs } from "./orderers.js";
import type { Scenario, ScenarioContext } from "./scenario.js";

/** An edit to the stack file of a running network. */
export interface Change extends Omit<Episode, "run"> {
  readonly edit: Edit;
  /** A condition on the channel configuration that must hold on every orderer afterwards. */
  readonly shows?: (config: ChannelConfig) => boolean;
  /** The channel that `shows` is checked on. Default: mychannel. */
  readonly channel?: string;
}

/**
 * Returns an episode that applies a change with `pulumi up`.
 * @param meanwhile runs between the edit and the update
 */
export function applyChange(
  { edit, shows, channel = "mychannel", ...episode }: Change,
  meanwhile?: (stage: ScenarioContext) => Promise<void>,
): Episode & Pick<Scenario, "run"> {
  return {
    ...episode,
    async run(stage: ScenarioContext) {
      const { testEnv, findings } = stage;
      await testEnv.configurePermanently(edit);
      await meanwhile?.(stage);
      await testEnv.up();
      if (!shows) return;
      for (const [orderer, config] of await fetchChannelConfigs(testEnv, channel))
        findings.expect(shows(config), `${episode.title}: ${orderer} has ${JSON.stringify(config)}`);
    },
  };
}

/** Adds Org7 to the stack and the channel. */
export const organizationAdded: Change = {
  title: "an organisation is added",
  edit(config) {
    config["consortium:fabric"].organizations.Org7 = {
      domain: "org7.example.com",
      peers: { peer0: "s1" },
      anchors: ["peer0"],
    };
    mychannelOf(config).organizations.push("Org7");
  },
  shows: ({ organizations }) => organizations.some(({ mspId }) => mspId === "Org7MSP"),
};

/** Removes Org7 from the stack and the channel. */
export const organizationRemoved: Change = {
  title: "an organisation is removed",
  edit(config) {
    delete config["consortium:fabric"].organizations.Org7;
    mychannelOf(config).organizations = ["Org1", "Org5"];
  },
  shows: ({ organizations }) => organizations.every(({ mspId }) => mspId !== "Org7MSP"),
};

/** Adds a consenter. @param consenters the expected number of consenters afterwards */
export const consenterAdded = (consenters: number): Change => ({
  title: "a consenter is added",
  edit(config) {
    config["consortium:fabric"].ordering.orderers.orderer9 = { server: "s4", port: 7150 };
  },
  shows: ({ ordering }) => ordering.consenters.length === consenters,
});

/** Removes an initial consenter, which may be the leader. @param consenters the expected number afterwards */
export const consenterRemoved = (consenters: number): Change => ({
  title: "a consenter is removed",
  interrupts: true,
  edit(config) {
    delete config["consortium:fabric"].ordering.orderers.orderer0;
    leaveUnrevoked(config, "orderer0.example.com");
  },
  shows: ({ ordering }) => ordering.consenters.length === consenters,
});

/** Adds a peer to Org1. The ledger audit after the scenario also reads every transaction from this peer. */
export const peerAdded: Change = {
  title: "a peer is added and validates the chain from block 0",
  edit(config) {
    const organization = organizationOf(config, "Org1");
    organization.peers = { ...organization.peers, peer1: "s1" };
  },
};

/** Adds the channel `second` with both organisations. */
export const channelAdded: Change = {
  title: "a channel is added",
  edit({ "consortium:fabric": fabric }) {
    fabric.channels = { ...fabric.channels, second: { organizations: ["Org1", "Org5"] } };
  },
  channel: "second",
  shows: ({ organizations }) => organizations.length === 2,
};

/** Raises the batch size from 10 to 20 transactions. */
export const batchChanged: Change = {
  title: "the batch size changes",
  edit(config) {
    config["consortium:fabric"].ordering.batch = { maxMessageCount: 20 };
  },
  shows: ({ ordering }) => ordering.batch.maxMessageCount === 20,
};

/** Upgrades the chaincode with a stricter endorsement policy, which is more likely to make calls fail. */
export const chaincodeUpgraded: Change = {
  title: "the chaincode is upgraded, and both organisations must endorse",
  edit: (config) => redefineChaincode(config, { policy: "AND('Org1MSP.peer','Org5MSP.peer')" }),
};
