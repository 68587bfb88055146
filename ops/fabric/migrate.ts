import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { Argument, type Command } from "commander";
import { caller } from "../../hosts/caller.js";
import { messageOf } from "../../hosts/ssh/errors.js";
import {
  agreedRecord,
  type Phase,
  phasesLeft,
  type Way,
  type WayThere,
} from "../../topology/fabric/migration/phases.js";
import { linesToChange, orderingAfter } from "../../topology/fabric/migration/stack-file.js";
import { type Target, targets } from "../../topology/fabric/migration/targets.js";
import { hasFabric } from "../../topology/fabric/with-fabric.js";
import { wavesOf } from "../../topology/waves.js";
import { confirm } from "../confirm.js";
import { currentState } from "../current-state.js";
import {
  exportState,
  importState,
  needingServers,
  placeOf,
  planAfter,
  type StackPlace,
  type WrittenStack,
} from "../place.js";
import { recordEvent } from "../record-event.js";
import { type AtSite, alone, type Site, type SiteVerb } from "../site.js";
import { type ExitStatus, type Finish, UsageError } from "../verb.js";
import { goThrough } from "./migration/go-through.js";
import type { Migration } from "./migration/migration.js";
import { released } from "./migration/released.js";

const details = `
From Kafka to Raft, or with Fabric 3.1 from Raft to BFT. Channels, blocks, certificates and addresses stay; the orderers stand
still for some minutes. Interrupted anywhere, the same command goes on. Until the channels are open again, --back returns to
the consensus before. At the end it says what to change in the stack file; after the change run pulumi up.
docs/guides/migrate-raft.md has the phases.

--json prints {stack, way, phases, obstacles, done, failed, next}: phases are those that are left to do, next what to change in
the stack file.

Examples:
  ./consortium migrate raft --stack prod --dry-run
  ./consortium migrate raft --stack prod
  ./consortium migrate raft --stack prod --back
  ./consortium migrate bft --stack prod

Exit status: 0 done, 1 refused or not finished, 2 a server or the stack's outputs could not be asked.`;

/** Options of the verb as commander gives them. */
interface MigrateOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly back?: true;
  readonly dryRun?: true;
  readonly yes?: true;
  readonly json?: true;
}

/** What is left to do, what stands in the way, and what was done. */
export interface MigrateReport {
  readonly stack: string;
  readonly way: Way;
  readonly phases: readonly Phase[];
  readonly obstacles: readonly string[];
  readonly done: readonly Phase[];
  readonly failed?: string;
  /** What to change in the stack file once all is done. */
  readonly next: readonly string[];
}

export const migrate: SiteVerb = {
  register(program: Command, finish: Finish, atSite: AtSite): void {
    program
      .command("migrate")
      .summary("move a Fabric network from Kafka to Raft, or from Raft to BFT")
      .description("Move a running Fabric network to another consensus, phase by phase, or back.")
      .addArgument(new Argument("<consensus>", "where to").choices(["raft", "bft"]))
      .option("--stack <name>", "the stack (default: the selected one)")
      .option("--file <file>", "its stack file (default: Pulumi.<stack>.yaml)")
      .option("--back", "return to the consensus before; possible until the channels are open again")
      .option("--dry-run", "show the phases and what stands in the way, and do nothing")
      .option("--yes", "do not ask")
      .option("--json", "the report as JSON; progress goes to stderr")
      .addHelpText("after", details)
      .action(async (consensus: "raft" | "bft", options: MigrateOptions) => {
        const place = await placeOf(options);
        await atSite(place, async (site) => {
          needingServers(
            site.plan,
            "Its way back needs copies of the orderers' volumes, which are not built for claims",
          );
          await currentState(place, site.plan);
          finish(await migrateSite(`to ${consensus}`, place, site, options));
        });
      });
  },
};

