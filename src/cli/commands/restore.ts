import { restoreOperation } from "../../operations/backup/restore.js";
import type { RestoreArgs } from "../../operations/backup/restore-network.js";
import { restoreServiceOperation } from "../../operations/backup/restore-service.js";
import { restoreStateOperation } from "../../operations/backup/restore-state.js";
import { UsageError } from "../../operations/errors.js";
import { planOperation } from "../../operations/runner.js";
import type { CliCommand } from "../command.js";
import { partnerHeightOption } from "../partner-heights.js";

const details = `
Restores a network whose servers or cluster are lost. First, set the address and hostKey of each server to those of its
replacement, or cluster.context to the new cluster. The command does the following:

  1. Checks the backup, and that no server has data of the stack.
  2. Replaces the Pulumi state with the one in the backup.
  3. Prepares the servers, and restores the volumes directly from the repository.
  4. Runs pulumi up, which also applies the revocations in the stack file, the state and the latest backup.
  5. Compares the block hashes with those in the backup, and lists the later transactions that lack their private data.

--discard-data returns a network to a backup on its own servers, or starts an unfinished restore again. It keeps the
revocations in the current state, and refuses if a ledger has others or cannot be read.
On servers with enough space, the previous data stays until the restored ledgers are verified and lack no private data,
and --abandon returns to it. Otherwise, this machine first reads all data of the backup.

With a service name, the command fills only that service's empty volumes and runs pulumi up --refresh. Services whose
data must be of one moment are restored together. With --from, a new or rebuilt node starts from another node's data.

Transactions after the backup are lost, unless another node has them. If the command is interrupted, run it again,
without --discard-data. If Pulumi was killed, run npx consortium recover update first. See docs/guides/disaster-recovery.md.

Examples:
  npx consortium backup restore latest --stack prod --dry-run
  npx consortium backup restore latest --stack prod --accept unreachable-servers
  npx consortium backup restore latest node1.example.com --stack prod
  npx consortium backup restore 20261227T020000Z --stack prod --state

Exit status:
  0  the backup was restored
  1  a precondition or a phase failed, or the restored network is not healthy
  2  the repository could not be read`;

type RestoreOptions = Omit<RestoreArgs, "id"> & { readonly state?: true; readonly from?: string };

export const restore: CliCommand<RestoreOptions> = {
  name: "restore",
  summary: "Restore a network, a service or the state from a backup",
  details,
  needs: "plan",
  configure: (command) =>
    command
      .argument("<backup>", "backup ID, or latest for the latest complete one")
      .argument("[service]", "restore only this service, whose data is lost, into the running network")
      .option("--abandon", "give up the unfinished restore; a restore in place returns to the previous data")
      .option("--discard-data", "replace the network's data on the stack file's servers or cluster")
      .option("--from <service>", "give the service the ledgers of another node of its organisation")
      .addOption(partnerHeightOption())
      .option("--state", "restore only the Pulumi state, into an empty stack"),
  accepts: [
    "revoked-keys",
    "data-loss",
    "unreachable-servers",
    "unread-ledger",
    "damaged-repository",
    "partial-backup",
    "private-data-loss",
    "unverified-history",
    "pending-changes",
  ],
  dryRun: "check the backup and the servers without changing anything",
  json: "print the result as JSON {stack, backup, blocks, lostWrites, refused, done, problems, next}; progress goes to stderr",
  async run(invocation, id: string, pattern: string | undefined) {
    const { options } = invocation;
    const modes = [pattern ?? options.abandon, options.state, options.discardData];
    if (modes.filter(Boolean).length > 1)
      throw new UsageError(
        "--state and --discard-data apply neither together, nor with a service or --abandon",
      );
    if (pattern !== undefined)
      return planOperation(restoreServiceOperation, { ...options, id, pattern }, invocation);
    if (options.from !== undefined) throw new UsageError("--from needs the name of the service to restore");
    return options.state
      ? planOperation(restoreStateOperation, id, invocation)
      : planOperation(restoreOperation, { ...options, id }, invocation);
  },
};
