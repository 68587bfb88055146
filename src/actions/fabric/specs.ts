/**
 * The inputs of a Fabric network's admin operations. Specs contain no secrets and appear in previews. An action receives
 * private keys separately (`Secrets`), and only the keys of the organisation that it acts for.
 */

import type { CollectionSettings } from "../../config/fabric/schema.js";
import type { HostOrPod } from "../../runtime/pod.js";
import type { ServiceLocation } from "../../runtime/runtime.js";
import type {
  Anchor,
  FabricVersion,
  Genesis,
  Identity,
  SigningIdentity,
} from "../../topology/fabric/blocks/index.js";
import type { WrittenDefinition } from "../../topology/fabric/chaincode/definition.js";
import type { FabricGenesisSettings } from "../../topology/fabric/history/genesis-record.js";
import type { AnchorRevisions, Managed } from "../../topology/fabric/managed.js";
import type { ForwardDirection } from "../../topology/fabric/migration/phases.js";
import type { PlacedBroker } from "../../topology/fabric/ordering/kafka/reassignment.js";
import type { PrivateKey } from "../../topology/fabric/pki/private-key.js";
import type { Invitation, MessagingCluster } from "../../topology/fabric/types.js";
import type { Transition } from "../../topology/genesis-settings.js";
import type { GateMember, WatchedQuorum } from "../specs.js";
import type { TlsClient } from "../tls-over.js";

/** A peer or an orderer, with its connection details. */
export interface FabricNode {
  /** The name in the node's certificate, which is also its service name. The container is `<stack>-<name>`. */
  readonly name: string;
  readonly port: number;
  /** Address to which the name resolves. */
  readonly address: string;
  /** Name of the node's server, for messages. */
  readonly server: string;
}

/** The certificate (PEM) and private key of the identity that performs the operation. */
export interface Secrets {
  readonly adminCert: string;
  readonly adminKey: PrivateKey;
}

/** The organisation for which an operation runs, and the server through which it connects to peers and orderers. */
export interface AdminContext {
  /** `fabric.trustedBlocks`, if set. */
  readonly trustedBlocks?: readonly string[] | undefined;
  readonly stack: string;
  readonly organization: {
    readonly name: string;
    readonly mspId: string;
    /** Certificate of its TLS CA, PEM. */
    readonly tlsCaCertificate: string;
  };
  readonly server: HostOrPod;
  readonly orderers: {
    /** Certificate of the ordering organisation's TLS CA, PEM. */
    readonly tlsCaCertificate: string;
    readonly nodes: readonly FabricNode[];
  };
  /** The organisation's peers in each channel that another owner created. They relay to that channel's orderers. */
  readonly relays?: Readonly<Record<string, readonly FabricNode[]>>;
  /** Timeout of the whole operation, including waits. */
  readonly deadlineSeconds: number;
}

/** An organisation's peers, with their connection details. */
export interface OrganizationPeers {
  readonly mspId: string;
  /** Certificate of its TLS CA, PEM. */
  readonly tlsCaCertificate: string;
  readonly peers: readonly FabricNode[];
}

/** A chaincode call. */
export interface Call {
  readonly function: string;
  readonly args: readonly string[];
}

/** A chaincode definition, as approved by organisations and committed to a channel. */
export interface ChaincodeDefinition {
  readonly name: string;
  readonly version: string;
  readonly sequence: number;
  /** A signature policy, e.g. `OR('Org1MSP.peer')`, or a channel policy, e.g. `/Channel/Application/Endorsement`. */
  readonly policy: string;
  /** Called only once, after sequence 1 is committed. */
  readonly init?: Call;
  /** Collections in the form of Fabric's collections file. */
  readonly collections: readonly CollectionSettings[];
}

/** `fabric:KafkaAcls`: creates the Kafka ACLs for orderers. Needs the operator's certificate. Idempotent. */
export interface KafkaAclsSpec {
  /** The brokers. At least one must respond. */
  readonly members: readonly GateMember[];
}

