import { isUp } from "../../../health/quorum/health.js";
import { heightsOf, laggingLedgers } from "../../../health/quorum/heights.js";
import type { Health, Quorum, QuorumRules, UnmetCondition } from "../../../health/quorum/rules.js";
import type { LedgerResponse } from "./ledgers.js";

/** A channel's state as reported by one consenter. */
export interface ChannelView {
  /** Whether it is the channel's leader. */
  readonly leads: boolean;
}

/** The result of one probe of a Raft or BFT orderer. */
export interface ConsenterResponse<View extends ChannelView> extends LedgerResponse {
  /** The channels of which it is a consenter. */
  readonly consents?: Readonly<Record<string, View>>;
}

/**
 * Builds the quorum rules for Raft and BFT orderers. An orderer is in sync when it has caught up and participates in
 * every channel again. An orderer that is not a consenter only has to be ready.
 * @param apart returns the conditions that a channel's running consenters do not meet yet
 */
export function consenterRules<View extends ChannelView>(
  own: Pick<
    QuorumRules<ConsenterResponse<View>>,
    | "kind"
    | "backWhen"
    | "refill"
    | "afterLoss"
    | "reconnectMs"
    | "lossWithout"
    | "orderingFault"
    | "idle"
    | "degraded"
    | "recovery"
    | "backup"
    | "tolerance"
  >,
  apart: (
    channel: ChannelViews<View>,
    quorum: Quorum,
    health: Health<ConsenterResponse<View>>,
  ) => readonly UnmetCondition[],
): QuorumRules<ConsenterResponse<View>> {
  const unmetChannelConditions = (quorum: Quorum, health: Health<ConsenterResponse<View>>) =>
    channelViews(quorum, health).flatMap((channel) => apart(channel, quorum, health));
  return {
    ...own,
    members: "orderers",
    ledger: "channel ",
    serves: ({ name }, { members }) => members[name]?.serves ?? false,
    leader: leaderOfMost,
    leaderLast: true,
    receivesBlocks: ({ name }, channel, _quorum, { members }) => channel in (members[name]?.consents ?? {}),
    voteless({ name }, { members }) {
      const own = members[name]?.consents ?? {};
      const all = Object.values(members).flatMap(({ consents = {} }) => Object.keys(consents));
      return [...new Set(all)].filter((channel) => !(channel in own)).sort();
    },
    part: ({ name }, _quorum, { members }) => {
      const views = Object.values(members[name]?.consents ?? {});
      return views.some(({ leads }) => leads)
        ? "leader"
        : views.length > 0
          ? "follower"
          : "without a channel";
    },
    unmetMemberConditions(quorum, { name }, health, target) {
      const heights = heightsOf(health, name);
      const { consents = {} } = health.members[name] ?? {};
      // A non-consenter may receive no blocks until its organisation rejoins the channel.
      const joined = Object.entries(target).filter(([channel]) => channel in heights && channel in consents);
      return [
        ...laggingLedgers(health, name, heights, Object.fromEntries(joined)),
        ...unmetChannelConditions(quorum, health),
      ];
    },
    unmetSyncConditions: unmetChannelConditions,
  };
}

/** A channel with the views of its running consenters, by name. */
export interface ChannelViews<View extends ChannelView> {
  readonly channel: string;
  readonly views: ReadonlyMap<string, View>;
}

/** Returns the views of every channel. */
export function channelViews<View extends ChannelView>(
  quorum: Quorum,
  health: Health<ConsenterResponse<View>>,
): ChannelViews<View>[] {
  const up = quorum.members.filter((member) => isUp(member, health));
  const channels = new Set(up.flatMap(({ name }) => Object.keys(health.members[name]?.consents ?? {})));
  return [...channels].sort().map((channel) => ({
    channel,
    views: new Map(
      up.flatMap(({ name }) => {
        const view = health.members[name]?.consents?.[channel];
        return view ? [[name, view] as const] : [];
      }),
    ),
  }));
}

/**
 * Builds the rules for running consenters that do not participate in some or all of their channels.
 * @param channelsOf returns every channel with the names of its participating consenters
 */
export function participationRules<Answer extends LedgerResponse>(
  channelsOf: (
    quorum: Quorum,
    health: Health<Answer>,
  ) => readonly { readonly views: ReadonlyMap<string, unknown>; readonly active: readonly string[] }[],
  reason: string,
): Pick<QuorumRules<Answer>, "idle" | "degraded"> {
  const degraded = (quorum: Quorum, health: Health<Answer>) =>
    channelsOf(quorum, health).flatMap(({ views, active }) =>
      [...views.keys()].filter((name) => !active.includes(name)),
    );
  return {
    degraded,
    idle(quorum, health) {
      const active = channelsOf(quorum, health).flatMap((channel) => channel.active);
      return new Map(
        degraded(quorum, health)
          .filter((name) => !active.includes(name))
          .map((name) => [name, reason]),
      );
    },
  };
}

/** Returns the orderer that leads the most channels, or the first one in a tie. */
function leaderOfMost<View extends ChannelView>(
  { members }: Quorum,
  health: Health<ConsenterResponse<View>>,
): string | undefined {
  const leading = members.map(({ name }) => ({
    name,
    channels: Object.values(health.members[name]?.consents ?? {}).filter(({ leads }) => leads).length,
  }));
  const most = Math.max(...leading.map(({ channels }) => channels));
  return most > 0 ? leading.find(({ channels }) => channels === most)?.name : undefined;
}
