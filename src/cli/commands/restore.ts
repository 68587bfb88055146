import { setPartnerOverride } from "../../actions/partners.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { type OpenVolume, withVolumes } from "../../runtime/volume.js";
import { networkOf, resourcesOf, type StateExport } from "../../state/export.js";
import { requireFormat } from "../../state/records.js";
import { quorumOfService, repositoryOf, savedServices } from "../../topology/backup.js";
import { genesisConflicts } from "../../topology/deployed.js";
import type { Plan } from "../../topology/model/plan.js";
import { blocksUpdates, restoreMarkerIn } from "../../topology/model/restore-marker.js";
import type { PlannedService } from "../../topology/model/service.js";
import type { Heights } from "../../topology/quorum/rules.js";
import {
  checkRepositories,
  type Manifest,
  missingSnapshots,
  readBackup,
  readSavedFile,
  repositoriesOf,
} from "../backup/catalog.js";
import { describeLoss, survivingLedgers } from "../backup/ledgers.js";
import { openStore } from "../backup/restic.js";
import {
  probeRepositories,
  type Restore,
  restoreNetwork,
  restoreRefusals,
  startOfRestore,
  verifyRestore,
} from "../backup/restore.js";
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
import { stackToRepair } from "../operations/command-context.js";
import { refuseStaleComparison } from "../operations/current-state.js";
import { withCurrentContainerIds } from "../operations/inspect/labelled.js";
import { partnerHeightOption, partnerHeightRefusals } from "../operations/partner-heights.js";
import { selectService } from "../operations/selection.js";
import { editState, exportState, loadPlan, type StackRef, updateErrors } from "../operations/stack-ref.js";
import { joinLines, listText, onOneLine } from "../output/output.js";
import { operationsOf } from "../target.js";