/** `fabric:KafkaPartitions`: balances partition replicas across brokers. Result `{ moved }`: the number of replicas moved. */
export interface KafkaPartitionsSpec {
  readonly quorum: WatchedQuorum;
  readonly brokers: readonly PlacedBroker[];
}

/** An orderer's client port, with its connection details. */
export interface DialledOrderer extends ServiceLocation {
  /** Name in its certificate. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** Certificate of its organisation's TLS CA, PEM. */
  readonly tlsCaCertificate: string;
  /** Set if this is a peer, which delivers its own blocks, and whose gateway submits to the orderers. */
  readonly isRelay?: true;
}

/**
 * The peers through which a stack reads and changes a channel that another owner created. They follow changes of the
 * orderers' addresses and CAs, and the operator needs no route to another owner's network.
 */
export interface Relays {
  /** The organisation whose admin connects. */
  readonly mspId: string;
  readonly peers: readonly DialledOrderer[];
  /** The configuration block of the channel's invitation, while the stack file has one. */
  readonly accepted?: { readonly number: number; readonly hash: string } | undefined;
}

/** An orderer, with the details that channel updates need. */
export interface ChannelOrderer extends DialledOrderer {
  /** The organisation that runs it. */
  readonly organization: string;
  /** The admin port, reachable only from the orderer's own server. Absent for orderers that use a system channel. */
  readonly admin?: { readonly host: string; readonly port: number };
}

/** A channel, with the hash of its block 0 as pinned by the `genesis-hash` step. */
export interface PinnedChannel {
  readonly channel: string;
  readonly genesisHash?: string | undefined;
}

/** `fabric:ManagedSettings`: records the parts of a channel that the stack manages. Result: `Managed`. */
export interface ManagedSpec {
  readonly kind: "system" | "application";
  /** The desired channel configuration, derived from the current stack file. */
  readonly desired: Genesis;
  /** The step ignores this input. It is stored in the state for the next run, even if the `anchors` step fails. */
  readonly anchors?: AnchorRevisions;
}

/** `fabric:ChannelConfig`: applies the stack file's edits to a channel. Result `{ channel, revisions }`. */
export interface ConfigureChannelSpec extends PinnedChannel, Omit<ManagedSpec, "anchors"> {
  /** The result of the preceding `managed` step. */
  readonly managed: Managed;
  /** The stack's own orderers in the channel. */
  readonly orderers: readonly ChannelOrderer[];
  readonly relays?: Relays | undefined;
  /** The stack's other channels with the same partners, whose revocations there apply at an admission here. */
  readonly siblings?: readonly string[];
  /** Timeout of the whole step. */
  readonly deadlineSeconds: number;
}

/** The secrets of `fabric:ChannelConfig`. */
export interface ConfigureChannelSecrets {
  /** The stack whose audit log records the signatures. */
  readonly stack: string;
  /** The genesis block (base64), if orderers join with it. It is public, but too large for a diff. */
  readonly firstBlock?: string;
  /** Administrator of an ordering organisation, used to read blocks and submit updates. */
  readonly sender: SigningIdentity;
  /** Administrators who sign updates, for every organisation whose keys the stack holds. */
  readonly admins: readonly SigningIdentity[];
  /** `fabric.trustedBlocks`, if set. They are public, but every signer of updates needs them. */
  readonly trustedBlocks?: readonly string[];
  /** Enrollment certificates of peers and orderers. An update must not invalidate them. */
  readonly nodes?: readonly Identity[];
  /** TLS client credentials for the orderers' admin ports, by organisation. */
  readonly clients: Readonly<Record<string, TlsClient>>;
}

/** `gate:Migration`: verifies that `npx consortium network migrate` has completed. Result: the transition. */
export interface MigratedSpec {
  readonly stack: string;
  /** When the migration started, if the journal lists it as done. */
  readonly since?: string | undefined;
  readonly direction: ForwardDirection;
  /** The expected transition, without a timestamp. */
  readonly transition: Transition<FabricGenesisSettings>;
}

