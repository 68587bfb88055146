import { startOperation } from "../../operations/power/start.js";
import { planOperation } from "../../operations/runner.js";
import { selectionHelp, servicesArgument } from "../../operations/selection.js";
import type { CliCommand } from "../command.js";

const details = `
Starts stopped containers in the same order and with the same readiness checks as pulumi up. Running containers are
skipped. To start a hibernated network, use npx consortium network wake, which also verifies block heights.

If the ledgers have returned to data from before a revocation, the command publishes it again before it starts the peers.

The command does not apply configuration changes. To apply them, run pulumi up. To recreate a missing container, run
pulumi up --refresh.
${selectionHelp}

Examples:
  npx consortium service start --stack prod
  npx consortium service start --stack prod node4
  npx consortium service start --stack prod --dry-run

Exit status:
  0  all selected services are ready
  1  a service did not start, its container is missing, or its server is unreachable
  2  a server is unreachable, and the others have nothing to start`;

export const start: CliCommand = {
  name: "start",
  summary: "Start stopped services",
  description:
    "Start stopped services in dependency order, waiting for each group of services to become ready.",
  details,
  needs: "connections",
  configure: (command) => command.argument(...servicesArgument),
  dryRun: "show the services to start without starting them",
  json: "print the result as JSON; progress goes to stderr",
  accepts: ["partner-fork", "revoked-keys", "unfinished-operation"],
  run: (invocation, patterns: readonly string[]) => planOperation(startOperation, patterns, invocation),
};
