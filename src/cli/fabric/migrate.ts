import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { Argument } from "commander";
import { type MigrationRecord, migrationRecord } from "../../actions/fabric/channel/migration-record.js";
import { caller } from "../../runtime/caller.js";
import { logProgress } from "../../runtime/scope.js";
import { resourcesOf, type StateExport, withChanges } from "../../state/export.js";
import { unappliedNames } from "../../topology/fabric/history/endpoint-history.js";
import {
  agreedRecord,
  type ForwardDirection,
  type MigrationDirection,
  type Phase,
  type Progress,
  remainingPhases,
} from "../../topology/fabric/migration/phases.js";
import { linesToChange, orderingAfter } from "../../topology/fabric/migration/stack-file.js";
import { type Target, targets } from "../../topology/fabric/migration/targets.js";
import { systemChannelOf } from "../../topology/fabric/ordering/traits.js";
import { hasFabric } from "../../topology/fabric/types.js";
import { wavesOf } from "../../topology/waves.js";
import { UsageError } from "../cli-command.js";
import type { Change, CliCommand } from "../command.js";
import type { CommandContext } from "../operations/command-context.js";
import { readCurrentState } from "../operations/current-state.js";
import { mergeNetworkRecords, readRecord, writeRecord } from "../operations/server-records.js";
import {
  editState,
  loadPlanAndSettings,
  type RawStackConfig,
  requireServerTarget,
  type StackRef,
} from "../operations/stack-ref.js";
import { listText } from "../output/output.js";
import type { Migration } from "./migration/migration.js";
import { readOperations } from "./operations.js";

const details = `
Migrates the ordering service from Kafka to Raft, or from Raft to BFT. Migration to BFT requires Fabric 3.1. Channels,
blocks, certificates and addresses are preserved. The ordering service is unavailable for several minutes.

If the migration is interrupted, run the same command again to resume. You can roll back with --back until the channels
leave maintenance mode. When the migration is complete, edit the stack file as instructed and run pulumi up.
The phases are described in docs/guides/migrate-raft.md.

The --json output has these fields:

  stack       the stack name
  direction   the direction of the migration
  phases      the phases that remained when the command started
  obstacles   the preconditions that failed
  done        the phases that this run completed
  failed      the error message, if a phase failed
  next        the changes that you must make to the stack file afterwards

Examples:
  npx consortium migrate raft --stack prod --dry-run
  npx consortium migrate raft --stack prod
  npx consortium migrate raft --stack prod --back
  npx consortium migrate bft --stack prod

Exit status:
  0  success
  1  a precondition failed, or the migration is incomplete
  2  a server or the stack outputs could not be queried`;

/** The remaining phases, obstacles and completed phases of a migration. */
export interface MigrateReport {
  readonly stack: string;
  readonly direction: MigrationDirection;
  readonly phases: readonly Phase[];
  readonly obstacles: readonly string[];
  readonly done: readonly Phase[];
  readonly failed?: string;
  /** Required changes to the stack file after the migration. */
  readonly next: readonly string[];
}

export const migrate: CliCommand<{ readonly back?: true }> = {
  name: "migrate",
  summary: "Migrate a Fabric network from Kafka to Raft, or from Raft to BFT",
  description: "Migrate a running Fabric network to another consensus type, or roll back.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .addArgument(new Argument("<consensus>", "target consensus type").choices(["raft", "bft"]))
      .option("--back", "roll back the migration (possible until the channels leave maintenance mode)"),
  dryRun: "show the phases and any failed preconditions without changing anything",
  json: "print the report as JSON; progress goes to stderr",
  async run({ stackRef, context, options, show }, consensus: "raft" | "bft") {
    requireServerTarget(
      context.plan,
      "Rollback requires backups of the orderers' volumes, which are not implemented for PersistentVolumeClaims",
    );
    const deployed = resourcesOf(await readCurrentState(stackRef, context.plan));
    const forward = `to ${consensus}` as const;
    const target = targets[forward];
    const direction = options.back ? "back" : forward;
    // Loaded on demand, so that other commands do not load Fabric's protobuf modules.
    const { findMigrationObstacles, phaseHandlers, removeBackups } = await import("./migration/run.js");
    const { next, ...known } = await loadMigration(forward, stackRef, context);
    const { restoreObstacles } = await import("./migration/channels.js");
    const { network, records } = await readProgress(context);
    const agreed = agreedRecord(forward, direction, records);
    const record = "record" in agreed ? agreed.record : undefined;
    const migration: Migration = { ...known, network };
    const left = "refused" in agreed ? agreed : remainingPhases(direction, record);
    const phases = "phases" in left ? left.phases : [];
    const blockers =
      "refused" in left ? [left.refused] : record ? [] : await findMigrationObstacles(migration);
    if (!record && direction !== "back") blockers.push(...unappliedNames(known.target, deployed));
    if (phases.includes("restore")) blockers.push(...(await restoreObstacles(migration)));
    const report: MigrateReport = {
      stack: stackRef.stack,
      direction,
      phases,
      obstacles: blockers,
      done: [],
      next: direction === "back" ? [] : next,
    };
    show(intentText(target, report));
    if (blockers.length > 0) return { report, status: 1 };
    const done: Phase[] = [];
    const finish = async () => {
      if (context.plan.data === "delete") await removeBackups(migration);
      if (direction !== "back") await editState(stackRef, unprotectKafka);
      return { report: { ...report, done }, text: resultText(target, report) };
    };
    // An earlier run may have been interrupted just before the cleanup.
    if (phases.length === 0)
      return {
        report,
        text: resultText(target, report),
        change: { confirm: false, audit: false, apply: finish },
      };
    const change: Change = {
      auditName: target.command,
      audit: { direction, phases },
      async apply(withLease) {
        const writeProgress = (value: MigrationRecord | undefined) =>
          writeRecord(context, migrationRecord, value);
        const { user, host } = caller();
        const begun = {
          network,
          since: record?.since ?? new Date().toISOString(),
          by: record?.by ?? `${user}@${host}`,
        };
        await withLease(wavesOf(context.plan, context.plan.services), async () => {
          // Another operator may have advanced the migration while this command waited for confirmation.
          if (!isDeepStrictEqual((await readProgress(context)).records, records))
            throw new Error("the migration records on the servers were changed concurrently");
          // Sync the record first. Otherwise a second interruption could leave three different records on the servers.
          if (record) await writeProgress(record);
          await runPhases(phases, direction, {
            record: (phase) => writeProgress({ ...begun, direction, phase }),
            forget: () => writeProgress(undefined),
            async run(phase) {
              logProgress(`phase ${phase}`);
              await phaseHandlers[phase](migration);
              done.push(phase);
            },
          });
        });
        return finish();
      },
      onError: (failed) => ({
        report: { ...report, done, failed },
        notice: `${failed}\nrun the same command again to resume\n`,
      }),
    };
    return { report, change };
  },
};

