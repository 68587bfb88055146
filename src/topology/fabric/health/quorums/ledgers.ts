import { conditionOf } from "../../../../runtime/condition.js";
import { awaitsNewKey, downMembers, isUp } from "../../../health/quorum/health.js";
import { heightsOf, laggingLedgers, toleratedLag } from "../../../health/quorum/heights.js";
import {
  type Health,
  type Heights,
  interruption,
  type Loss,
  type MemberProbeResult,
  noLoss,
  type Quorum,
  type QuorumRules,
  type RestartSimulation,
  refusal,
  remainingMembers,
  type UnmetCondition,
} from "../../../health/quorum/rules.js";
import type { ValidationCounters } from "../../../plan/monitoring/validations.js";

/** The result of one probe of an orderer or peer: whether it accepts connections, and its heights by channel. */
export interface LedgerResponse extends MemberProbeResult {
  readonly serves: boolean;
  readonly heights: Heights;
}

/** An orderer. */
export interface OrdererResponse extends LedgerResponse {
  /** Kafka only: the channels whose topic the orderer has not posted to since it started. It rejects their messages. */
  readonly starting?: readonly string[];
}

/** A peer. */
export interface PeerResponse extends LedgerResponse {
  /** The number of other peers discovered through gossip, by channel. */
  readonly peersKnown?: Readonly<Record<string, number>>;
  /** Only an exporter reads them. */
  readonly validations?: ValidationCounters;
  /** The peer's existing chaincode containers. Planned containers are created only after the peers are updated. */
  readonly chaincodes?: readonly { readonly packageId: string; readonly ready: boolean }[];
}

/** Builds the rules for interchangeable nodes that serve independently, so one running node is enough. */
function anyServes(
  node: "orderer" | "peer",
): Pick<QuorumRules<LedgerResponse>, "lossWithout" | "unmetSyncConditions"> {
  return {
    lossWithout(unreachable, walk) {
      if (remainingMembers(walk, unreachable).length > 0) return noLoss;
      const size = walk.quorum.members.length;
      return size === 1 ? interruption(size, `${node}s`) : refusal(`no other ${node} is up`);
    },
    unmetSyncConditions: () => [],
  };
}

/** A Kafka-based orderer is in sync when it accepts messages for every channel and has caught up on each. */
export const ordererRules: QuorumRules<OrdererResponse> = {
  kind: "orderer",
  members: "orderers",
  refillsExternally: true,
  backWhen: "it has posted to every channel and has caught up",
  refill: "it replays every channel from Kafka, which retains all messages.",
  ledger: "channel ",
  serves({ name }, { members }) {
    const { serves, starting = [] } = members[name] ?? { serves: false };
    return serves && starting.length === 0;
  },
  notReadyReason({ name }, { members }) {
    const { serves = false, starting = [] } = members[name] ?? {};
    return serves ? `is running but has not posted to Kafka yet for ${starting.join(", ")}` : undefined;
  },
  // An orderer that is connecting to Kafka counts, because its metrics show the connection up to a minute late.
  tolerance({ members }, health) {
    const up = members.filter(({ name }) => health.members[name]?.serves).length;
    return { failures: up - 1, reason: `${up} of ${members.length} are up` };
  },
  ...anyServes("orderer"),
  unmetMemberConditions: (_quorum, { name }, health, target) =>
    laggingLedgers(health, name, heightsOf(health, name), target),
};

/**
 * A peer is in sync when it has caught up on its channels and has discovered as many peers through gossip as the other
 * members. A new peer without a channel only has to be ready.
 */
