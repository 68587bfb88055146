import type { PlannedService } from "../../topology/model/service.js";
import { withMembers } from "../../topology/sidecars.js";
import { wavesOf } from "../../topology/waves.js";
import { UsageError } from "../cli-command.js";
import type { Change, CliCommand } from "../command.js";
import { commandHooks } from "../networks.js";
import { type CommandContext, queryContainerStates } from "../operations/command-context.js";
import type { ServiceResult } from "../operations/power.js";
import { planRestart, type RestartPlan, rollingRestart } from "../operations/rolling-restart.js";
import { selectionHelp, selectServices } from "../operations/selection.js";
import { joinLines } from "../output/output.js";
import { type Paint, table } from "../output/table.js";
import { operationsOf } from "../target.js";

const details = `
Restarts one container at a time and waits until it is in sync. The order and the health checks are the same as in
pulumi up. Within a quorum, members that are not ready restart first, and the leader restarts last. If you select both
a service and its sidecar (such as a peer and its database), the service stays stopped while the sidecar restarts.

The command fails if stopping a member would make its quorum or a channel unavailable. If the topology makes
that unavoidable, it warns instead. If a member does not recover, the remaining services are not restarted.

The command does not apply configuration changes. To recreate a missing container, run pulumi up --refresh.

With --rebuild-state, each peer rebuilds its state database and becomes ready after it has replayed all blocks.
${selectionHelp}

Examples:
  npx consortium restart --stack prod 'role:peer' --dry-run
  npx consortium restart --stack prod 'role:peer'
  npx consortium restart --stack prod 'server:p1' --yes --json
  npx consortium restart --stack prod peer0.org1.example.com --rebuild-state

Exit status:
  0  all selected services were restarted
  1  a precondition failed, or a service did not recover
  2  a server could not be queried`;

/** The plan and result of a restart. */
export interface RestartReport extends RestartPlan {
  readonly stack: string;
  readonly restarted: readonly ServiceResult[];
  /** The error that aborted the restart. */
  readonly failed?: string;
}

export const restart: CliCommand<{ readonly rebuildState?: true }> = {
  name: "restart",
  summary: "Restart services one at a time",
  description: "Perform a rolling restart. Each service must be in sync before the next one restarts.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .argument("<services...>", "service names or patterns")
      .option("--rebuild-state", "rebuild each peer's state database from its blocks"),
  dryRun: "show the restart order and readiness conditions without restarting",
  json: "print the plan and result as JSON; progress goes to stderr",
  async run({ stackRef, context, options, show, paint }, patterns: readonly string[]) {
    const { plan } = context;
    const services = withMembers(selectServices(plan, patterns), plan.services);
    const waves = wavesOf(plan, services);
    const work = options.rebuildState ? stateRebuildTasks(services, context) : undefined;
    const absent = (await queryContainerStates(services, context)).absent.map(
      ({ name }) => `the container of ${name} is missing; run pulumi up --refresh to recreate it`,
    );
    const planned = await planRestart(waves, context);
    const refused = [...absent, ...planned.refused];
    const restarted: ServiceResult[] = [];
    const report: RestartReport = { stack: stackRef.stack, ...planned, refused, restarted };
    show(planText(report, paint));
    if (refused.length > 0) return { report, status: 1 };
    const names = services.map(({ name }) => name);
    const change: Change = {
      audit: { services: names, ...(options.rebuildState ? { rebuildState: true } : {}) },
      async apply(withLease) {
        await withLease(waves, () => rollingRestart(waves, context, (done) => restarted.push(done), work));
        show(`all ${restarted.length} restarted and ready\n`);
        return { report };
      },
      onError(failed) {
        const left = names.filter((name) => restarted.every(({ service }) => service !== name));
        const notice = `${failed}\nrestart aborted; these services were not restarted or are not ready: ${left.join(", ")}\n`;
        return { report: { ...report, failed }, notice };
      },
    };
    return { report, change };
  },
};

/**
 * Returns, for each service, the function that drops its state database while it is stopped.
 * @throws UsageError if a service has no state database
 */
function stateRebuildTasks(
  services: readonly PlannedService[],
  { plan, connections }: CommandContext,
): ReadonlyMap<string, () => Promise<void>> {
  const tasks = new Map<string, () => Promise<void>>();
  for (const service of services) {
    const drop = commandHooks
      .map((hooks) => hooks.dropDerived?.(plan.stack, service))
      .find((one) => one !== undefined);
    if (drop) tasks.set(service.name, () => operationsOf(plan).dropState(service, drop, connections));
  }
  const without = services.map(({ name }) => name).filter((name) => !tasks.has(name));
  if (without.length > 0)
    throw new UsageError(
      `--rebuild-state applies only to peers; remove ${without.join(", ")} from the selection`,
    );
  return tasks;
}

/** Formats the restart order and its reasons. */
function planText({ stack, order, warnings, refused }: RestartReport, paint: Paint): string {
  const rows = order.map(({ service, server, quorum, reason, backWhen }, index) => [
    String(index + 1),
    service,
    server,
    quorum,
    reason,
    backWhen,
  ]);
  const head = ["", "SERVICE", "SERVER", "QUORUM", "REASON", "READY WHEN"];
  return joinLines(
    `stack ${stack}: rolling restart`,
    table([head, ...rows], { indent: "  ", paint }),
    warnings.map((warning) => `warning: ${warning}`),
    refused.map((reason) => `refused: ${reason}`),
  );
}
