import { hasFabric } from "../../topology/fabric/types.js";
import type { NetworkActions } from "../network-type.js";
import { couchdbChecks } from "./couchdb-checks.js";

/** The actions of a Fabric network. */
export const fabricActions = {
  actions: {
    "gate:CouchDB": async () => (await import("./couchdb.js")).couchdbReady,
    "fabric:KafkaAcls": async () => (await import("./kafka-acls.js")).kafkaAcls,
    "fabric:KafkaPartitions": async () => (await import("./kafka-partitions.js")).kafkaPartitions,
    // Records when the network was created. Pulumi stores the spec, which holds the genesis settings.
    "fabric:GenesisRecord": async () => ({
      run: async (_spec: object) => ({ at: new Date().toISOString() }),
    }),
    "gate:Migration": async () => (await import("./migrated.js")).migrated,
    "fabric:SystemChannelRemoval": async () => (await import("./no-system-channel.js")).noSystemChannel,
    "fabric:GenesisBlock": async () => (await import("./first-block.js")).genesis,
    "fabric:FetchedGenesisBlock": async () => (await import("./first-block.js")).firstBlock,
    "fabric:GenesisHash": async () => (await import("./first-block.js")).genesisHash,
    "fabric:ChannelCreation": async () => (await import("./channel.js")).channel,
    "fabric:ChannelConfig": async () => (await import("./configure-channel.js")).configureChannel,
    "fabric:Revocations": async () => (await import("./publish-crls.js")).publishCrls,
    "rotate-consenter": async () => (await import("./rotate-consenter.js")).rotateConsenter,
    "fabric:ManagedSettings": async () => (await import("./managed.js")).managed,
    versions: async () => (await import("./versions.js")).versions,
    "fabric:ChannelMembership": async () => (await import("./join.js")).join,
    "fabric:AnchorPeers": async () => (await import("./anchors.js")).anchors,
    "fabric:ChaincodePackage": async () => (await import("./install.js")).installChaincode,
    "fabric:ChaincodeApproval": async () => (await import("./approve.js")).approveChaincode,
    "fabric:ChaincodeDefinition": async () => (await import("./commit.js")).commitChaincode,
    "start-check": async () => (await import("./start-check.js")).startCheck,
    "read-discovery": async () => (await import("./discovery.js")).readDiscovery,
    "await-discovery": async () => (await import("./discovery.js")).awaitDiscovery,
    "gate:SmokeTest": async () => (await import("./smoke.js")).smoke,
  },
  async checkStart(plan, services, recorded) {
    const starting = services.filter(({ role }) => role === "orderer").map(({ name }) => name);
    if (starting.length === 0 || !hasFabric(plan)) return;
    const { ledgerVolumes } = await import("./ledger-volumes.js");
    const { checkStart } = await import("./start-check.js");
    await checkStart({
      ...ledgerVolumes(plan),
      starting,
      recorded,
      hasPartners: plan.partners !== undefined,
    });
  },
  checks: { couchdb: couchdbChecks },
} satisfies NetworkActions;
