import { recoverUpdateOperation } from "../../operations/recovery/recover-update.js";
import { planOperation } from "../../operations/runner.js";
import type { CliCommand } from "../command.js";

const details = `
If an update is killed, it can leave the Pulumi state locked. It can also leave orphaned containers, which are not in
the state and cause name conflicts in the next pulumi up. This command does the following:

  1. Compares the stack's containers on all servers with the state.
  2. Shows the planned changes and prompts for confirmation.
  3. Releases the state lock (pulumi cancel).
  4. Removes this stack's orphaned and never-started containers, orphaned Docker networks and temporary admin containers.
     Orphans of another stack of the same name are listed but not removed. Volumes are never removed.
  5. Reruns the server preparation script, which restores each server's ownership record, registry certificate and
     marker files.
  6. Runs pulumi refresh and clears pending create operations. Also clears pending deletes for images that are in use.
  7. Copies the journal from the servers if the state has an older one.

On Kubernetes, only steps 3 and 6 are needed, because the next update adopts orphaned objects.

The command fails if the state predates the network's last update. See docs/recovery/stale-state.md.

The command is refused while it finds an update running. It can rule one out only if the backend is a directory and the
update ran on this machine. Otherwise, first make sure that no Pulumi process is using the stack. It prints the next command.

Examples:
  npx consortium recover update --stack dev
  npx consortium recover update --stack prod --yes --json

Exit status:
  0  success
  1  a precondition failed
  2  a server or the Pulumi state could not be queried`;

export const recoverUpdate: CliCommand = {
  name: "update",
  summary: "Repair a stack after an interrupted update",
  description: "Repair a stack after an interrupted update, so that pulumi up can continue.",
  details,
  needs: "plan",
  dryRun: "show the planned changes without applying them",
  json: "print the result as JSON {stack, network, removed, left}; progress goes to stderr",
  accepts: ["stale-state"],
  run: (invocation) => planOperation(recoverUpdateOperation, {}, invocation),
};
