import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { stackRepository } from "../../topology/backup.js";
import { wavesOf } from "../../topology/waves.js";
import {
  type ListedBackup,
  listBackups,
  planPrune,
  prune,
  readBackup,
  verifyBackup,
} from "../backup/catalog.js";
import { type BackupPlan, createBackup, planBackup, readSource, startStopped } from "../backup/create.js";
import { openStore } from "../backup/restic.js";
import type { Change, CliCommand, ParentCommand } from "../command.js";
import { readStopped } from "../operations/backup-records.js";
import { queryContainerStates } from "../operations/command-context.js";
import { loadPlanAndSettings } from "../operations/stack-ref.js";
import { joinLines, listText } from "../output/output.js";
import { sizeText } from "../output/size.js";
import { table } from "../output/table.js";

const create: CliCommand = {
  name: "create",
  summary: "Back up the ledgers, the state and the project files",
  details: `
Uploads each volume from its server while the network runs. Then stops one node at a time, with the same quorum check as
npx consortium restart, and uploads what has changed. Services that must be stopped together are listed as an outage.

A backup exists only if the command succeeds. After Ctrl-C, the command starts the services that it stopped. If it is
killed, the next run starts them.

Examples:
  npx consortium backup create --stack prod --dry-run
  npx consortium backup create --stack prod --yes

Exit status:
  0  the backup was created
  1  a precondition or the backup failed
  2  the repository, the state or a server could not be queried`,
  needs: "connections",
  dryRun: "show the order and any outage without creating a backup",
  json: "print the result as JSON {stack, stages, warnings, refused, backup, failed}; progress goes to stderr",
  async run({ stackRef, context, show }) {
    const source = await readSource(stackRef, context);
    const { plan, settings } = await loadPlanAndSettings(stackRef);
    const assess = async () => {
      const store = await openStore(stackRef);
      await store.repository(stackRepository).exists();
      const planned = await planBackup(source);
      show(planText(stackRef.stack, planned));
      const stages = planned.stages.map(({ stopping }) => stopping.map(({ name }) => name));
      return { store, planned, report: { stack: stackRef.stack, ...planned, stages } };
    };
    // These are started first, so that a broken repository does not keep them stopped.
    const { stopped } = await queryContainerStates(await readStopped(context), context);
    const left = stopped.map(({ name }) => name);
    if (left.length > 0)
      show(`stack ${stackRef.stack}: start ${left.join(", ")} after an interrupted backup\n`);
    let assessed = left.length > 0 ? undefined : await assess();
    const report = () => assessed?.report ?? { stack: stackRef.stack };
    if (assessed?.planned.refused.length) return { report: report(), status: 1 };
    const change: Change = {
      audit: {},
      apply: (withLease) =>
        withLease(wavesOf(plan, plan.services), async () => {
          await startStopped(context);
          assessed ??= await assess();
          const { store, planned } = assessed;
          if (planned.refused.length > 0) return { report: report(), status: 1 };
          const backup = await withInterrupt((signal) =>
            createBackup(source, planned.stages, { store, settings, signal }),
          );
          const text = joinLines(
            listText(`backup ${backup.id} is complete, with ${sizeText(backup.addedBytes)} of new data`, [
              ...backup.blocks.map(({ ledger, number }) => `${ledger}: at least blocks 0 to ${number}`),
            ]),
          );
          return { report: { ...report(), backup }, text };
        }),
      onError: (failed) => ({
        report: { ...report(), failed },
        notice: `${failed}\nno backup was created\n`,
      }),
    };
    return { report: report(), change };
  },
};

/** Turns the first Ctrl-C or SIGTERM into an abort, so that `work` can start what it has stopped. */
async function withInterrupt<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const signals = ["SIGINT", "SIGTERM"] as const;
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