export const peerRules: QuorumRules<PeerResponse> = {
  kind: "peer",
  members: "peers",
  refillsExternally: true,
  backWhen: "it has caught up and gossip has discovered the other peers",
  refill:
    "pulumi up then rejoins the peer to its channels and installs its chaincodes. The peer fetches the ledger from the orderers. Private data can be recovered only from other peers.",
  ledger: "channel ",
  serves: ({ name }, { members }) => members[name]?.serves ?? false,
  ...anyServes("peer"),
  channelFault: ({ name }, channel, health) =>
    Object.hasOwn(heightsOf(health, name), channel)
      ? undefined
      : { state: "absent", reason: `has not joined channel ${channel}` },
  contractFault({ name }, contract, { members }) {
    // Any version counts, because two run during an upgrade.
    const isServed = members[name]?.chaincodes?.some(
      ({ packageId, ready }) =>
        ready && chaincodeName(packageId) === contract.name && !contract.namesakes.includes(packageId),
    );
    return isServed === false
      ? { state: "down", reason: `the chaincode or the state database of ${name} is not running` }
      : undefined;
  },
  discovered: ({ name }, channel, { members }) => members[name]?.peersKnown?.[channel],
  lossWithout: (unreachable, walk) =>
    remainingMembers(walk, unreachable).length > 0
      ? chaincodeLoss(unreachable, walk)
      : anyServes("peer").lossWithout(unreachable, walk),
  obstaclesToRemoval: (quorum, name, health) => [
    ...missingBlocks(quorum, name, health),
    ...missingChaincodes(quorum, name, health),
  ],
  lossWithoutDependants(stopping, { members }, health) {
    const up = members.filter((member) => isUp(member, health)).map(({ name }) => name);
    const stoppingPackageIdsAt = (peer: string) =>
      stopping.flatMap(({ belongsTo, env }) => (belongsTo === peer ? (env.CHAINCODE_ID ?? []) : []));
    return [...new Set(up.flatMap(stoppingPackageIdsAt))].flatMap((id) => {
      const serving = up.filter((peer) =>
        health.members[peer]?.chaincodes?.some(({ packageId, ready }) => ready && packageId === id),
      );
      const remaining = serving.filter(
        (peer) => !stoppingPackageIdsAt(peer).includes(id) && !stopping.some(({ name }) => name === peer),
      );
      return serving.length > 0 && remaining.length === 0
        ? [`no other peer serves chaincode ${chaincodeName(id)}`]
        : [];
    });
  },
  unmetMemberConditions(quorum, { name }, health, target) {
    const heights = heightsOf(health, name);
    const joined = Object.entries(target).filter(([channel]) => channel in heights);
    return [
      ...laggingLedgers(health, name, heights, Object.fromEntries(joined)),
      ...missingGossipPeers(quorum, name, health),
    ];
  },
};

/**
 * Returns the channels in which a peer has discovered fewer peers through gossip than another member. Peers that do not
 * report this are ignored.
 */
function missingGossipPeers(
  { members }: Quorum,
  name: string,
  health: Health<PeerResponse>,
): UnmetCondition[] {
  const own = health.members[name];
  // This peer's CRL blocks gossip with peers that still use a revoked key.
  const rejected = members.filter((other) => awaitsNewKey(other, health));
  return Object.keys(own?.heights ?? {}).flatMap((channel) => {
    const others = members
      .filter((other) => other.name !== name && isUp(other, health))
      .flatMap((other) => health.members[other.name]?.peersKnown?.[channel] ?? []);
    const desired = Math.max(0, ...others) - rejected.length;
    const known = own?.peersKnown?.[channel] ?? 0;
    return known >= desired
      ? []
      : [{ member: name, condition: `channel ${channel}: gossip sees ${known} of ${desired} other peers` }];
  });
}

/** A package id is `name_version:hash`. */
const chaincodeName = (packageId: string) => packageId.replace(/_[^_]*$/, "");

