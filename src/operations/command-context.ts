import type { WatchedChannels } from "../actions/gates/availability.js";
import { withClient } from "../actions/gates/client-port.js";
import { runContainerAction } from "../actions/gates/container-action.js";
import { serverOf, watchedQuorum } from "../actions/gates/member.js";
import { membersWithDataLoss } from "../actions/gates/ready.js";
import { writeSignals } from "../actions/monitoring.js";
import { createCommandLease, withLease } from "../actions/records/lease.js";
import { readStoredState } from "../actions/records/stored-state.js";
import { Silences } from "../actions/silences.js";
import type { WatchedQuorum } from "../actions/specs.js";
import { isUnreachable } from "../runtime/connection-pool.js";
import type { ContainerAction } from "../runtime/runtime.js";
import { logWarning } from "../runtime/scope.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { affectedChannels, channelsOf } from "../topology/health/availability/channels.js";
import { wavesOf } from "../topology/health/waves.js";
import type { PlannedQuorum } from "../topology/plan/model/quorum.js";
import type { PlannedService } from "../topology/plan/model/service.js";
import { isMonitoringOnly } from "../topology/plan/monitoring/roles.js";
import type { StartContext } from "./command-hooks.js";
import { UsageError } from "./errors.js";
import { listText } from "./text/lines.js";

/** A stack's plan and the connections to its servers, for commands that start and stop services. */
export interface CommandContext extends StartContext {
  /** Absent if the stack has no monitoring. */
  readonly silences?: Silences;
  /** Calls the hook `watchDiscovery` of each network type. */
  watchDiscovery?(member: PlannedService): Promise<readonly ((() => Promise<void>) | undefined)[]>;
}

/** Returns the quorum with the client key for probing its members. The result is secret and must not be printed. */
export function quorumWithClient(
  quorum: PlannedQuorum,
  { plan, clients }: Pick<CommandContext, "plan" | "clients">,
): WatchedQuorum {
  const client = clients[quorum.kind];
  return withClient(watchedQuorum(plan, quorum), client === undefined ? {} : { client });
}

/** Returns the channels that depend on these services, with the quorums of their nodes. */
export function watchedChannels(
  services: readonly Pick<PlannedService, "name">[],
  { plan }: Pick<CommandContext, "plan">,
): WatchedChannels {
  const { channels, quorums } = affectedChannels(
    plan,
    channelsOf(plan),
    services.map(({ name }) => name),
  );
  return { channels, quorums: quorums.map((one) => watchedQuorum(plan, one)) };
}

/** The quorums that an operation leases. */
export interface LeaseScope {
  /** A majority of the servers must grant the lease on these services' quorums. */
  readonly services: readonly PlannedService[];
  /** The other quorums, which are leased on the servers that respond. */
  readonly others: "none" | "same channels" | "all";
}

/**
 * Runs `work` while holding a lease, which excludes other operators and `pulumi up`.
 * @throws Error before `work` starts, if another command holds the lease
 */
export function withQuorumLock<T>(
  command: string,
  { services, others }: LeaseScope,
  context: CommandContext,
  work: () => Promise<T>,
): Promise<T> {
  const quorums = wavesOf(context.plan, services).flatMap((wave) =>
    wave.quorums.map(({ quorum }) => watchedQuorum(context.plan, quorum)),
  );
  // Two operators could otherwise each stop one node of a channel.
  const candidates =
    others === "all"
      ? context.plan.quorums.map((one) => watchedQuorum(context.plan, one))
      : watchedChannels(others === "none" ? [] : services, context).quorums;
  const related = candidates
    .filter(({ name }) => quorums.every((one) => one.name !== name))
    .map((quorum) => ({ ...quorum, isOptional: true }));
  if (quorums.length + related.length === 0) return work();
  return withLease(
    createCommandLease(command, { stack: context.plan.stack, quorums: [...quorums, ...related] }),
    context.connections,
    "give back",
    work,
  );
}