/** `fabric:SystemChannelRemoval`: removes the system channel from Raft orderers, one at a time. Result `{ orderers }`. */
export interface NoSystemChannelSpec {
  readonly orderers: readonly ChannelOrderer[];
  readonly quorum: WatchedQuorum;
  /** Timeout for each orderer. */
  readonly deadlineSeconds: number;
}

/** `versions`: checks that every node runs at least a given Fabric version, e.g. `2.5`. Result `{ version }`. */
export interface VersionsSpec {
  readonly version: FabricVersion;
  readonly nodes: readonly GateMember[];
}

/** `fabric:GenesisBlock`: creates the genesis block offline, without secrets. Result `{ block, hash }`, the block in base64. */
export interface GenesisSpec {
  readonly genesis: Genesis;
}

/** `fabric:FetchedGenesisBlock`: fetches a channel's genesis block, or creates it if the channel is new. Result as for `genesis`. */
export interface FirstBlockSpec extends GenesisSpec {
  readonly orderers: readonly DialledOrderer[];
  /** Timeout of the whole step. */
  readonly deadlineSeconds: number;
}

/** `fabric:ChannelCreation`: creates the channel if it does not exist. Result `{ channel, hash }` of block 0. */
export interface ChannelSpec {
  readonly adminContext: AdminContext;
  readonly channel: string;
  readonly version: FabricVersion;
  /** MSP IDs of its organisations. */
  readonly mspIds: readonly string[];
}

/**
 * The recovery date of each peer that lost its ledger. Steps do not read this field. Changing it makes them run
 * again and restore the peer's channels and chaincodes.
 */
type RebuiltPeers = Readonly<Record<string, string>>;

/** `fabric:ChannelMembership`: the organisation's peers join the channel. Result `{ heights }` by peer. */
export interface JoinSpec extends PinnedChannel {
  readonly adminContext: AdminContext;
  readonly peers: readonly FabricNode[];
  readonly rebuiltAt?: RebuiltPeers;
  /** Set if another owner created the channel: block 0 in base64, and the height and block that the peers must have. */
  readonly invitation?: Pick<Invitation, "genesisBlock" | "height" | "block">;
}

/** `fabric:AnchorPeers`: sets the organisation's anchor peers in the channel. Result `{ changed, revision }`. */
export interface AnchorsSpec extends PinnedChannel {
  readonly adminContext: AdminContext;
  readonly anchors: readonly Anchor[];
  /** Number of times that the anchor peers were changed in the stack file. Default: 0. */
  readonly revision?: number;
}

/** `fabric:ChaincodePackage`: installs a package on the organisation's peers. Result `{ packageId, installed }`. */
export interface InstallSpec {
  readonly adminContext: AdminContext;
  readonly peers: readonly FabricNode[];
  readonly packageId: string;
  readonly packageBase64: string;
  readonly rebuiltAt?: RebuiltPeers;
}

/** `fabric:ChaincodeApproval`: approves a definition for the organisation. Result `{ approved, sequence }`. */
export interface ApproveSpec {
  readonly adminContext: AdminContext;
  readonly channel: string;
  readonly chaincode: WrittenDefinition;
  readonly packageId: string;
  /** A peer of the organisation that has joined the channel. */
  readonly peer: FabricNode;
  /** The port, build and images of the approved package, which the next plan reads. */
  readonly port: number;
  readonly build: string;
  readonly imageIds: Readonly<Record<string, string>>;
  /** Changes with each installation of the package. */
  readonly installedAt?: string;
  readonly shared?: SharedDefinition;
}

/** The role of a definition in a channel with other owners: the only one, the one that `next` follows, or `next`. */
export type SharedDefinition = "only" | "current" | "next";

/**
 * `fabric:ChaincodeDefinition`: commits a definition that all organisations approved and calls `init` once. Result `{ committed,
 * initialized }`.
 */
