import { observeChannels } from "../../actions/gates/availability.js";
import { waitUntilRecovered } from "../../actions/gates/in-sync.js";
import { waitUntilMayStop } from "../../actions/gates/may-stop.js";
import { serverOf } from "../../actions/gates/member.js";
import { observe, observeWithDisks } from "../../actions/gates/observe.js";
import { describeReadiness, waitUntilServing } from "../../actions/gates/standalone-service.js";
import { checkStart, prepareStart } from "../../actions/networks.js";
import type { WatchedQuorum } from "../../actions/specs.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { channelsOf } from "../../topology/health/availability/channels.js";
import {
  faultyServices,
  outagesOfStopping,
  outageText,
  quorumBatches,
} from "../../topology/health/availability/evaluate.js";
import { unableToRestart } from "../../topology/health/quorum/health.js";
import { heightsOf } from "../../topology/health/quorum/heights.js";
import { mayRestart } from "../../topology/health/quorum/may-restart.js";
import { restartOrder } from "../../topology/health/quorum/restart-order.js";
import type { ChosenMembers, Wave } from "../../topology/health/waves.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { sidecarsOf } from "../../topology/plan/sidecars.js";
import {
  type CommandContext,
  queryContainerStates,
  quorumWithClient,
  runServiceAction,
  secondsSince,
  watchedChannels,
} from "../command-context.js";
import { operationsOf } from "../target.js";
import type { ServiceResult } from "./power.js";
import { checkStarted, type StartOptions } from "./power.js";

/** One service's step in a rolling restart. */
export interface RestartStep {
  readonly service: string;
  readonly server: string;
  /** The quorum it is a member of; `-` for a service outside a quorum. */
  readonly quorum: string;
  /** The reason for its position in the order. */
  readonly reason: string;
  /** The condition that its gate waits for before the next restart. */
  readonly backWhen: string;
}

/** The plan of a rolling restart, based on the current health of the quorums. */
export interface RestartPlan {
  readonly order: readonly RestartStep[];
  /** Warnings about interruptions that cannot be avoided. */
  readonly warnings: readonly string[];
  /** Reasons why the restart must not start. */
  readonly refused: readonly string[];
}

const again = "run npx consortium service restart again";

/** Plans a rolling restart. Observes every affected quorum once and changes nothing. */
export async function planRestart(selected: readonly Wave[], context: CommandContext): Promise<RestartPlan> {
  const { waves, channels, observed } = await faultyFirst(selected, context);
  const chosen = waves.flatMap(({ services }) => services);
  const stepOf = (
    service: PlannedService,
    quorum: string,
    reason: string,
    backWhen = describeReadiness(service),
  ) => ({
    service: service.name,
    server: service.server,
    quorum,
    reason,
    backWhen,
  });
  const planQuorum = async ({ quorum: planned, members }: ChosenMembers): Promise<Partial<RestartPlan>> => {
    const quorum = quorumWithClient(planned, context);
    const health = await observeWithDisks(quorum, context.runtime);
    const sequence = restartOrder(quorum, health, members);
    const names = sequence.map(({ member }) => member);
    const permission = mayRestart(quorum, health, names);
    const order = sequence.flatMap(({ member, reason }) =>
      chosen
        .filter(({ name }) => name === member)
        .flatMap((service) => [
          ...sidecarsOf(service, chosen).map((one) => stepOf(one, quorum.name, `while ${member} is stopped`)),
          stepOf(service, quorum.name, reason, health.rules.backWhen),
        ]),
    );
    const unable = unableToRestart(names, health).map(({ condition }) => condition);
    if (unable.length > 0) return { order, refused: unable };
    const ordered = channelsOf(context.plan).filter(({ quorums }) => quorums.includes(quorum.name));
    const interrupted = ordered.map(({ title }) => `; ${title} is unavailable`).join("");
    return permission.ok
      ? { order, warnings: permission.warnings.map((warning) => `${quorum.name}: ${warning}${interrupted}`) }
      : { order, refused: [`${quorum.name}: ${permission.refused}; ${permission.remedy}`] };
  };
  const plans: Partial<RestartPlan>[] = await Promise.all(
    waves.flatMap(({ quorums, singles }) => [
      { order: withoutSidecars(singles, chosen).map((service) => stepOf(service, "-", "standalone")) },
      ...quorums.map(planQuorum),
    ]),
  );
  const independent = withoutSidecars(chosen, chosen);
  const repaired: string[] = [];
  for (const { service } of plans.flatMap(({ order = [] }) => order)) {
    const stopping = independent.some(({ name }) => name === service) ? [service] : [];
    for (const outage of outagesOfStopping(channels, stopping, { ...observed, repaired }))
      plans.push({ [outage.repairFirst.length > 0 ? "refused" : "warnings"]: [outageText(outage, service)] });
    repaired.push(service);
    // A member's probe reports its contracts as down while a sidecar is down.
    const member = stopping.length === 0 && chosen.find(({ name }) => name === service)?.belongsTo;
    repaired.push(
      ...context.plan.services.flatMap(({ name, belongsTo }) => (belongsTo === member ? name : [])),
    );
  }
  const checks = await Promise.allSettled([
    operationsOf(context.plan).requireDurableVolumes(chosen),
    checkStart(context, chosen),
  ]);
  const refused = checks.flatMap((check) => (check.status === "rejected" ? messageOf(check.reason) : []));
  return {
    order: plans.flatMap(({ order = [] }) => order),
    warnings: plans.flatMap(({ warnings = [] }) => warnings),
    refused: [...plans.flatMap((one) => one.refused ?? []), ...refused],
  };
}

