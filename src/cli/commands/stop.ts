import { observeOutages } from "../../actions/gates/availability.js";
import { observe, observeBeforeStop } from "../../actions/gates/observe.js";
import { outageText } from "../../topology/availability/evaluate.js";
import { monitoringPhase } from "../../topology/monitoring/roles.js";
import { lossOfStopping } from "../../topology/quorum/may-restart.js";
import { withMembers } from "../../topology/sidecars.js";
import { type Wave, wavesOf } from "../../topology/waves.js";
import type { Change, CliCommand } from "../command.js";
import { writeStopped } from "../operations/backup-records.js";
import {
  type CommandContext,
  queryContainerStates,
  quorumWithClient,
  watchedChannels,
} from "../operations/command-context.js";
import { type ServiceResult, stopWaves } from "../operations/power.js";
import { selectionHelp, selectServices } from "../operations/selection.js";
import { joinLines } from "../output/output.js";
import { operationsOf } from "../target.js";

const details = `
Stops containers in reverse start order, using each service's stop timeout. A sidecar stops together with its service.
Containers and data are retained. The containers stay stopped until you run npx consortium start, even after a reboot.

Unless you pass --force, the command fails if stopping the services would leave:

  - a quorum in which too few members are running or in sync
  - a channel whose remaining nodes cannot satisfy a policy
  - an organisation with no running instance of a smart contract

To stop the whole network, use npx consortium hibernate. It saves the block heights so that npx consortium wake can verify
them.
${selectionHelp}

Examples:
  npx consortium stop --stack prod node4 --dry-run
  npx consortium stop --stack prod node4
  npx consortium stop --stack prod 'server:p1' --force --yes

Exit status:
  0  all selected services are stopped
  1  a precondition failed, or a service could not be stopped
  2  a server could not be queried`;

/** The selected running services, the impact of stopping them, and the result. */
export interface StopReport {
  readonly stack: string;
  readonly services: readonly string[];
  readonly losses: readonly string[];
  readonly stopped: readonly ServiceResult[];
  readonly failed?: string;
}

export const stop: CliCommand<{ readonly force?: true }> = {
  name: "stop",
  summary: "Stop services",
  description: "Stop services in reverse dependency order, unless a quorum would become unavailable.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .argument("<services...>", "service names or patterns")
      .option("--force", "stop the services even if a quorum would become unavailable"),
  dryRun: "show which services would stop and the effect on each quorum",
  json: "print the impact and result as JSON; progress goes to stderr",
  async run({ stackRef, context, options, show }, patterns: readonly string[]) {
    // A server's exporter reports that its services were stopped on purpose, so `server:` leaves it running.
    const named = selectServices(context.plan, patterns).filter(
      ({ phase }) => phase !== monitoringPhase || patterns.some((one) => !one.startsWith("server:")),
    );
    const services = withMembers(named, context.plan.services);
    const { running } = await queryContainerStates(services, context);
    await operationsOf(context.plan).requireDurableVolumes(running);
    const waves = wavesOf(context.plan, running);
    const losses = await evaluateStopImpact(waves, context);
    const names = running.map(({ name }) => name);
    const stopped: ServiceResult[] = [];
    const report: StopReport = { stack: stackRef.stack, services: names, losses, stopped };
    show(intentText(report, options.force));
    if (losses.length > 0 && !options.force) return { report, status: 1 };
    if (running.length === 0) return { report };
    const change: Change = {
      audit: { services: names, force: options.force === true },
      apply: (withLease) =>
        withLease(waves, async () => {
          // Another operator may have stopped services during the confirmation prompt.
          const more = options.force ? [] : await evaluateStopImpact(waves, context);
          if (more.length > 0) throw new Error(`${more.join("\n")}\nnothing was changed`);
          // Otherwise, the next backup would start a service that an interrupted one had stopped before.
          if (context.plan.backup) await writeStopped(context, running, "running");
          await stopWaves(waves, context, (done) => stopped.push(done));
          return { report };
        }),
      onError: (failed) => ({ report: { ...report, failed }, notice: `${failed}\n` }),
    };
    return { report, change };
  },
};

/** Evaluates the impact of stopping these services on each quorum. */
async function evaluateStopImpact(waves: readonly Wave[], context: CommandContext): Promise<string[]> {
  const stopping = waves.flatMap(({ services }) => services);
  const losses = await Promise.all(
    context.plan.quorums.map(async (quorum) => {
      const names = quorum.members.map(({ name }) => name);
      const members = names.filter((name) => stopping.some((one) => one.name === name));
      if (members.length === 0 && !stopping.some(({ belongsTo = "" }) => names.includes(belongsTo)))
        return [];
      const requested = quorumWithClient(quorum, context);
      const health = await observeBeforeStop(requested, members, () => observe(requested, context.runtime));
      const sidecarLosses = health.rules.lossWithoutDependants?.(stopping, requested, health) ?? [];
      const lost = new Set([...lossOfStopping(requested, health, members), ...sidecarLosses]);
      return [...lost].map((loss) => `${quorum.name}: ${loss}`);
    }),
  );
  const watched = watchedChannels(stopping, context);
  const names = stopping.map(({ name }) => name);
  // Services without replicas are stopped on request.
  const outages = watched.quorums.length > 0 ? await observeOutages(watched, names, context.runtime) : [];
  return [
    ...losses.flat(),
    ...outages.map((one) => outageText({ ...one, repairFirst: [] }, names.join(", "))),
  ];
}

/** Formats the planned changes. */
function intentText({ stack, services, losses }: StopReport, force: true | undefined): string {
  if (services.length === 0) return `stack ${stack}: none of the selected services is running\n`;
  return joinLines(
    `stack ${stack}: stop ${services.join(", ")}`,
    losses.map((loss) => `${force ? "warning" : "refused"}: ${loss}`),
    losses.length > 0 && !force && "nothing was changed; pass --force to stop them anyway",
  );
}
