import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { Argument, type Command } from "commander";
import { caller } from "../../runtime/caller.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import {
  agreedRecord,
  type ForwardDirection,
  type MigrationDirection,
  type Phase,
  remainingPhases,
} from "../../topology/fabric/migration/phases.js";
import { linesToChange, orderingAfter } from "../../topology/fabric/migration/stack-file.js";
import { type Target, targets } from "../../topology/fabric/migration/targets.js";
import { hasFabric } from "../../topology/fabric/with-fabric.js";
import { wavesOf } from "../../topology/waves.js";
import { type ExitStatus, type SetExitStatus, UsageError } from "../cli-command.js";
import {
  type CommandContext,
  type ContextCommand,
  type WithCommandContext,
  withQuorumLock,
} from "../operations/command-context.js";
import { readCurrentState } from "../operations/current-state.js";
import { recordEvent } from "../operations/record-event.js";
import {
  exportState,
  importState,
  loadEditedPlan,
  type RawStackConfig,
  requireServerTarget,
  resolveStack,
  type StackRef,
} from "../operations/stack-ref.js";
import { confirm } from "../output/confirm.js";
import type { Migration } from "./migration/migration.js";
import { runPhases } from "./migration/run-phases.js";
import { unprotectKafka } from "./migration/unprotect-kafka.js";

const details = `
Migrates from Kafka to Raft or, with Fabric 3.1, from Raft to BFT. Channels, blocks, certificates and addresses are
preserved; ordering is unavailable for several minutes. After an interruption, run the same command to resume. --back
rolls back until the channels are reopened. Afterwards, edit the stack file as instructed and run pulumi up.
The phases are described in docs/guides/migrate-raft.md.

--json prints {stack, way, phases, obstacles, done, failed, next}. phases lists the remaining phases, next the required
changes to the stack file.

Examples:
  ./consortium migrate raft --stack prod --dry-run
  ./consortium migrate raft --stack prod
  ./consortium migrate raft --stack prod --back
  ./consortium migrate bft --stack prod

Exit status: 0 done, 1 refused or incomplete, 2 a server or the stack outputs could not be queried.`;

/** Parsed command-line options. */
interface MigrateOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly back?: true;
  readonly dryRun?: true;
  readonly yes?: true;
  readonly json?: true;
}

/** The remaining phases, obstacles and completed phases of a migration. */
export interface MigrateReport {
  readonly stack: string;
  readonly way: MigrationDirection;
  readonly phases: readonly Phase[];
  readonly obstacles: readonly string[];
  readonly done: readonly Phase[];
  readonly failed?: string;
  /** Required changes to the stack file after the migration. */
  readonly next: readonly string[];
}

export const migrate: ContextCommand = {
  register(program: Command, finish: SetExitStatus, atSite: WithCommandContext): void {
    program
      .command("migrate")
      .summary("Migrate a Fabric network from Kafka to Raft, or from Raft to BFT")
      .description("Migrate a running Fabric network to another consensus type, or roll back.")
      .addArgument(new Argument("<consensus>", "target consensus type").choices(["raft", "bft"]))
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--back", "roll back to the previous consensus type; possible until the channels are reopened")
      .option("--dry-run", "show the phases and obstacles without changing anything")
      .option("--yes", "skip the confirmation prompt")
      .option("--json", "print the report as JSON; progress goes to stderr")
      .addHelpText("after", details)
      .action(async (consensus: "raft" | "bft", options: MigrateOptions) => {
        const place = await resolveStack(options);
        await atSite(place, async (context) => {
          requireServerTarget(
            context.plan,
            "Rollback requires backups of the orderers' volumes, which are not implemented for PersistentVolumeClaims",
          );
          await readCurrentState(place, context.plan);
          finish(await runMigration(`to ${consensus}`, place, context, options));
        });
      });
  },
};

