import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { serversTimeMs } from "../../actions/clock.js";
import { requireLease } from "../../actions/records/lease.js";
import { openRecordStore } from "../../actions/records/open.js";
import { recordLocationOf } from "../../actions/records/record-store.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote } from "../../runtime/ssh/quote.js";
import { hasPendingOperations, secretsProviderOf } from "../../state/export.js";
import { statusIn } from "../../state/status.js";
import { wavesOf } from "../../topology/health/waves.js";
import { stackRepository } from "../../topology/plan/backup.js";
import { signalName } from "../../topology/plan/monitoring/signals.js";
import type { CommandContext } from "../command-context.js";
import { StateLockedError } from "../errors.js";
import { readExports } from "../inspect/exports.js";
import { cliCommand, type OperationRequest, operation, Refused } from "../operation.js";
import { startWaves } from "../power/power.js";
import { readDeployedState } from "../stack/current-state.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState } from "../stack/state.js";
import { operationsOf } from "../target.js";
import { joinLines, listText } from "../text/lines.js";
import { sizeText } from "../text/size.js";
import { table } from "../text/table.js";
import { saveAuditLog } from "./audit-log.js";
import { keysDigest, latestBackup, readStopped, writeStopped } from "./backup-records.js";
import type { Manifest } from "./catalog.js";
import {
  listBackups,
  missingSnapshots,
  nextBackup,
  omissionsOf,
  readManifest,
  snapshotOptions,
} from "./catalog.js";
import type { BackupPlan } from "./plan.js";
import { namesOf, planBackup } from "./plan.js";
import { openStore } from "./restic.js";
import { withRevocationsOf } from "./restore-state.js";
import { saveProject } from "./save-project.js";
import type { BackupSource } from "./save-volumes.js";
import { again, concurrentJobs, saveVolumes } from "./save-volumes.js";

/** A completed backup. */
export interface CreatedBackup extends Manifest {
  /** The data that the repositories did not have yet, before compression. */
  readonly addedBytes: number;
}

/** Saves the volumes that can be saved now, the state and the project files. It writes nothing to the state. */
export const backupOperation = operation("backup create", {
  async observe({ stackRef, observed, context, once }: OperationRequest) {
    const { state, network } = await readDeployedState(observed, context.plan);
    if (hasPendingOperations(state))
      throw new Refused({
        message: new StateLockedError().message,
        next: cliCommand(stackRef, "recover update"),
      });
    const open = () =>
      once("store", async () => {
        const store = await openStore(stackRef);
        await store.repository(stackRepository).exists();
        return store;
      });
    // These are started first, so that a broken repository does not keep them stopped.
    const left = await readStopped(context);
    const planned = left.length > 0 ? undefined : await open().then(() => planBackup(context, state));
    return { state, network, open, left, planned };
  },
  refusals: ({ state }) =>
    secretsProviderOf(state) === "default"
      ? [
          {
            message:
              "the stack has Pulumi Cloud's default secrets provider, so no other stack could decrypt the keys in a backup. Run pulumi stack change-secrets-provider with passphrase or the URL of a key service",
            accept: "pulumi-cloud-keys",
          },
        ]
      : [],
  procedure({ state, network, open, left, planned }, { stackRef, context }) {
    const { stages = [], warnings = [], gaps = [] } = planned ?? {};
    const report = {
      stages: stages.map(({ stopping }) => stopping.map(({ name }) => name)),
      warnings,
      gaps: gaps as readonly Omission[],
      backup: undefined as CreatedBackup | undefined,
    };
    const rows = stages.flatMap(({ method, stopping }, index) =>
      stopping.map(({ name, server }) => [
        String(index + 1),
        name,
        server,
        method === "one member" ? "all members of its quorum" : "itself",
      ]),
    );
    const save = async (signal: AbortSignal) => {
      const source = { stackRef, context, state, network, signal, store: await open() };
      report.backup = await createBackup(source, planned ?? (await planBackup(context, state)));
      report.gaps = omissionsOf(report.backup);
    };
    return {
      report,
      intent: planned
        ? [
            `stack ${stackRef.stack}: stop and save these services in order`,
            ...(rows.length > 0
              ? table([["", "SERVICE", "SERVER", "RESTORES"], ...rows], { indent: "  " })
              : []),
            ...[...warnings, ...gaps.map(gapText)].map((warning) => `warning: ${warning}`),
          ]
        : [`stack ${stackRef.stack}: start ${namesOf(left)} after an interrupted backup`],
      audit: {},
      lease: { services: [...left, ...stages.flatMap(({ stopping }) => stopping)], others: "all" },
      phases: [
        { name: "start-stopped", run: () => startStopped(context) },
        {
          name: "save",
          run: () =>
            withInterrupt(save).catch((error: unknown) =>
              Promise.reject(new Error(`${messageOf(error)}\nno backup was created`)),
            ),
        },
      ],
      async finish() {
        const { id, addedBytes = 0, blocks = [] } = report.backup ?? {};
        const isPartial = report.gaps.length > 0;
        const lines = isPartial
          ? report.gaps.map(gapText)
          : blocks.map(({ ledger, number }) => `${ledger}: at least blocks 0 to ${number}`);
        lines.push(...decryptionText(stackRef, report.backup?.secretsProvider));
        const title = `backup ${id} is ${isPartial ? "partial" : "complete"}, with ${sizeText(addedBytes)} of new data`;
        return { text: joinLines(listText(title, lines)), status: isPartial ? 3 : 0 };
      },
    };
  },
});