export interface CommitSpec extends PinnedChannel {
  readonly adminContext: AdminContext;
  readonly chaincode: ChaincodeDefinition;
  /**
   * All organisations of the channel. The acting organisation comes first, and its first peer is queried. One peer of
   * each organisation endorses the commit.
   */
  readonly organizations: readonly OrganizationPeers[];
  /** If set, `organizations` has only the acting one, and the approvals need only satisfy the channel's policy. */
  readonly shared?: SharedDefinition;
}

/** `gate:SmokeTest`: runs a read-only check. Result `{ height, answers }`, with the responses by chaincode and peer. */
export interface SmokeSpec {
  readonly adminContext: AdminContext;
  readonly channel: string;
  readonly organizations: readonly OrganizationPeers[];
  readonly chaincodes: readonly {
    readonly name: string;
    readonly sequence: number;
    /** The step ignores this input. It triggers a rerun if the package changes but the definition does not. */
    readonly packageId: string;
    /** Set while its commit waits for other owners. */
    readonly isWaiting?: true;
    readonly check?: Call;
  }[];
  /** Set in a channel with other owners, where a definition that is not the committed one is skipped. */
  readonly shared?: true;
  readonly rebuiltAt?: RebuiltPeers;
}

/** The stack's secret output `operations`: the data that day-2 commands need to operate the network. */
export interface Operations {
  readonly stack: string;
  /** Client certificates for ZooKeeper and Kafka, if these use TLS. */
  readonly messaging?: Readonly<Record<MessagingCluster, TlsClient>>;
  readonly orderers: AdminContext["orderers"];
  /** The identities that read, sign and submit channel updates. */
  readonly administrators: Pick<ConfigureChannelSecrets, "sender" | "admins" | "trustedBlocks">;
  readonly organizations: readonly OperatedOrganization[];
  /** The organisations that run orderers, with the TLS client of their admin ports. */
  readonly ordering: readonly (Omit<OperatedOrganization, "server" | "peers"> & {
    readonly client?: TlsClient;
  })[];
  readonly channels: readonly OperatedChannel[];
}

/** A channel, with the data that day-2 commands need. */
export interface OperatedChannel {
  readonly name: string;
  /** Hash of its block 0. */
  readonly genesisHash?: string;
  /** Names of the stack's organisations in it. */
  readonly organizations: readonly string[];
  /** Set if another owner created it. */
  readonly relays?: Relays;
  /** Names of the channel's peers. */
  readonly peers?: readonly string[];
  readonly chaincodes: readonly { readonly name: string; readonly check?: Call }[];
}

/** An organisation whose keys this stack holds, with the identities that act for it. */
export interface OperatedOrganization {
  readonly name: string;
  readonly mspId: string;
  readonly caCertificate: string;
  readonly tlsCaCertificate: string;
  /** The server through which the organisation's admin connects, which is the server of its first peer. */
  readonly server: HostOrPod;
  readonly peers: readonly FabricNode[];
  /** Identities by name: `Admin`, `User1`. */
  readonly identities: Readonly<Record<string, { readonly certificate: string; readonly key: PrivateKey }>>;
  /** The certificates of the users that hold their own key. */
  readonly requested?: Readonly<Record<string, string>>;
}

/** `gate:CouchDB`: waits until CouchDB responds on its own server, and checks that its peer can use it. */
export interface CouchDBReadySpec {
  /** The container's ID, so that the gate runs again when it is replaced. */
  readonly id?: string;
  readonly name: string;
  readonly container: string;
  readonly server: HostOrPod;
  /** HTTP port on the server's loopback address. */
  readonly port: number;
  /** The user name with which the peer logs in to CouchDB. */
  readonly user: string;
  /** The name of CouchDB's Docker volume or PersistentVolumeClaim. */
  readonly volume: string;
  readonly deadlineSeconds: number;
}

export interface CouchDBSecrets {
  readonly password: string;
}
