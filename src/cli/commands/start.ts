import type { Command } from "commander";
import { messageOf } from "../../runtime/ssh/errors.js";
import { withSidecars } from "../../topology/sidecars.js";
import { wavesOf } from "../../topology/waves.js";
import type { CliCommand, ExitStatus, SetExitStatus } from "../cli-command.js";
import { isActive, queryContainerStates, withQuorumLock } from "../operations/command-context.js";
import { type ServiceResult, startWaves } from "../operations/power.js";
import { recordEvent } from "../operations/record-event.js";
import { selectionHelp, selectServices, servicesArgument } from "../operations/selection.js";
import { resolveStack } from "../operations/stack-ref.js";
import { withCommandContext } from "../operations/with-command-context.js";

const details = `
Starts stopped containers in the same order and with the same readiness checks as pulumi up. Running containers are
skipped. It applies no configuration changes; use pulumi up for those, and pulumi up --refresh to recreate a missing
container. For a hibernated network use ./consortium wake, which also verifies block heights.
${selectionHelp}

Examples:
  ./consortium start --stack prod
  ./consortium start --stack prod kafka4
  ./consortium start --stack prod --dry-run

Exit status: 0 ready, 1 a service did not start or is missing, 2 a server could not be queried.`;

/** Parsed command-line options. */
interface StartOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly dryRun?: true;
  readonly json?: true;
}

/** The result of `start`. */
export interface StartReport {
  readonly stack: string;
  readonly stopped: readonly string[];
  readonly started: readonly ServiceResult[];
  /** Services without a container. */
  readonly absent: readonly string[];
  readonly failed?: string;
}

export const start: CliCommand = {
  register(program: Command, finish: SetExitStatus): void {
    program
      .command("start")
      .summary("Start stopped services")
      .description(
        "Start stopped services in dependency order. Each phase must be ready before the next one starts.",
      )
      .argument(...servicesArgument)
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--dry-run", "show the services to start without starting them")
      .option("--json", "print the result as JSON; progress goes to stderr")
      .addHelpText("after", details)
      .action(async (patterns: readonly string[], options: StartOptions) => {
        const place = await resolveStack(options);
        await withCommandContext(place, async (context) => {
          const services = withSidecars(selectServices(context.plan, patterns), context.plan.services);
          const states = await queryContainerStates(services, context);
          const absent = services.filter(({ name }) => states.get(name)?.status === "absent");
          const stopped = services.filter(({ name }) => {
            const state = states.get(name);
            return state !== undefined && state.status !== "absent" && !isActive(state);
          });
          const names = stopped.map(({ name }) => name);
          const report = (more: Pick<StartReport, "started" | "failed">): StartReport => ({
            stack: place.stack,
            stopped: names,
            absent: absent.map(({ name }) => name),
            ...more,
          });
          const print = (done: StartReport) =>
            process.stdout.write(options.json ? `${JSON.stringify(done, null, 2)}\n` : startText(done));
          if (stopped.length === 0 || options.dryRun) {
            print(report({ started: [] }));
            return absent.length > 0 ? finish(1) : undefined;
          }
          const act = { verb: "start", arguments: { services: names } };
          const started: ServiceResult[] = [];
          const status = await recordEvent(place, act, async (): Promise<ExitStatus> => {
            const logProgress = (line: string) => process.stderr.write(`${line}\n`);
            const reported = (done: ServiceResult) => started.push(done);
            try {
              const again = "run ./consortium start again to resume";
              const waves = wavesOf(context.plan, stopped);
              await withQuorumLock("start", waves, context, () =>
                startWaves(waves, context, logProgress, reported, { again }),
              );
              print(report({ started }));
              return absent.length > 0 ? 1 : 0;
            } catch (error) {
              print(report({ started, failed: messageOf(error) }));
              return 1;
            }
          });
          if (status !== 0) finish(status);
        });
      });
  },
};

/** Formats the report as text. */
export function startText({ stack, stopped, started, absent, failed }: StartReport): string {
  const waiting = stopped.length === 0 ? "nothing to start" : `to be started: ${stopped.join(", ")}`;
  const outcome = started.length === 0 ? waiting : `${started.length} started and ready`;
  return [
    failed ?? `stack ${stack}: ${outcome}`,
    ...(absent.length === 0
      ? []
      : [
          `cannot start missing containers: ${absent.join(", ")}. pulumi up --refresh recreates them with their existing data`,
        ]),
    "",
  ].join("\n");
}