/** Observes the affected channels, and moves what does not serve to the front of its wave. */
async function faultyFirst(selected: readonly Wave[], context: CommandContext) {
  const watched = watchedChannels(
    selected.flatMap(({ services }) => services),
    context,
  );
  const { channels } = watched;
  const observed = await observeChannels(watched, context.runtime, observe);
  const order = quorumBatches(channels, observed).flat();
  const faulty = faultyServices(channels, observed);
  const waves = selected.map((wave) => ({
    ...wave,
    quorums: wave.quorums.toSorted((a, b) => order.indexOf(a.quorum.name) - order.indexOf(b.quorum.name)),
    singles: wave.singles.toSorted((a, b) => Number(faulty.has(b.name)) - Number(faulty.has(a.name))),
  }));
  return { waves, channels, observed };
}

/** Returns the services that restart independently, not as sidecars of a selected member. */
function withoutSidecars(
  singles: readonly PlannedService[],
  chosen: readonly PlannedService[],
): PlannedService[] {
  const sidecars = chosen.flatMap((service) => sidecarsOf(service, chosen));
  return singles.filter((service) => !sidecars.includes(service));
}

export interface RestartOptions extends Pick<StartOptions, "guards"> {
  /** Tasks to run while a service is stopped, by service. The service starts even if its task fails. */
  readonly whileStopped?: ReadonlyMap<string, () => Promise<void>> | undefined;
}

/**
 * Restarts the services one at a time, wave by wave. In a quorum each member must be in sync before the next restart,
 * and the order is recomputed from the quorum's health before each one. A member stops before its selected sidecars
 * restart, and starts after them.
 * @param reported called after each service has become ready again.
 * @throws Error at the first service that does not recover; the remaining ones are not touched.
 */
export async function rollingRestart(
  waves: readonly Wave[],
  context: CommandContext,
  reported: (done: ServiceResult) => void,
  { whileStopped = new Map(), guards = [] }: RestartOptions = {},
): Promise<void> {
  const chosen = waves.flatMap(({ services }) => services);
  const restart = async (
    service: PlannedService,
    quorum: WatchedQuorum | undefined,
    back: () => Promise<void>,
  ) => {
    const discoveries = (await context.watchDiscovery?.(service)) ?? [];
    const channels = watchedChannels([service], context);
    await waitUntilMayStop({ service: service.name, quorum, channels, again }, context.runtime);
    // The restart of a stopped service is a start, perhaps on older data.
    const isStopped =
      guards.length > 0 && (await queryContainerStates([service], context)).running.length === 0;
    if (isStopped) for (const guard of guards) await guard.before([service]);
    logProgress(`${service.name} on ${service.server}: restarting`);
    const begun = Date.now();
    const sidecars = operationsOf(context.plan).separateSidecars(service, chosen);
    const work = whileStopped.get(service.name);
    for (const one of [service, ...sidecars]) await context.silences?.add("maintenance", one);
    if (sidecars.length === 0 && !work) await runServiceAction("restart", service, context);
    else {
      await runServiceAction("stop", service, context);
      for (const sidecar of sidecars) await restartSingle(sidecar);
      try {
        await work?.();
      } finally {
        await runServiceAction("start", service, context);
      }
    }
    await back();
    if (isStopped) await checkStarted([service], context, guards);
    for (const discovered of discoveries) await discovered?.();
    const seconds = secondsSince(begun);
    logProgress(`${service.name} on ${service.server}: ready after ${seconds} s`);
    reported({ service: service.name, server: service.server, seconds });
  };
  const restartSingle = (service: PlannedService) =>
    restart(service, undefined, () =>
      waitUntilServing(service, serverOf(context.plan, service), again, context.runtime),
    );
  for (const { services, quorums, singles } of (await faultyFirst(waves, context)).waves) {
    await prepareStart(context, services);
    const named = new Map(services.map((service) => [service.name, service]));
    for (const service of withoutSidecars(singles, chosen)) await restartSingle(service);
    for (const chosen of quorums)
      await restartQuorum(chosen, context, async (member, quorum, back) => {
        const service = named.get(member);
        if (service) await restart(service, quorum, back);
      });
  }
}

async function restartQuorum(
  { quorum: planned, members }: ChosenMembers,
  context: CommandContext,
  restart: (member: string, quorum: WatchedQuorum, back: () => Promise<void>) => Promise<void>,
): Promise<void> {
  const quorum = quorumWithClient(planned, context);
  for (let left = members; left.length > 0;) {
    const health = await observeWithDisks(quorum, context.runtime);
    const [member, ...after] = restartOrder(quorum, health, left).map((turn) => turn.member);
    if (member === undefined) return;
    const before = heightsOf(health, member);
    await restart(member, quorum, () =>
      waitUntilRecovered({ quorum, member, after, before, again }, context.runtime),
    );
    left = after;
  }
}
