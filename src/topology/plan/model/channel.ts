import type { SignatureTree, Signer } from "../../../protocols/policy.js";
import type { Reason } from "../../../runtime/condition.js";

/** What applications use as a whole, such as a channel or a chain, with what it needs to commit a transaction. */
export interface Channel {
  readonly name: string;
  /** Its name in messages, e.g. `channel mychannel`. */
  readonly title: string;
  /** Names of the quorums that must all work. */
  readonly quorums: readonly string[];
  /** The stack's own nodes. */
  readonly nodes: readonly ChannelNode[];
  /** The nodes that the stack cannot probe, such as those of partners. */
  readonly external: readonly Signer[];
  /** Set if the nodes must discover each other to satisfy a policy together. */
  readonly usesDiscovery?: boolean;
  readonly requirements: readonly Requirement[];
}

/** A service that counts towards policies. */
export interface ChannelNode extends Signer {
  readonly name: string;
  /** The services without which it serves nothing. */
  readonly sidecars: readonly string[];
  /** `host:port` of the ordering service's gRPC servers, of which it must reach one. Absent if it needs none. */
  readonly upstream?: readonly string[];
  /** `host:port` of its gRPC server for the nodes of its own organisation, and for the others. */
  readonly endpoints?: Readonly<Record<"internal" | "external", string>>;
}

/** A policy that the serving nodes must satisfy. */
export interface Requirement {
  /** Its name in messages, e.g. `the endorsement policy of mycc`. */
  readonly title: string;
  readonly policy: SignatureTree;
  /** Set if a node counts only while it runs this smart contract. */
  readonly contract?: Contract;
}

export interface Contract {
  readonly name: string;
  /** The service that runs it, by node. */
  readonly services: Readonly<Record<string, string>>;
  /** Where each node's server reaches that service over gRPC without TLS, by node. Empty on a cluster. */
  readonly addresses?: Readonly<Record<string, { readonly host: string; readonly port: number }>>;
  /** The package IDs of the contracts that have the same name in other channels. */
  readonly namesakes: readonly string[];
}

/** Why a node does not serve. */
export interface Fault {
  /** `absent`: it has not joined the channel, which an update does only after its restarts. */
  readonly state: "down" | "absent" | "unknown";
  readonly reason: Reason;
}
