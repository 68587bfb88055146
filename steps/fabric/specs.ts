/**
 * The inputs of a Fabric network's admin operations. Everything here is public and shows in previews. Keys come
 * separately, as `Secrets` on stdin, of one organisation only.
 */

import type { Host } from "../../hosts/host.js";
import type { HostOrPod } from "../../hosts/pod.js";
import type { Located } from "../../hosts/reach.js";
import type {
  Anchor,
  FabricVersion,
  Genesis,
  Identity,
  SigningIdentity,
} from "../../topology/fabric/blocks/index.js";
import type { FabricFounding } from "../../topology/fabric/founding-record.js";
import type { AnchorRevisions, Managed, Revisions } from "../../topology/fabric/managed.js";
import type { WayThere } from "../../topology/fabric/migration/phases.js";
import type { PlacedBroker } from "../../topology/fabric/ordering/kafka/reassignment.js";
import type { MessagingCluster } from "../../topology/fabric/types.js";
import type { Transition } from "../../topology/founding.js";
import type { GateMember, WatchedQuorum } from "../specs.js";
import type { TlsClient } from "../tls-over.js";

/** A peer or an orderer, with what others need to dial it. */
export interface FabricNode {
  /** Name in its certificate; also its service name: the container is `<stack>-<name>`. */
  readonly name: string;
  readonly port: number;
  /** Address to which the name resolves. */
  readonly address: string;
  /** Name of the server it runs on, for messages. */
  readonly server: string;
}

/** The identity that acts: certificate and key in PEM. */
export interface Secrets {
  readonly adminCert: string;
  readonly adminKey: string;
}

/** For whom an operation works, and through which server it reaches peers and orderers. */
export interface AdminPlace {
  readonly stack: string;
  readonly organization: {
    readonly name: string;
    readonly mspId: string;
    /** Certificate of its identity CA, PEM. Not read, like `image`. */
    readonly caCertificate: string;
    /** Certificate of its TLS CA, PEM. */
    readonly tlsCaCertificate: string;
  };
  readonly server: HostOrPod;
  /** Not read. It stays so that networks of earlier releases see no change. */
  readonly image: string;
  readonly orderers: {
    /** Certificate of the ordering organisation's TLS CA, PEM. */
    readonly tlsCaCertificate: string;
    readonly nodes: readonly FabricNode[];
  };
  /** Time limit of the whole operation, waiting included. */
  readonly deadlineSeconds: number;
}

/** An organisation's peers, with what others need to dial them. */
export interface OrganizationPeers {
  readonly mspId: string;
  /** Certificate of its TLS CA, PEM. */
  readonly tlsCaCertificate: string;
  readonly peers: readonly FabricNode[];
}

/** A call of a chaincode. */
export interface Call {
  readonly function: string;
  readonly args: readonly string[];
}

/** A chaincode as an organisation approves it and a channel commits it. */
export interface ChaincodeDefinition {
  readonly name: string;
  readonly version: string;
  readonly sequence: number;
  /** A signature policy such as `OR('Org1MSP.peer')`, or the path of a channel policy such as `/Channel/Application/Endorsement`. */
  readonly policy: string;
  /** Called once in the life of the chaincode: after sequence 1 is committed. */
  readonly init?: Call;
  /** Collections in the form of Fabric's collections file. */
  readonly collections: readonly Readonly<Record<string, unknown>>[];
}

/** `kafka-rights`: limits what orderers may do at the brokers. Needs the operator's certificate. Repeated, it changes nothing. */
export interface KafkaRightsSpec {
  readonly step: "kafka-rights";
  /** The brokers. One that answers is enough. */
  readonly members: readonly GateMember[];
}

/** `kafka-partitions`: gives every broker its share of the partitions' copies. Result `{ moved }`, their number. */
export interface KafkaPartitionsSpec {
  readonly quorum: WatchedQuorum;
  readonly brokers: readonly PlacedBroker[];
}

/** An orderer's client port, with what is needed to dial it. */
export interface DialledOrderer extends Located {
  /** Name in its certificate. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** Certificate of its organisation's TLS CA, PEM. */
  readonly tlsCaCertificate: string;
}

