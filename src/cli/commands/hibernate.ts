import type { Command } from "commander";
import { caller } from "../../runtime/caller.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Hibernation } from "../../steps/gates/hibernation.js";
import { compareHeights, type HeightsByService, higherOf } from "../../topology/heights.js";
import { wavesOf } from "../../topology/waves.js";
import type { CliCommand, ExitStatus, SetExitStatus } from "../cli-command.js";
import { requireClaims } from "../kubernetes/claims.js";
import { type CommandContext, withQuorumLock } from "../operations/command-context.js";
import {
  ledgersOf,
  queryHeights,
  readHibernationState,
  saveHibernationRecord,
} from "../operations/hibernation.js";
import { listRunningServices, type ServiceResult, stopWaves } from "../operations/power.js";
import { recordEvent } from "../operations/record-event.js";
import { resolveStack } from "../operations/stack-ref.js";
import { withCommandContext } from "../operations/with-command-context.js";
import { confirm } from "../output/confirm.js";
import { table } from "../output/table.js";

const details = `
Records the block heights of all ledger nodes on every server, then stops all containers in reverse start order. Data is
retained. The containers stay stopped even after a server reboot. ./consortium wake starts them and verifies the heights.

While the network is hibernated, pulumi up refuses to replace quorum members.

--json prints {stack, since, heights, unread, services, stopped, failed}. unread lists ledgers of unknown height,
services those that were running. stopped is empty with --dry-run, after a refusal or if already hibernated. since is
set once heights are recorded, failed if a service could not be stopped.

Examples:
  ./consortium hibernate --stack prod --dry-run
  ./consortium hibernate --stack prod
  ./consortium hibernate --stack prod --yes --json

Exit status: 0 hibernated, 1 refused or not all services stopped, 2 a server could not be queried.`;

/** Parsed command-line options. */
interface HibernateOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly yes?: true;
  readonly dryRun?: true;
  readonly force?: true;
  readonly json?: true;
}

/** The result of `hibernate`. */
export interface HibernateReport {
  readonly stack: string;
  /** When the network was hibernated; undefined when it was not. */
  readonly since?: string;
  readonly heights: HeightsByService;
  /** Ledgers whose height is not known. */
  readonly unread: readonly string[];
  /** Services that were running and must be stopped. */
  readonly services: readonly string[];
  readonly stopped: readonly ServiceResult[];
  readonly failed?: string;
}

export const hibernate: CliCommand = {
  register(program: Command, finish: SetExitStatus): void {
    program
      .command("hibernate")
      .summary("Record block heights and stop the whole network")
      .description("Record block heights and stop the whole network. Data is retained.")
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--dry-run", "show the heights and the services to stop without changing anything")
      .option("--force", "continue if a ledger's height cannot be read; wake cannot verify that ledger")
      .option("--yes", "skip the confirmation prompt")
      .option("--json", "print the result as JSON; progress goes to stderr")
      .addHelpText("after", details)
      .action(async (options: HibernateOptions) => {
        const place = await resolveStack(options);
        await withCommandContext(place, async (context) => {
          const shown = options.json ? process.stderr : process.stdout;
          const { network, record } = await readHibernationState(context);
          const running = await listRunningServices(context.plan.services, context);
          await requireClaims(context.plan, running);
          const sleeps = record !== undefined && running.length === 0;
          // After an interrupted run, the heights of already stopped services come from the first record.
          const heights = higherOf(record?.heights ?? {}, sleeps ? {} : await queryHeights(context));
          const missing = unreadLedgers(context, heights);
          const found: HibernateReport = {
            stack: place.stack,
            ...(record ? { since: record.since } : {}),
            heights,
            unread: missing,
            services: running.map(({ name }) => name),
            stopped: [],
          };
          const print = (report: HibernateReport) => {
            if (options.json) process.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
          };
          if (sleeps) {
            shown.write(`stack ${place.stack} was already hibernated at ${record.since} by ${record.by}\n`);
            return print(found);
          }
          shown.write(intentText(place.stack, heights, running.length, missing));
          const refused = missing.length > 0 && !options.force;
          if (refused || options.dryRun) {
            print(found);
            return refused ? finish(1) : undefined;
          }
          if (!options.yes && !(await confirm("Continue? Type yes:", "yes"))) return finish(1);

          const { user, host } = caller();
          const since = record?.since ?? new Date().toISOString();
          const written: Hibernation = { network, since, by: `${user}@${host}`, heights };
          const act = { verb: "hibernate", arguments: { services: running.length } };
          const status = await recordEvent(place, act, () =>
            hibernateNetwork(context, written, (more) => print({ ...found, since, ...more })),
          );
          if (status !== 0) return finish(status);
          shown.write(
            `stack ${place.stack} is hibernated; wake it with: ./consortium wake --stack ${place.stack}\n`,
          );
        });
      });
  },
};

async function hibernateNetwork(
  context: CommandContext,
  record: Hibernation,
  print: (more: Pick<HibernateReport, "stopped" | "failed">) => void,
): Promise<ExitStatus> {
  const stopped: ServiceResult[] = [];
  try {
    const waves = wavesOf(context.plan, context.plan.services);
    const logProgress = (line: string) => process.stderr.write(`${line}\n`);
    await withQuorumLock("hibernate", waves, context, async () => {
      await saveHibernationRecord(context, record);
      await stopWaves(waves, context, logProgress, (done) => stopped.push(done));
    });
    print({ stopped });
    return 0;
  } catch (error) {
    process.stderr.write(
      `${messageOf(error)}\nnot all services were stopped; fix the cause and run the command again\n`,
    );
    print({ stopped, failed: messageOf(error) });
    return 1;
  }
}

/** Returns the ledgers whose height is unknown. */
function unreadLedgers({ plan }: CommandContext, heights: HeightsByService): string[] {
  return ledgersOf(plan)
    .flatMap(({ members }) => members.map(({ name }) => name))
    .filter((name) => heights[name] === undefined);
}

/** Formats the planned changes. */
export function intentText(
  stack: string,
  heights: HeightsByService,
  running: number,
  missing: readonly string[],
): string {
  const rows = compareHeights(heights, heights).map(({ service, channel, before }) => [
    service,
    channel,
    String(before),
  ]);
  return [
    ...(rows.length === 0 && missing.length === 0
      ? [`stack ${stack}: stop ${running} containers; there are no heights to record`]
      : [
          `stack ${stack}: record these heights and stop ${running} containers`,
          ...table([["LEDGER", "CHANNEL", "HEIGHT"], ...rows], { indent: "  " }),
        ]),
    ...(missing.length === 0
      ? []
      : [
          `cannot read the heights of ${missing.join(", ")}. Restore these services first, or pass --force to hibernate without verifying them on wake`,
        ]),
    "",
  ].join("\n");
}
