/**
 * The inputs of a Fabric network's admin operations. Specs contain no secrets and appear in previews. An action receives
 * private keys separately (`Secrets`), and only the keys of the organisation that it acts for.
 */

import type {
  FabricVersion,
  Genesis,
  Identity,
  SigningIdentity,
} from "../../protocols/fabric/blocks/index.js";
import type { Anchor } from "../../protocols/fabric/blocks/read.js";
import type { WrittenDefinition } from "../../protocols/fabric/definition.js";
import type { PrivateKey } from "../../protocols/fabric/pki/private-key.js";
import type { HostOrPod } from "../../runtime/pod.js";
import type { ServiceLocation } from "../../runtime/runtime.js";
import type { Transition } from "../../topology/changes/genesis-settings.js";
import type { FabricGenesisSettings } from "../../topology/fabric/changes/history/genesis-record.js";
import type { ForwardDirection } from "../../topology/fabric/changes/migration/phases.js";
import type { PlacedBroker } from "../../topology/fabric/health/quorums/reassignment.js";
import type { ServicePackage } from "../../topology/fabric/plan/chaincode/package.js";
import type { CaLogin } from "../../topology/fabric/plan/fabric-ca.js";
import type { MessagingCluster } from "../../topology/fabric/plan/types.js";
import type {
  AdminContext,
  Call,
  ChannelOrderer,
  DialledOrderer,
  FabricNode,
  RebuiltPeers,
  Relays,
} from "../../topology/fabric/state/specs.js";
import type { GateMember, ServiceReadySpec, WatchedQuorum } from "../specs.js";
import type { TlsClient } from "../tls-over.js";

/** The certificate (PEM) and private key of the identity that performs the operation. */
export interface Secrets {
  readonly adminCert: string;
  readonly adminKey: PrivateKey;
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
  /** The anchor peers of an application channel, by MSP ID. Default: none. */
  readonly anchors?: Readonly<Record<string, readonly Anchor[]>>;
}

/** `fabric:FetchedGenesisBlock`: fetches a channel's genesis block, or creates it if the channel is new. Result as for `genesis`. */
export interface FirstBlockSpec extends GenesisSpec {
  readonly orderers: readonly DialledOrderer[];
  /** Timeout of the whole action. */
  readonly deadlineSeconds: number;
}

/** `fabric:ChaincodePackage`: installs a package on the organisation's peers. Result `{ packageId, installed }`. */
export interface InstallSpec {
  readonly adminContext: AdminContext;
  readonly peers: readonly FabricNode[];
  readonly packageId: string;
  readonly package: ServicePackage;
  readonly rebuiltAt?: RebuiltPeers;
}

/** The chaincode server of one peer, with the address at which that peer connects. */
export interface ChaincodeServer extends ServiceLocation {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** An organisation that runs a chaincode. */
export interface ReleasingOrganization {
  readonly adminContext: AdminContext;
  /** Its peers in the channel, and their chaincode servers. */
  readonly peers: readonly FabricNode[];
  readonly servers: readonly ChaincodeServer[];
  /** The action ignores this input. It changes with each installation, and so after an interrupted release is reverted. */
  readonly installedAt?: string | undefined;
  /** Set while it waits for admission to the channel. */
  readonly isAbsent?: true | undefined;
}

/** `fabric:ChaincodeRelease`: tries a package before the approvals. Secrets: each organisation's admin, by MSP ID. */
export interface ReleaseSpec {
  readonly channel: string;
  readonly chaincode: WrittenDefinition;
  readonly packageId: string;
  readonly check?: Call | undefined;
  /** The organisation whose admin calls `check`, as in the smoke test. */
  readonly caller: string;
  /** In the order in which they switch. */
  readonly organizations: readonly ReleasingOrganization[];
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
  /** The deployed servers or pods, by name. They come from the status, not from the output. */
  readonly servers?: Readonly<Record<string, HostOrPod>>;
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
  /** Those whose key the stack file revokes. The channels may reject them before an update has issued the next one. */
  readonly revoked?: readonly string[];
  /** The certificates of the users that hold their own key. */
  readonly requested?: Readonly<Record<string, string>>;
  /** Its Fabric CA, with the name that the connection profile uses. */
  readonly fabricCa?: { readonly name: string; readonly registrar: CaLogin };
}

/** `gate:CouchDB`: waits until CouchDB responds on its own server, and checks that its peer can use it. */
export interface CouchDBReadySpec extends Pick<ServiceReadySpec, "id" | "name" | "container" | "server"> {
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