/** An orderer, as a step needs it that changes a channel. */
export interface ChannelOrderer extends DialledOrderer {
  /** The organisation that runs it. */
  readonly organization: string;
  /** Its admin port, on its own server only. Absent where orderers take their channels from a system channel. */
  readonly admin?: { readonly host: string; readonly port: number };
}

/** A channel, with the hash of its block 0 as the step `genesis-hash` pinned it. */
export interface PinnedChannel {
  readonly channel: string;
  readonly genesisHash?: string | undefined;
}

/** `managed`: records what the stack puts into a channel. Result: `Managed`. */
export interface ManagedSpec {
  readonly kind: "system" | "application";
  /** The channel as it would be founded today. */
  readonly wanted: Genesis;
  /** What a release that recorded no revisions had applied. */
  readonly baseline?: Revisions | undefined;
  /** Not read by the step: the next run finds it in the state, also when the anchors' own step did not finish. */
  readonly anchors?: AnchorRevisions;
}

/** `configure-channel`: applies the stack file's edits to a channel. Result `{ channel, revisions }`. */
export interface ConfigureChannelSpec extends PinnedChannel, Omit<ManagedSpec, "baseline" | "anchors"> {
  /** From the step `managed`, which has noted it before. */
  readonly managed: Managed;
  readonly orderers: readonly ChannelOrderer[];
  /** Time limit of the whole step. */
  readonly deadlineSeconds: number;
}

/** What `configure-channel` gets on stdin. */
export interface ConfigureChannelSecrets {
  /** The channel's first block, base64, if orderers join with it. Here because it can be longer than a variable may be. */
  readonly firstBlock?: string;
  /** Administrator of an organisation that runs orderers: reads and sends. */
  readonly sender: SigningIdentity;
  /** Administrators who sign changes, of every organisation whose keys the stack holds. */
  readonly admins: readonly SigningIdentity[];
  /** Enrollment certificates of peers and orderers, which no update may invalidate. */
  readonly nodes?: readonly Identity[];
  /** Clients for the admin ports by organisation. */
  readonly clients: Readonly<Record<string, TlsClient>>;
}

/** `migrated`: proves that `./consortium migrate` was done. Result: the transition. */
export interface MigratedSpec {
  readonly stack: string;
  readonly servers: readonly Host[];
  readonly way: WayThere;
  /** As it is foreseen, without the time. */
  readonly transition: Transition<FabricFounding>;
}

/** `no-system-channel`: removes the system channel from orderers on Raft, one after the other. Result `{ orderers }`. */
export interface NoSystemChannelSpec {
  readonly orderers: readonly ChannelOrderer[];
  readonly quorum: WatchedQuorum;
  /** Time limit for each orderer. */
  readonly deadlineSeconds: number;
}

/** `versions`: whether every node runs a version of Fabric, e.g. `2.5`, or a later one. Result `{ version }`. */
export interface VersionsSpec {
  readonly version: FabricVersion;
  readonly nodes: readonly GateMember[];
}

/** `genesis`: makes the genesis block. Result `{ block, hash }`, the block in base64. Reaches no server, needs no secrets. */
export interface GenesisSpec {
  readonly genesis: Genesis;
}

/** `first-block`: the first block of a channel that may be older than its network's Raft. Result as of `genesis`. */
export interface FirstBlockSpec extends GenesisSpec {
  readonly orderers: readonly DialledOrderer[];
  /** Time limit of the whole step. */
  readonly deadlineSeconds: number;
}

/** `channel`: makes the channel when it is not there. Result `{ channel, hash }` of block 0. */
export interface ChannelSpec {
  readonly place: AdminPlace;
  readonly channel: string;
  readonly version: FabricVersion;
  /** MSP ids of its organisations. */
  readonly mspIds: readonly string[];
}

/**
 * Peers that lost their ledger, with the date on which they served again. Steps do not read it: it makes them run again
 * after such a loss, when they do what that peer lacks.
 */
type Refilled = Readonly<Record<string, string>>;

/** `join`: the organisation's peers join the channel. Result `{ heights }` by peer. */
export interface JoinSpec extends PinnedChannel {
  readonly place: AdminPlace;
  readonly peers: readonly FabricNode[];
  readonly refilled?: Refilled;
}

/** `anchors`: the organisation's anchor peers in the channel. Result `{ changed, revision }`. */
export interface AnchorsSpec extends PinnedChannel {
  readonly place: AdminPlace;
  readonly anchors: readonly Anchor[];
  /** How often the stack file has changed them. Default: 0. */
  readonly revision?: number;
}

