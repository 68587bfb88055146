import { collectionsIn, normalCollection } from "../../../../protocols/fabric/definition.js";
import { objectName } from "../../../../runtime/kubernetes/names.js";
import type { Status } from "../../../../state/status.js";
import type { HeightsByService } from "../../../health/heights.js";
import { volumeName } from "../../../plan/names.js";
import { chaincodeSubject } from "../../changes/history/records.js";
import { domainOf } from "../../changes/pki/issued.js";
import { holdersOf, implicitCollection } from "../../plan/chaincode/collections.js";
import type { FabricPlan, PlanWithFabric } from "../../plan/types.js";
import { deployedFabric } from "../../state/status.js";

/** Blocks by which a node may lag and still count as up to date. Heights are not read at the same instant. */
const toleratedLag = 2;

/** Returns the peers that the stack has, or has ever had in a channel. */
function knownPeers({ organizations }: FabricPlan, status: Status): string[] {
  const recorded = [...deployedFabric(status).channels.values()].flatMap(
    ({ applied }) => applied?.peers ?? [],
  );
  return [...new Set([...organizations.flatMap(({ peers }) => peers), ...recorded])];
}

/** Returns the channels whose ledgers a peer may have, including those that it or the stack has left. */
function channelsOfPeer({ channels }: FabricPlan, status: Status, peer: string): string[] {
  const recorded = [...deployedFabric(status).channels].filter(
    ([, { applied, deleted }]) => !deleted && applied?.peers?.includes(peer),
  );
  const planned = channels.filter(({ peers }) => peers.includes(peer));
  return [...new Set([...planned.map(({ name }) => name), ...recorded.map(([name]) => name)])];
}

/** Data of a peer that must not be deleted without a copy. */
export interface StoredData {
  /** For example, `private data collection prices of mycc in channel trade`. */
  readonly description: string;
  readonly channel: string;
  /** Absent for blocks. An implicit collection belongs to every chaincode. */
  readonly collection?: { readonly chaincode?: string; readonly name: string; readonly blockToLive: number };
  /** The running peers that may have it, and that could return it. */
  readonly replicas: readonly string[];
  /** The channel's height. */
  readonly height: number;
}

/** Private data that a peer lacks: the number of the last such block, by `CHAINCODE/COLLECTION`. */
export type Gaps = ReadonlyMap<string, number>;

/**
 * Returns the private data collections that a peer stores in a channel.
 * @param remaining heights of the nodes that are up, and that keep their data
 */
export function storedCollections(
  fabric: FabricPlan,
  status: Status,
  { peer, channel }: Readonly<Record<"peer" | "channel", string>>,
  remaining: HeightsByService,
): StoredData[] {
  const heightOf = (node: string) => remaining[node]?.[channel] ?? Number.NEGATIVE_INFINITY;
  const height = Math.max(0, ...Object.keys(remaining).map(heightOf));
  const mspId = mspIdOfPeer(fabric, status, channel, peer);
  if (mspId === undefined)
    return [
      {
        description: `the private data of its organisation in channel ${channel}`,
        channel,
        replicas: [],
        height,
      },
    ];
  const others = fabric.organizations.flatMap((one) =>
    one.peers
      .filter((name) => heightOf(name) + toleratedLag >= height)
      .map((name) => ({ name, mspId: one.mspId })),
  );
  const declared = chaincodesOf(fabric, status, channel).flatMap(({ name: chaincode, collections }) =>
    collections.map(({ name, policy, blockToLive }) => ({ chaincode, name, policy, blockToLive })),
  );
  return [...declared, { ...implicitCollection(mspId), blockToLive: 0 }]
    .filter(({ policy }) => holdersOf(policy, [{ mspId }]).storing.length > 0)
    .map(({ policy, ...collection }) => ({
      description: `private data collection ${collection.name}${"chaincode" in collection ? ` of ${collection.chaincode}` : ""} in channel ${channel}`,
      channel,
      collection,
      replicas: holdersOf(policy, others).replicating.map(({ name }) => name),
      height,
    }));
}

