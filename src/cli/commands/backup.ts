import { brokenChains, listBackups, readBackup, verifyBackup } from "../../operations/backup/catalog.js";
import { backupOperation } from "../../operations/backup/create.js";
import { backupTable, pruneOperation } from "../../operations/backup/prune.js";
import { withRehearsals } from "../../operations/backup/rehearsal-results.js";
import { rehearseOperation } from "../../operations/backup/rehearse.js";
import { openStore } from "../../operations/backup/restic.js";
import { planOperation } from "../../operations/runner.js";
import { joinLines, listText } from "../../operations/text/lines.js";
import type { CliCommand, ParentCommand } from "../command.js";
import { restore } from "./restore.js";

const create: CliCommand = {
  name: "create",
  summary: "Back up the ledgers, the state and the project files",
  details: `
Uploads each volume from its server while the network runs. Then stops one node at a time, with the same quorum check as
npx consortium service restart, and uploads what has changed. Services that must be stopped together are listed as an outage.

This machine then checks that each saved ledger has the expected blocks. Where one member is saved for its whole quorum,
it verifies that member's hash chains, and saves another member if they are damaged.

If a service is down, the network cannot spare it, or the project is not the deployed one, the backup is partial and
names its gaps. It always saves the deployed nodes, whatever the stack file lists. After Ctrl-C, the command starts the services that it stopped. If it is killed, they start by themselves.

Examples:
  npx consortium backup create --stack prod --dry-run
  npx consortium backup create --stack prod --yes

Exit status:
  0  the backup was created
  1  a precondition or the backup failed
  2  the repository or the state could not be queried
  3  the backup is partial`,
  needs: "deployed plan",
  dryRun: "show the order and any outage without creating a backup",
  json: "print the result as JSON {stack, stages, warnings, gaps, refused, backup, failed}; progress goes to stderr",
  accepts: ["outage", "partner-fork", "pulumi-cloud-keys"],
  run: (invocation) => planOperation(backupOperation, {}, invocation),
};

const repositoryExits = "  2  the repository could not be read";

const list: CliCommand = {
  name: "list",
  summary: "List the backups",
  details: `
The ID is the start time by the servers' clocks, in UTC. The size is that of the saved volumes, before deduplication and compression.

Examples:
  npx consortium backup list --stack prod

Exit status:
  0  success
${repositoryExits}`,
  needs: "stack",
  json: "print the backups as JSON [{id, network, bytes, isPartial, snapshot, rehearsal}]",
  async run({ stackRef }) {
    const store = await openStore(stackRef);
    const report = await withRehearsals(store, stackRef.label, await listBackups(store, stackRef.label));
    return {
      report,
      text: joinLines(report.length > 0 ? backupTable(report) : `stack ${stackRef.stack} has no backup`),
    };
  },
};

const verify: CliCommand<{ readonly quick?: true; readonly chain?: true }> = {
  name: "verify",
  summary: "Check that a backup is complete and undamaged",
  details: `
Checks that all snapshots of the backup exist and have its blocks, and runs restic check on its repositories. Without --quick, this machine
downloads and decrypts all of their data.

With --chain, it also reads every block of every saved ledger, and checks its data hash and its link to the previous
block. That finds damage that a node's disk had before the backup. It holds one block file at a time.

Examples:
  npx consortium backup verify --stack prod
  npx consortium backup verify 20261227T020000Z --stack prod --quick
  npx consortium backup verify --stack prod --chain

Exit status:
  0  the backup is undamaged
  1  data is missing or damaged
${repositoryExits}`,
  needs: "stack",
  configure: (command) =>
    command
      .argument("[backup]", "backup ID", "latest")
      .option("--quick", "check only the structure of the repositories")
      .option("--chain", "also check the whole hash chain of each ledger"),
  json: "print the result as JSON {backup, problems}",
  async run({ stackRef, options }, id: string) {
    const store = await openStore(stackRef);
    const { manifest } = await readBackup(store, stackRef.label, id);
    const problems = await verifyBackup(store, manifest, options.quick ? "structure" : "data");
    const broken = options.chain && problems.length === 0 ? await brokenChains(store, manifest) : [];
    const text =
      problems.length > 0
        ? listText(`backup ${manifest.id} is damaged; create a new one in another repository`, problems)
        : broken.length > 0
          ? listText(
              `backup ${manifest.id} has damaged ledgers; rebuild these nodes, and create a new one`,
              broken,
            )
          : `backup ${manifest.id} is undamaged`;
    return {
      report: { backup: manifest.id, problems: [...problems, ...broken] },
      text: `${text}\n`,
      status: problems.length + broken.length > 0 ? 1 : 0,
    };
  },
};

const rehearse: CliCommand = {
  name: "rehearse",
  summary: "Start isolated copies of the nodes from a backup, and check them",
  details: `
Restores each saved node into scratch volumes on its own server, and starts it without a network.
Checks that it opens its ledgers and has the recorded blocks, and that the private data of each valid transaction is saved.
The running network is not changed. The server removes the copy afterwards, also if this command is killed.

docs/reference/backups.md has the checks for each network type. Services that it cannot start alone are listed as not checked.

Examples:
  npx consortium backup rehearse --stack prod --dry-run
  npx consortium backup rehearse 20261227T020000Z --stack prod --yes

Exit status:
  0  the backup passed
  1  the backup failed, or a server could not test it
  2  the repository or the state could not be queried`,
  needs: "deployed plan",
  configure: (command) => command.argument("[backup]", "backup ID", "latest"),
  dryRun: "list the nodes without restoring them",
  json: "print the result as JSON {stack, backup, unchecked, problems, refused, failed}; progress goes to stderr",
  run: (invocation, id: string) => planOperation(rehearseOperation, { id }, invocation),
};

const pruneCommand: CliCommand = {
  name: "prune",
  summary: "Delete the backups that backup.retention does not keep",
  details: `
Also deletes the data of incomplete backups. The latest complete backup of each network is always kept. Uses the
credentials in backup.prune, if the stack has them.

Examples:
  npx consortium backup prune --stack prod --dry-run
  npx consortium backup prune --stack prod --yes

Exit status:
  0  success
${repositoryExits} or written`,
  needs: "plan",
  dryRun: "list the backups without deleting them",
  json: "print the result as JSON {kept, removed}",
  run: (invocation) => planOperation(pruneOperation, {}, invocation),
};

export const backup: ParentCommand = {
  name: "backup",
  summary: "Create, list, verify, rehearse, prune and restore backups",
  details: `
Backups need consortium:backup in the stack file, and restic 0.17 or later on this machine. See docs/guides/backup.md.

Examples:
  npx consortium backup create --stack prod
  npx consortium backup list --stack prod

Exit status: see each subcommand.`,
  subcommands: [create, list, verify, rehearse, pruneCommand, restore],
};
