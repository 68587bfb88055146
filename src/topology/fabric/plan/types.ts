import type { Revocation, SignerSettings } from "../../../config/fabric/certificates.js";
import type { BftOrderingSettings, RaftOrderingSettings } from "../../../config/fabric/ordering.js";
import type { OrganizationRotation } from "../../../config/fabric/schema.js";
import type { FabricVersion } from "../../../protocols/fabric/blocks/channel-groups.js";
import type { Batch, ClientCas, PolicyOverrides } from "../../../protocols/fabric/blocks/index.js";
import type { PartnerOrganization } from "../../../protocols/fabric/blocks/partners.js";
import type { WrittenDefinition } from "../../../protocols/fabric/definition.js";
import type { Enrollment } from "../../../protocols/fabric/pki/certificate.js";
import type { SignatureTree } from "../../../protocols/policy.js";
import type { Lifetime } from "../../plan/model/lifetime.js";
import type { Networks, Plan } from "../../plan/model/plan.js";
import type { ChannelPeers } from "../changes/history/records.js";
import type { CertificateNames } from "./certificate-names.js";
import type { ServicePackage } from "./chaincode/package.js";

/** A host name or IP address with a port. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** The nodes of another owner's organisation. Each is `host:port`, as the channels and gossip name it. */
export interface ForeignNodes {
  readonly mspId: string;
  readonly peers: readonly string[];
  readonly orderers: readonly string[];
  /** Where other orderers reach its orderers. Default: among `orderers`. */
  readonly consenters?: readonly string[];
  /** The certificates of its TLS CAs, PEM. */
  readonly tlsCas: string;
}

/** An organisation of another owner, from its bundle. */
export interface Partner extends ForeignNodes, PartnerOrganization {
  readonly name: string;
  readonly fingerprint: string;
  /** The path in the stack file, once it is imported. */
  readonly file?: string;
  /** IPv4 addresses by host name. */
  readonly hosts: Readonly<Record<string, string>>;
}

/** A channel that another owner created, as of its invitation. */
export interface Invitation extends Pick<Partner, "hosts" | "file"> {
  readonly channel: string;
  /** Block 0 in base64, and its hash. */
  readonly genesisBlock: string;
  readonly genesisHash: string;
  /** Its latest configuration block. */
  readonly block: { readonly number: number; readonly hash: string };
  readonly height: number;
  readonly consensus: string;
  readonly capabilities: readonly string[];
  /** The policies of the application group, by name. */
  readonly policies: Readonly<Record<string, SignatureTree>>;
  /** All organisations, including the stack's own. */
  readonly members: readonly ForeignNodes[];
  /** Replacements for the orderer endpoints of block 0, if none of them is usable. `ca` is PEM. */
  readonly overrides: readonly { readonly from: string; readonly to: string; readonly ca: string }[];
}

/** An organisation whose keys are in this stack's state. */
export interface PlannedOrganization {
  readonly name: string;
  readonly mspId: string;
  readonly domain: string;
  /** Anchor peers, which other organisations' peers contact first. Each host is in the peer certificate's SAN. */
  readonly anchors: readonly Endpoint[];
  /** Names of its peer services. */
  readonly peers: readonly string[];
  /** Names of its orderer services. */
  readonly orderers: readonly string[];
  /** Client identities besides Admin, e.g. `User1`. */
  readonly users: readonly string[];
  /** The users that have attributes or their own key, by name. Absent if there are none. */
  readonly enrollments?: Readonly<Record<string, Enrollment>>;
  /** Set also if it only has `fabricCa`, whose certificate is in the state and not in the plan. */
  readonly clientCas?: ClientCas;
  /** The Fabric CA that the stack deploys for it. */
  readonly fabricCa?: { readonly service: string };
  /** The client CAs that have a `url`. Absent if there are none. */
  readonly caServers?: readonly CaServer[];
  /** Its identity CAs under the user's root, by common name. Absent if there are none. */
  readonly intermediateCas?: Readonly<Record<string, IntermediateCa>>;
  readonly signer?: SignerSettings;
}

/** A Fabric CA server at which applications enroll users. */
export interface CaServer {
  /** Its key in a connection profile, unique in the organisation. */
  readonly name: string;
  readonly url: string;
  readonly caName?: string;
  /** One PEM block each. */
  readonly tlsCas: readonly string[];
}

