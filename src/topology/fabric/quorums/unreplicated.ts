import { objectName } from "../../../runtime/kubernetes/names.js";
import type { Status } from "../../../state/status.js";
import type { HeightsByService } from "../../heights.js";
import { volumeName } from "../../names.js";
import { holdersOf, implicitCollection } from "../chaincode/collections.js";
import { collectionsIn, normalCollection } from "../chaincode/definition.js";
import { chaincodeSubject } from "../history/records.js";
import { domainOf } from "../pki/issued.js";
import { deployedFabric } from "../state/status.js";
import type { FabricPlan, PlanWithFabric } from "../types.js";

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

/**
 * Describes the private data collections of a channel that no other peer could return to this one.
 * @param remaining heights of the nodes that are up, and that keep their data
 */
export function lastPrivateCopies(
  fabric: FabricPlan,
  status: Status,
  { peer, channel }: Readonly<Record<"peer" | "channel", string>>,
  remaining: HeightsByService,
): string[] {
  const chaincodes = chaincodesOf(fabric, status, channel);
  const mspId = mspIdOfPeer(fabric, status, channel, peer);
  if (mspId === undefined) return [`the private data of its organisation in channel ${channel}`];
  const heightOf = (node: string) => remaining[node]?.[channel] ?? Number.NEGATIVE_INFINITY;
  const newest = Math.max(0, ...Object.keys(remaining).map(heightOf));
  const others = fabric.organizations.flatMap((one) =>
    one.peers.filter((name) => heightOf(name) + toleratedLag >= newest).map(() => ({ mspId: one.mspId })),
  );
  const collections = [
    ...chaincodes.flatMap(({ name, collections }) =>
      collections.map((one) => ({ name: `${one.name} of ${name}`, policy: one.policy })),
    ),
    implicitCollection(mspId),
  ];
  const last = collections.filter(
    ({ policy }) =>
      holdersOf(policy, [{ mspId }]).storing.length > 0 && holdersOf(policy, others).replicating.length === 0,
  );
  return [...new Set(last.map(({ name }) => `private data collection ${name} in channel ${channel}`))];
}

/** Describes the data that a peer could not recover after losing its volume. Blocks come from an orderer. */
export function unreplicatedData(
  fabric: FabricPlan,
  status: Status,
  peer: string,
  remaining: HeightsByService,
): string[] {
  const own = Object.keys(fabric.ordering.endpoints);
  return channelsOfPeer(fabric, status, peer).flatMap((channel) => {
    const isInvited = fabric.channels.some(({ name, invitation }) => name === channel && invitation);
    const isOrdered = isInvited || own.some((name) => name in remaining);
    return [
      ...(isOrdered ? [] : [`blocks of channel ${channel}`]),
      ...lastPrivateCopies(fabric, status, { peer, channel }, remaining),
    ];
  });
}

/** Like {@link unreplicatedData}, for a volume or a claim. @param running the heights of all nodes that are up */
export function unreplicatedInVolume(
  plan: PlanWithFabric,
  status: Status,
  volume: Readonly<Record<"server" | "name", string>>,
  running: HeightsByService,
): string[] {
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
  return unreplicatedData(fabric, status, peer, wasCopied ? running : others);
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