async function migrateSite(
  there: WayThere,
  place: StackPlace,
  site: Site,
  options: MigrateOptions,
): Promise<ExitStatus> {
  const target = targets[there];
  const way = options.back ? "back" : there;
  const shown = options.json ? process.stderr : process.stdout;
  // Loaded on demand, so that other verbs do not load Fabric's protocol.
  const { forgetProgress, readProgress, writeProgress } = await import("./migration/record.js");
  const { obstacles, work } = await import("./migration/run.js");
  const { next, ...known } = await migrationOf(there, place, site);
  const { restoreObstacles } = await import("./migration/channels.js");
  const { network, records } = await readProgress(site);
  const agreed = agreedRecord(there, way, records);
  const record = "record" in agreed ? agreed.record : undefined;
  const migration: Migration = { ...known, network };
  const left = "refused" in agreed ? agreed : phasesLeft(way, record);
  const phases = "phases" in left ? left.phases : [];
  const inTheWay = "refused" in left ? [left.refused] : record ? [] : await obstacles(migration);
  if (phases.includes("restore")) inTheWay.push(...(await restoreObstacles(migration)));
  const report: MigrateReport = {
    stack: place.stack,
    way,
    phases,
    obstacles: inTheWay,
    done: [],
    next: way === "back" ? [] : next,
  };
  const print = (more: Pick<MigrateReport, "done" | "failed">) => {
    if (options.json) process.stdout.write(`${JSON.stringify({ ...report, ...more }, null, 2)}\n`);
    else if (inTheWay.length === 0 && more.failed === undefined && more.done.length === phases.length)
      shown.write(endText(target, report));
  };
  shown.write(intentOf(target, report));
  if (inTheWay.length > 0 || options.dryRun || phases.length === 0) {
    // An interruption may have come before the very last.
    if (inTheWay.length === 0 && !options.dryRun) await tidy(place, migration, way);
    print({ done: [] });
    return inTheWay.length > 0 ? 1 : 0;
  }
  if (!options.yes && !(await confirm("Go on? Type yes:", "yes"))) return 1;

  const { user, host } = caller();
  const begun = {
    network,
    since: record?.since ?? new Date().toISOString(),
    by: record?.by ?? `${user}@${host}`,
  };
  return recordEvent(place, { verb: target.verb, arguments: { way, phases } }, async () => {
    const done: Phase[] = [];
    try {
      await alone(target.verb, wavesOf(site.plan, site.plan.services), site, async () => {
        // Somebody may have gone on while this command waited for confirmation.
        if (!isDeepStrictEqual((await readProgress(site)).records, records))
          throw new Error("the servers' migration records have changed meanwhile");
        // A further interruption must not leave three different records.
        if (record) await writeProgress(site, record);
        await goThrough(phases, way, {
          record: (phase) => writeProgress(site, { ...begun, way, phase }),
          forget: () => forgetProgress(site),
          async run(phase) {
            migration.say(`phase ${phase}`);
            await work[phase](migration);
            done.push(phase);
          },
        });
      });
      await tidy(place, migration, way);
      print({ done });
      return 0;
    } catch (error) {
      process.stderr.write(`${messageOf(error)}\nrun the same command again to go on\n`);
      print({ done, failed: messageOf(error) });
      return 1;
    }
  });
}

/**
 * Lets `pulumi up` take ZooKeeper and Kafka out of a state that protects them. The copies go where `pulumi destroy` is to
 * leave no data.
 */
async function tidy(place: StackPlace, migration: Migration, way: Way): Promise<void> {
  const { removeCopies } = await import("./migration/run.js");
  if (migration.site.plan.data === "delete") await removeCopies(migration);
  const state = way !== "back" ? released(await exportState(place)) : undefined;
  if (state) await importState(place, state);
}

/**
 * The network as it is, and as it will be by the same stack file.
 * @throws UsageError when it has another consensus than the one that it leaves, or its outputs do not tell who signs.
 * ConfigurationError when the network would break a rule afterwards
 */
async function migrationOf(
  way: WayThere,
  place: StackPlace,
  site: Site,
): Promise<Omit<Migration, "network"> & { readonly next: readonly string[] }> {
  const { from, type } = targets[way];
  const consensus = site.plan.networks.fabric?.ordering.consensus;
  if (consensus?.type !== type)
    throw new UsageError(
      `stack ${place.stack} has no Fabric network on ${from} by its file. A migration that is under way needs the file with which it began`,
    );
  const target = await planAfter((written) => movedOn(way, written), place);
  if (!hasFabric(target)) throw new Error("the plan has lost its Fabric network");
  const { readOperations } = await import("./operations.js");
  const { administrators, channels, orderers } = await readOperations(place);
  if (!administrators)
    throw new UsageError(
      `the outputs of stack ${place.stack} do not tell who signs for its orderers; they do after a pulumi up of this release`,
    );
  const systemChannel = consensus.type === "kafka" ? consensus.systemChannel : undefined;
  const { tlsCaCertificate } = orderers;
  const say = (line: string) => process.stderr.write(`${line}\n`);
  const next = linesToChange(way, readFileSync(place.file, "utf8"));
  const genesisHashes = new Map(channels.map(({ name, genesisHash }) => [name, genesisHash]));
  return { way, site, target, genesisHashes, systemChannel, administrators, tlsCaCertificate, say, next };
}

/** The stack after its migration. */
function movedOn(way: WayThere, written: WrittenStack): WrittenStack {
  const { ordering, ...fabric } = written.fabric as { readonly ordering: Readonly<Record<string, unknown>> };
  return { ...written, fabric: { ...fabric, ordering: orderingAfter(way, ordering) } };
}

/** What is about to happen, or why not, for people. */
function intentOf({ from, to }: Target, { stack, way, phases, obstacles }: MigrateReport): string {
  const where = way === "back" ? `back to ${from}` : `from ${from} to ${to}`;
  if (obstacles.length > 0)
    return [`stack ${stack} does not go ${where}:`, ...obstacles.map((one) => `  ${one}`), ""].join("\n");
  return phases.length === 0
    ? `stack ${stack} is on ${to} already\n`
    : `stack ${stack} goes ${where}: ${phases.join(", ")}\n`;
}

/** What is left to do by hand. */
function endText({ from, to }: Target, { stack, way, next }: MigrateReport): string {
  if (way === "back") return `stack ${stack} is on ${from} as before\n`;
  return `${[`stack ${stack} is on ${to}. Now change its file, and run pulumi up:`, ...next].join("\n  ")}\n`;
}
