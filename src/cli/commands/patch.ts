import { type PatchArgs, patchOperation } from "../../operations/patch/patch.js";
import { planOperation } from "../../operations/runner.js";
import type { CliCommand } from "../command.js";

const details = `
Takes the servers in turn, and those that lead a quorum last. For each one, this command does the following:

  1. Waits until the quorums and the channels can do without the server.
  2. Silences the server's alerts, and stops its services.
  3. Runs the command of --run as root, with sh and without input, and shows its output.
  4. With --reboot, reboots the server and waits for a new boot ID. A command that has rebooted the server replaces this step.
  5. Starts the services that were running, and waits until they are in sync.

The plan warns about each outage that the topology makes unavoidable. No other outage is accepted.

The patch stops at the first failure. If the command fails, the server's services are started again. To resume, run the same
patch again, which skips the finished servers. A patch with other options starts with all servers again. An unfinished patch
blocks no other command.

The command keeps running on the server if you interrupt the patch. The journal and the audit log record its text, so
let it read any secret from a file on the server.

The --json output has these fields:

  order      the servers of this run, in order
  skipped    the servers that an earlier run has finished
  warnings   the unavoidable outages
  finished   the servers that this run has finished

Examples:
  npx consortium network patch --stack prod --reboot --dry-run
  npx consortium network patch --stack prod --run 'dnf -y upgrade' --reboot
  npx consortium network patch --stack prod s1 s2 --run 'systemctl restart docker' --yes --json

Exit status:
  0  all selected servers are patched
  1  a precondition, the command or a service failed
  2  an argument is invalid, or the stack runs on a cluster`;

export const patch: CliCommand<Omit<PatchArgs, "servers"> & { readonly abandon?: true }> = {
  name: "patch",
  summary: "Patch or reboot the servers one at a time",
  description: "Run a command on the servers or reboot them, one at a time, while the network keeps working.",
  details,
  needs: "deployed plan",
  configure: (command) =>
    command
      .argument("[servers...]", "server names (default: all)")
      .option("--run <command>", "the shell command to run on each server")
      .option("--reboot", "reboot each server, after the command")
      .option("--abandon", "give up an unfinished patch, once its command has ended"),
  dryRun: "show the order and the unavoidable outages without changing anything",
  json: "print the plan and result as JSON; progress goes to stderr",
  accepts: ["revoked-keys", "partner-fork", "unfinished-operation"],
  run: (invocation, servers: readonly string[]) =>
    planOperation(patchOperation, { ...invocation.options, servers }, invocation),
};
