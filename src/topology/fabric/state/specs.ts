/** The inputs and results of the actions that the status reads. States store them, so their fields keep their names. */

import type { CollectionSettings } from "../../../config/fabric/schema.js";
import type { Anchor, FabricVersion, Genesis } from "../../../protocols/fabric/blocks/index.js";
import type { WrittenDefinition } from "../../../protocols/fabric/definition.js";
import type { CertificateRequest } from "../../../protocols/fabric/pki/certificate.js";
import type { ExternalKey } from "../../../protocols/fabric/pki/private-key.js";
import type { HostOrPod } from "../../../runtime/pod.js";
import type { ServiceLocation } from "../../../runtime/runtime.js";
import type { Waiting } from "../../../state/actions.js";
import type { AnchorRevisions, Managed } from "../changes/managed.js";
import type { Invitation } from "../plan/types.js";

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

/** A channel, with the hash of its block 0 as pinned by the `genesis-hash` action. */
export interface PinnedChannel {
  readonly channel: string;
  readonly genesisHash?: string | undefined;
}

/** `fabric:ManagedSettings`: records the parts of a channel that the stack manages. Result: `Managed`. */
export interface ManagedSpec {
  readonly kind: "system" | "application";
  /** The desired channel configuration, derived from the current stack file. */
  readonly desired: Genesis;
  /** The action ignores this input. It is stored in the state for the next run, even if the `anchors` action fails. */
  readonly anchors?: AnchorRevisions;
}

/** `fabric:ChannelConfig`: applies the stack file's edits to a channel. Result `{ channel, revisions }`. */
export interface ConfigureChannelSpec extends PinnedChannel, Omit<ManagedSpec, "anchors"> {
  /** The result of the preceding `managed` action. */
  readonly managed: Managed;
  /** The stack's own orderers in the channel. */
  readonly orderers: readonly ChannelOrderer[];
  readonly relays?: Relays | undefined;
  /** The stack's other channels with the same partners, whose revocations there apply at an admission here. */
  readonly siblings?: readonly string[];
  /** Timeout of the whole action. */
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
 * The recovery date of each peer that lost its ledger. Actions do not read this field. Changing it makes them run
 * again and restore the peer's channels and chaincodes.
 */
export type RebuiltPeers = Readonly<Record<string, string>>;

/** `fabric:ChannelMembership`: the organisation's peers join the channel. Result `{ heights }` by peer. */
export interface JoinSpec extends PinnedChannel {
  readonly adminContext: AdminContext;
  readonly peers: readonly FabricNode[];
  /** The peers' containers. States from before format 7 lack them. */
  readonly containers: readonly (ServiceLocation & { readonly name: string })[];
  readonly rebuiltAt?: RebuiltPeers;
  /** Set if another owner created the channel: block 0 in base64, and the height and block that the peers must have. */
  readonly invitation?: Pick<Invitation, "genesisBlock" | "height" | "block"> & {
    /** Each is `host:port`. */
    readonly orderers: readonly string[];
    /** The certificates of their TLS CAs, PEM. */
    readonly tlsCaCertificate: string;
  };
}

/** `fabric:AnchorPeers`: sets the organisation's anchor peers in the channel. Result `{ changed, revision }`. */
export interface AnchorsSpec extends PinnedChannel {
  readonly adminContext: AdminContext;
  readonly anchors: readonly Anchor[];
  /** Number of times that the anchor peers were changed in the stack file. Default: 0. */
  readonly revision?: number;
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
  readonly derivedPort?: number;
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
    /** The action ignores this input. It triggers a rerun if the package changes but the definition does not. */
    readonly packageId: string;
    /** Set while its commit waits for other owners. */
    readonly isWaiting?: true;
    readonly check?: Call;
  }[];
  /** Set in a channel with other owners, where a definition that is not the committed one is skipped. */
  readonly shared?: true;
  readonly rebuiltAt?: RebuiltPeers;
}

/** The state of the updates for a consenter's next key. It always waits: for signatures, or for the next update. */
export interface KeyProposal extends Waiting {
  readonly isSigned: boolean;
  /** The proposals that have the other owners' signatures. */
  readonly files: readonly string[];
}

export interface CertificateSpec extends CertificateRequest {
  readonly key: ExternalKey;
  readonly durationHours: number;
  /** The serial number of the last certificate that was due for renewal. */
  readonly renews?: string | undefined;
}

/** `signer:Signature`: signs a CRL or a copy of a certificate. The content is in base64. */
export interface SignatureSpec {
  readonly key: ExternalKey;
  readonly issuer: string;
  readonly content: string;
}
