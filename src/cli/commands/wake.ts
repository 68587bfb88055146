import type { Command } from "commander";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Hibernation } from "../../steps/gates/hibernation.js";
import { WaitError, waitUntil } from "../../steps/gates/wait.js";
import { compareHeights, type HeightComparison } from "../../topology/heights.js";
import type { PlannedService } from "../../topology/model/service.js";
import { wavesOf } from "../../topology/waves.js";
import type { CliCommand, ExitStatus, SetExitStatus } from "../cli-command.js";
import { type CommandContext, queryContainerStates, withQuorumLock } from "../operations/command-context.js";
import { deleteHibernationRecord, queryHeights, readHibernationState } from "../operations/hibernation.js";
import { type ServiceResult, startWaves } from "../operations/power.js";
import { recordEvent } from "../operations/record-event.js";
import { resolveStack } from "../operations/stack-ref.js";
import { withCommandContext } from "../operations/with-command-context.js";
import { type Paint, paintFor, plain, table } from "../output/table.js";

const details = `
Starts all containers in the same order and with the same readiness checks as pulumi up, then compares each ledger with
the height that ./consortium hibernate recorded. If none is lower, the hibernation record is removed. Otherwise the
lower ledgers are listed, and the record is retained unless you pass --force.
Orderers that lack blocks of a peer are not started, even with --force: docs/guides/recover-quorum.md.

--json prints {stack, since, started, heights, awake, failed}. After a refusal, since is unset, started is empty and
failed has the reason.

Examples:
  ./consortium wake --stack prod
  ./consortium wake --stack prod --json

Exit status: 0 awake, 1 a service is not ready or (without --force) a height is lower, 2 a server could not be queried.`;

/** A ledger whose height does not increase for this long is not catching up. */
const catchUpSeconds = 30;

/** Parsed command-line options. */
interface WakeOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly force?: true;
  readonly json?: true;
}

/** The result of `wake`. */
export interface WakeReport {
  readonly stack: string;
  /** When the network was hibernated; undefined when it was not. */
  readonly since?: string;
  readonly started: readonly ServiceResult[];
  readonly heights: readonly HeightComparison[];
  readonly awake: boolean;
  readonly failed?: string;
}

export const wake: CliCommand = {
  register(program: Command, finish: SetExitStatus): void {
    program
      .command("wake")
      .summary("Start a hibernated network and verify block heights")
      .description("Start a hibernated network and verify that every ledger has reached its recorded height.")
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--force", "accept lower heights, e.g. after restoring a backup, and remove the record")
      .option("--json", "print the result as JSON; progress goes to stderr")
      .addHelpText("after", details)
      .action(async (options: WakeOptions) => {
        const place = await resolveStack(options);
        await withCommandContext(place, async (context) => {
          const { record } = await readHibernationState(context);
          const print = (report: WakeReport) =>
            process.stdout.write(
              options.json
                ? `${JSON.stringify(report, null, 2)}\n`
                : wakeText(report, paintFor(process.stdout)),
            );
          if (!record) {
            const failed = `stack ${place.stack} is not hibernated: no server has a hibernation record. To start stopped services, run ./consortium start`;
            process.stderr.write(`${failed}\n`);
            if (options.json) print({ stack: place.stack, started: [], heights: [], awake: false, failed });
            return finish(1);
          }
          const states = await queryContainerStates(context.plan.services, context);
          const there = context.plan.services.filter(({ name }) => states.get(name)?.status !== "absent");
          const absent = context.plan.services.filter((service) => !there.includes(service));
          if (absent.length > 0) process.stderr.write(absentText(absent));
          const act = { verb: "wake", arguments: { since: record.since, force: options.force === true } };
          const status = await recordEvent(place, act, async (): Promise<ExitStatus> => {
            const report = await wakeUp(context, there, record, options);
            if (report.awake || options.force) await deleteHibernationRecord(context);
            print(report);
            return report.awake ? 0 : 1;
          });
          if (status !== 0) finish(status);
        });
      });
  },
};

function absentText(absent: readonly PlannedService[]): string {
  const names = absent.map(({ name }) => name).join(", ");
  return (
    `cannot start missing containers: ${names}. Starting the other services. Afterwards, skip verification of the missing ones ` +
    "with ./consortium wake --force, and recreate them from their data with pulumi up --refresh\n"
  );
}

async function wakeUp(
  context: CommandContext,
  services: readonly PlannedService[],
  { since, heights }: Hibernation,
  { force }: WakeOptions,
): Promise<WakeReport> {
  const about = { stack: context.plan.stack, since };
  const waves = wavesOf(context.plan, services);
  const again = "run ./consortium wake again to resume";
  const started: ServiceResult[] = [];
  try {
    const logProgress = (line: string) => process.stderr.write(`${line}\n`);
    await withQuorumLock("wake", waves, context, () =>
      startWaves(waves, context, logProgress, (done) => started.push(done), {
        heights: force ? {} : heights,
        again,
      }),
    );
    let proved: HeightComparison[] = [];
    await waitUntil({
      deadlineSeconds: catchUpSeconds,
      logProgress: (line) => logProgress(`waiting ${line}`),
      async probe() {
        proved = compareHeights(heights, await queryHeights(context));
        const unmet = proved
          .filter(({ kept }) => !kept && !force)
          .map(({ service, channel, now = 0, before }) => ({
            member: service,
            condition: `${channel}: height ${now} of ${before}`,
          }));
        return { unmet, restarts: {} };
      },
    }).catch((error: unknown) => {
      if (!(error instanceof WaitError)) throw error;
      throw new Error(
        `Heights are lower than at hibernation and are not increasing. If you restored a backup and accept losing the later blocks: ./consortium wake --force --stack ${about.stack}`,
      );
    });
    return { ...about, started, heights: proved, awake: true };
  } catch (error) {
    const proved = compareHeights(heights, await queryHeights(context).catch(() => ({})));
    return { ...about, started, heights: proved, awake: false, failed: messageOf(error) };
  }
}

function verifiedText(heights: number): string {
  return heights === 0
    ? "no heights were recorded, so none were verified"
    : `all ${heights} heights are verified`;
}

/** Formats the report as text. */
export function wakeText(report: WakeReport, paint: Paint = plain): string {
  const rows = report.heights.map(({ service, channel, before, now, kept }) => [
    service,
    channel,
    String(before),
    now === undefined ? "not read" : String(now),
    kept ? ({ text: "ok", style: "good" } as const) : ({ text: "LOWER", style: "bad" } as const),
  ]);
  const lower = report.heights.filter(({ kept }) => !kept);
  return [
    ...(report.failed === undefined ? [] : [report.failed]),
    ...(rows.length === 0 ? [] : table([["LEDGER", "CHANNEL", "BEFORE", "NOW", ""], ...rows], { paint })),
    report.awake
      ? `stack ${report.stack} is awake: ${lower.length > 0 ? `${lower.length} lower heights were accepted` : verifiedText(report.heights.length)}`
      : `stack ${report.stack} failed verification: ${lower.length} of ${report.heights.length} heights are lower or unknown`,
    "",
  ].join("\n");
}
