/** Returns the Raft quorum size: a majority of the orderers. */
export function raftQuorum(orderers: number): number {
  return Math.floor(orderers / 2) + 1;
}

/**
 * Returns the number of orderers that must sign a BFT block (Fabric, common/policies/bft.go). Any two quorums share an
 * honest orderer while fewer than a third are faulty.
 */
export function bftQuorum(orderers: number): number {
  const faulty = Math.floor((orderers - 1) / 3);
  return Math.ceil((orderers + faulty + 1) / 2);
}
