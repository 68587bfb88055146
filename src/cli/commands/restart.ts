import type { Command } from "commander";
import { isPod } from "../../runtime/pod.js";
import { outputOf, rootShell } from "../../runtime/shell.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { serverOf } from "../../steps/gates/member.js";
import type { PlannedService } from "../../topology/model/service.js";
import { withMembers } from "../../topology/sidecars.js";
import { wavesOf } from "../../topology/waves.js";
import { type CliCommand, type ExitStatus, type SetExitStatus, UsageError } from "../cli-command.js";
import { runOneOffPod } from "../kubernetes/one-off-pod.js";
import { commandHooks } from "../networks.js";
import { type CommandContext, queryContainerStates, withQuorumLock } from "../operations/command-context.js";
import type { ServiceResult } from "../operations/power.js";
import { recordEvent } from "../operations/record-event.js";
import { planRestart, type RestartPlan, rollingRestart } from "../operations/rolling-restart.js";
import { selectionHelp, selectServices } from "../operations/selection.js";
import { resolveStack } from "../operations/stack-ref.js";
import { withCommandContext } from "../operations/with-command-context.js";
import { confirm } from "../output/confirm.js";
import { paintFor, table } from "../output/table.js";

const details = `
Restarts one container at a time and waits until it is in sync, with the same checks and quorum order as pulumi up.
Within a quorum, unready members restart first and the leader last. A sidecar restarts while its member is stopped.
The command refuses if a quorum cannot tolerate the loss of a member, and aborts at the first member that does not
recover. It applies no configuration changes; use pulumi up --refresh to recreate a missing container.
With --rebuild-state each peer rebuilds its state database, including CouchDB, and is ready after replaying all blocks.
${selectionHelp}

Examples:
  ./consortium restart --stack prod 'role:kafka' --dry-run
  ./consortium restart --stack prod 'role:kafka'
  ./consortium restart --stack prod 'server:p1' --yes --json
  ./consortium restart --stack prod peer0.org1.example.com --rebuild-state

Exit status: 0 restarted, 1 refused or a service did not recover, 2 a server could not be queried.`;

/** Parsed command-line options. */
interface RestartOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly yes?: true;
  readonly dryRun?: true;
  readonly rebuildState?: true;
  readonly json?: true;
}

/** The plan and result of a restart. */
export interface RestartReport extends RestartPlan {
  readonly stack: string;
  readonly restarted: readonly ServiceResult[];
  /** The error that aborted the restart. */
  readonly failed?: string;
}

export const restart: CliCommand = {
  register(program: Command, finish: SetExitStatus): void {
    program
      .command("restart")
      .summary("Restart services one at a time")
      .description("Perform a rolling restart. Each service must be in sync before the next one restarts.")
      .argument("<services...>", "service names or patterns")
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--rebuild-state", "rebuild each peer's state database from its blocks")
      .option("--dry-run", "show the restart order and readiness conditions without restarting")
      .option("--yes", "skip the confirmation prompt")
      .option("--json", "print the plan and result as JSON; progress goes to stderr")
      .addHelpText("after", details)
      .action(async (patterns: readonly string[], options: RestartOptions) => {
        const place = await resolveStack(options);
        await withCommandContext(place, async (context) => {
          const { plan } = context;
          const services = withMembers(selectServices(plan, patterns), plan.services);
          const waves = wavesOf(plan, services);
          const work = options.rebuildState ? stateRebuildTasks(services, context) : undefined;
          const absent = [...(await queryContainerStates(services, context))]
            .filter(([, { status }]) => status === "absent")
            .map(([name]) => `${name}: its container is missing; pulumi up --refresh recreates it`);
          const planned = await planRestart(waves, context);
          const decided = { ...planned, refused: [...absent, ...planned.refused] };
          const shown = options.json ? process.stderr : process.stdout;
          shown.write(planText(place.stack, decided));
          const print = (report: RestartReport) => {
            if (options.json) process.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
          };
          const restarted: ServiceResult[] = [];
          if (decided.refused.length > 0 || options.dryRun) {
            print({ stack: place.stack, ...decided, restarted });
            return decided.refused.length > 0 ? finish(1) : undefined;
          }
          if (!options.yes && !(await confirm("Continue? Type yes:", "yes"))) return finish(1);

          const names = services.map(({ name }) => name);
          const rebuild = options.rebuildState ? { rebuildState: true } : {};
          const act = { verb: "restart", arguments: { services: names, ...rebuild } };
          const status = await recordEvent(place, act, async (): Promise<ExitStatus> => {
            try {
              await withQuorumLock("restart", waves, context, () =>
                rollingRestart(waves, context, progress, (done) => restarted.push(done), work),
              );
              print({ stack: place.stack, ...decided, restarted });
              return 0;
            } catch (error) {
              const left = services.filter(({ name }) => restarted.every(({ service }) => service !== name));
              process.stderr.write(`${messageOf(error)}\n${abortedText(left.map(({ name }) => name))}`);
              print({ stack: place.stack, ...decided, restarted, failed: messageOf(error) });
              return 1;
            }
          });
          if (status !== 0) return finish(status);
          shown.write(`all ${restarted.length} restarted and ready\n`);
        });
      });
  },
};

/** Timeout for dropping a state database. */
const dropSeconds = 600;

/**
 * Returns, for each service, the function that drops its state database while it is stopped.
 * @throws UsageError when one of them has none
 */
function stateRebuildTasks(
  services: readonly PlannedService[],
  { plan, connections }: CommandContext,
): ReadonlyMap<string, () => Promise<void>> {
  const scripts = services.map((service) => {
    const dropping = commandHooks
      .map((kind) => kind.dropDerived?.(plan.stack, service))
      .find((one) => one !== undefined);
    return { service, dropping };
  });
  const without = scripts.filter(({ dropping }) => dropping === undefined).map(({ service }) => service.name);
  if (without.length > 0)
    throw new UsageError(
      `--rebuild-state applies only to peers; remove ${without.join(", ")} from the selection`,
    );
  return new Map(
    scripts.map(({ service, dropping }) => [
      service.name,
      async () => {
        const server = serverOf(plan, service);
        if (isPod(server)) return runOneOffPod(server, dropping?.command ?? [], dropSeconds);
        const connection = await connections.to(server);
        const result = await connection.exec(rootShell(server.ssh.user), {
          stdin: dropping?.script ?? "",
          timeoutSeconds: dropSeconds,
        });
        outputOf(server.name, `dropping the state database of ${service.name}`, result);
      },
    ]),
  );
}

function progress(line: string): void {
  process.stderr.write(`${line}\n`);
}

function abortedText(names: readonly string[]): string {
  return `restart aborted; not restarted or not ready: ${names.join(", ")}\n`;
}

/** Formats the restart order and its reasons. */
export function planText(stack: string, { order, warnings, refused }: RestartPlan): string {
  const rows = order.map(({ service, server, quorum, reason, backWhen }, index) => [
    String(index + 1),
    service,
    server,
    quorum,
    reason,
    backWhen,
  ]);
  return [
    `stack ${stack}: rolling restart`,
    ...table([["", "SERVICE", "SERVER", "QUORUM", "REASON", "READY WHEN"], ...rows], {
      indent: "  ",
      paint: paintFor(process.stdout),
    }),
    ...warnings.map((warning) => `warning: ${warning}`),
    ...refused.map((reason) => `refused: ${reason}`),
    "",
  ].join("\n");
}
