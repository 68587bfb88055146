/** Time for which a failed peer is skipped, if another peer is available. */
const avoidMs = 10_000;

/**
 * Selects an application's next peer: the first without a recent failure, otherwise the least recently failed.
 * The list starts with the peers of the application's own organisation.
 */
export class PeerSelector<Peer> {
  readonly #peers: readonly { readonly peer: Peer; failedAt: number }[];

  /** @throws Error on an empty list */
  constructor(peers: readonly Peer[]) {
    if (peers.length === 0) throw new Error("no peer to choose from");
    this.#peers = peers.map((peer) => ({ peer, failedAt: Number.NEGATIVE_INFINITY }));
  }

  /** Returns the peer to use at a given time in milliseconds. */
  select(now: number): Peer {
    const fresh = this.#peers.find(({ failedAt }) => now - failedAt >= avoidMs);
    const chosen = fresh ?? this.#peers.reduce((one, other) => (other.failedAt < one.failedAt ? other : one));
    return chosen.peer;
  }

  /** Records a peer's failure at a given time. */
  recordFailure(peer: Peer, now: number): void {
    for (const entry of this.#peers) if (entry.peer === peer) entry.failedAt = now;
  }
}
