import { bftQuorum } from "../../../../protocols/fabric/quorum-size.js";
import { isBroken, toleranceAbove } from "../../../health/quorum/health.js";
import { lossBelow } from "../../../health/quorum/majority.js";
import { type Health, lowest, type Quorum } from "../../../health/quorum/rules.js";
import {
  type ChannelView,
  type ConsenterResponse,
  channelViews,
  consenterRules,
  participationRules,
} from "./consenters.js";

/** A channel's state as reported by one consenter. */
export interface BftView extends ChannelView {
  /** The view number. The consenters move to the next view when a leader fails. */
  readonly view: number;
  /** Whether the consenter has requested a view change that no quorum has joined yet. */
  readonly requestsViewChange?: boolean;
}

/** The result of one probe of a BFT orderer. */
export type BftResponse = ConsenterResponse<BftView>;

/** Maximum height difference between healthy consenters. Their heights are not read at the same instant. */
const toleratedLag = 5;

const mostFaulty = (size: number) => Math.floor((size - 1) / 3);

/** Returns every channel with the consenters that are at its current view and height. */
function progress(quorum: Quorum, health: Health<BftResponse>) {
  const faulty = mostFaulty(quorum.members.length);
  // Use the highest value that more than `faulty` orderers have reached, because the faulty ones cannot fake it.
  const confirmed = (values: number[]) => values.sort((a, b) => b - a)[faulty] ?? 0;
  return channelViews(quorum, health).map(({ channel, views }) => {
    const heightOf = (name: string) => health.members[name]?.heights[channel] ?? 0;
    const height = confirmed([...views.keys()].map(heightOf));
    const current = confirmed([...views.values()].map(({ view }) => view));
    const active = [...views].filter(
      ([name, { view }]) => view >= current && heightOf(name) >= height - toleratedLag,
    );
    // A consenter changes its view once a quorum, including itself, requests it. If that many wait, they cannot reach
    // each other. Fewer requests may be left from earlier outages (SmartBFT, internal/bft/viewchanger.go).
    const requesting = [...views.values()].filter((one) => one.requestsViewChange === true).length;
    return {
      channel,
      views,
      active: active.map(([name]) => name),
      waiting: requesting >= Math.max(1, bftQuorum(quorum.members.length) - 1) ? requesting : 0,
    };
  });
}

/** Enough orderers must remain to sign blocks, and all running orderers must follow the same leader. */
export const bftRules = consenterRules<BftView>(
  {
    kind: "BFT",
    backWhen: "it has caught up and follows the current leader in each channel",
    refill:
      "a consenter that lost its record of signed blocks may sign a conflicting block. Remove the orderer from the stack, run pulumi up, and add an orderer with another name. With exactly four orderers, do both in one update, on another server or port.",
    afterLoss: "never starts empty",
    // A consenter pulls missed blocks on its own connections, but gets votes on the others', which never resend one.
    // This covers their reconnect backoff of 1 s, and two blocks at the default batch timeout.
    reconnectMs: 6000,
    ...participationRules(progress, "is behind the other consenters"),
    tolerance(quorum, health, only) {
      const size = quorum.members.length;
      const needed = bftQuorum(quorum.members.length);
      const byChannel = progress(quorum, health)
        .filter(({ channel }) => !only || channel === only)
        .map(({ channel, active, waiting }) =>
          waiting > 0
            ? { failures: -1, reason: `${waiting} of ${size} wait for a view change in channel ${channel}` }
            : {
                failures: active.length - needed,
                reason: `${active.length} of ${size} are active in channel ${channel}, and ${needed} must be`,
              },
        );
      return lowest(toleranceAbove(needed, quorum, health), ...byChannel);
    },
    // A leader writes each proposal to its log first, but sends its heartbeats regardless. So the others keep it until
    // a transaction has waited for `requestComplainTimeout` (SmartBFT, internal/bft/view.go and heartbeatmonitor.go).
    orderingFault(channel, { members }) {
      const views = Object.values(members).flatMap(({ consents }) => consents?.[channel]?.view ?? []);
      const isReplaced = ({ view }: BftView) =>
        views.filter((other) => other > view).length > mostFaulty(Object.keys(members).length);
      const [name] =
        Object.entries(members).find(([, { writeFailure, consents }]) => {
          const own = consents?.[channel];
          return writeFailure && own?.leads && !isReplaced(own);
        }) ?? [];
      return name && `${name} is its leader and cannot write, so nothing commits until the others replace it`;
    },
    lossWithout(unreachable, walk) {
      const { quorum, health } = walk;
      const needed = bftQuorum(quorum.members.length);
      const loss = (missing: readonly string[]) =>
        lossBelow(
          needed,
          "the number that must sign each block is",
          [...unreachable, ...missing],
          walk,
          "orderers",
        );
      // A consenter may be behind in only some of its channels.
      const byChannel = progress(quorum, health).map(({ views, active }) =>
        loss([...views.keys()].filter((name) => !active.includes(name) && !isBroken(quorum, name, health))),
      );
      return byChannel.find(({ refused }) => refused !== undefined) ?? loss([]);
    },
  },
  ({ channel, views }) => {
    const newest = Math.max(...[...views.values()].map(({ view }) => view));
    return [...views]
      .filter(([, { view }]) => view < newest)
      .map(([member, { view }]) => ({
        member,
        condition: `channel ${channel}: it is in view ${view}, other orderers are in view ${newest}`,
      }));
  },
);