/** Runs `work`, and ends its silences. If it succeeds, the services that it leaves stopped stay silenced. */
export async function withSilences<T>(
  context: CommandContext,
  work: (context: CommandContext) => Promise<T>,
): Promise<T> {
  const { plan, connections } = context;
  if (!plan.monitoring) return work(context);
  const warn = (text: string) => logWarning(`${text}`);
  const silences = new Silences(plan, (spec) => writeSignals(spec, connections), warn);
  let states: ServicesByState | undefined;
  try {
    const result = await work({ ...context, silences });
    states = await queryContainerStates(silences.outages, context).catch(() => undefined);
    return result;
  } finally {
    await silences.end(states?.stopped ?? []);
  }
}

/** Returns the services of a monitoring server that has no others, if it is unreachable. */
export async function lostMonitoring(
  context: Pick<CommandContext, "plan" | "runtime">,
): Promise<readonly PlannedService[]> {
  const { plan } = context;
  const own = plan.services.filter(({ server }) => isMonitoringOnly(plan, server));
  return queryContainerStates(own.slice(0, 1), context).then(
    () => [],
    () => own,
  );
}

/** Starts, stops or restarts a service's container. Returns the elapsed seconds. @throws Error when Docker fails */
export async function runServiceAction(
  action: ContainerAction,
  service: PlannedService,
  { plan, runtime }: CommandContext,
): Promise<number> {
  const begun = Date.now();
  await runContainerAction(action, { ...service, server: serverOf(plan, service) }, runtime);
  return secondsSince(begun);
}

/** Returns the seconds since a time in ms, rounded to a tenth. */
export function secondsSince(begun: number): number {
  return Math.round((Date.now() - begun) / 100) / 10;
}

/** Services by the state of their containers, each in the given order. */
export interface ServicesByState {
  /** Includes containers that Docker or Kubernetes is trying to run. */
  readonly running: readonly PlannedService[];
  readonly stopped: readonly PlannedService[];
  /** Services without a container. */
  readonly absent: readonly PlannedService[];
}

const activeStatuses = ["running", "restarting", "paused", "waiting", "unknown"];

/**
 * Queries the services' container states in parallel.
 * @throws UsageError that lists every unreachable server, because most changes require the complete state.
 */
export async function queryContainerStates(
  services: readonly PlannedService[],
  context: Pick<CommandContext, "plan" | "runtime">,
): Promise<ServicesByState> {
  const { problems, ...states } = await observeContainers(services, context);
  if (problems.size > 0) throw unqueriedError(problems);
  return states;
}

/** Returns the error of a command that needs these servers. */
export const unqueriedError = (problems: ReadonlyMap<string, string>): UsageError =>
  new UsageError(
    listText("not every server could be queried, so nothing was changed", [...problems.values()]),
  );

/** Like {@link queryContainerStates}, but omits the services of unreachable servers. `problems` has each one's error. */
export async function observeContainers(
  services: readonly PlannedService[],
  { plan, runtime }: Pick<CommandContext, "plan" | "runtime">,
): Promise<ServicesByState & { readonly problems: ReadonlyMap<string, string> }> {
  const problems = new Map<string, string>();
  const states = await Promise.all(
    services.map(async (service): Promise<keyof ServicesByState | undefined> => {
      const server = serverOf(plan, service);
      try {
        const { status } = await (await runtime.to({ ...service, server })).state();
        if (status === "absent") return status;
        return activeStatuses.includes(status) ? "running" : "stopped";
      } catch (error) {
        if (plan.cluster) throw error;
        problems.set(server.name, `${isUnreachable(error) ? "" : `${server.name}: `}${messageOf(error)}`);
        return undefined;
      }
    }),
  );
  const having = (state: keyof ServicesByState) => services.filter((_, index) => states[index] === state);
  return { running: having("running"), stopped: having("stopped"), absent: having("absent"), problems };
}

/** Returns the members of a quorum that are known to have lost their data. */
export async function lostMembers(
  planned: PlannedQuorum,
  network: string | undefined,
  { plan, connections }: Pick<CommandContext, "plan" | "connections">,
): Promise<string[]> {
  if (network === undefined) return [];
  const quorum = { ...watchedQuorum(plan, planned), stack: plan.stack, network };
  return readStoredState(quorum, connections).then(
    (found) => membersWithDataLoss(quorum, found),
    () => [],
  );
}
