import type { Runtime } from "../../runtime/runtime.js";
import { affectedChannels, channelsOf } from "../../topology/health/availability/channels.js";
import type { Outage } from "../../topology/health/availability/evaluate.js";
import { downMembers, leaderOf, unableToRestart } from "../../topology/health/quorum/health.js";
import { isLossUnavoidable, lossOfStopping } from "../../topology/health/quorum/may-restart.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { TlsClient } from "../tls-over.js";
import { observeOutages } from "./availability.js";
import { withClient } from "./client-port.js";
import { watchedQuorum } from "./member.js";
import { observeBeforeStop, observeWithDisks } from "./observe.js";

/** What stopping services does to one quorum. */
export interface QuorumImpact {
  readonly name: string;
  /** What it would no longer be able to do. */
  readonly losses: readonly string[];
  /** Whether no repair would avoid these losses. */
  readonly isUnavoidable: boolean;
  /** Those of the losses that concern a member which would not start again. */
  readonly unable: readonly string[];
  readonly leader: string | undefined;
  /** Its members that are down now, whether they are to be stopped or not. */
  readonly down: ReturnType<typeof downMembers>;
}

/** Returns the quorums that have one of these services as a member or a sidecar. @param clients by type of quorum */
export function quorumsWith(
  plan: Plan,
  services: readonly PlannedService[],
  clients: Readonly<Record<string, TlsClient | undefined>>,
) {
  return plan.quorums.flatMap((planned) => {
    const names = planned.members.map(({ name }) => name);
    const members = names.filter((name) => services.some((one) => one.name === name));
    if (members.length === 0 && !services.some(({ belongsTo = "" }) => names.includes(belongsTo))) return [];
    const client = clients[planned.kind];
    return { quorum: withClient(watchedQuorum(plan, planned), client ? { client } : {}), members };
  });
}

/** Observes what stopping these services together would do to the quorums and the channels. */
export async function observeStopImpact(
  plan: Plan,
  stopping: readonly PlannedService[],
  clients: Readonly<Record<string, TlsClient | undefined>>,
  runtime: Runtime,
): Promise<{ readonly quorums: readonly QuorumImpact[]; readonly outages: readonly Outage[] }> {
  const impacts = quorumsWith(plan, stopping, clients).map(async ({ quorum, members }) => {
    const health = await observeBeforeStop(quorum, members, () => observeWithDisks(quorum, runtime));
    const ofSidecars = health.rules.lossWithoutDependants?.(stopping, quorum, health) ?? [];
    const unable = unableToRestart(members, health).map(({ condition }) => condition);
    const losses = [...new Set([...lossOfStopping(quorum, health, members), ...ofSidecars, ...unable])];
    return {
      name: quorum.name,
      losses,
      isUnavoidable: unable.length === 0 && isLossUnavoidable(quorum, health, members),
      unable,
      leader: leaderOf(quorum, health),
      down: downMembers(quorum, health),
    };
  });
  const names = stopping.map(({ name }) => name);
  const affected = affectedChannels(plan, channelsOf(plan), names);
  const watched = { ...affected, quorums: affected.quorums.map((one) => watchedQuorum(plan, one)) };
  // Services without replicas have no quorum, and are stopped on request.
  const [quorums, outages] = await Promise.all([
    Promise.all(impacts),
    watched.quorums.length > 0 ? observeOutages(watched, names, runtime) : [],
  ]);
  return { quorums, outages };
}
