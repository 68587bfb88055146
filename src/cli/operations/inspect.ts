import { poll, sleep } from "../../runtime/poll.js";
import type { Runtime } from "../../runtime/runtime.js";
import { serverOf, watchedQuorum } from "../../steps/gates/member.js";
import { observe } from "../../steps/gates/observe.js";
import { probeService } from "../../steps/gates/probe-service.js";
import { readyChecksOf } from "../../steps/networks.js";
import type { Plan } from "../../topology/model/plan.js";
import type { PlannedQuorum } from "../../topology/model/quorum.js";
import type { PlannedService } from "../../topology/model/service.js";
import { highestOf } from "../../topology/status/heights.js";
import type { Observation, ObservedQuorum } from "../../topology/status/observed.js";
import { networkStatusRules } from "../../topology/status/statuses.js";
import type { QuorumClients } from "../command-hooks.js";
import { quorumWithClient } from "./command-context.js";

/** Delay before a lagging ledger is observed again. */
const catchUpMs = 3000;

/**
 * Observes the quorums of the selected services as their gates do, and determines each ledger's target height. Members
 * that require a client certificate get one from `clients`. If a ledger lags, all are queried again after a delay,
 * because heights are never all equal at the same moment under load.
 */
export async function observeQuorums(
  runtime: Runtime,
  plan: Plan,
  services: readonly PlannedService[],
  clients: QuorumClients,
): Promise<Pick<Observation, "quorums" | "heights">> {
  const chosen = new Set(services.map(({ name }) => name));
  const quorums = plan.quorums.filter(({ members }) => members.some(({ name }) => chosen.has(name)));
  const probe = () =>
    Promise.all(quorums.map((quorum) => observePlannedQuorum(runtime, plan, quorum, clients)));
  // Some consensus types need several probes to show that all members make progress.
  const first = await poll({ pauseMs: 1000 }, probe, (all, elapsedMs) =>
    all.every(({ quorum, health }) => elapsedMs >= (health.rules.probeTimeoutMs?.(quorum, health) ?? 0)),
  );
  const heights = highestOf(first);
  const observed = { quorums: first, heights };
  if (networkStatusRules.every(({ behind }) => !behind?.(plan, observed).length)) return observed;
  await sleep(catchUpMs);
  return { quorums: await probe(), heights };
}

async function observePlannedQuorum(
  runtime: Runtime,
  plan: Plan,
  planned: PlannedQuorum,
  clients: QuorumClients,
): Promise<ObservedQuorum> {
  // The result is printed and recorded, so it must not include the client key used for the probe.
  const health = await observe(quorumWithClient(planned, { plan, clients }), runtime);
  return { name: planned.name, quorum: watchedQuorum(plan, planned), health };
}

/** Runs the gate checks of services outside any quorum and returns the unmet conditions by service. */
export async function probeStandaloneServices(
  runtime: Runtime,
  plan: Plan,
  services: readonly PlannedService[],
): Promise<Observation["unanswered"]> {
  const problems = await Promise.all(
    services.map(async (service) => {
      const checks = readyChecksOf(service) ?? [];
      if (checks.length === 0) return [];
      const { name, container } = service;
      const { unmet } = await probeService(
        { name, container, server: serverOf(plan, service), checks },
        runtime,
      );
      return unmet.map(({ condition }): [string, string] => [name, condition]);
    }),
  );
  return Object.fromEntries(problems.flat());
}
