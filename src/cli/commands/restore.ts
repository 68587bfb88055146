import { messageOf } from "../../runtime/ssh/errors.js";
import { quorumOfService, savedServices } from "../../topology/backup.js";
import type { Plan } from "../../topology/model/plan.js";
import { restoreMarkerIn } from "../../topology/model/restore-marker.js";
import type { PlannedService } from "../../topology/model/service.js";
import {
  type Manifest,
  readBackup,
  readSavedFile,
  requireSnapshots,
  verifyBackup,
} from "../backup/catalog.js";
import { describeLoss, survivingLedgers } from "../backup/ledgers.js";
import { type BackupStore, openStore } from "../backup/restic.js";
import { type Restore, restoreNetwork, restoreRefusals, verifyRestore } from "../backup/restore.js";
import {
  abandonRefusals,
  abandonRestore,
  assessServices,
  restoredWith,
  restoreServices,
} from "../backup/restore-service.js";
import { UsageError } from "../cli-command.js";
import type { Change, CliCommand, Outcome } from "../command.js";
import { commandHooks } from "../networks.js";
import { refuseStaleComparison } from "../operations/current-state.js";
import { withCurrentContainerIds } from "../operations/labelled.js";
import { selectService } from "../operations/selection.js";
import { exportState, importState, loadPlan, type StackRef } from "../operations/stack-ref.js";
import { networkOf, resourcesOf, type StateExport, versionOf } from "../operations/state.js";
import { joinLines, listText, logProgress } from "../output/output.js";
import { operationsOf } from "../target.js";

const details = `
Restores a network whose servers or cluster are lost. First, set the address and hostKey of each server to those of its
replacement, or cluster.context to the new cluster. The command does the following:

  1. Checks the backup, and that no server has data of the stack.
  2. Replaces the Pulumi state with the one in the backup.
  3. Prepares the servers, and restores the volumes directly from the repository.
  4. Runs pulumi up, which also applies the revocations and other changes in the current stack file.
  5. Compares the block hashes with those in the backup.

With a service name, the command fills only that service's empty volumes and runs pulumi up --refresh. Services whose
data must be of one moment are restored together.

Transactions after the backup are lost, unless another node has them. If the command is interrupted, run it again. If Pulumi was killed, run
npx consortium repair first. See docs/guides/disaster-recovery.md.

Examples:
  npx consortium restore latest --stack prod --dry-run
  npx consortium restore latest --stack prod --fenced
  npx consortium restore latest node1.example.com --stack prod
  npx consortium restore 20261227T020000Z --stack prod --state

Exit status:
  0  the backup was restored
  1  a precondition failed, or the restored network is not healthy
  2  the repository could not be read, or a step failed`;

/** The `--json` output. */
export interface RestoreReport {
  readonly stack: string;
  readonly backup: string;
  readonly blocks: Manifest["blocks"];
  readonly refused: readonly string[];
  readonly done: boolean;
  /** What the verification of the restored network found. */
  readonly problems?: readonly string[];
}

type RestoreOptions = Readonly<Partial<Record<"state" | "fenced" | "abandon" | "skipCheck", true>>>;

