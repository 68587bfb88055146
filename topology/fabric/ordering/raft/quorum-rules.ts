import { downMembers, isBroken } from "../../../quorum/health.js";
import { majorityLoss } from "../../../quorum/majority.js";
import { type Health, type Loss, type Quorum, refusal, type Walk } from "../../../quorum/rules.js";
import {
  type ChannelView,
  type ConsenterAnswer,
  channelViews,
  consenterRules,
  participationRules,
} from "../consenter-rules.js";

/** A channel as one of its consenters sees it. */
export interface ConsenterView extends ChannelView {
  /**
   * It has seen a leader since it started. Until then it takes no part, and a leader that has not missed it yet still counts
   * it as active.
   */
  readonly hasSeenLeader: boolean;
  /** Consenters that the leader is in touch with, itself included. A follower repeats it, and says 0 without a leader. */
  readonly active: number;
  /** Consenters in the channel's configuration. */
  readonly size: number;
}

/** What one look at an orderer on Raft reports. */
export type RaftAnswer = ConsenterAnswer<ConsenterView>;

/**
 * A channel as its leader sees it. The leader may be a consenter that is leaving the stack. Nobody asks that one, so a follower
 * speaks for it.
 * @param down members that give no view because they are down
 */
function leadersView(views: readonly ConsenterView[], down: number): ConsenterView | undefined {
  const ledFromOutside = views.every(({ size, active }) => size > views.length + down && active > 0);
  return views.find(({ leads }) => leads) ?? (ledFromOutside ? views[0] : undefined);
}

/** Every channel with the consenters that are connected to its leader, or were until an election began. */
function connections(quorum: Quorum, health: Health<RaftAnswer>) {
  return channelViews(quorum, health).map(({ channel, views }) => {
    const size = Math.max(...[...views.values()].map((view) => view.size));
    const majority = Math.floor(size / 2) + 1;
    const started = [...views].filter(([, { hasSeenLeader }]) => hasSeenLeader);
    const following = started.filter(([, { leads, active }]) => leads || active > 0);
    // Around an election every follower reports 0, so it means "disconnected" only beside a majority that does not.
    const active = (following.length >= majority ? following : started).map(([name]) => name);
    return { channel, views, size, majority, active };
  });
}

/**
 * A channel in which no majority of the consenters would be left. An orderer may be up and have no vote, so counting those
 * that are up is not enough. The leader knows whom it is in touch with.
 */
function withoutMajority(
  away: readonly string[],
  { quorum, health, up, idle }: Walk<RaftAnswer>,
): Loss | undefined {
  const down = downMembers(quorum, health).length;
  const back = [...up].filter((name) => !idle.has(name) && isBroken(quorum, name, health));
  for (const { channel, views, size, majority, active } of connections(quorum, health)) {
    const leader = leadersView([...views.values()], down);
    const outside = Math.max(0, size - quorum.members.length);
    // The leader counts a consenter for some seconds after it has stopped.
    const voting = leader ? Math.min(leader.active, active.length + outside) : active.length;
    const going = away.filter((name) => back.includes(name) || active.includes(name));
    const left = Math.min(size, voting + back.length) - going.length;
    // One or two consenters never have a spare. That is accepted unless a third is about to join.
    const expectsSpare = size > 2 || (quorum.members.length > 2 && going.some((name) => views.has(name)));
    if (going.length > 0 && expectsSpare && left < majority)
      return refusal(`${left} of ${size} consenters of ${channel} would be left, a majority is ${majority}`);
  }
  return undefined;
}

/** A majority of the orderers must stay, and every channel's leader must be in touch with all that are up. */
export const raftRules = consenterRules<ConsenterView>(
  {
    kind: "etcdraft",
    backWhen: "it has the others' heights and each channel's leader is in touch with it",
    refill:
      "it gets new keys, leaves the consenters of every channel, copies the blocks from the other orderers and comes back as a new consenter.",
    afterLoss: "let in by the others",
    recovery: (survivor) => `./consortium recover-quorum --from ${survivor}`,
    ...participationRules(connections, "has no connection to a Raft leader"),
    lossWithout(away, walk) {
      const loss = majorityLoss(away, walk, "orderers");
      return loss.refused === undefined ? (withoutMajority(away, walk) ?? loss) : loss;
    },
  },
  (channel, views, down) => {
    const led = leadersView([...views.values()], down);
    const leader = [...views].find(([, view]) => view === led);
    if (!leader)
      return [{ member: [...views.keys()][0] ?? "", condition: `channel ${channel} has no leader` }];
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
            condition: `channel ${channel}: the leader is in touch with ${active} of ${views.size} orderers that are up`,
          },
        ];
  },
);