type Omission = Manifest["missingFiles"][number];

const gapText = ({ name, reason }: Omission) => `${name} is not saved: ${reason}`;

/** Says what decrypts the saved keys. A passphrase needs no option. */
function decryptionText({ stack }: StackRef, provider = "passphrase"): string[] {
  if (provider === "passphrase") return [];
  return provider === "default"
    ? [
        `only stack ${stack} in Pulumi Cloud can decrypt the saved keys. To restore without it, run pulumi stack change-secrets-provider, and create another backup`,
      ]
    : [
        `to restore it into a new backend, first run: pulumi stack init ${stack} --secrets-provider ${quote(provider)}`,
      ];
}

/** Turns the first Ctrl-C, SIGTERM or SIGHUP into an abort, so that `work` can start what it has stopped. */
async function withInterrupt<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  const release = () => {
    for (const name of signals) process.off(name, abort);
  };
  const abort = () => {
    release();
    logProgress("interrupted; starting the stopped services");
    controller.abort(new Error("the backup was interrupted"));
  };
  for (const name of signals) process.on(name, abort);
  return work(controller.signal)
    .catch((error: unknown) => {
      throw controller.signal.aborted ? new Error(`the backup was interrupted: ${messageOf(error)}`) : error;
    })
    .finally(release);
}

/** Starts the services that an interrupted backup left stopped. */
async function startStopped(context: CommandContext): Promise<void> {
  const services = await readStopped(context);
  const operations = await operationsOf(context.plan).backup();
  await inParallel(concurrentJobs, services, (service) => operations.removeJob(service, context.connections));
  await startWaves(wavesOf(context.plan, services), context, () => {}, { again });
  await writeStopped(context, services, "running");
}

/** @throws Error; no backup exists then */
async function createBackup(
  source: Omit<BackupSource, "previous">,
  planned: BackupPlan,
): Promise<CreatedBackup> {
  const {
    stackRef,
    context: { plan, connections },
    state,
    network,
    store,
  } = source;
  const [startedMs, earlier] = await Promise.all([
    serversTimeMs(recordLocationOf(plan), connections),
    listBackups(store, plan.stack),
  ]);
  const { id, time } = nextBackup(startedMs, earlier.at(-1)?.id);
  const about = { id, stack: plan.stack, network };
  const latest = earlier.findLast((one) => one.network === network);
  // It only saves time, so an unreadable manifest prevents no backup.
  const previous = latest && (await readManifest(store, latest).catch(() => undefined));
  await using staging = await mkdtempDisposable(join(tmpdir(), "consortium-backup-"));
  const project = await saveProject(stackRef, state, join(staging.path, "files"));
  await store.repository(stackRepository).prepare();
  const { addedBytes, ...saved } = await saveVolumes(
    { ...source, previous },
    planned,
    snapshotOptions(about),
  );
  const secretsProvider = secretsProviderOf(state);
  const manifest: Manifest = {
    format: 2,
    ...about,
    secretsProvider,
    hasAuditLog: true,
    exports: await readExports({ plan, connections }, statusIn(state)),
    ...project,
    ...saved,
  };
  const [missing] = await missingSnapshots(store, manifest);
  if (missing) throw new Error(missing);
  // A log whose manifest is unreadable may still be readable.
  const earlierLog = previous && !previous.hasAuditLog ? undefined : latest?.snapshot;
  await saveAuditLog({ stackRef, plan, store }, earlierLog, staging.path);
  const later = await exportState(stackRef);
  if (statusIn(later).revision?.result.serial !== statusIn(state).revision?.result.serial)
    throw new Error(`the stack was updated during the backup; ${again}`);
  // A revocation does not wait for the lease, so the saved ledgers may have it.
  await writeFile(join(staging.path, "state.json"), JSON.stringify(withRevocationsOf([later], state)));
  await writeFile(join(staging.path, "manifest.json"), JSON.stringify(manifest, null, 2));
  const isComplete = omissionsOf(manifest).length === 0;
  const tags = `bytes:${saved.snapshots.reduce((sum, one) => sum + one.bytes, 0)},${isComplete ? "complete" : "partial"}`;
  requireLease();
  await store
    .repository(stackRepository)
    .run(["backup", ...snapshotOptions(about), "--tag", tags, "--time", time, "."], { cwd: staging.path });
  const records = openRecordStore(recordLocationOf(plan), connections);
  if (isComplete) {
    const writes = [
      ...records
        .replicas(latestBackup)
        .map((replica) => replica.write({ timeMs: startedMs, keys: keysDigest(state) })),
      ...(plan.monitoring ? [records.signal({ [signalName.backup]: startedMs })] : []),
    ];
    await Promise.all(
      writes.map((one) =>
        one.catch((error: unknown) =>
          logWarning(`status may not know about this backup: ${messageOf(error)}`),
        ),
      ),
    );
  }
  return { ...manifest, addedBytes };
}
