import { WaitError, waitUntil } from "../../actions/gates/wait.js";
import type { Hibernation } from "../../actions/records/hibernation.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { compareHeights, type HeightComparison } from "../../topology/heights.js";
import type { PlannedService } from "../../topology/model/service.js";
import { wavesOf } from "../../topology/waves.js";
import type { Change, CliCommand, WithLease } from "../command.js";
import { type CommandContext, lostMonitoring, queryContainerStates } from "../operations/command-context.js";
import { queryHeights, readHibernationState, writeHibernationRecord } from "../operations/hibernation.js";
import { type ServiceResult, startWaves } from "../operations/power.js";
import { joinLines } from "../output/output.js";
import { type Paint, plain, table } from "../output/table.js";

const details = `
Starts all containers in the same order and with the same readiness checks as pulumi up. Then compares each ledger's
block height with the height that npx consortium hibernate recorded. If every ledger has reached its recorded height,
hibernation ends. Otherwise, the command lists the ledgers that are behind, and the network stays marked as hibernated
unless you pass --force.

Nodes with stale ledgers are not started if they could form a quorum and fork the chain, even with --force. See
docs/guides/recover-quorum.md.

The --json output has these fields:

  stack      the stack name
  since      when the network was hibernated (omitted if it was not hibernated)
  started    the services that this run started
  heights    the recorded and current height of each ledger
  awake      whether the network was started and verified successfully
  failed     the error message, if the command failed
  services   the services that would be started (only with --dry-run)

Examples:
  npx consortium wake --stack prod
  npx consortium wake --stack prod --json

Exit status:
  0  the network is running
  1  a service is not ready, or a ledger is below its recorded height and you did not pass --force
  2  a server could not be queried`;

/** Seconds without a height increase after which a ledger is considered stuck. */
const catchUpSeconds = 30;

/** Parsed command-line options. */
interface WakeOptions {
  readonly force?: true;
}

/** The result of `wake`. */
export interface WakeReport {
  readonly stack: string;
  /** When the network was hibernated; undefined if it was not hibernated. */
  readonly since?: string;
  readonly started: readonly ServiceResult[];
  readonly heights: readonly HeightComparison[];
  readonly awake: boolean;
  readonly failed?: string;
}

export const wake: CliCommand<WakeOptions> = {
  name: "wake",
  summary: "Start a hibernated network and verify block heights",
  description: "Start a hibernated network and verify that every ledger has reached its recorded height.",
  details,
  needs: "connections",
  configure: (command) =>
    command.option("--force", "end hibernation even if a ledger is below its recorded height"),
  dryRun: "show the services to start without starting them",
  json: "print the result as JSON; progress goes to stderr",
  async run({ stackRef: { stack }, context, options, paint }) {
    const { record } = await readHibernationState(context);
    const baseReport: WakeReport = { stack, started: [], heights: [], awake: false };
    if (!record) {
      const failed = `stack ${stack} is not hibernated: no server has a hibernation record. To start stopped services, run npx consortium start`;
      return { report: { ...baseReport, failed }, notice: `${failed}\n`, status: 1 };
    }
    const lost = await lostMonitoring(context);
    if (lost[0]) logWarning(`the monitoring server ${lost[0].server} is unreachable, and is skipped`);
    const reachable = context.plan.services.filter((service) => !lost.includes(service));
    const { absent } = await queryContainerStates(reachable, context);
    const existing = reachable.filter((service) => !absent.includes(service));
    if (absent.length > 0)
      logProgress(
        `cannot start missing containers: ${absent.map(({ name }) => name).join(", ")}. The other services will be started. Afterwards, run npx consortium wake --force ` +
          "to end hibernation, then pulumi up --refresh to recreate the missing containers with their existing data",
      );
    const { since } = record;
    const change: Change = {
      confirm: false,
      audit: { since, force: options.force === true },
      async apply(withLease) {
        let leased = false;
        const report = await wakeUp(context, existing, record, options, (waves, work) =>
          withLease(waves, () => {
            leased = true;
            return work();
          }),
        );
        // Keep the record if the lease was not acquired, because another operator may be hibernating the network.
        if (report.awake || (options.force && leased)) await writeHibernationRecord(context, undefined);
        return { report, text: wakeText(report, paint), status: report.awake ? 0 : 1 };
      },
    };
    const services = existing.map(({ name }) => name);
    const text = `stack ${stack}: start ${services.join(", ")}, then compare the block heights with those recorded at ${since}\n`;
    return { report: { ...baseReport, since, services }, text, change };
  },
};

async function wakeUp(
  context: CommandContext,
  services: readonly PlannedService[],
  { since, heights }: Hibernation,
  { force }: WakeOptions,
  withLease: WithLease,
): Promise<WakeReport> {
  const about = { stack: context.plan.stack, since };
  const waves = wavesOf(context.plan, services);
  const again = "run npx consortium wake again to resume";
  const started: ServiceResult[] = [];
  try {
    const options = { heights: force ? {} : heights, again };
    await withLease(waves, () => startWaves(waves, context, (done) => started.push(done), options));
    let comparisons: HeightComparison[] = [];
    await waitUntil({
      deadlineSeconds: catchUpSeconds,
      logProgress: (line) => logProgress(`waiting ${line}`),
      async probe() {
        comparisons = compareHeights(heights, await queryHeights(context));
        const unmet = comparisons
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
        `Heights are lower than at hibernation and are not increasing. If you restored a backup and accept losing the later blocks, run npx consortium wake --force --stack ${about.stack}`,
      );
    });
    return { ...about, started, heights: comparisons, awake: true };
  } catch (error) {
    const comparisons = compareHeights(heights, await queryHeights(context).catch(() => ({})));
    return { ...about, started, heights: comparisons, awake: false, failed: messageOf(error) };
  }
}

function verdictOf({ awake, heights }: WakeReport): string {
  const lower = heights.filter(({ kept }) => !kept).length;
  if (!awake)
    return lower === 0
      ? "is not awake because of the error above"
      : `failed verification: ${lower} of ${heights.length} heights are lower or unknown`;
  if (lower > 0) return `is awake: ${lower} heights are below their recorded values, which --force accepted`;
  return heights.length === 0
    ? "is awake: no heights were recorded, so none were verified"
    : `is awake: all ${heights.length} heights are verified`;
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
  return joinLines(
    report.failed ?? false,
    rows.length > 0 && table([["LEDGER", "CHANNEL", "BEFORE", "NOW", ""], ...rows], { paint }),
    `stack ${report.stack} ${verdictOf(report)}`,
  );
}
