import { restartOperation } from "../../operations/power/restart.js";
import { planOperation } from "../../operations/runner.js";
import { selectionHelp } from "../../operations/selection.js";
import type { CliCommand } from "../command.js";

const details = `
Restarts one container at a time and waits until it is in sync. The order and the health checks are the same as in
pulumi up. Within a quorum, members that are not ready restart first, and the leader restarts last. If you select both
a service and its sidecar (such as a peer and its database), the service stays stopped while the sidecar restarts.

The command fails if stopping a member would make its quorum or a channel unavailable. If the topology makes
that unavoidable, it warns instead. If a member does not recover, the remaining services are not restarted.

The command does not apply configuration changes. To recreate a missing container, run pulumi up --refresh.

With --rebuild-state, each node rebuilds its block index, and its state database if it has one. It keeps its blocks and
private data, and becomes ready after it has read all blocks.
${selectionHelp}

Examples:
  npx consortium service restart --stack prod 'role:peer' --dry-run
  npx consortium service restart --stack prod 'role:peer'
  npx consortium service restart --stack prod 'server:p1' --yes --json
  npx consortium service restart --stack prod peer0.org1.example.com --rebuild-state

Exit status:
  0  all selected services were restarted
  1  a precondition failed, or a service did not recover
  2  a server could not be queried`;

export const restart: CliCommand<{ readonly rebuildState?: true }> = {
  name: "restart",
  summary: "Restart services one at a time",
  description: "Perform a rolling restart. Each service must be in sync before the next one restarts.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .argument("<services...>", "service names or patterns")
      .option("--rebuild-state", "rebuild each node's state database and block index from its blocks"),
  dryRun: "show the restart order and readiness conditions without restarting",
  json: "print the plan and result as JSON; progress goes to stderr",
  accepts: ["revoked-keys", "outage", "partner-fork", "unfinished-operation"],
  run: (invocation, patterns: readonly string[]) =>
    planOperation(restartOperation, { ...invocation.options, patterns }, invocation),
};