/** Certificates of one client that a deployed Fabric CA has revoked. */
export interface FabricCaRevocation {
  /** The `keyFingerprint` of the CA. */
  readonly ca: string;
  readonly organization: string;
  /** The enrollment ID. Empty if the CA did not name it. */
  readonly identity: string;
  /** Hexadecimal, without leading zeros. */
  readonly serials: readonly string[];
  /** When the stack has read it. ISO 8601. */
  readonly date: string;
  /** Set if the client had no other certificate. Fabric CA does not report whether an identity is revoked. */
  readonly endsIdentity?: true;
  /** Set until it has reached every channel. */
  readonly isPending?: true;
}

/** An identity CA whose certificate and key the user provides. */
export interface IntermediateCa {
  /** Its key in `fabric.intermediateCas`. */
  readonly entry: string;
  /** Its certificate, and those of its issuers up to the root. PEM. */
  readonly chain: readonly string[];
  /** Set if the entry has no key, because the organisation's signer has it. */
  readonly isExternal?: true;
}

/** A peer's server and ports. All peers are placed before any is planned, because they refer to each other. */
export interface PeerOnServer {
  readonly name: string;
  /** Its name in the stack file. */
  readonly shortName: string;
  readonly organization: string;
  readonly server: string;
  /** The host at which its organisation's other peers reach it. */
  readonly host: string;
  /** The endpoint that service discovery reports, and that other organisations' peers connect to. */
  readonly published: Endpoint;
  readonly logLevel: string;
  readonly dataDirectory?: string | undefined;
  readonly grpc: number;
  readonly chaincode: number;
  readonly operations: number;
  readonly chaincodeHost: string;
  readonly anchor: boolean;
  /** Whether its organisation's other peers have it in their gossip bootstrap list. */
  readonly bootstrap: boolean;
}

export interface PlannedChaincode extends WrittenDefinition {
  readonly channel: string;
  /** Set for the definition under `next`. */
  readonly isNext?: true;
  readonly label: string;
  readonly check?: { readonly function: string; readonly args: readonly string[] };
  /** Port of its servers, each on a loopback address of its peer. */
  readonly port: number;
  /** The port that its build derives. Set only if that was taken. */
  readonly derivedPort?: number;
  /** Digest of its image, version and environment. */
  readonly build: string;
  /** The short ID of the chaincode's image, by image name. Empty if the build is not identified by an image ID. */
  readonly imageIds: Readonly<Record<string, string>>;
  /** The package ID, `label:sha256(package)`. It is computed offline. */
  readonly packageId: string;
  /** What the package is built from. */
  readonly package: ServicePackage;
  /** Names of its services, one beside each peer of the channel. */
  readonly services: readonly string[];
}

export interface PlannedChannel {
  readonly name: string;
  /** The stack's own organisations. */
  readonly organizations: readonly string[];
  /** The names of the partners that the stack admits. Absent if there are none. */
  readonly partners?: readonly string[];
  /** Set if another owner created the channel. */
  readonly invitation?: Invitation;
  /** Set if the stack's orderers are consenters although another owner created the channel. */
  readonly addOrderers?: true;
  /** Services of the peers that join it. */
  readonly peers: readonly string[];
  /** The peers that were taken off it. They keep its ledger, and receive no blocks. Absent if there are none. */
  readonly paused?: readonly string[];
  /** Absent: the defaults of Fabric's sample configuration apply. */
  readonly agreement?: PolicyOverrides;
  readonly chaincodes: readonly PlannedChaincode[];
}

/** A client certificate for the Kafka cluster or the ZooKeeper ensemble. */
export interface PlannedCertificate extends CertificateNames {
  readonly cluster: MessagingCluster;
  /** Name of a service, or `operator` for gates and day-2 commands. */
  readonly holder: string;
  /** Members act as both server and client. */
  readonly use: "member" | "client";
}

/** Orderers on Kafka. */
export interface KafkaPlan {
  readonly type: "kafka";
  /** Name of the system channel. */
  readonly systemChannel: string;
  /** `host:port` of every broker, with the names that orderers dial. */
  readonly brokers: readonly string[];
  /** Certificates of the messaging clusters. Absent when they do not use TLS. */
  readonly messagingTls?: readonly PlannedCertificate[];
}

/** Orderers on Raft: each of them is a consenter of every channel. */
export interface RaftPlan {
  readonly type: "etcdraft";
  readonly options: RaftOrderingSettings["options"];
}

