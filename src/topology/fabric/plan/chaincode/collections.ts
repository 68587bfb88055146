import { signerInRole } from "../../../../protocols/fabric/blocks/policy/satisfied.js";
import { isSatisfied, principalsOf, type SignatureTree } from "../../../../protocols/policy.js";

/** The peers that have the data of a private data collection. */
export interface Holders<Peer> {
  /** The MSP IDs that the member policy names, in any role. */
  readonly members: readonly string[];
  /** Their peers, which store what they endorse (Fabric, gossip/privdata/pvtdataprovider.go). */
  readonly storing: readonly Peer[];
  /** Those of them that satisfy the policy. Only these get the data from other peers (distributor.go, pull.go). */
  readonly replicating: readonly Peer[];
}

/** Returns a collection's holders. @param policy its member policy @param peers the peers in its channel */
export function holdersOf<Peer extends { readonly mspId: string }>(
  policy: SignatureTree,
  peers: readonly Peer[],
): Holders<Peer> {
  const members = [...new Set(principalsOf(policy).map(mspIdOfPrincipal))];
  const storing = peers.filter(({ mspId }) => members.includes(mspId));
  const replicating = storing.filter(({ mspId }) => isSatisfied(policy, [signerInRole(mspId, "peer")]));
  return { members, storing, replicating };
}

/** Returns `Org1MSP` for `Org1MSP.peer`. */
export const mspIdOfPrincipal = (principal: string) => principal.slice(0, principal.lastIndexOf("."));

/** Returns the collection that every chaincode has for an organisation, without declaring it. */
export const implicitCollection = (mspId: string) => ({
  name: `_implicit_org_${mspId}`,
  policy: `${mspId}.member` as SignatureTree,
});

/** Checks whether Fabric accepts a member policy (core/chaincode/lifecycle/scc.go, validateSpOrConcat). */
export function isOrConcatenation(policy: SignatureTree): boolean {
  return typeof policy === "string" || (policy.outOf === 1 && policy.of.every(isOrConcatenation));
}
