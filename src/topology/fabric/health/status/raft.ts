import { isUp } from "../../../health/quorum/health.js";
import { heightsOf, heightsOfOthers, toleratedLag } from "../../../health/quorum/heights.js";
import type { Health } from "../../../health/quorum/rules.js";
import type { ObservedQuorum } from "../../../health/status/observed.js";
import type { StatusFinding } from "../../../health/status/report.js";
import { byName } from "../../../plan/names.js";
import { channelViews } from "../quorums/consenters.js";
import { deposedIn, evictedFrom, type RaftResponse, raftRules } from "../quorums/raft.js";

/** A channel's status as reported by its leader. */
export interface RaftChannelStatus {
  /** Absent if no running orderer leads it. */
  readonly leader?: string;
  /** Consenters connected to the leader, including the leader. 0 without a leader. */
  readonly active: number;
  /** Consenters in the channel's configuration. */
  readonly size: number;
}

/** The status of a Raft ordering service. */
export interface RaftStatus {
  /** Orderers that are up, and how many are planned. */
  readonly orderers: number;
  readonly planned: number;
  readonly channels: Readonly<Record<string, RaftChannelStatus>>;
}

/** Returns the status of the Raft orderers, or undefined if they were not probed. */
export function raftOf(quorums: readonly ObservedQuorum[]): RaftStatus | undefined {
  const observed = orderersIn(quorums);
  if (!observed) return undefined;
  const { quorum } = observed;
  const { members } = quorum;
  const health = observed.health as Health<RaftResponse>;
  const up = members.filter((member) => isUp(member, health));
  const channels = new Map<string, RaftChannelStatus>();
  for (const { channel, views } of channelViews(quorum, health))
    for (const [name, { leads, active, size }] of views)
      if (leads && !deposedIn({ channel, views }, health).includes(name))
        channels.set(channel, { leader: name, active, size });
      else if (quorum.shared && active > 0 && !channels.get(channel)?.leader)
        channels.set(channel, { leader: "another owner's orderer", active, size });
      else if (!channels.has(channel)) channels.set(channel, { active: 0, size });
  return {
    orderers: up.length,
    planned: members.length,
    channels: Object.fromEntries([...channels].sort(([a], [b]) => byName(a, b))),
  };
}

function orderersIn(quorums: readonly ObservedQuorum[]): ObservedQuorum | undefined {
  return quorums.find(({ health }) => health.rules.kind === raftRules.kind);
}

/** Reports running orderers that are not consenters of a channel, e.g. after an interrupted update. */
export function orderersWithoutVote(quorums: readonly ObservedQuorum[]): StatusFinding[] {
  const observed = orderersIn(quorums);
  if (!observed) return [];
  const { quorum, health } = observed;
  const responses = health as Health<RaftResponse>;
  const { channels = {} } = raftOf(quorums) ?? {};
  return quorum.members
    .filter((member) => isUp(member, health))
    .flatMap((member) => {
      const command = `npx consortium recover node ${member.name}`;
      const warning = (problem: string, next: string): StatusFinding => ({
        level: "warn",
        subject: member.name,
        message: `${problem}; run ${next}`,
        next,
      });
      const lag = (channel: string) => {
        const [own, top = 0] = [heightsOf, heightsOfOthers].map((read) => read(health, member.name)[channel]);
        return own !== undefined && own + toleratedLag < top ? `height ${own} of ${top}` : undefined;
      };
      const missed = channelViews(quorum, responses).find((one) =>
        evictedFrom(one, responses).includes(member.name),
      );
      if (missed)
        return warning(`has missed its removal from channel ${missed.channel}`, `${command} --with-data`);
      const isEmpty = Object.keys(heightsOf(health, member.name)).length === 0;
      return (health.rules.voteless?.(member, health) ?? []).map((channel) =>
        // A consenter without its log must not vote again with the same keys.
        isEmpty && (channels[channel]?.size ?? 0) >= quorum.members.length
          ? warning(`runs without the ledger of channel ${channel}`, `${command} --with-data`)
          : {
              ...warning(`is not a consenter of channel ${channel}`, command),
              ...(lag(channel) && {
                message: `is replicating channel ${channel}, at ${lag(channel)}; pulumi up then makes it a consenter. If the height does not rise, run ${command}`,
              }),
            },
      );
    });
}

/** Formats the Raft status as one line. */
export function raftLine({ orderers, planned, channels }: RaftStatus): string {
  const each = Object.entries(channels).map(([channel, { leader, active, size }]) =>
    leader === undefined
      ? `${channel} has no leader`
      : `${channel} led by ${leader}, connected to ${active} of ${size}`,
  );
  return `Raft: ${orderers} of ${planned} orderers; ${each.join("; ") || "no channel"}`;
}
