import { wakeOperation } from "../../operations/power/hibernation.js";
import { planOperation } from "../../operations/runner.js";
import type { CliCommand } from "../command.js";

const details = `
Starts all containers in the same order and with the same readiness checks as pulumi up. Then compares each ledger's
block height with the height that npx consortium network hibernate recorded. If every ledger has reached its recorded height,
hibernation ends. Otherwise, the command lists the ledgers that are behind, and the network stays marked as hibernated
unless you pass --accept lower-heights.

Nodes with stale ledgers are not started if they could form a quorum and fork the chain, even with --accept lower-heights. See
docs/guides/recovery.md.

The --json output has these fields:

  stack      the stack name
  since      when the network was hibernated (omitted if it was not hibernated)
  started    the services that this run started
  heights    the recorded and current height of each ledger
  awake      whether the network was started and verified successfully
  failed     the error message, if the command failed
  services   the services to start

Examples:
  npx consortium network wake --stack prod
  npx consortium network wake --stack prod --json

Exit status:
  0  the network is running
  1  a service is not ready, or a ledger is below its recorded height and you did not pass --accept lower-heights
  2  a server could not be queried`;

export const wake: CliCommand = {
  name: "wake",
  summary: "Start a hibernated network and verify block heights",
  description: "Start a hibernated network and verify that every ledger has reached its recorded height.",
  details,
  needs: "connections",
  dryRun: "show the services to start without starting them",
  json: "print the result as JSON; progress goes to stderr",
  accepts: ["lower-heights", "partner-fork", "revoked-keys"],
  run: (invocation) => planOperation(wakeOperation, {}, invocation),
};
