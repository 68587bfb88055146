import type { RecoverNodeArgs } from "../../operations/recovery/recover-node.js";
import { recoverNodeOperation } from "../../operations/recovery/recover-node.js";
import { planOperation } from "../../operations/runner.js";
import type { CliCommand } from "../command.js";

const details = `
Rebuilds a quorum member whose disk or volume is lost. The member restarts under the same name with an empty volume and
replicates its data from the other members. This command does the following:

  1. Checks that the member's data is missing and that the quorum can operate without the member.
  2. Shows the planned changes and prompts for confirmation.
  3. If the member needs new keys to rejoin, removes the member from the network and marks its keys for replacement.
  4. Records on the server that you accepted the data loss.
  5. Runs pulumi up --refresh, which recreates the volume and container and adds the member back to the quorum.
  6. Waits until the member is in sync.
  7. If the member got new keys, revokes its earlier identity, which restarts its organisation's members one at a time.

With server:NAME, it rebuilds all members on that server in one update, as after npx consortium recover server.

The servers of the member's quorum must be reachable. If others are not, only that quorum is updated; run pulumi up when they
are back.

The stack file must have no changes that are not deployed. Existing data is
deleted only if you pass --with-data. If the member may hold the last copy of private data, that also needs --accept data-loss.

If the command is interrupted, run it again. If it was killed, run npx consortium recover update first.

Examples:
  npx consortium recover node node1.example.com --stack prod --dry-run
  npx consortium recover node node1.example.com --stack prod
  npx consortium recover node server:s3 --stack prod --yes --json

Exit status:
  0  the member was rebuilt
  1  a precondition or a phase failed
  2  a query failed`;

export const replace: CliCommand<Omit<RecoverNodeArgs, "pattern">> = {
  name: "node",
  summary: "Rebuild a node after data loss",
  description: "Rebuild a quorum member after data loss. Its data is replicated from the other members.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .argument("<service>", "service name, or server:NAME")
      .option("--with-data", "delete the member's existing data, e.g. if it is corrupt")
      .option("--abandon", "give up an unfinished rebuild, so that pulumi up can run again"),
  dryRun: "show the planned changes without applying them",
  json: "print the result as JSON; progress goes to stderr",
  accepts: ["outage", "data-loss", "pending-changes", "partner-fork"],
  run: (invocation, pattern: string) =>
    planOperation(recoverNodeOperation, { ...invocation.options, pattern }, invocation),
};
