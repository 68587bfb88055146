import { raftQuorum } from "../../../../protocols/fabric/quorum-size.js";
import { downMembers, isBroken, toleranceAbove } from "../../../health/quorum/health.js";
import { heightsOf } from "../../../health/quorum/heights.js";
import { majorityLoss } from "../../../health/quorum/majority.js";
import {
  type Health,
  interruption,
  type Loss,
  lowest,
  noLoss,
  type Quorum,
  type RestartSimulation,
  refusal,
} from "../../../health/quorum/rules.js";
import {
  type ChannelView,
  type ChannelViews,
  type ConsenterResponse,
  channelViews,
  consenterRules,
  participationRules,
} from "./consenters.js";

/** A channel's state as reported by one consenter. */
export interface ConsenterView extends ChannelView {
  /**
   * Whether it has seen a leader since it started. Until then it does not participate, although a leader that has not
   * noticed the restart still counts it as active.
   */
  readonly hasSeenLeader: boolean;
  /** Consenters connected to the leader, including the leader. A follower reports this count, or 0 if leaderless. */
  readonly active: number;
  /** Consenters in the channel's configuration. */
  readonly size: number;
}

/** The result of one probe of a Raft orderer. */
export type RaftResponse = ConsenterResponse<ConsenterView>;

/**
 * Returns the consenters that claim to lead a channel although another has replaced them. An orderer that hangs keeps
 * serving its last metrics. Its successor has more blocks, or no longer counts it as connected.
 */
export function deposedIn(
  { channel, views }: ChannelViews<ConsenterView>,
  health: Health<RaftResponse>,
): string[] {
  const claims = [...views]
    .filter(([, { leads }]) => leads)
    .map(([name, { active }]) => ({ name, active, height: heightsOf(health, name)[channel] ?? 0 }));
  return claims
    .filter((one) => claims.some((other) => (other.height - one.height || one.active - other.active) > 0))
    .map(({ name }) => name);
}

/**
 * Returns the leader with its view of a channel. A follower's view is used instead if the leader is leaving the stack or
 * has another owner, and so is not probed, or if it cannot write, and so is replaced with the next transaction.
 */
function leaderIn(
  ofChannel: ChannelViews<ConsenterView>,
  quorum: Quorum,
  health: Health<RaftResponse>,
): readonly [string, ConsenterView] | undefined {
  const deposed = deposedIn(ofChannel, health);
  const views = [...ofChannel.views].filter(([name]) => !deposed.includes(name));
  const down = downMembers(quorum, health).filter(({ member }) => {
    const { writeFailure, consents } = health.members[member] ?? {};
    return !(writeFailure && consents?.[ofChannel.channel]?.leads);
  });
  const isLedFromOutside = views.every(
    ([, { size, active }]) => size > views.length + down.length && active > 0,
  );
  return views.find(([, { leads }]) => leads) ?? (isLedFromOutside ? views[0] : undefined);
}

/**
 * Returns the orderers that have missed the block that removed them. They report themselves as consenters until Fabric's
 * EvictionSuspicion, 10 minutes without a leader, has passed.
 */
export function evictedFrom(
  { channel, views }: ChannelViews<ConsenterView>,
  health: Health<RaftResponse>,
): string[] {
  const [leader = "", led] = [...views].find(([, { leads, active, size }]) => leads && active === size) ?? [];
  const heightOf = (name: string) => heightsOf(health, name)[channel] ?? 0;
  const stale = [...views].filter(
    ([name, { size }]) => led && size > led.size && heightOf(name) < heightOf(leader),
  );
  // The others must account for every consenter, because a lagging one also has the old size.
  return views.size - stale.length === led?.size ? stale.map(([name]) => name) : [];
}

/** Returns every channel with the consenters that are connected to its leader, or were until an election started. */
function connections(quorum: Quorum, health: Health<RaftResponse>) {
  return channelViews(quorum, health).map(({ channel, views }) => {
    const size = Math.max(...[...views.values()].map((view) => view.size));
    const majority = Math.floor(size / 2) + 1;
    const excluded = [...evictedFrom({ channel, views }, health), ...deposedIn({ channel, views }, health)];
    const started = [...views].filter(
      ([name, { hasSeenLeader }]) => hasSeenLeader && !excluded.includes(name),
    );
    const following = started.filter(([, { leads, active }]) => leads || active > 0);
    // During an election every follower reports 0, so 0 means "disconnected" only if a majority reports more.
    const active = (following.length >= majority ? following : started).map(([name]) => name);
    const [, leader] = leaderIn({ channel, views }, quorum, health) ?? [];
    return { channel, views, size, majority, active, leader };
  });
}

/**
 * Returns a refusal if a channel would lose its majority of consenters. A running orderer may not be a consenter, so
 * this uses the leader's count of connected consenters instead of the number of running orderers.
 */
