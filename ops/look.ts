import type { Reach } from "../hosts/reach.js";
import type { Round } from "../hosts/round.js";
import { messageOf } from "../hosts/ssh/errors.js";
import { lookAtService } from "../steps/gates/look-at-service.js";
import { serverOf, watchedQuorum } from "../steps/gates/member.js";
import { observe } from "../steps/gates/observe.js";
import { askedOf } from "../steps/networks.js";
import type { Plan } from "../topology/model/plan.js";
import type { PlannedQuorum } from "../topology/model/quorum.js";
import type { PlannedServer } from "../topology/model/server.js";
import type { PlannedService } from "../topology/model/service.js";
import { highestOf } from "../topology/status/heights.js";
import type { Seen, SeenQuorum, ServerLook } from "../topology/status/seen.js";
import { kindStatuses } from "../topology/status/statuses.js";
import type { QuorumClients } from "./kind.js";
import { lookAtPods } from "./kubernetes/look.js";
import { lookAtServer, type Subject } from "./server-look.js";
import { watched } from "./site.js";

/** Delay before a lagging ledger is observed again. */
const catchUpMs = 3000;

/** Inspects the servers of the selected services. An unreachable server does not affect the others. */
export async function lookAtServers(
  round: Round,
  plan: Plan,
  services: readonly PlannedService[],
  subjects: readonly Subject[],
): Promise<Pick<Seen, "servers" | "away" | "notAsked">> {
  if (plan.cluster) return lookAtPods(plan.cluster, services, subjects);
  const away: Record<string, string> = {};
  const looks = await Promise.all(
    serversOf(plan, services).map(async (server): Promise<[string, ServerLook][]> => {
      try {
        return [[server.name, await lookAtServer(round, plan.stack, server, services, subjects)]];
      } catch (error) {
        away[server.name] = messageOf(error).replaceAll(/\s*\n\s*/g, ": ");
        return [];
      }
    }),
  );
  return { servers: Object.fromEntries(looks.flat()), away };
}

/** Returns the servers of these services in plan order. */
export function serversOf(plan: Plan, services: readonly PlannedService[]): PlannedServer[] {
  const used = new Set(services.map(({ server }) => server));
  return plan.servers.filter(({ name }) => used.has(name));
}

/**
 * Observes the quorums of the selected services as their gates do, and determines each ledger's target height. Members
 * that require a client certificate get one from `clients`. If a ledger lags, all are queried again after a delay,
 * because heights are never all equal at the same moment under load.
 */
export async function lookAtQuorums(
  reach: Reach,
  plan: Plan,
  services: readonly PlannedService[],
  clients: QuorumClients,
): Promise<Pick<Seen, "quorums" | "heights">> {
  const chosen = new Set(services.map(({ name }) => name));
  const quorums = plan.quorums.filter(({ members }) => members.some(({ name }) => chosen.has(name)));
  const look = () => Promise.all(quorums.map((quorum) => lookAtQuorum(reach, plan, quorum, clients)));
  const first = await untilShown(look);
  const heights = highestOf(first);
  const seen = { quorums: first, heights };
  if (kindStatuses.every(({ behind }) => !behind?.(plan, seen).length)) return seen;
  await new Promise((resolve) => setTimeout(resolve, catchUpMs));
  return { quorums: await look(), heights };
}

/** Polls until all members have shown progress or the timeout expires. */
async function untilShown(look: () => Promise<SeenQuorum[]>): Promise<SeenQuorum[]> {
  const begun = Date.now();
  for (;;) {
    const quorums = await look();
    const longest = Math.max(
      0,
      ...quorums.map(({ quorum, health }) => health.rules.patienceMs?.(quorum, health) ?? 0),
    );
    if (Date.now() - begun >= longest) return quorums;
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

async function lookAtQuorum(
  reach: Reach,
  plan: Plan,
  planned: PlannedQuorum,
  clients: QuorumClients,
): Promise<SeenQuorum> {
  // The result is printed and recorded, so it must not include the client key used for the probe.
  const health = await observe(watched(planned, { plan, clients }), reach);
  return { name: planned.name, quorum: watchedQuorum(plan, planned), health };
}

/** Runs the gate checks of services outside any quorum and returns the unmet conditions by service. */
export async function lookAtOthers(
  reach: Reach,
  plan: Plan,
  services: readonly PlannedService[],
): Promise<Seen["unanswered"]> {
  const problems = await Promise.all(
    services.map(async (service) => {
      const checks = askedOf(service) ?? [];
      if (checks.length === 0) return [];
      const { name, container } = service;
      const { unmet } = await lookAtService(
        { name, container, server: serverOf(plan, service), checks },
        reach,
      );
      return unmet.map(({ condition }): [string, string] => [name, condition]);
    }),
  );
  return Object.fromEntries(problems.flat());
}
