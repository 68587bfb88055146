/**
 * Compares what service discovery offers before and after a peer's restart. A peer derives its endorsement plans from
 * the peers that it lists and their chaincodes. The plans themselves cannot be compared, because Fabric samples them in
 * large channels.
 */

/** A peer, as the discovery service of `observer` lists it in a channel. */
export interface Listing {
  readonly observer: string;
  readonly channel: string;
  readonly mspId: string;
  /** The common name of its certificate. */
  readonly peer: string;
  readonly endpoint: string;
  /** Gossip's number for the peer's process, which changes with every start. */
  readonly incarnation: number;
  readonly chaincodes: readonly string[];
}

/** One of the stack's peers. */
export interface OwnPeer {
  readonly name: string;
  readonly mspId: string;
  /** Set if one of its keys was revoked. */
  readonly rekeyed?: true | undefined;
}

/** A listing that has not returned. */
export interface MissingListing {
  readonly observer: string;
  readonly condition: string;
  /** False if the stack cannot bring it back, or cannot know that it was there. */
  readonly isRequired: boolean;
}

/**
 * Returns the listings by and of a restarted peer that are missing or outdated.
 * @param before empty for a peer that was down, which is then expected to discover the stack's other peers
 */
export function missingListings(
  restarted: string,
  peers: readonly OwnPeer[],
  { before, now }: Readonly<Record<"before" | "now", readonly Listing[]>>,
): MissingListing[] {
  const ownPeer = ({ peer, mspId }: Listing) => peers.find((one) => one.name === peer && one.mspId === mspId);
  const isSelf = (one: Listing) => ownPeer(one)?.name === one.observer;
  const selfIn = (all: readonly Listing[], name: string, channel: string) =>
    all.find((one) => one.observer === name && one.channel === channel && isSelf(one));
  const wasListed = before.some(({ observer }) => observer === restarted);
  const expected = wasListed
    ? before.filter((one) => one.observer === restarted || ownPeer(one)?.name === restarted)
    : now.filter(isSelf).flatMap((other) => {
        const self = selfIn(now, restarted, other.channel);
        return self
          ? [
              { ...other, observer: restarted },
              { ...self, observer: other.observer },
            ]
          : [];
      });
  return expected.flatMap((listing) => {
    const { observer, channel, mspId, peer } = listing;
    const own = ownPeer(listing);
    // Another peer that has failed in the meantime is a matter for the next availability check.
    if ([observer, own?.name].some((name) => name && name !== restarted && !selfIn(now, name, channel)))
      return [];
    const self = selfIn(now, restarted, channel);
    const isBack = now.some(
      (one) =>
        one.observer === observer &&
        one.channel === channel &&
        one.mspId === mspId &&
        one.peer === peer &&
        // Until the others notice a restart, they list the old process.
        (own?.name !== restarted || one.incarnation === self?.incarnation) &&
        listing.chaincodes.every((name) => one.chaincodes.includes(name)),
    );
    if (isBack) return [];
    // The anchor peers in the channel are updated after the peers.
    const hasMoved = self && self.endpoint !== selfIn(before, restarted, channel)?.endpoint;
    // A peer with the new CRL rejects one of its organisation that still has the revoked key.
    const isRejected = peers.some(
      (one) => one.name === observer && one !== own && one.mspId === mspId && (one.rekeyed || own?.rekeyed),
    );
    return {
      observer,
      condition: `channel ${channel}: discovery does not offer ${own ? peer : `a peer of ${mspId}`} as an endorser`,
      isRequired: wasListed && own !== undefined && !hasMoved && !isRejected,
    };
  });
}
