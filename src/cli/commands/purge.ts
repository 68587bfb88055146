import { purgeOperation } from "../../operations/recovery/purge.js";
import { planOperation } from "../../operations/runner.js";
import type { CliCommand } from "../command.js";

const details = `
If consortium:data is set to keep, Pulumi protects the stack's volumes, keys and genesis block from deletion. To delete
such a stack completely, remove its workloads, and then permanently delete the retained data:

  CONSORTIUM_ACCEPT=prod:outage pulumi destroy --exclude-protected --stack prod
  npx consortium network purge --stack prod

The command lists the volumes and asks you to confirm by typing the stack name. It then deletes the volumes, and
unprotects and destroys the remaining resources. Deleted ledgers and keys cannot be recovered.

The command fails if any container of the stack still exists. Volumes are also deleted from servers that the stack
no longer uses. Volumes that belong to another stack of the same name are skipped.

Examples:
  npx consortium network purge --stack prod --dry-run
  npx consortium network purge --stack prod
  npx consortium network purge --stack prod --yes

Exit status:
  0  success
  1  a precondition failed
  2  a server or the Pulumi state could not be queried`;

export const purge: CliCommand = {
  name: "purge",
  summary: "Delete the retained data of a destroyed stack",
  description: "Delete the retained data and keys of a destroyed stack. This cannot be undone.",
  details,
  needs: "plan",
  requiresStackName: true,
  dryRun: "list the data without deleting it",
  json: "print the result as JSON {stack, removed, refused, done}; progress goes to stderr",
  accepts: ["partner-outage"],
  run: (invocation) => planOperation(purgeOperation, {}, invocation),
};