function withoutMajority(
  unreachable: readonly string[],
  { quorum, health, up, idle }: RestartSimulation<RaftResponse>,
): Loss | undefined {
  const back = [...up].filter((name) => !idle.has(name) && isBroken(quorum, name, health));
  for (const { channel, views, size, majority, active, leader } of connections(quorum, health)) {
    const outside = Math.max(0, size - quorum.members.length);
    // The leader counts a consenter for some seconds after it has stopped.
    const voting = leader ? Math.min(leader.active, active.length + outside) : active.length;
    const stopping = unreachable.filter((name) => back.includes(name) || active.includes(name));
    const left = Math.min(size, voting + back.length) - stopping.length;
    // A channel with one or two consenters tolerates no failure. Allow the outage unless a third is about to join.
    const expectsSpare = size > 2 || (quorum.members.length > 2 && stopping.some((name) => views.has(name)));
    if (stopping.length > 0 && expectsSpare && left < majority)
      return refusal(
        `${left} of ${size} consenters of ${channel} would be left, but a majority is ${majority}`,
      );
  }
  return undefined;
}

/** A majority of the orderers must remain, and every channel's leader must be connected to all running ones. */
export const raftRules = consenterRules<ConsenterView>(
  {
    kind: "etcdraft",
    backWhen: "it has caught up and is connected to each channel's leader",
    refill:
      "it gets new keys, leaves every channel's consenter set, replicates the blocks from the other orderers and rejoins as a new consenter.",
    afterLoss: "rejoin",
    backup: "one member",
    recovery: (survivor) => `npx consortium recover quorum --from ${survivor}`,
    ...participationRules(connections, "has no connection to a Raft leader"),
    tolerance(quorum, health, only) {
      const channels = connections(quorum, health);
      const [first, ...others] = channels
        .filter(({ channel }) => !only || channel === only)
        .map(({ channel, size, majority, active, leader }) => {
          // A new leader reports 0 active consenters for some seconds.
          const voting = Math.min(
            leader?.active || size,
            active.length + Math.max(0, size - quorum.members.length),
          );
          return leader
            ? { failures: voting - majority, reason: `${voting} of ${size} are active in channel ${channel}` }
            : { failures: -1, reason: `channel ${channel} has no leader` };
        });
      // An orderer that is being added does not raise the majority until it is a consenter. The size is the largest
      // that is reported, so a single orderer could understate it only if no other one reports.
      const isConfirmed = channels.some(({ views }) => views.size > 1);
      const consenters = first && isConfirmed ? Math.max(...channels.map(({ size }) => size)) : Infinity;
      // No consenter can report more tolerance than the members that are up allow.
      const planned = toleranceAbove(raftQuorum(Math.min(consenters, quorum.members.length)), quorum, health);
      if (first) return lowest(first, ...others, ...(quorum.shared ? [] : [planned]));
      return quorum.shared
        ? { failures: 0, reason: "none of the stack's orderers reports a channel" }
        : planned;
    },
    // It acknowledges transactions and never proposes them, also after another consenter has replaced it.
    orderingFault(channel, { members }) {
      const [name] =
        Object.entries(members).find(([, one]) => one.writeFailure && one.consents?.[channel]?.leads) ?? [];
      return (
        name && `${name} acts as its leader and cannot write, so the transactions that it accepts are lost`
      );
    },
    lossWithout(unreachable, walk) {
      // The stack's own orderers need no majority among themselves if others vote too.
      if (walk.quorum.shared) {
        const size = Math.min(...connections(walk.quorum, walk.health).map((one) => one.size));
        return withoutMajority(unreachable, walk) ?? (size < 3 ? interruption(size, "consenters") : noLoss);
      }
      const loss = majorityLoss(unreachable, walk, "orderers");
      return loss.refused === undefined ? (withoutMajority(unreachable, walk) ?? loss) : loss;
    },
  },
  ({ channel, views }, quorum, health) => {
    const leader = leaderIn({ channel, views }, quorum, health);
    if (!leader)
      return [{ member: [...views.keys()][0] ?? "", condition: `channel ${channel} has no leader` }];
    const deposed = deposedIn({ channel, views }, health);
    if (deposed.length > 0)
      return deposed.map((member) => ({
        member,
        condition: `channel ${channel}: it still reports that it leads, but ${leader[0]} has replaced it, so it hangs`,
      }));
    const waiting = [...views].filter(([, { hasSeenLeader }]) => !hasSeenLeader);
    if (waiting.length > 0)
      return waiting.map(([member]) => ({
        member,
        condition: `channel ${channel}: it has not heard from the leader since it started`,
      }));
    const [member, { active }] = leader;
    return active >= views.size
      ? []
      : [
          {
            member,
            condition: `channel ${channel}: the leader is connected to ${active} of ${views.size} running orderers`,
          },
        ];
  },
);