async function runMigration(
  there: ForwardDirection,
  place: StackRef,
  context: CommandContext,
  options: MigrateOptions,
): Promise<ExitStatus> {
  const target = targets[there];
  const way = options.back ? "back" : there;
  const shown = options.json ? process.stderr : process.stdout;
  // Loaded on demand, so that other commands do not load Fabric's protocol.
  const {
    deleteProgress: forgetProgress,
    readProgress,
    writeProgress,
  } = await import("./migration/record.js");
  const { findMigrationObstacles: obstacles, phaseHandlers: work } = await import("./migration/run.js");
  const { next, ...known } = await loadMigration(there, place, context);
  const { restoreObstacles } = await import("./migration/channels.js");
  const { network, records } = await readProgress(context);
  const agreed = agreedRecord(there, way, records);
  const record = "record" in agreed ? agreed.record : undefined;
  const migration: Migration = { ...known, network };
  const left = "refused" in agreed ? agreed : remainingPhases(way, record);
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
      shown.write(resultText(target, report));
  };
  shown.write(intentText(target, report));
  if (inTheWay.length > 0 || options.dryRun || phases.length === 0) {
    // An earlier run may have been interrupted just before the cleanup.
    if (inTheWay.length === 0 && !options.dryRun) await cleanUpMigration(place, migration, way);
    print({ done: [] });
    return inTheWay.length > 0 ? 1 : 0;
  }
  if (!options.yes && !(await confirm("Continue? Type yes:", "yes"))) return 1;

  const { user, host } = caller();
  const begun = {
    network,
    since: record?.since ?? new Date().toISOString(),
    by: record?.by ?? `${user}@${host}`,
  };
  return recordEvent(place, { verb: target.verb, arguments: { way, phases } }, async () => {
    const done: Phase[] = [];
    try {
      await withQuorumLock(target.verb, wavesOf(context.plan, context.plan.services), context, async () => {
        // Another operator may have advanced the migration while this command waited for confirmation.
        if (!isDeepStrictEqual((await readProgress(context)).records, records))
          throw new Error("the migration records on the servers were changed concurrently");
        // A second interruption must not leave three different records.
        if (record) await writeProgress(context, record);
        await runPhases(phases, way, {
          record: (phase) => writeProgress(context, { ...begun, way, phase }),
          forget: () => forgetProgress(context),
          async run(phase) {
            migration.logProgress(`phase ${phase}`);
            await work[phase](migration);
            done.push(phase);
          },
        });
      });
      await cleanUpMigration(place, migration, way);
      print({ done });
      return 0;
    } catch (error) {
      process.stderr.write(`${messageOf(error)}\nrun the same command again to resume\n`);
      print({ done, failed: messageOf(error) });
      return 1;
    }
  });
}

/**
 * Unprotects ZooKeeper and Kafka in the state, so that `pulumi up` can delete them. Also removes the backups if the
 * stack's data policy is `delete`.
 */
async function cleanUpMigration(
  place: StackRef,
  migration: Migration,
  way: MigrationDirection,
): Promise<void> {
  const { removeBackups: removeCopies } = await import("./migration/run.js");
  if (migration.context.plan.data === "delete") await removeCopies(migration);
  const state = way !== "back" ? unprotectKafka(await exportState(place)) : undefined;
  if (state) await importState(place, state);
}

/**
 * Loads the network's current plan and its plan after the migration.
 * @throws UsageError when it does not use the source consensus type, or its outputs have no orderer admins.
 * ConfigurationError when the migrated network would violate a rule
 */
async function loadMigration(
  way: ForwardDirection,
  place: StackRef,
  context: CommandContext,
): Promise<Omit<Migration, "network"> & { readonly next: readonly string[] }> {
  const { from, type } = targets[way];
  const consensus = context.plan.networks.fabric?.ordering.consensus;
  if (consensus?.type !== type)
    throw new UsageError(
      `the stack file of ${place.stack} has no Fabric network on ${from}. To resume a migration, use the stack file that it started with`,
    );
  const target = await loadEditedPlan((written) => migratedStack(way, written), place);
  if (!hasFabric(target)) throw new Error("the target plan has no Fabric network");
  const { readOperations } = await import("./operations.js");
  const { administrators, channels, orderers } = await readOperations(place);
  if (!administrators)
    throw new UsageError(
      `the outputs of stack ${place.stack} contain no orderer admin; run pulumi up with this release first`,
    );
  const systemChannel = consensus.type === "kafka" ? consensus.systemChannel : undefined;
  const { tlsCaCertificate } = orderers;
  const logProgress = (line: string) => process.stderr.write(`${line}\n`);
  const next = linesToChange(way, readFileSync(place.file, "utf8"));
  const genesisHashes = new Map(channels.map(({ name, genesisHash }) => [name, genesisHash]));
  return {
    way,
    context,
    target,
    genesisHashes,
    systemChannel,
    administrators,
    tlsCaCertificate,
    logProgress,
    next,
  };
}

/** Returns the stack configuration after the migration. */
function migratedStack(way: ForwardDirection, written: RawStackConfig): RawStackConfig {
  const { ordering, ...fabric } = written.fabric as { readonly ordering: Readonly<Record<string, unknown>> };
  return { ...written, fabric: { ...fabric, ordering: orderingAfter(way, ordering) } };
}

/** Formats the planned phases, or the reasons for a refusal. */
function intentText({ from, to }: Target, { stack, way, phases, obstacles }: MigrateReport): string {
  const where = way === "back" ? `back to ${from}` : `from ${from} to ${to}`;
  if (obstacles.length > 0)
    return [`stack ${stack} cannot migrate ${where}:`, ...obstacles.map((one) => `  ${one}`), ""].join("\n");
  return phases.length === 0
    ? `stack ${stack} already uses ${to}\n`
    : `stack ${stack}: migrate ${where}: ${phases.join(", ")}\n`;
}

/** Formats the result and the remaining manual steps. */
function resultText({ from, to }: Target, { stack, way, next }: MigrateReport): string {
  if (way === "back") return `stack ${stack} was rolled back to ${from}\n`;
  return `${[`stack ${stack} now uses ${to}. Edit the stack file as follows and run pulumi up:`, ...next].join("\n  ")}\n`;
}
