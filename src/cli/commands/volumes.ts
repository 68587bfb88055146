import { qualifiedName, volumeUse } from "../../operations/inspect/volume-use.js";
import { deleteVolumesOperation, readVolumes } from "../../operations/recovery/delete-volumes.js";
import { planOperation } from "../../operations/runner.js";
import { openStack } from "../../operations/stack/open.js";
import { joinLines } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import { byName } from "../../topology/plan/names.js";
import type { CliCommand, ParentCommand } from "../command.js";

const listDetails = `
Lists the stack's Docker volumes or PersistentVolumeClaims, also on servers that the stack no longer uses. Each has one
of these statuses:

  in use          the Pulumi state or the stack file assigns it to a service
  unused          left by a service that was removed or moved, or a backup made by a migration
  mounted         assigned to no service, but a container or pod mounts it
  other network   created from another Pulumi state with the same stack name

Examples:
  npx consortium volumes list --stack prod
  npx consortium volumes list --stack prod --json | jq -r '.volumes[] | select(.status == "unused") | .name'

Exit status:
  0  success
  1  the Pulumi state is out of date
  2  the Pulumi state, the cluster or a server in use could not be queried`;

const deleteDetails = `
Deletes the named volumes, which must be listed as unused by npx consortium volumes list. Their data cannot be recovered.
If the same name exists on several servers, write SERVER/NAME.

The command fails while a service with data is unhealthy or catching up, or an operation is unfinished, because an
unused volume may then hold the last copy of that data. After the last volume on a server that the stack no longer uses
is deleted, the stack's ownership record and other files on that server are deleted too.

Examples:
  npx consortium volumes delete prod-peer1.org1.example.com-ledger --stack prod --dry-run
  npx consortium volumes delete s4/prod-node3-data --stack prod

Exit status:
  0  the volumes were deleted
  1  a precondition failed, and nothing was deleted
  2  the Pulumi state, the cluster or a server in use could not be queried`;

const list: CliCommand = {
  name: "list",
  summary: "List volumes and whether they are in use",
  details: listDetails,
  needs: "stack",
  json: "print the result as JSON {stack, volumes: [{server, name, role, status}], skipped}",
  async run({ stackRef }) {
    const {
      volumes: found,
      network,
      skipped,
    } = await readVolumes(stackRef, (await openStack(stackRef).desired()).plan);
    const rows = found
      .toSorted((a, b) => byName(qualifiedName(a), qualifiedName(b)))
      .map((one) => ({
        server: one.server,
        name: one.name,
        role: one.role ?? "-",
        status: volumeUse(one, network),
      }));
    const unused = rows.filter(({ status }) => status === "unused").length;
    const text = joinLines(
      rows.length > 0 && table([["LOCATION", "VOLUME", "ROLE", "STATUS"], ...rows.map(Object.values)]),
      `stack ${stackRef.stack}: ${unused} of ${rows.length} volumes unused${skipped.length > 0 ? " (incomplete)" : ""}`,
    );
    return { report: { stack: stackRef.stack, volumes: rows, skipped }, text };
  },
};

const remove: CliCommand = {
  name: "delete",
  summary: "Delete unused volumes",
  description: "Delete the volumes of removed or moved services. This cannot be undone.",
  details: deleteDetails,
  needs: "plan",
  requiresStackName: true,
  configure: (command) => command.argument("<volumes...>", "NAME or SERVER/NAME"),
  accepts: ["data-loss"],
  dryRun: "check the preconditions without deleting anything",
  json: "print the result as JSON {stack, removed, refused, done}; progress goes to stderr",
  run: (invocation, names: readonly string[]) => planOperation(deleteVolumesOperation, names, invocation),
};

export const volumes: ParentCommand = {
  name: "volumes",
  summary: "List volumes, and delete those of removed services",
  details: `
pulumi up never deletes a volume. When you remove or move a service, its data stays until you delete it here.

Examples:
  npx consortium volumes list --stack prod
  npx consortium volumes delete prod-peer1.org1.example.com-ledger --stack prod

Exit status:
  0  success
  1  a precondition failed
  2  the command could not run`,
  subcommands: [list, remove],
};
