import type { Command } from "commander";
import { caller } from "../hosts/caller.js";
import { messageOf } from "../hosts/ssh/errors.js";
import type { Hibernation } from "../steps/gates/hibernation.js";
import { type HeightsByService, heightsKept, higherOf } from "../topology/heights.js";
import { wavesOf } from "../topology/waves.js";
import { atSite } from "./at-site.js";
import { confirm } from "./confirm.js";
import { heightsNow, ledgersOf, readSleep, writeSleep } from "./hibernation.js";
import { requireClaims } from "./kubernetes/claims.js";
import { placeOf } from "./place.js";
import { type Done, runningOf, stopWaves } from "./power.js";
import { recordEvent } from "./record-event.js";
import { alone, type Site } from "./site.js";
import { table } from "./table.js";
import type { ExitStatus, Finish, Verb } from "./verb.js";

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
  readonly stopped: readonly Done[];
  readonly failed?: string;
}

export const hibernate: Verb = {
  register(program: Command, finish: Finish): void {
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
        const place = await placeOf(options);
        await atSite(place, async (site) => {
          const shown = options.json ? process.stderr : process.stdout;
          const { network, record } = await readSleep(site);
          const running = await runningOf(site.plan.services, site);
          await requireClaims(site.plan, running);
          const sleeps = record !== undefined && running.length === 0;
          // After an interrupted run, the heights of already stopped services come from the first record.
          const heights = higherOf(record?.heights ?? {}, sleeps ? {} : await heightsNow(site));
          const missing = unread(site, heights);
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
          shown.write(intentOf(place.stack, heights, running.length, missing));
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
            sleep(site, written, (more) => print({ ...found, since, ...more })),
          );
          if (status !== 0) return finish(status);
          shown.write(
            `stack ${place.stack} is hibernated; wake it with: ./consortium wake --stack ${place.stack}\n`,
          );
        });
      });
  },
};

async function sleep(
  site: Site,
  record: Hibernation,
  print: (more: Pick<HibernateReport, "stopped" | "failed">) => void,
): Promise<ExitStatus> {
  const stopped: Done[] = [];
  try {
    const waves = wavesOf(site.plan, site.plan.services);
    const say = (line: string) => process.stderr.write(`${line}\n`);
    await alone("hibernate", waves, site, async () => {
      await writeSleep(site, record);
      await stopWaves(waves, site, say, (done) => stopped.push(done));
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
function unread({ plan }: Site, heights: HeightsByService): string[] {
  return ledgersOf(plan)
    .flatMap(({ members }) => members.map(({ name }) => name))
    .filter((name) => heights[name] === undefined);
}

/** Formats the planned changes. */
export function intentOf(
  stack: string,
  heights: HeightsByService,
  running: number,
  missing: readonly string[],
): string {
  const rows = heightsKept(heights, heights).map(({ service, channel, before }) => [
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