/** Checks for chaincodes that run only on these peers. */
function chaincodeLoss(unreachable: readonly string[], walk: RestartSimulation<PeerResponse>): Loss {
  const { quorum, health } = walk;
  const warnings: string[] = [];
  for (const peer of unreachable.filter((one) => Object.keys(heightsOf(health, one)).length > 0))
    for (const { packageId } of health.members[peer]?.chaincodes?.filter(({ ready }) => ready) ?? []) {
      const name = chaincodeName(packageId);
      const channels = Object.keys(heightsOf(health, peer));
      const containersAt = (other: string) => {
        const all = health.members[other]?.chaincodes;
        // A new or rebuilt peer has chaincode containers before it has joined a channel.
        if (all && !channels.some((one) => one in heightsOf(health, other))) return [];
        // During an upgrade, the other peer may not have a container of this version yet.
        const same = all?.filter((one) => one.packageId === packageId);
        return same?.length ? same : all?.filter((one) => chaincodeName(one.packageId) === name);
      };
      const current = (other: string) =>
        Object.entries(heightsOf(health, other)).every(
          ([channel, height]) => height + toleratedLag >= (heightsOf(health, peer)[channel] ?? 0),
        );
      // A peer that is down now but recovers earlier in the rollout is checked again at that point.
      if (
        remainingMembers(walk, unreachable)
          .filter(current)
          .some((other) => containersAt(other)?.some(({ ready }) => ready) ?? true)
      )
        continue;
      const expected = quorum.members
        .map((member) => member.name)
        .filter((other) => other !== peer)
        .filter(
          (other) =>
            containersAt(other)?.length !== 0 || channels.every((one) => one in heightsOf(health, other)),
        );
      if (expected.length > 0)
        return {
          ...refusal(`no other peer serves chaincode ${name}`),
          remedy: `make sure that ${expected.join(" or ")} has caught up and that its state database and this chaincode are running (npx consortium service start 'role:chaincode'). To accept the outage instead: npx consortium service stop ${peer} --accept outage`,
        };
      warnings.push(`only ${peer} has chaincode ${name}, which is interrupted while that peer is down`);
    }
  return { warnings };
}

/** A peer fetches a block's private data when it commits the block, and only from other peers. */
function missingBlocks(quorum: Quorum, removed: string, health: Health<PeerResponse>): UnmetCondition[] {
  const { container, serves } = health.members[removed] ?? {};
  if (["running", "paused", "unknown"].includes(container?.status ?? "") && !serves) {
    const condition =
      container?.status === "unknown"
        ? "its server does not respond; start that server, or if it is permanently lost, run npx consortium recover server"
        : "does not report its heights; to remove it without this check, stop it first";
    return [{ member: removed, condition }];
  }
  const up = quorum.members.filter((member) => isUp(member, health)).map(({ name }) => name);
  return Object.entries(heightsOf(health, removed)).flatMap(([channel, height]) => {
    const joined = up.filter((name) => channel in heightsOf(health, name));
    const heightOf = (name: string) => heightsOf(health, name)[channel] ?? 0;
    if (joined.some((name) => heightOf(name) >= height)) return [];
    // If no other peer is in the channel and none is down, the organisation is removing its last peer from the channel.
    return [
      ...joined.map((member) => ({
        member,
        ...conditionOf("lags at ", { at: heightOf(member), of: height }),
      })),
      ...downMembers(quorum, health),
    ].map((unmet) => ({
      member: unmet.member,
      ...conditionOf(unmet, `, so ${removed} may hold the only copy of private data of channel ${channel}`),
    }));
  });
}

/** Returns the chaincodes that have containers on the remaining peers, but no ready one. */
function missingChaincodes(
  { members }: Quorum,
  removed: string,
  health: Health<PeerResponse>,
): UnmetCondition[] {
  const containers = members
    .filter((member) => isUp(member, health))
    .flatMap(({ name }) =>
      (health.members[name]?.chaincodes ?? []).map(({ packageId, ready }) => ({
        peer: name,
        chaincode: chaincodeName(packageId),
        ready,
      })),
    );
  return containers
    .filter(({ chaincode }) => !containers.some((one) => one.ready && one.chaincode === chaincode))
    .map(({ peer, chaincode }) => ({
      member: peer,
      condition: `must serve chaincode ${chaincode} before ${removed} is removed (npx consortium service start 'role:chaincode'). If this update repairs the chaincode, remove the peer in a later one`,
    }));
}