const details = `
Restores a network whose servers or cluster are lost. First, set the address and hostKey of each server to those of its
replacement, or cluster.context to the new cluster. The command does the following:

  1. Checks the backup, and that no server has data of the stack.
  2. Replaces the Pulumi state with the one in the backup.
  3. Prepares the servers, and restores the volumes directly from the repository.
  4. Runs pulumi up, which also applies the revocations and other changes in the current stack file.
  5. Compares the block hashes with those in the backup.

--discard-data returns a network to a backup on its own servers, or starts an unfinished restore again. It keeps the
revocations in the current state, and refuses if a ledger has others or cannot be read.
Before it deletes a ledger that was in use, this machine reads all data of the backup.

With a service name, the command fills only that service's empty volumes and runs pulumi up --refresh. Services whose
data must be of one moment are restored together.

Transactions after the backup are lost, unless another node has them. If the command is interrupted, run it again,
without --discard-data. If Pulumi was killed, run npx consortium repair first. See docs/guides/disaster-recovery.md.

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

type RestoreOptions = Readonly<
  Partial<Record<"state" | "fenced" | "abandon" | "skipCheck" | "discardData", true>> & {
    ignoreLedger?: readonly string[];
    partnerHeight?: Heights;
  }
>;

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
      .option(
        "--discard-data",
        "first delete the network's containers and volumes on the stack file's servers or cluster",
      )
      .option(
        "--ignore-ledger <service...>",
        "with --discard-data, do not check these services' ledgers for revocations",
      )
      .addOption(partnerHeightOption())
      .option("--skip-check", "try the backup although restic check finds damage in its repositories")
      .option("--state", "restore only the Pulumi state, into an empty stack")
      .option("--fenced", "confirm that no other machine that ran this network will ever start again"),
  dryRun: "check the backup and the servers without changing anything",
  json: "print the result as JSON {stack, backup, blocks, refused, done, problems}; progress goes to stderr",
  async run({ stackRef, options, show }, id: string, pattern: string | undefined) {
    const plan = await loadPlan(stackRef);
    if (pattern !== undefined && (options.state || options.fenced || options.discardData))
      throw new UsageError("--state, --fenced and --discard-data do not apply to the restore of one service");
    if (options.state && options.discardData)
      throw new UsageError("--state restores no volume, so --discard-data does not apply");
    if (options.ignoreLedger && !options.discardData)
      throw new UsageError("--ignore-ledger applies only with --discard-data");
    const service = pattern === undefined ? undefined : selectService(plan, pattern);
    const current = await exportState(stackRef);
    if (options.abandon) return abandon(stackRef, plan, current, service);
    const store = await openStore(stackRef);
    const marker = restoreMarkerIn(resourcesOf(current));
    const { snapshot, manifest } = await readBackup(
      store,
      plan.stack,
      id === "latest" && !options.discardData ? (marker?.backup ?? id) : id,
    );
    const saved = JSON.parse(await readSavedFile(store, snapshot, "/state.json")) as StateExport;
    requireFormat(resourcesOf(saved), `backup ${manifest.id}`);
    const run: Restore = { stackRef, store, manifest, saved, current, plan };
    const report: RestoreReport = {
      stack: stackRef.stack,
      backup: manifest.id,
      blocks: manifest.blocks,
      refused: [],
      done: false,
    };
    const refuse = (refused: readonly string[]): Outcome => ({
      report: { ...report, refused },
      notice: joinLines(
        listText(`stack ${stackRef.stack}: cannot restore ${manifest.id}; nothing was changed`, refused),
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
      show(`stack ${stackRef.stack}: import the state of backup ${manifest.id}\n`);
      return { report, change: stateChange(run, report) };
    }

    const shared = commandHooks.flatMap((hooks) => hooks.sharedRestore?.(plan, run, service) ?? []);
    if (shared.length > 0) return refuse(shared);
    // First, because the remedies of later refusals delete data.
    const damage = await damageOf(run, service, options);
    if (damage.length > 0) return refuse(damage);
    const { refused, intent, checkData, perform } = await (service
      ? planService(run, service)
      : planNetwork(run, options));
    show(joinLines(listText(`stack ${stackRef.stack}: restore backup ${manifest.id}`, intent)));
    if (refused.length > 0) return refuse(refused);
    const change: Change = {
      confirm: { question: "Type the stack's name to restore it:", answer: stackRef.label },
      audit: { backup: manifest.id },
      async apply() {
        const damaged = (await checkData?.()) ?? [];
        if (damaged.length > 0) return refuse(damaged);
        await perform().catch((error: unknown) => {
          throw new UsageError(
            `${messageOf(error)}\nThe restore is not finished. Fix the cause and run the command again${options.discardData ? ", without --discard-data" : ""}.`,
          );
        });
        const problems = await verifyRestore(stackRef, manifest);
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

/** Returns the damage in the repositories that this restore reads, with a remedy. */
async function damageOf(
  { store, manifest, plan }: Restore,
  service: PlannedService | undefined,
  { skipCheck }: RestoreOptions,
): Promise<string[]> {
  const isRead = ({ repository }: Manifest["snapshots"][number]) =>
    !service || repository === repositoryOf(plan, service);
  const needed = { ...manifest, snapshots: manifest.snapshots.filter(isRead) };
  const missing = await missingSnapshots(store, needed);
  if (missing.length > 0) return missing.map((one) => `${one}. Select another backup`);
  const problems = skipCheck ? [] : await checkRepositories(store, repositoriesOf([needed]), "structure");
  const remedy = "The damage may affect only other backups. To try this one, pass --skip-check";
  return problems.length > 0 ? [...problems, remedy] : [];
}

async function abandon(
  stackRef: StackRef,
  plan: Plan,
  current: StateExport,
  service: PlannedService | undefined,
): Promise<Outcome> {
  if (!service) throw new UsageError("--abandon needs the name of a service");
  const services = restoredWith(plan, service);
  const refused = typeof services === "string" ? [services] : await abandonRefusals(plan, current, services);
  const report = { stack: stackRef.stack, refused, done: false };
  if (refused.length > 0 || typeof services === "string")
    return { report, notice: joinLines(listText("the restore cannot be given up", refused)), status: 1 };
  logProgress(
    `stack ${stackRef.stack}: give up the restore of ${service.name}; a node with empty volumes then starts without its data`,
  );
  const apply = async () => {
    await abandonRestore(stackRef, plan, services);
    return {
      report: { ...report, done: true },
      text: `Next: pulumi up --refresh --stack ${stackRef.stack}\n`,
    };
  };
  return { report, change: { audit: { service: service.name, abandon: true }, apply } };
}

function stateChange({ stackRef, saved, current, plan, manifest }: Restore, report: RestoreReport): Change {
  return {
    confirm: false,
    audit: { backup: manifest.id, state: true },
    async apply() {
      const stale = await refuseStaleComparison(plan, saved).then(() => undefined, messageOf);
      const restored = stale === undefined ? await withCurrentContainerIds(saved, plan.servers) : saved;
      await editState(stackRef, () => restored, current);
      const done = { report: { ...report, done: true }, text: "the state is restored\n" };
      return stale === undefined ? done : { ...done, notice: `${stale}\n`, status: 1 };
    },
  };
}

/** A restore that was checked, and not yet started. */
interface PlannedRestore {
  readonly refused: string[];
  readonly intent: readonly string[];
  /** If the restore deletes a ledger, checks the route to the backup and all its data. Returns the problems. */
  checkData?(): Promise<string[]>;
  perform(): Promise<void>;
}

async function planNetwork(run: Restore, options: RestoreOptions): Promise<PlannedRestore> {
  const { store, plan, manifest, saved, current } = run;
  const { fenced = false, discardData = false } = options;
  const ignoreLedger = (options.ignoreLedger ?? []).map((one) => selectService(plan, one).name);
  const servers = await (await operationsOf(plan).backup()).probe([saved, current]);
  const planned = servers.filter((one) => one.planned);
  const marker = restoreMarkerIn(resourcesOf(current));
  const cas = commandHooks.flatMap(
    (hooks) => (networkOf(current) && hooks.removedCas?.(saved, current)) || [],
  );
  const isDiscarding = marker?.phase === "discarding";
  const discards = discardData || isDiscarding;
  // No node has run on the volumes that an unfinished restore is still filling.
  const filling = marker && blocksUpdates(marker) && !isDiscarding ? marker.machines : [];
  const withLedgers = planned.filter(({ found, machine }) => found === "data" && !filling.includes(machine));
  // The servers' ledgers may have revocations that a stale state lacks. While it discards, the state is the backup's.
  if (discardData && !isDiscarding && withLedgers.length > 0) await refuseStaleComparison(plan, current);
  const hasSurvivor = withLedgers.length > 0 && (discards || !marker);
  // The command that began to delete has made this check, and the remaining volumes may be incomplete.
  const revocations =
    discardData && !isDiscarding && hasSurvivor ? await lostRevocations(run, ignoreLedger) : [];
  const start = await startOfRestore(
    run,
    planned.map(({ machine }) => machine),
    discardData ? "discard" : "resume",
  );
  return {
    refused: [
      ...restoreRefusals({ manifest, services: savedServices(plan), servers, marker, fenced, discardData }),
      ...commandHooks.flatMap((hooks) => hooks.undoneByRestore?.(plan, current) ?? []),
      ...(await startRefusals(run, start.state)),
      ...revocations,
      ...partnerHeightRefusals(
        // Once the restored nodes have started, the heights of others say nothing.
        marker && !discardData && !blocksUpdates(marker)
          ? []
          : commandHooks.flatMap((hooks) => hooks.sharedLedgers?.(plan, [saved, current]) ?? []),
        Object.fromEntries(manifest.blocks.map(({ ledger, number }) => [ledger, number + 1])),
        options.partnerHeight,
      ),
    ],
    intent: [
      `onto ${planned.map(({ name, host }) => `${name} (${host})`).join(", ")}`,
      ...(discards ? ["warning: first delete the network's containers and volumes there"] : []),
      ...ignoreLedger.map((name) => `warning: a revocation that only ${name} records is lost`),
      ...describeLoss(
        manifest.blocks,
        hasSurvivor ? await survivingLedgers(run.stackRef, manifest.blocks) : {},
      ),
      ...(cas.length > 0
        ? [
            `warning: the backup trusts CAs that were rotated or removed later: ${cas.join(", ")}. Rotate them afterwards`,
          ]
        : []),
    ],
    checkData: async () => {
      // The command that began to delete has checked its backup.
      if (!hasSurvivor || (isDiscarding && marker.backup === manifest.id)) return [];
      const empty = planned.filter(({ found }) => found === "nothing").map(({ name }) => name);
      const problems = await probeRepositories(run, empty).then(
        () => checkRepositories(store, repositoriesOf([manifest]), "data"),
        (error: unknown) => [messageOf(error)],
      );
      return problems.length > 0 ? [...problems, "To try this backup, restore it onto other servers"] : [];
    },
    perform() {
      setPartnerOverride(plan.stack);
      return restoreNetwork(run, start);
    },
  };
}

/** Returns the errors that the update from this state would report only after the data is deleted. */
async function startRefusals({ stackRef, plan }: Restore, state: StateExport): Promise<string[]> {
  const genesis = genesisConflicts(plan, resourcesOf(state)).map((one) => ({
    ...one,
    remedy: "use the backup's setting until the restore is complete",
  }));
  return (genesis.length > 0 ? genesis : await updateErrors(stackRef, state)).map(
    ({ path, message, remedy }) =>
      `${path} would stop the restored network from starting: ${message}. Remedy: ${remedy}`,
  );
}

/**
 * Returns a refusal for each revocation in the volumes that a restore would not apply again.
 * @param ignored the services whose volumes are not read
 */
async function lostRevocations({ plan, saved, current }: Restore, ignored: readonly string[]) {
  const hasState = networkOf(current) !== undefined;
  if (!hasState && (await refuseStaleComparison(plan, saved).catch(() => true)))
    return [
      'the stack has no state, and the network was updated after the backup, possibly to revoke a key. Select a later backup, or first follow "Restore only the state" in docs/guides/disaster-recovery.md',
    ];
  const state = hasState ? current : saved;
  const found = await ConnectionPool.during((connections) =>
    withVolumes(connections, "read", (open) => {
      const unlessIgnored: OpenVolume = async (one) => (ignored.includes(one.name) ? undefined : open(one));
      return Promise.all(commandHooks.map((hooks) => hooks.storedRevocations?.(plan, state, unlessIgnored)));
    }),
  );
  return found.flatMap((one) => [
    ...(one?.refused ?? []),
    ...Object.entries(one?.unread ?? {}).map(
      ([name, reason]) =>
        `the ledgers of ${name} cannot be checked for revocations: ${onOneLine(reason)}. To delete them unchecked, pass --ignore-ledger ${name}`,
    ),
  ]);
}

async function planService(run: Restore, service: PlannedService): Promise<PlannedRestore> {
  const services = restoredWith(run.plan, service);
  if (typeof services === "string") return { refused: [services], intent: [], perform: async () => {} };
  const { refused, warnings } = await assessServices(run, services);
  const stackRef = await withRuntime((runtime) => stackToRepair(run.stackRef, { plan: run.plan, runtime }));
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
    perform: () => restoreServices({ ...run, stackRef }, services),
  };
}
