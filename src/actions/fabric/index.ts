import { hasFabric } from "../../topology/fabric/plan/types.js";
import type { NetworkActions } from "../network-type.js";
import { couchdbChecks } from "./probes/couchdb-checks.js";

/** The actions of a Fabric network. */
export const fabricActions = {
  actions: {
    "gate:CouchDB": async () => (await import("./probes/couchdb.js")).couchdbReady,
    "fabric:KafkaAcls": async () => (await import("./kafka/kafka-acls.js")).kafkaAcls,
    "fabric:KafkaPartitions": async () => (await import("./kafka/kafka-partitions.js")).kafkaPartitions,
    "fabric:GenesisRecord": async () => (await import("./channel/first-block.js")).genesisRecord,
    "gate:Migration": async () => (await import("./channel/migrated.js")).migrated,
    "fabric:SystemChannelRemoval": async () =>
      (await import("./channel/no-system-channel.js")).noSystemChannel,
    "fabric:GenesisBlock": async () => (await import("./channel/first-block.js")).genesis,
    "fabric:FetchedGenesisBlock": async () => (await import("./channel/first-block.js")).firstBlock,
    "fabric:GenesisHash": async () => (await import("./channel/first-block.js")).genesisHash,
    "fabric:ChannelCreation": async () => (await import("./channel/channel.js")).channel,
    "fabric:ChannelConfig": async () => (await import("./channel/configure-channel.js")).configureChannel,
    "restore-consenters": async () => (await import("./channel/configure-channel.js")).restoreConsenters,
    "batch-timeout": async () => (await import("./channel/batch-timeout.js")).replaceBatchTimeout,
    "fabric:Revocations": async () => (await import("./channel/publish-crls.js")).publishCrls,
    "publish-missing-crls": async () => (await import("./channel/missing-crls.js")).publishMissingCrls,
    "open-fabric-ca": async () => (await import("./ca/server.js")).openCa,
    "fabric:KeyProposal": async () => (await import("./channel/rotate-consenter.js")).proposeConsenterKey,
    "rotate-consenter": async () => (await import("./channel/rotate-consenter.js")).rotateConsenter,
    "fabric:ManagedSettings": async () => (await import("./channel/managed.js")).managed,
    versions: async () => (await import("./probes/versions.js")).versions,
    "fabric:ChannelMembership": async () => (await import("./channel/join.js")).join,
    "late-join": async () => (await import("./channel/late-join.js")).lateJoin,
    "fabric:AnchorPeers": async () => (await import("./channel/anchors.js")).anchors,
    "fabric:ChaincodePackage": async () => (await import("./chaincode/install.js")).installChaincode,
    "fabric:ChaincodeRelease": async () => (await import("./chaincode/release.js")).releaseChaincode,
    "fabric:ChaincodeApproval": async () => (await import("./chaincode/approve.js")).approveChaincode,
    "fabric:ChaincodeDefinition": async () => (await import("./chaincode/commit.js")).commitChaincode,
    "start-check": async () => (await import("./ledger/start-check.js")).startCheck,
    "state-database-check": async () => (await import("./ledger/state-database-check.js")).stateDatabaseCheck,
    "exposure-check": async () => (await import("./ledger/revocation-check.js")).exposureCheck,
    "read-discovery": async () => (await import("./probes/discovery.js")).readDiscovery,
    "await-discovery": async () => (await import("./probes/discovery.js")).awaitDiscovery,
    "gate:SmokeTest": async () => (await import("./chaincode/smoke.js")).smoke,
    "signer:Key": async () => (await import("./signer.js")).recordKey,
    "signer:Certificate": async () => (await import("./signer.js")).issueCertificate,
    "signer:Signature": async () => (await import("./signer.js")).signDocument,
  },
  async checkSigners(plan, state) {
    if (!hasFabric(plan)) return undefined;
    const { organizations, ordering } = plan.networks.fabric;
    if ([...organizations, ...ordering.organizations].every(({ signer }) => !signer)) return undefined;
    return (await import("./signer.js")).checkSigners(plan, state);
  },
  async checkStart({ plan, accepted }, services, recorded) {
    const starting = services.filter(({ role }) => role === "orderer").map(({ name }) => name);
    if (starting.length === 0 || !hasFabric(plan)) return;
    const { ledgerVolumes } = await import("./ledger/ledger-volumes.js");
    const { checkStart } = await import("./ledger/start-check.js");
    await checkStart(
      {
        ...ledgerVolumes(plan),
        starting,
        recorded,
        hasPartners: plan.partners !== undefined,
      },
      accepted,
    );
  },
  checks: { couchdb: couchdbChecks },
} satisfies NetworkActions;
