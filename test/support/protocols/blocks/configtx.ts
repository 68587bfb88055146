import type { Genesis, PublicOrganization } from "../../../../src/protocols/fabric/blocks/index.js";
import { nodeOUs } from "../../../../src/topology/fabric/plan/material.js";

type Policies = Readonly<Record<string, { readonly Type: string; readonly Rule: string }>>;

const meta = (Rule: string) => ({ Type: "ImplicitMeta", Rule });
const signature = (Rule: string) => ({ Type: "Signature", Rule });
const collective: Policies = {
  Readers: meta("ANY Readers"),
  Writers: meta("ANY Writers"),
  Admins: meta("MAJORITY Admins"),
};

const peerOrganization = ({ mspId }: PublicOrganization) => ({
  Name: mspId,
  ID: mspId,
  MSPDir: mspId,
  Policies: {
    Readers: signature(`OR('${mspId}.admin', '${mspId}.peer', '${mspId}.client')`),
    Writers: signature(`OR('${mspId}.admin', '${mspId}.client')`),
    Admins: signature(`OR('${mspId}.admin')`),
    Endorsement: signature(`OR('${mspId}.peer')`),
  },
});

/** Returns the consensus section of configtx.yaml. Certificates are files in the `consenters` directory. */
function ordererType({ consensus, batch }: Genesis["ordering"]) {
  if (consensus.type === "kafka") return { OrdererType: "kafka", Kafka: { Brokers: consensus.brokers } };
  const dialled = consensus.consenters.map(({ host, port }, index) => ({
    Host: host,
    Port: port,
    ClientTLSCert: `consenters/${index}.pem`,
    ServerTLSCert: `consenters/${index}.pem`,
  }));
  if (consensus.type === "BFT") {
    const { options, consenters } = consensus;
    return {
      OrdererType: "BFT",
      ConsenterMapping: consenters.map(({ id, mspId }, index) => ({
        ...dialled[index],
        ID: id,
        MSPID: mspId,
        Identity: `consenters/${index}-identity.pem`,
      })),
      SmartBFT: {
        RequestBatchMaxCount: batch.maxMessageCount,
        RequestBatchMaxBytes: batch.absoluteMaxBytes,
        RequestBatchMaxInterval: `${batch.timeoutMs / 1000}s`,
        IncomingMessageBufferSize: options.incomingMessageBufferSize,
        RequestPoolSize: options.requestPoolSize,
        RequestForwardTimeout: `${options.requestForwardTimeout / 1000}s`,
        RequestComplainTimeout: `${options.requestComplainTimeout / 1000}s`,
        RequestAutoRemoveTimeout: `${options.requestAutoRemoveTimeout / 60_000}m0s`,
        ViewChangeResendInterval: `${options.viewChangeResendInterval / 1000}s`,
        ViewChangeTimeout: `${options.viewChangeTimeout / 1000}s`,
        LeaderHeartbeatTimeout: `${options.leaderHeartbeatTimeout / 60_000}m0s`,
        LeaderHeartbeatCount: options.leaderHeartbeatCount,
        CollectTimeout: `${options.collectTimeout / 1000}s`,
      },
    };
  }
  const { options } = consensus;
  return {
    OrdererType: "etcdraft",
    EtcdRaft: {
      Consenters: dialled,
      Options: {
        TickInterval: `${options.tickInterval}ms`,
        ElectionTick: options.electionTick,
        HeartbeatTick: options.heartbeatTick,
        MaxInflightBlocks: options.maxInflightBlocks,
        SnapshotIntervalSize: options.snapshotIntervalSize,
      },
    },
  };
}

/**
 * Returns the equivalent hand-written configtx.yaml. The `Genesis` profile generates the genesis block, and the
 * `Channel` profile generates a channel for Kafka ordering.
 */
export function configtxOf(genesis: Genesis): unknown {
  const { ordering, organizations } = genesis;
  const onKafka = ordering.consensus.type === "kafka";
  const application = {
    Policies: {
      ...collective,
      LifecycleEndorsement: meta("MAJORITY Endorsement"),
      Endorsement: meta("MAJORITY Endorsement"),
    },
    Capabilities: { [genesis.version === "2.4" ? "V2_0" : "V2_5"]: true },
    Organizations: organizations.map(peerOrganization),
  };
  return {
    Profiles: {
      Genesis: {
        Policies: collective,
        Capabilities: { [genesis.version === "3.1" ? "V3_0" : "V2_0"]: true },
        Orderer: {
          ...ordererType(ordering),
          BatchTimeout: `${ordering.batch.timeoutMs / 1000}s`,
          BatchSize: {
            MaxMessageCount: ordering.batch.maxMessageCount,
            AbsoluteMaxBytes: ordering.batch.absoluteMaxBytes,
            PreferredMaxBytes: ordering.batch.preferredMaxBytes,
          },
          Policies: { ...collective, BlockValidation: meta("ANY Writers") },
          Capabilities: { V2_0: true },
          Organizations: ordering.organizations.map(({ mspId, endpoints }) => ({
            Name: mspId,
            ID: mspId,
            MSPDir: mspId,
            OrdererEndpoints: endpoints,
            Policies: {
              Readers: signature(`OR('${mspId}.member')`),
              Writers: signature(
                onKafka ? `OR('${mspId}.member')` : `OR('${mspId}.orderer', '${mspId}.admin')`,
              ),
              Admins: signature(`OR('${mspId}.admin')`),
            },
          })),
        },
        ...(onKafka
          ? { Consortiums: { SampleConsortium: { Organizations: organizations.map(peerOrganization) } } }
          : { Application: application }),
      },
      Channel: { Consortium: "SampleConsortium", Policies: collective, Application: application },
    },
  };
}

/** Returns configtxgen's other input files by directory: MSPs by MSP id, and the consenters' certificates. */
export function mspFolders({ ordering, organizations }: Genesis): Record<string, Record<string, string>> {
  const { consensus } = ordering;
  const msps = [...ordering.organizations, ...organizations].map((organization) => [
    organization.mspId,
    {
      "config.yaml": nodeOUs,
      "cacerts/ca.pem": organization.caCertificate,
      "tlscacerts/tlsca.pem": organization.tlsCaCertificate,
    },
  ]);
  const consenters = consensus.type === "kafka" ? [] : consensus.consenters;
  const identities = consensus.type === "BFT" ? consensus.consenters : [];
  return {
    ...Object.fromEntries(msps),
    consenters: Object.fromEntries([
      ...consenters.map(({ certificate }, index) => [`${index}.pem`, certificate]),
      ...identities.map(({ identity }, index) => [`${index}-identity.pem`, identity]),
    ]),
  };
}
