import { stopOperation } from "../../operations/power/stop.js";
import { planOperation } from "../../operations/runner.js";
import { selectionHelp } from "../../operations/selection.js";
import type { CliCommand } from "../command.js";

const details = `
Stops containers in reverse start order, using each service's stop timeout. A sidecar stops together with its service.
Containers and data are retained. The containers stay stopped until you run npx consortium service start, even after a reboot.

A cleanup job that prunes Docker deletes stopped containers, and then their images and ledgers. To protect them, give each
prune command --filter 'label!=consortium.stack'. See docs/guides/servers.md#cleanup-jobs.

Unless you pass --accept outage, the command fails if stopping the services would leave:

  - a quorum in which too few members are running or in sync
  - a channel whose remaining nodes cannot satisfy a policy
  - an organisation with no running instance of a smart contract

To stop the whole network, use npx consortium network hibernate. It saves the block heights so that npx consortium network wake can verify
them.
${selectionHelp}

Examples:
  npx consortium service stop --stack prod node4 --dry-run
  npx consortium service stop --stack prod node4
  npx consortium service stop --stack prod 'server:p1' --accept outage --yes

Exit status:
  0  all selected services are stopped
  1  a precondition failed, or a service could not be stopped
  2  a server could not be queried`;

export const stop: CliCommand = {
  name: "stop",
  summary: "Stop services",
  description: "Stop services in reverse dependency order, unless a quorum would become unavailable.",
  details,
  needs: "connections",
  configure: (command) => command.argument("<services...>", "service names or patterns"),
  dryRun: "show which services would stop and the effect on each quorum",
  json: "print the impact and result as JSON; progress goes to stderr",
  accepts: ["outage", "unfinished-operation"],
  run: (invocation, patterns: readonly string[]) => planOperation(stopOperation, patterns, invocation),
};