/** `install-chaincode`: on each of the organisation's peers. Result `{ packageId, installed }`, the peers that lacked it. */
export interface InstallSpec {
  readonly place: AdminPlace;
  readonly peers: readonly FabricNode[];
  readonly packageId: string;
  readonly packageBase64: string;
  readonly refilled?: Refilled;
}

/** `approve-chaincode`: for the organisation. Result `{ approved }`: `now` or `before`. */
export interface ApproveSpec {
  readonly place: AdminPlace;
  readonly channel: string;
  readonly chaincode: ChaincodeDefinition;
  readonly packageId: string;
  /** One of the organisation's own peers, joined. */
  readonly peer: FabricNode;
}

/**
 * `commit-chaincode`: commits a definition that all organisations approved and calls `init` once. Result `{ committed,
 * initialized }`.
 */
export interface CommitSpec {
  readonly place: AdminPlace;
  readonly channel: string;
  readonly chaincode: ChaincodeDefinition;
  /**
   * All organisations of the channel; the acting one comes first and its first peer is queried. One peer of each
   * endorses.
   */
  readonly organizations: readonly OrganizationPeers[];
}

/** `smoke`: reads only. Result `{ height, answers }`: chaincode → peer → answer. */
export interface SmokeSpec {
  readonly place: AdminPlace;
  readonly channel: string;
  readonly organizations: readonly OrganizationPeers[];
  readonly chaincodes: readonly {
    readonly name: string;
    readonly sequence: number;
    /** Not read. With it the step runs again for another program under the same definition. */
    readonly packageId: string;
    readonly check?: Call;
  }[];
  readonly refilled?: Refilled;
}

/** The stack's output `operations` (secret): what day-2 commands need to operate the network. */
export interface Operations {
  readonly stack: string;
  /** Client certificates for ZooKeeper and Kafka, if these use TLS. */
  readonly messaging?: Readonly<Record<MessagingCluster, TlsClient>>;
  /** Not read any more. */
  readonly image: string;
  readonly orderers: AdminPlace["orderers"];
  /** Who reads, signs and sends changes of channels. Absent in outputs of earlier releases. */
  readonly administrators?: Pick<ConfigureChannelSecrets, "sender" | "admins">;
  readonly organizations: readonly OperatedOrganization[];
  readonly channels: readonly {
    readonly name: string;
    /** Hash of its block 0. Absent in outputs of earlier releases. */
    readonly genesisHash?: string;
    /** Names of its organisations. */
    readonly organizations: readonly string[];
    /** Names of the peers that join it. Absent in outputs of earlier releases: all of its organisations. */
    readonly peers?: readonly string[];
    readonly chaincodes: readonly OperatedChaincode[];
  }[];
}

/** A chaincode, with what day-2 commands need to call it. */
export interface OperatedChaincode {
  readonly name: string;
  readonly sequence: number;
  /**
   * Its endorsement policy. In place of a channel policy that the stack writes stands that policy's text. Default: a
   * transfer is endorsed by the first organisation alone.
   */
  readonly policy?: string;
  readonly check?: Call;
}

/** An organisation whose keys this stack holds, with the identities that act for it. */
export interface OperatedOrganization {
  readonly name: string;
  readonly mspId: string;
  readonly caCertificate: string;
  readonly tlsCaCertificate: string;
  /** Where its admin works: the server of its first peer. */
  readonly server: HostOrPod;
  readonly peers: readonly FabricNode[];
  /** Identities by name: `Admin`, `User1`. */
  readonly identities: Readonly<Record<string, { readonly certificate: string; readonly key: string }>>;
}

/** `couchdb-ready`: waits until a CouchDB answers on its own server, and checks that its peer can start on it. */
export interface CouchDBReadySpec {
  readonly step: "couchdb-ready";
  readonly name: string;
  readonly container: string;
  readonly server: HostOrPod;
  /** HTTP port on the server's loopback address. */
  readonly port: number;
  /** Login name of its peer. */
  readonly user: string;
  /** Its data volume, by physical name. */
  readonly volume: string;
  readonly deadlineSeconds: number;
}

export interface CouchDBSecrets {
  readonly password: string;
}