export const restore: CliCommand<RestoreOptions> = {
  name: "restore",
  summary: "Restore a network, a service or the state from a backup",
  details,
  needs: "stack",
  configure: (command) =>
    command
      .argument("<backup>", "backup ID, or latest")
      .argument("[service]", "restore only this service, whose data is lost, into the running network")
      .option("--abandon", "give up the unfinished restore of the service, so that updates can run again")
      .option("--skip-check", "try the backup although restic check finds damage in its repositories")
      .option("--state", "restore only the Pulumi state, into an empty stack")
      .option("--fenced", "confirm that no other machine that ran this network will ever start again"),
  dryRun: "check the backup and the servers without changing anything",
  json: "print the result as JSON {stack, backup, blocks, refused, done, problems}; progress goes to stderr",
  async run({ place, options, show }, id: string, pattern: string | undefined) {
    const plan = await loadPlan(place);
    if (pattern !== undefined && (options.state || options.fenced))
      throw new UsageError("--state and --fenced do not apply to the restore of one service");
    const service = pattern === undefined ? undefined : selectService(plan, pattern);
    const current = await exportState(place);
    if (options.abandon) return abandon(place, plan, current, service);
    const store = await openStore(place);
    const marker = restoreMarkerIn(resourcesOf(current));
    const { snapshot, manifest } = await readBackup(
      store,
      plan.stack,
      id === "latest" ? (marker?.backup ?? id) : id,
    );
    const saved = await readSavedState(store, snapshot);
    const run: Restore = { place, store, manifest, saved, current, plan };
    const report: RestoreReport = {
      stack: place.stack,
      backup: manifest.id,
      blocks: manifest.blocks,
      refused: [],
      done: false,
    };
    const refuse = (refused: readonly string[]): Outcome => ({
      report: { ...report, refused },
      notice: joinLines(
        listText(`stack ${place.stack}: cannot restore ${manifest.id}; nothing was changed`, refused),
      ),
      status: 1,
    });
    const network = networkOf(current);
    if (network !== undefined && network !== manifest.network)
      return refuse([
        `the backup is of network ${manifest.network}, but the state has network ${network}. Select another backup, or use an empty backend`,
      ]);
    if (options.state) {
      if (network !== undefined)
        return refuse(["the stack has a state. To restore the state, use an empty backend"]);
      show(`stack ${place.stack}: import the state of backup ${manifest.id}\n`);
      return { report, change: stateChange(run, report) };
    }

    // First, because the remedies of later refusals delete data.
    const damage = await damageOf(run, options);
    if (damage.length > 0) return refuse(damage);
    const { refused, intent, perform } = await (service
      ? planService(run, service)
      : planNetwork(run, options));
    show(joinLines(listText(`stack ${place.stack}: restore backup ${manifest.id}`, intent)));
    if (refused.length > 0) return refuse(refused);
    const change: Change = {
      confirm: { question: "Type the stack's name to restore it:", answer: place.label },
      audit: { backup: manifest.id },
      async apply() {
        await perform().catch((error: unknown) => {
          throw new UsageError(
            `${messageOf(error)}\nThe restore is not finished. Fix the cause and run the command again.`,
          );
        });
        const problems = await verifyRestore(place, manifest);
        const text =
          problems.length > 0
            ? listText(`backup ${manifest.id} was restored, but the network is not healthy:`, problems)
            : `backup ${manifest.id} is restored; compared block hashes: ${manifest.blocks.length}, all equal`;
        return {
          report: { ...report, done: true, problems },
          text: `${text}\n`,
          status: problems.length > 0 ? 1 : 0,
        };
      },
    };
    return { report, change };
  },
};

async function readSavedState(store: BackupStore, snapshot: string): Promise<StateExport> {
  return JSON.parse(await readSavedFile(store, snapshot, "/state.json")) as StateExport;
}

/** Returns the damage in a backup's repositories, with a remedy. */
async function damageOf({ store, manifest }: Restore, { skipCheck }: RestoreOptions): Promise<string[]> {
  const missing = await requireSnapshots(store, manifest).then(() => undefined, messageOf);
  if (missing !== undefined) return [`${missing}. Select another backup`];
  const problems = skipCheck ? [] : await verifyBackup(store, manifest, "structure");
  const remedy = "The damage may affect only other backups. To try this one, pass --skip-check";
  return problems.length > 0 ? [...problems, remedy] : [];
}

/** Returns the unfinished restore. While it downloads, this backup can take its place if both have the same state. */
async function markerFor({ store, plan, manifest, saved, current }: Restore) {
  const marker = restoreMarkerIn(resourcesOf(current));
  if (marker?.phase !== "writing" || marker.backup === manifest.id) return marker;
  const earlier = await readSavedState(store, (await readBackup(store, plan.stack, marker.backup)).snapshot);
  return versionOf(earlier) === versionOf(saved) ? { ...marker, backup: manifest.id } : marker;
}

