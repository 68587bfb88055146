import { isUp } from "../../../quorum/health.js";
import { majorityLoss } from "../../../quorum/majority.js";
import { type Loss, refusal, type Walk } from "../../../quorum/rules.js";
import { type ChannelView, type ConsenterAnswer, consenterRules } from "../consenter-rules.js";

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

/**
 * A channel in which no majority of the consenters would be left. An orderer may be up and have no vote, so counting those
 * that are up is not enough. The leader knows whom it is in touch with.
 */
function withoutMajority(
  away: readonly string[],
  { quorum, health, up }: Walk<RaftAnswer>,
): Loss | undefined {
  const before = quorum.members.filter((member) => isUp(member, health)).map(({ name }) => name);
  const back = [...up].filter((name) => !before.includes(name)).length;
  const viewsOf = (channel: string) =>
    before.flatMap((name) => health.members[name]?.consents?.[channel] ?? []);
  const channels = new Set(before.flatMap((name) => Object.keys(health.members[name]?.consents ?? {})));
  for (const channel of channels) {
    const views = viewsOf(channel);
    const size = Math.max(...views.map((view) => view.size));
    const leaderless = views.filter(({ hasSeenLeader }) => !hasSeenLeader).length;
    const active =
      (leadersView(views, quorum.members.length - before.length)?.active ?? views.length) - leaderless;
    // One that is up without a vote is not among those that are in touch.
    const going = away.filter((name) => !before.includes(name) || health.members[name]?.consents?.[channel]);
    const left = Math.min(size, active + back) - going.length;
    const majority = Math.floor(size / 2) + 1;
    if (size > 2 && left < majority)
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
