import { recoverServerOperation } from "../../operations/recovery/recover-server.js";
import { planOperation } from "../../operations/runner.js";
import type { CliCommand } from "../command.js";

const details = `
Use this command when a server is permanently lost, so that pulumi up and pulumi destroy stop trying to reach it.
First, edit the stack file in one of these ways:

  - Assign the server's services to other servers, or delete them.
  - To use a replacement machine, set hostKey to the new machine's key. Keep the server's name and address.
  - If your program creates the machine, edit nothing. The next command deletes it and creates a new one.

The command backs up the Pulumi state. It then removes the server's resources, and the steps that depend on them, from
the state. It does not modify the server's disks.

The command fails if:

  - the server still responds, to this machine or to another server
  - the stack file still assigns services to the server, and its hostKey is unchanged
  - none of the servers that are connected to it responds, which can mean that your workstation is offline
  - the server has protected volumes or data without a replica, and --accept data-loss is missing

Afterwards, run the command that it prints. On a replacement machine, that is npx consortium recover node server:NAME,
which rebuilds its nodes from the others, or the restore of a service that has no replica. See docs/recovery/lost-server.md.

Examples:
  npx consortium recover server k4 --stack prod --dry-run
  npx consortium recover server k4 --stack prod
  npx consortium recover server k4 --stack prod --accept data-loss --yes --json

Exit status:
  0  the server was removed from the state
  1  a precondition failed
  2  the state could not be read or written`;

export const recoverServer: CliCommand = {
  name: "server",
  summary: "Remove a lost server from the state",
  description: "Remove a permanently lost server from the Pulumi state. SSH access is not required.",
  details,
  needs: "plan",
  configure: (command) => command.argument("<server>", "server name in the stack file"),
  dryRun: "list the resources without removing them from the state",
  json: "print the result as JSON {stack, server, done, removed, refused, backup}",
  accepts: ["data-loss", "unreachable-servers"],
  run: (invocation, server: string) => planOperation(recoverServerOperation, server, invocation),
};
