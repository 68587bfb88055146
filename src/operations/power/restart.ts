import { observe } from "../../actions/gates/observe.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Wave } from "../../topology/health/waves.js";
import { wavesOf } from "../../topology/health/waves.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { withMembers } from "../../topology/plan/sidecars.js";
import type { CommandContext } from "../command-context.js";
import { queryContainerStates, quorumWithClient } from "../command-context.js";
import { UsageError } from "../errors.js";
import { commandHooks, discoverersOf, discoveryWatcher, restartObstacles } from "../networks.js";
import { type OperationRequest, operation, type Refusal } from "../operation.js";
import { selectServices } from "../selection.js";
import { exportState } from "../stack/state.js";
import { operationsOf } from "../target.js";
import { table } from "../text/table.js";
import type { ServiceResult } from "./power.js";
import { startGuards } from "./power.js";
import { planRestart, rollingRestart } from "./rolling-restart.js";

interface RestartArgs {
  readonly patterns: readonly string[];
  readonly rebuildState?: true;
}

/** Restarts services one at a time. */
export const restartOperation = operation("restart", {
  async observe({ observed, context }: OperationRequest, { patterns, rebuildState }: RestartArgs) {
    const { plan } = context;
    const services = withMembers(selectServices(plan, patterns), plan.services);
    const waves = wavesOf(plan, services);
    const work = rebuildState ? stateRebuildTasks(services, context) : undefined;
    // An interrupted command has dropped their databases already, and a replay resumes after a restart.
    const replaying = rebuildState ? await replayingMembers(waves, context) : [];
    for (const name of replaying) work?.delete(name);
    const { absent } = await queryContainerStates(services, context);
    const restart = await planRestart(waves, context);
    const outages = restartObstacles(plan, await exportState(observed).catch(() => ({})), services);
    return { ...restart, services, waves, work, replaying, absent, outages, rebuildState };
  },
  refusals: ({ absent, refused, outages }) => [
    ...absent.map(
      ({ name }) => `the container of ${name} is missing; run pulumi up --refresh to recreate it`,
    ),
    ...refused,
    ...outages.map((message): Refusal => ({ message, accept: "outage" })),
  ],
  procedure({ order, warnings, services, waves, work, replaying, rebuildState }, request) {
    const { observed } = request;
    const context = { ...request.context, watchDiscovery: discoveryWatcher(observed, request.context) };
    const restarted: ServiceResult[] = [];
    const names = services.map(({ name }) => name);
    const rows = order.map(({ service, server, quorum, reason, backWhen }, index) => [
      String(index + 1),
      service,
      server,
      quorum,
      reason,
      backWhen,
    ]);
    const run = async () =>
      rollingRestart(waves, context, (done) => restarted.push(done), {
        whileStopped: work,
        guards: await startGuards(observed, context),
      }).catch((error: unknown) => {
        const left = names.filter((name) => restarted.every(({ service }) => service !== name));
        throw new Error(
          `${messageOf(error)}\nrestart aborted; these services were not restarted or are not ready: ${left.join(", ")}`,
        );
      });
    return {
      report: { order, warnings, restarted },
      intent: [
        `stack ${observed.stack}: rolling restart`,
        ...table([["", "SERVICE", "SERVER", "QUORUM", "REASON", "READY WHEN"], ...rows], { indent: "  " }),
        ...replaying.map((name) => `${name} continues the replay that it has begun`),
        ...warnings.map((warning) => `warning: ${warning}`),
      ],
      audit: { services: names, ...(rebuildState && { rebuildState }) },
      lease: { services, others: "same channels" },
      readsSecrets: services.some((one) => discoverersOf(one).length > 0),
      phases: [{ name: "restart", run }],
      finish: async () => ({ text: `all ${restarted.length} restarted and ready\n` }),
    };
  },
});

/**
 * Returns, for each service, the function that drops its derived data while it is stopped.
 * @throws UsageError if a service has none
 */
function stateRebuildTasks(
  services: readonly PlannedService[],
  { plan, connections }: CommandContext,
): Map<string, () => Promise<void>> {
  const tasks = new Map<string, () => Promise<void>>();
  for (const service of services) {
    const drop = commandHooks
      .map((hooks) => hooks.members?.dropDerived(plan.stack, service))
      .find((one) => one !== undefined);
    if (drop) tasks.set(service.name, () => operationsOf(plan).dropState(service, drop, connections));
  }
  const without = services.map(({ name }) => name).filter((name) => !tasks.has(name));
  if (without.length > 0)
    throw new UsageError(
      `--rebuild-state applies only to nodes with derived data; remove ${without.join(", ")} from the selection`,
    );
  return tasks;
}

async function replayingMembers(waves: readonly Wave[], context: CommandContext): Promise<string[]> {
  const found = waves
    .flatMap(({ quorums }) => quorums)
    .map(async ({ quorum, members }) => {
      const health = await observe(quorumWithClient(quorum, context), context.runtime);
      return members.filter((name) => health.members[name]?.replay);
    });
  return (await Promise.all(found)).flat();
}
