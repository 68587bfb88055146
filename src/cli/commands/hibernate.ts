import { hibernateOperation } from "../../operations/power/hibernation.js";
import { planOperation } from "../../operations/runner.js";
import type { CliCommand } from "../command.js";

const details = `
Reads each node's block heights and saves them in the journal. Then stops all containers in reverse
start order. Data is retained, and the containers stay stopped even if a server reboots. To start them again and verify
the heights, run npx consortium network wake.

While the network is hibernated, pulumi up and start are refused.

A cleanup job that prunes Docker deletes stopped containers, and then their images and ledgers. To protect them, give each
prune command --filter 'label!=consortium.stack'. See docs/guides/servers.md#cleanup-jobs.

The --json output has these fields:

  stack      the stack name
  since      when an earlier run recorded the heights
  heights    the block heights of each node
  unread     the nodes whose heights could not be read
  services   the services that were running when the command started
  stopped    the services that this run stopped
  failed     the error message, if a service could not be stopped

Examples:
  npx consortium network hibernate --stack prod --dry-run
  npx consortium network hibernate --stack prod
  npx consortium network hibernate --stack prod --yes --json

Exit status:
  0  the network is hibernated
  1  a precondition failed, or a service could not be stopped
  2  a server could not be queried`;

export const hibernate: CliCommand = {
  name: "hibernate",
  summary: "Record block heights and stop the whole network",
  description: "Record block heights and stop the whole network. Data is retained.",
  details,
  needs: "connections",
  dryRun: "show the heights and the services to stop without changing anything",
  json: "print the result as JSON; progress goes to stderr",
  accepts: ["unread-ledger", "outage", "partner-outage"],
  run: (invocation) => planOperation(hibernateOperation, {}, invocation),
};
