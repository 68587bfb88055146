import { isBroken } from "../../../quorum/health.js";
import { lossBelow } from "../../../quorum/majority.js";
import type { Health, Quorum } from "../../../quorum/rules.js";
import {
  type ChannelView,
  type ConsenterAnswer,
  channelViews,
  consenterRules,
  participationRules,
} from "../consenter-rules.js";
import { bftQuorum } from "../quorum-size.js";

/** A channel as one of its consenters sees it. */
export interface BftView extends ChannelView {
  /** Number of the period with one leader. The consenters begin the next one together when a leader fails. */
  readonly view: number;
}

/** What one look at an orderer on BFT reports. */
export type BftAnswer = ConsenterAnswer<BftView>;

/** Blocks by which the heights of working consenters may differ, since they are not read at the same instant. */
const toleratedLag = 5;

/** Every channel with the consenters that have its current view and height. */
function progress(quorum: Quorum, health: Health<BftAnswer>) {
  const faulty = Math.floor((quorum.members.length - 1) / 3);
  // A value that more than F orderers have reached cannot be invented by the faulty ones.
  const confirmed = (values: number[]) => values.sort((a, b) => b - a)[faulty] ?? 0;
  return channelViews(quorum, health).map(({ channel, views }) => {
    const heightOf = (name: string) => health.members[name]?.heights[channel] ?? 0;
    const height = confirmed([...views.keys()].map(heightOf));
    const current = confirmed([...views.values()].map(({ view }) => view));
    const active = [...views].filter(
      ([name, { view }]) => view >= current && heightOf(name) >= height - toleratedLag,
    );
    return { views, active: active.map(([name]) => name) };
  });
}

/** So many orderers must stay that they can sign blocks, and all that are up must follow the same leader. */
export const bftRules = consenterRules<BftView>(
  {
    kind: "BFT",
    backWhen: "it has the others' heights and follows the same leader in each channel",
    refill:
      "a consenter that forgot what it has signed may sign another block in its place. Take it out of the stack, run pulumi up, and add an orderer with another name.",
    afterLoss: "never starts empty",
    ...participationRules(progress, "is behind the other consenters"),
    lossWithout(away, walk) {
      const { quorum, health } = walk;
      const needed = bftQuorum(quorum.members.length);
      const loss = (missing: readonly string[]) =>
        lossBelow(needed, "the number that must sign each block is", [...away, ...missing], walk, "orderers");
      // A consenter may be behind in only some of its channels.
      const byChannel = progress(quorum, health).map(({ views, active }) =>
        loss([...views.keys()].filter((name) => !active.includes(name) && !isBroken(quorum, name, health))),
      );
      return byChannel.find(({ refused }) => refused !== undefined) ?? loss([]);
    },
  },
  (channel, views) => {
    const newest = Math.max(...[...views.values()].map(({ view }) => view));
    return [...views]
      .filter(([, { view }]) => view < newest)
      .map(([member, { view }]) => ({
        member,
        condition: `channel ${channel}: it follows the leader of view ${view}, others that of view ${newest}`,
      }));
  },
);