/**
 * Loads the network's current plan and its plan after the migration.
 * @throws UsageError if the network does not use the source consensus type, or the outputs have no orderer admins.
 * ConfigurationError when the migrated network would violate a rule
 */
async function loadMigration(
  direction: ForwardDirection,
  stackRef: StackRef,
  context: CommandContext,
): Promise<Omit<Migration, "network"> & { readonly next: readonly string[] }> {
  const { from, type } = targets[direction];
  const consensus = context.plan.networks.fabric?.ordering.consensus;
  if (consensus?.type !== type)
    throw new UsageError(
      `the stack file of ${stackRef.stack} has no Fabric network on ${from}. To resume a migration, restore the stack file that you used to start it`,
    );
  const { plan: target } = await loadPlanAndSettings(stackRef, (written) =>
    migratedStack(direction, written),
  );
  if (!hasFabric(target)) throw new Error("the target plan has no Fabric network");
  const { administrators, channels, orderers } = await readOperations(stackRef);
  const systemChannel = systemChannelOf(consensus);
  const { tlsCaCertificate } = orderers;
  const next = linesToChange(direction, stackRef.component ? "" : readFileSync(stackRef.file, "utf8"));
  const genesisHashes = new Map(channels.map(({ name, genesisHash }) => [name, genesisHash]));
  return { direction, context, target, genesisHashes, systemChannel, administrators, tlsCaCertificate, next };
}

/** Returns the stack configuration after the migration. */
function migratedStack(direction: ForwardDirection, written: RawStackConfig): RawStackConfig {
  const { ordering, ...fabric } = written.fabric as { readonly ordering: Readonly<Record<string, unknown>> };
  return { ...written, fabric: { ...fabric, ordering: orderingAfter(direction, ordering) } };
}

/** Formats the planned phases, or the reasons for a refusal. */
function intentText({ from, to }: Target, { stack, direction, phases, obstacles }: MigrateReport): string {
  const where = direction === "back" ? `back to ${from}` : `from ${from} to ${to}`;
  if (obstacles.length > 0) return `${listText(`stack ${stack} cannot migrate ${where}:`, obstacles)}\n`;
  return phases.length === 0
    ? `stack ${stack} already uses ${to}\n`
    : `stack ${stack}: migrate ${where}: ${phases.join(", ")}\n`;
}

/** Formats the result and the remaining manual steps. */
function resultText({ from, to }: Target, { stack, direction, next }: MigrateReport): string {
  if (direction === "back") return `stack ${stack} was rolled back to ${from}\n`;
  return `${listText(`stack ${stack} now uses ${to}. Edit the stack file as follows and run pulumi up:`, next)}\n`;
}

/** Callbacks that run and record phases. */
interface PhaseCallbacks {
  /** Records the phase that is about to start, or that all are complete. */
  record(phase: Progress["phase"]): Promise<void>;
  /** Deletes the migration record. */
  forget(): Promise<void>;
  run(phase: Phase): Promise<void>;
}

/** Runs the phases in order and records each before it starts. A completed rollback deletes the record. */
export async function runPhases(
  phases: readonly Phase[],
  direction: MigrationDirection,
  { record, forget, run }: PhaseCallbacks,
): Promise<void> {
  for (const phase of phases) {
    await record(phase);
    await run(phase);
  }
  if (direction === "back") await forget();
  else await record("done");
}

/** Matches the URNs of components that exist only with Kafka ordering. */
const onlyKafka = /consortium:(fabric:(ZooKeeper|Kafka)|pki:MessagingPki)\$/;

/**
 * Unprotects the ZooKeeper and Kafka resources, so that `pulumi up` can delete them. Returns undefined if none is
 * protected. Their volumes are retained on the servers.
 */
export function unprotectKafka(state: StateExport): StateExport | undefined {
  const held = resourcesOf(state).filter(({ urn, protect }) => protect && onlyKafka.test(urn));
  return held.length === 0 ? undefined : withChanges(state, held, { protect: false });
}

/** Reads every server's record. @throws UsageError when the servers belong to no network, or to several */
async function readProgress(context: CommandContext): Promise<{
  readonly network: string;
  readonly records: Readonly<Record<string, MigrationRecord | undefined>>;
}> {
  const { stack } = context.plan;
  const parsed = await readRecord<MigrationRecord>(context, migrationRecord);
  const { network } = mergeNetworkRecords(stack, parsed);
  const records = context.plan.servers.map(({ name }, index) => {
    const record = parsed[index]?.record;
    return [name, record?.network === network ? record : undefined] as const;
  });
  return { network, records: Object.fromEntries(records) };
}