/** Checks whether a peer with these gaps has all of a collection that has not expired. Chaincode approvals do not count. */
export function isComplete({ collection, height }: StoredData, gaps: Gaps): boolean {
  if (!collection) return false;
  const { chaincode, name, blockToLive } = collection;
  return [...gaps].every(([written, block]) => {
    const [namespace, lacking] = written.split("/");
    const isOwn = lacking === name && namespace !== "_lifecycle" && (chaincode ?? namespace) === namespace;
    // Fabric purges it when it commits block + blockToLive + 1 (core/ledger/pvtdatapolicy/btlpolicy.go).
    return !isOwn || (blockToLive > 0 && block + blockToLive + 1 < height);
  });
}

/** A valid transaction's write to a collection, which a peer has delivered without its data. */
export interface MissingWrite {
  readonly block: number;
  /** The transaction's ID. */
  readonly id: string;
  /** `CHAINCODE/COLLECTION`. */
  readonly collection: string;
}

/** Returns the writes that every peer lacks, although one of them stores that collection, and they have not expired. */
export function lackedByAll(
  peers: readonly { readonly stored: readonly StoredData[]; readonly missing: readonly MissingWrite[] }[],
): MissingWrite[] {
  const keyOf = ({ id, collection }: MissingWrite) => `${id} ${collection}`;
  const lacked = peers.map(({ missing }) => new Set(missing.map(keyOf)));
  // Without a collection, nothing is known of the peer's organisation.
  const stored = peers.flatMap((one) => one.stored).filter(({ collection }) => collection);
  return (peers[0]?.missing ?? []).filter(
    (write) =>
      lacked.every((keys) => keys.has(keyOf(write))) &&
      stored.some((data) => !isComplete(data, new Map([[write.collection, write.block]]))),
  );
}

/** Returns the data that a peer could get back only from other peers. Blocks come from an orderer. */
export function storedData(
  fabric: FabricPlan,
  status: Status,
  peer: string,
  remaining: HeightsByService,
): StoredData[] {
  const own = Object.keys(fabric.ordering.endpoints);
  return channelsOfPeer(fabric, status, peer).flatMap((channel) => {
    const isInvited = fabric.channels.some(({ name, invitation }) => name === channel && invitation);
    const isOrdered = isInvited || own.some((name) => name in remaining);
    return [
      ...(isOrdered
        ? []
        : [{ description: `blocks of channel ${channel}`, channel, replicas: [], height: 0 }]),
      ...storedCollections(fabric, status, { peer, channel }, remaining),
    ];
  });
}

/** Like {@link storedData}, for a volume or a claim. @param running the heights of all nodes that are up */
export function dataInVolume(
  plan: PlanWithFabric,
  status: Status,
  volume: Readonly<Record<"server" | "name", string>>,
  running: HeightsByService,
): StoredData[] {
  const { fabric } = plan.networks;
  const peer = knownPeers(fabric, status).find((name) => {
    const ledger = volumeName(plan.stack, name, "ledger");
    return volume.name.startsWith(plan.cluster ? objectName(ledger) : ledger);
  });
  if (peer === undefined) return [];
  const planned = plan.services.find(({ name }) => name === peer);
  // A peer's ledger is copied to a new `dataDirectory`. On another server, the peer starts empty.
  const wasCopied = planned?.server === volume.server && planned.volumes[0]?.name !== volume.name;
  const { [peer]: _own, ...others } = running;
  return storedData(fabric, status, peer, wasCopied ? running : others);
}

/** Returns a channel's chaincodes. Its ledger keeps the collections of those that the stack file no longer has. */
export function chaincodesOf({ channels }: FabricPlan, status: Status, channel: string) {
  const prefix = chaincodeSubject(channel, "");
  const committed = [...deployedFabric(status).chaincodes].flatMap(([subject, { applied }]) =>
    applied && subject.startsWith(prefix)
      ? { name: subject.slice(prefix.length), collections: collectionsIn(applied) }
      : [],
  );
  const planned = channels.find(({ name }) => name === channel)?.chaincodes ?? [];
  return [
    ...committed,
    ...planned.map(({ name, collections }) => ({ name, collections: collections.map(normalCollection) })),
  ];
}

/** Returns undefined for a peer whose organisation has left both the stack and the channel. */
function mspIdOfPeer({ organizations }: FabricPlan, status: Status, channel: string, peer: string) {
  const { members = {} } = deployedFabric(status).channels.get(channel)?.applied ?? {};
  const known = [...organizations.map(({ mspId, domain }) => [mspId, domain]), ...Object.entries(members)];
  return known.find(([, domain]) => domain === domainOf(peer))?.[0];
}