function planText(stack: string, { stages, warnings, refused }: BackupPlan): string {
  const rows = stages.flatMap(({ method, stopping }, index) =>
    stopping.map(({ name, server }) => [
      String(index + 1),
      name,
      server,
      method === "one member" ? "all members of its quorum" : "itself",
    ]),
  );
  return joinLines(
    `stack ${stack}: stop and save these services in order`,
    rows.length > 0 && table([["", "SERVICE", "SERVER", "RESTORES"], ...rows], { indent: "  " }),
    warnings.map((warning) => `warning: ${warning}`),
    refused.map((reason) => `refused: ${reason}`),
  );
}

function backupTable(backups: readonly ListedBackup[]): readonly string[] {
  return table([
    ["BACKUP", "NETWORK", "SIZE"],
    ...backups.map(({ id, network, bytes }) => [id, network, sizeText(bytes)]),
  ]);
}

const repositoryExits = "  2  the repository could not be read";

const list: CliCommand = {
  name: "list",
  summary: "List the complete backups",
  details: `
The ID is the start time in UTC. The size is that of the saved volumes, before deduplication and compression.

Examples:
  npx consortium backup list --stack prod

Exit status:
  0  success
${repositoryExits}`,
  needs: "stack",
  json: "print the backups as JSON [{id, network, bytes, snapshot}]",
  async run({ stackRef }) {
    const report = await listBackups(await openStore(stackRef), stackRef.label);
    return {
      report,
      text: joinLines(report.length > 0 ? backupTable(report) : `stack ${stackRef.stack} has no backup`),
    };
  },
};

const verify: CliCommand<{ readonly quick?: true }> = {
  name: "verify",
  summary: "Check that a backup is complete and undamaged",
  details: `
Checks that all snapshots of the backup exist, and runs restic check on its repositories. Without --quick, this machine
downloads and decrypts all of their data.

Examples:
  npx consortium backup verify --stack prod
  npx consortium backup verify 20261227T020000Z --stack prod --quick

Exit status:
  0  the backup is undamaged
  1  data is missing or damaged
${repositoryExits}`,
  needs: "stack",
  configure: (command) =>
    command
      .argument("[backup]", "backup ID", "latest")
      .option("--quick", "check only the structure of the repositories"),
  json: "print the result as JSON {backup, problems}",
  async run({ stackRef, options }, id: string) {
    const store = await openStore(stackRef);
    const { manifest } = await readBackup(store, stackRef.label, id);
    const problems = await verifyBackup(store, manifest, options.quick ? "structure" : "data");
    const text =
      problems.length > 0
        ? listText(`backup ${manifest.id} is damaged; create a new one in another repository`, problems)
        : `backup ${manifest.id} is undamaged`;
    return {
      report: { backup: manifest.id, problems },
      text: `${text}\n`,
      status: problems.length > 0 ? 1 : 0,
    };
  },
};

const pruneCommand: CliCommand = {
  name: "prune",
  summary: "Delete the backups that backup.retention does not keep",
  details: `
Also deletes the data of incomplete backups. The latest backup of each network is always kept.

Examples:
  npx consortium backup prune --stack prod --dry-run
  npx consortium backup prune --stack prod --yes

Exit status:
  0  success
${repositoryExits} or written`,
  needs: "stack",
  dryRun: "list the backups without deleting them",
  json: "print the result as JSON {kept, removed}",
  async run({ stackRef, show }) {
    const store = await openStore(stackRef);
    const report = await planPrune(store, stackRef.label);
    const { kept, removed } = report;
    show(
      joinLines(
        `stack ${stackRef.stack}: keep ${kept.length} of ${kept.length + removed.length} backups`,
        removed.length > 0 && ["delete these:", ...backupTable(removed)],
      ),
    );
    if (kept.length === 0) return { report };
    const apply = () => prune(store, stackRef.label, report).then(() => ({ report }));
    return { report, change: { audit: { backups: removed.map(({ id }) => id) }, apply } };
  },
};

export const backup: ParentCommand = {
  name: "backup",
  summary: "Create, list, verify and prune backups",
  details: `
Backups need consortium:backup in the stack file, and restic 0.17 or later on this machine. See docs/guides/backup.md.

Examples:
  npx consortium backup create --stack prod
  npx consortium backup list --stack prod

Exit status: see each subcommand.`,
  subcommands: [create, list, verify, pruneCommand],
};
