import { caller } from "../../runtime/caller.js";
import { compareHeights, type HeightsByService, higherOf } from "../../topology/heights.js";
import { wavesOf } from "../../topology/waves.js";
import type { Change, CliCommand } from "../command.js";
import { commandHooks } from "../networks.js";
import { queryContainerStates } from "../operations/command-context.js";
import {
  ledgersOf,
  queryHeights,
  readHibernationState,
  writeHibernationRecord,
} from "../operations/hibernation.js";
import { type ServiceResult, stopWaves } from "../operations/power.js";
import { joinLines } from "../output/output.js";
import { table } from "../output/table.js";
import { operationsOf } from "../target.js";

const details = `
Reads each node's block heights and saves a copy of the result on every server. Then stops all containers in reverse
start order. Data is retained, and the containers stay stopped even if a server reboots. To start them again and verify
the heights, run npx consortium wake.

While the network is hibernated, pulumi up fails if it would replace a quorum member.

The --json output has these fields:

  stack      the stack name
  since      when the heights were recorded (omitted if they have not been recorded)
  heights    the block heights of each node
  unread     the nodes whose heights could not be read
  services   the services that were running when the command started
  stopped    the services that this run stopped
  failed     the error message, if a service could not be stopped

Examples:
  npx consortium hibernate --stack prod --dry-run
  npx consortium hibernate --stack prod
  npx consortium hibernate --stack prod --yes --json

Exit status:
  0  the network is hibernated
  1  a precondition failed, or a service could not be stopped
  2  a server could not be queried`;

/** The result of `hibernate`. */
export interface HibernateReport {
  readonly stack: string;
  /** When the network was hibernated; undefined if it was not hibernated. */
  readonly since?: string;
  readonly heights: HeightsByService;
  /** Ledgers whose height is not known. */
  readonly unread: readonly string[];
  /** Services that were running and must be stopped. */
  readonly services: readonly string[];
  readonly stopped: readonly ServiceResult[];
  readonly failed?: string;
}

export const hibernate: CliCommand<{ readonly force?: true; readonly ignorePartners?: true }> = {
  name: "hibernate",
  summary: "Record block heights and stop the whole network",
  description: "Record block heights and stop the whole network. Data is retained.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .option(
        "--force",
        "continue even if a ledger's height cannot be read (wake will not verify that ledger)",
      )
      .option("--ignore-partners", "continue even if other owners depend on this stack's consensus nodes"),
  dryRun: "show the heights and the services to stop without changing anything",
  json: "print the result as JSON; progress goes to stderr",
  async run({ stackRef: { stack }, context, options, show }) {
    const { network, record } = await readHibernationState(context);
    const { running } = await queryContainerStates(context.plan.services, context);
    await operationsOf(context.plan).requireDurableVolumes(running);
    const isHibernated = record !== undefined && running.length === 0;
    // If an earlier run was interrupted, its record supplies the heights of the services that it stopped.
    const heights = higherOf(record?.heights ?? {}, isHibernated ? {} : await queryHeights(context));
    const unread = ledgersOf(context.plan)
      .flatMap(({ members }) => members.map(({ name }) => name))
      .filter((name) => heights[name] === undefined);
    const services = running.map(({ name }) => name);
    const stopped: ServiceResult[] = [];
    const recorded = record && { since: record.since };
    let report: HibernateReport = { stack, ...recorded, heights, unread, services, stopped };
    if (isHibernated) {
      show(`stack ${stack} was already hibernated at ${record.since} by ${record.by}\n`);
      return { report };
    }
    show(intentText(stack, heights, running.length, unread));
    if (unread.length > 0 && !options.force) return { report, status: 1 };
    const shared = commandHooks.flatMap((hooks) => hooks.sharedLedgers?.(context.plan, []) ?? []);
    const outages = await Promise.all(
      commandHooks.map((hooks) => hooks.sharedOutage?.(context.plan, context.runtime) ?? []),
    );
    const [impact] = [
      ...(shared.length > 0 ? [`of ${shared.join(", ")} may be unable to write until this stack wakes`] : []),
      ...outages.flat().map((outage) => `would lose their quorum: ${outage}`),
    ];
    if (impact && !options.ignorePartners) {
      const notice = `the other owners ${impact}. Agree on it with them, and pass --ignore-partners\n`;
      return { report, notice, status: 1 };
    }
    const change: Change = {
      audit: { services: running.length },
      async apply(withLease) {
        const { user, host } = caller();
        const since = record?.since ?? new Date().toISOString();
        report = { ...report, since };
        const waves = wavesOf(context.plan, context.plan.services);
        await withLease(waves, async () => {
          await writeHibernationRecord(context, { network, since, by: `${user}@${host}`, heights });
          await stopWaves(waves, context, (done) => stopped.push(done));
        });
        show(`stack ${stack} is hibernated; wake it with: npx consortium wake --stack ${stack}\n`);
        return { report };
      },
      onError: (failed) => ({
        report: { ...report, failed },
        notice: `${failed}\nnot all services were stopped; fix the cause and run the command again\n`,
      }),
    };
    return { report, change };
  },
};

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
  if (rows.length === 0 && missing.length === 0)
    return `stack ${stack}: stop ${running} containers; there are no heights to record\n`;
  return joinLines(
    `stack ${stack}: record these heights and stop ${running} containers`,
    table([["LEDGER", "CHANNEL", "HEIGHT"], ...rows], { indent: "  " }),
    missing.length > 0 &&
      `cannot read the heights of ${missing.join(", ")}. Restore these services first, or pass --force to hibernate without verifying them on wake`,
  );
}
