import { readFileSync } from "node:fs";
import { unreadLedgers } from "../../../actions/risks.js";
import { startsWith } from "../../../config/pulumi/shared.js";
import { systemChannelOf } from "../../../protocols/fabric/consensus-traits.js";
import { statusIn } from "../../../state/status.js";
import { unappliedNames } from "../../../topology/fabric/changes/history/endpoint-history.js";
import type {
  ForwardDirection,
  MigrationDirection,
  Phase,
  Progress,
} from "../../../topology/fabric/changes/migration/phases.js";
import { recordOf, remainingPhases } from "../../../topology/fabric/changes/migration/phases.js";
import { linesToChange, orderingAfter } from "../../../topology/fabric/changes/migration/stack-file.js";
import { targets } from "../../../topology/fabric/changes/migration/targets.js";
import { hasFabric } from "../../../topology/fabric/plan/types.js";
import { unprotectKafka } from "../../../topology/fabric/state/edits.js";
import type { CommandContext } from "../../command-context.js";
import { UsageError } from "../../errors.js";
import {
  type ObservedBy,
  type Operation,
  type OperationRequest,
  operation,
  type Procedure,
  Refused,
} from "../../operation.js";
import { selectService } from "../../selection.js";
import { readDeployedState } from "../../stack/current-state.js";
import type { RawStackConfig } from "../../stack/local-settings.js";
import { openStack } from "../../stack/open.js";
import { readSettings } from "../../stack/project.js";
import { requireServerTarget } from "../../stack/require-plan.js";
import type { StackRef } from "../../stack/stack-ref.js";
import { editState } from "../../stack/state.js";
import { joinLines, listText } from "../../text/lines.js";
import { readOperations } from "../operations.js";
import { restoreObstacles } from "./channels.js";
import type { Migration } from "./migration.js";
import { findMigrationObstacles, phaseHandlers, removeBackups } from "./run.js";

interface MigrateArgs {
  readonly forward: ForwardDirection;
  readonly back?: true;
}

type MigrateFacts = Pick<Progress, "direction">;

/** Changes the consensus type. The entry remains, as the proof that the next update needs. */
const migrateForward = operation("migrate", {
  observe: observeMigration,
  refusals: ({ obstacles }) => obstacles,
  procedure(observed, { stackRef }) {
    const { stack } = stackRef;
    const { migration, phases, edits } = observed;
    const { from, to, command } = targets[migration.direction];
    return {
      ...commonProcedure(observed, edits, `from ${from} to ${to}`),
      journal: { command, facts: { direction: migration.direction }, remains: { name: "done" as const } },
      ...(phases.length === 0 && { intent: [`stack ${stack} already uses ${to}`], confirm: false as const }),
      async finish() {
        if (migration.context.plan.data === "delete") await removeBackups(migration);
        await editState(stackRef, unprotectKafka);
        return {
          text: joinLines(
            listText(
              `stack ${stack} now uses ${to}. Edit the stack file as follows and run pulumi up:`,
              edits,
            ),
          ),
        };
      },
    };
  },
});

/** Returns an unfinished migration to the previous consensus type. */
const migrateBack = operation("migrate", {
  observe: observeMigration,
  refusals: ({ obstacles }) => obstacles,
  procedure(observed, { stackRef: { stack } }) {
    const { migration } = observed;
    const { from, command } = targets[migration.direction];
    return {
      ...commonProcedure(observed, [], `back to ${from}`),
      journal: { command: `${command} --back`, facts: { direction: "back" as const } },
      async finish() {
        if (migration.context.plan.data === "delete") await removeBackups(migration);
        return { text: `stack ${stack} was rolled back to ${from}\n` };
      },
    };
  },
});

export const migrateOperation: Operation<MigrateArgs, MigrateFacts> = {
  kind: "migrate",
  plan: (request, args) => (args.back ? migrateBack : migrateForward).plan(request, args),
};

/** Finds the remaining phases, and what would stop them. */
async function observeMigration(
  { stackRef, observed, context, earlier, accepted }: OperationRequest<MigrateFacts>,
  { forward, back }: MigrateArgs,
) {
  const plan = requireServerTarget(
    context.plan,
    "Rollback requires backups of the orderers' volumes, which are not implemented for PersistentVolumeClaims",
  );
  const { state, network } = await readDeployedState(observed, plan);
  const direction: MigrationDirection = back ? "back" : forward;
  const { next: edits, ...known } = await loadMigration(forward, stackRef, context);
  const skipped = unreadLedgers(accepted).map((one) => selectService(plan, one).name);
  const migration: Migration = { ...known, network, skipped };
  const progress = recordOf(
    forward,
    earlier && { ...earlier.facts, phase: earlier.phase as Progress["phase"] },
  );
  const left = remainingPhases(direction, progress);
  if ("refused" in left) throw new Refused(left.refused, { direction });
  const obstacles = [
    ...(progress
      ? []
      : [...(await findMigrationObstacles(migration)), ...unappliedNames(known.target, statusIn(state))]),
    ...(left.phases.includes("restore") ? await restoreObstacles(migration) : []),
  ];
  return { stack: stackRef.stack, state, direction, migration, phases: left.phases, edits, obstacles };
}

/** @param edits the changes of the stack file that must follow */
function commonProcedure(
  { stack, state, direction, migration, phases }: ObservedBy<typeof observeMigration>,
  edits: readonly string[],
  route: string,
): Omit<Procedure<never, "migrate">, "journal"> {
  const completed: Phase[] = [];
  return {
    report: { direction, phases, completed, edits },
    intent: [`stack ${stack}: migrate ${route}: ${phases.join(", ")}`],
    signsWith: state,
    auditName: targets[migration.direction].command,
    audit: { direction, phases },
    lease: { services: migration.context.plan.services, others: "none" },
    phases: phases.map((name) => ({
      name,
      run: () => phaseHandlers[name](migration).then(() => completed.push(name)),
    })),
  };
}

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
  const { plan: target } = await openStack(stackRef).desired((written) => migratedStack(direction, written));
  if (!hasFabric(target)) throw new Error("the target plan has no Fabric network");
  const { administrators, channels, orderers } = await readOperations(stackRef);
  const systemChannel = systemChannelOf(consensus);
  const { tlsCaCertificate } = orderers;
  const next = editsAfter(direction, stackRef);
  const genesisHashes = new Map(channels.map(({ name, genesisHash }) => [name, genesisHash]));
  return { direction, context, target, genesisHashes, systemChannel, administrators, tlsCaCertificate, next };
}

/** Returns the edits that must follow a migration. The other stacks of the project keep their consensus type. */
function editsAfter(direction: ForwardDirection, stackRef: StackRef): string[] {
  const path = ["fabric", "ordering"];
  const shared = readSettings(stackRef).shared.filter(
    (one) => one.applies && (startsWith(path, one.path) || startsWith(one.path, path)),
  );
  const isInFile = !stackRef.applied && shared.length === 0;
  return [
    ...shared.map(({ key }) => `move ${key} from Pulumi.yaml to the file of each stack that uses it`),
    ...linesToChange(direction, isInFile ? readFileSync(stackRef.file, "utf8") : ""),
  ];
}

/** Returns the stack configuration after the migration. */
function migratedStack(direction: ForwardDirection, written: RawStackConfig): RawStackConfig {
  const { ordering, ...fabric } = written.fabric as { readonly ordering: Readonly<Record<string, unknown>> };
  return { ...written, fabric: { ...fabric, ordering: orderingAfter(direction, ordering) } };
}