/** Orderers on BFT: each of them is a consenter of every channel, numbered from 1 in the plan's order. */
export interface BftPlan {
  readonly type: "BFT";
  readonly options: BftOrderingSettings["options"];
}

/** The ordering service as the channels' configuration describes it. */
export interface OrderingPlan {
  /** The organisations that run orderers. */
  readonly organizations: readonly PlannedOrganization[];
  /** The endpoint of each orderer, by service name. Peers and other orderers use it. */
  readonly endpoints: Readonly<Record<string, Endpoint>>;
  /** Set if the endpoints are addresses only because the network was deployed with them. */
  readonly inheritsAddresses?: true;
  readonly consensus: KafkaPlan | RaftPlan | BftPlan;
  readonly batch: Batch;
}

export interface FabricPlan {
  readonly version: FabricVersion;
  readonly ordering: OrderingPlan;
  readonly organizations: readonly PlannedOrganization[];
  /** Absent if there are none. */
  readonly partners?: readonly Partner[];
  /** The channels that no node should have. Absent if there are none. */
  readonly deletedChannels?: readonly string[];
  /** Hashes of configuration blocks that need no verification. */
  readonly trustedBlocks?: readonly string[];
  /** IPv4 addresses for the host names of other owners' nodes. Absent if there are none. */
  readonly hostAliases?: Readonly<Record<string, string>>;
  readonly channels: readonly PlannedChannel[];
  /** The endpoints for applications, by node. Lists only nodes that have a separate one. */
  readonly external?: Readonly<Record<string, Endpoint>>;
  /** Additional names and addresses in TLS certificates, by node. Lists only nodes that have some. */
  readonly sans?: Readonly<Record<string, readonly string[]>>;
  readonly certificates: Lifetime;
  readonly revoked: readonly Revocation[];
  /** The revocations that a command has read from the deployed Fabric CAs, and that the state lacks. */
  readonly fabricCaRevocations?: readonly FabricCaRevocation[];
  /** The latest CA rotation of each organisation, by name. Absent if there is none. */
  readonly caRotations?: Readonly<Record<string, OrganizationRotation>>;
}

declare module "../../plan/model/plan.js" {
  interface Networks {
    readonly fabric?: FabricPlan;
  }
}

/** The two clusters of Kafka-based ordering. Each trusts only certificates from its own CA. */
export type MessagingCluster = "zookeeper" | "kafka";

/** The plan of a stack that has a Fabric network. */
export type PlanWithFabric = Plan & { readonly networks: Networks & { readonly fabric: FabricPlan } };

/** Checks whether a stack has a Fabric network. */
export function hasFabric(plan: Plan): plan is PlanWithFabric {
  return plan.networks.fabric !== undefined;
}

/** What the state records about a network's orderer endpoints. It is kept as long as the ledgers. */
export interface EndpointRecord {
  /** How its channels refer to orderers. */
  readonly form: "names" | "addresses";
  /** Every `host:port` that a channel may ever have listed. */
  readonly listed: readonly string[];
  /** The external endpoints among them. Omitted if there are none. */
  readonly external?: readonly string[];
  /** Set if it has names, but once had addresses. */
  readonly switched?: true;
}

/** The orderer endpoints of a network. A new network has no `form`. */
export interface EndpointHistory extends Partial<EndpointRecord> {
  readonly listed: readonly string[];
  /** The endpoints in each block 0. That of a system channel has no `channel`, because all channels derive from it. */
  readonly genesis: readonly { readonly channel?: string; readonly endpoints: readonly string[] }[];
}

declare module "../../plan/context.js" {
  interface Packages {
    readonly fabric?: EndpointHistory;
    /** By channel, including those that the stack file no longer has. */
    readonly channelPeers?: ReadonlyMap<string, ChannelPeers>;
    readonly deletedChannels?: readonly string[];
    /** The public keys (PEM) of users' CSRs, by the path in the stack file. */
    readonly requestedKeys?: Readonly<Record<string, string>>;
    /** By their names in the stack file. */
    readonly partners?: Readonly<Record<string, Partner>>;
    /** By channel. */
    readonly invitations?: Readonly<Record<string, Invitation>>;
    /** By organisation. */
    readonly clientCas?: Readonly<Record<string, ClientCas>>;
    /** By organisation. */
    readonly caServers?: Readonly<Record<string, readonly CaServer[]>>;
    /** By common name. */
    readonly intermediateCas?: Readonly<Record<string, IntermediateCa>>;
  }
}