async function abandon(
  place: StackRef,
  plan: Plan,
  current: StateExport,
  service: PlannedService | undefined,
): Promise<Outcome> {
  if (!service) throw new UsageError("--abandon needs the name of a service");
  const services = restoredWith(plan, service);
  const refused = typeof services === "string" ? [services] : await abandonRefusals(plan, current, services);
  const report = { stack: place.stack, refused, done: false };
  if (refused.length > 0 || typeof services === "string")
    return { report, notice: joinLines(listText("the restore cannot be given up", refused)), status: 1 };
  logProgress(
    `stack ${place.stack}: give up the restore of ${service.name}; a node with empty volumes then starts without its data`,
  );
  const apply = async () => {
    await abandonRestore(place, plan, services);
    return { report: { ...report, done: true }, text: `Next: pulumi up --refresh --stack ${place.stack}\n` };
  };
  return { report, change: { audit: { service: service.name, abandon: true }, apply } };
}

function stateChange({ place, saved, plan, manifest }: Restore, report: RestoreReport): Change {
  return {
    confirm: false,
    audit: { backup: manifest.id, state: true },
    async apply() {
      const stale = await refuseStaleComparison(plan, saved).then(() => undefined, messageOf);
      await importState(
        place,
        stale === undefined ? await withCurrentContainerIds(saved, plan.servers) : saved,
      );
      const done = { report: { ...report, done: true }, text: "the state is restored\n" };
      return stale === undefined ? done : { ...done, notice: `${stale}\n`, status: 1 };
    },
  };
}

/** A restore that was checked, and not yet started. */
interface PlannedRestore {
  readonly refused: string[];
  readonly intent: readonly string[];
  perform(): Promise<void>;
}

async function planNetwork(run: Restore, { fenced }: RestoreOptions): Promise<PlannedRestore> {
  const { plan, manifest, saved, current } = run;
  const servers = await (await operationsOf(plan).backup()).probe([saved, current]);
  const planned = servers.filter((one) => one.planned);
  const marker = await markerFor(run);
  const cas = commandHooks.flatMap(
    (hooks) => (networkOf(current) && hooks.removedCas?.(saved, current)) || [],
  );
  const hasSurvivor = !marker && planned.some(({ found }) => found === "data");
  return {
    refused: [
      ...restoreRefusals({
        manifest,
        services: savedServices(plan),
        servers,
        marker,
        fenced: fenced === true,
      }),
      ...commandHooks.flatMap((hooks) => hooks.undoneByRestore?.(plan, current) ?? []),
    ],
    intent: [
      `onto ${planned.map(({ name, host }) => `${name} (${host})`).join(", ")}`,
      ...describeLoss(manifest.blocks, hasSurvivor ? await survivingLedgers(run.place, manifest.blocks) : {}),
      ...(cas.length > 0
        ? [
            `warning: the backup trusts CAs that were rotated or removed later: ${cas.join(", ")}. Rotate them afterwards`,
          ]
        : []),
    ],
    perform: () =>
      restoreNetwork(
        run,
        planned.map(({ machine }) => machine),
      ),
  };
}

async function planService(run: Restore, service: PlannedService): Promise<PlannedRestore> {
  const services = restoredWith(run.plan, service);
  if (typeof services === "string") return { refused: [services], intent: [], perform: async () => {} };
  const { refused, warnings } = await assessServices(run, services);
  return {
    refused,
    intent: [
      `into the empty volumes of ${services.map(({ name }) => name).join(", ")}`,
      quorumOfService(run.plan, service)
        ? "later blocks are fetched from the other nodes; later data that only this node had is lost"
        : "everything that was written to them after the backup is lost",
      "run pulumi up --refresh, which also applies other pending changes",
      ...warnings.map((warning) => `warning: ${warning}`),
    ],
    perform: () => restoreServices(run, services),
  };
}
