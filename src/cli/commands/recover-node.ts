import type { Outcome } from "../../operations/outcome.js";
import { afterLostServers, lostServices } from "../../operations/recovery/lost-services.js";
import { createMachines, serversToReplace } from "../../operations/recovery/new-machines.js";
import type { RecoverNodeArgs } from "../../operations/recovery/observe-rebuild.js";
import { recoverNodeOperation } from "../../operations/recovery/recover-node.js";
import { planOperation } from "../../operations/runner.js";
import { selectServices } from "../../operations/selection.js";
import { resolveStack } from "../../operations/stack/locate.js";
import { openStack } from "../../operations/stack/open.js";
import { joinLines } from "../../operations/text/lines.js";
import type { CliCommand } from "../command.js";
import { withCommandContext } from "../runner.js";

const details = `
Rebuilds a quorum member whose disk or volume is lost. The member restarts under the same name with an empty volume and
replicates its data from the other members. This command does the following:

  1. Checks that the member's data is missing and that the quorum can operate without the member.
  2. Shows the planned changes and prompts for confirmation.
  3. If the member needs new keys to rejoin, removes the member from the network and marks its keys for replacement.
  4. Records on the server that you accepted the data loss.
  5. Runs pulumi up --refresh, which recreates the volume and container and adds the member back to the quorum.
  6. Waits until the member is in sync.
  7. If the member got new keys, revokes its earlier identity, which restarts its organisation's members one at a time.

Of several selected members, such as those of server:NAME, it rebuilds all that have lost their data in one update. After
npx consortium recover server, it first lets your program create the new machine, if it has created the old one. If a
service ran only on that server, the command stops before step 5 and prints the restore of that service. To start the
service without its data, pass --accept empty-start:NAME.

The servers of the member's quorum must be reachable. If others are not, only that quorum is updated; run pulumi up when they
are back.

The stack file must have no changes that are not deployed. Existing data is
deleted only if you pass --with-data, which takes one member. If the member may hold the last copy of private data, that also needs --accept data-loss.

If the command is interrupted, run it again. If it was killed, run npx consortium recover update first.

Examples:
  npx consortium recover node node1.example.com --stack prod --dry-run
  npx consortium recover node node1.example.com --stack prod
  npx consortium recover node server:s3 --stack prod --yes --json

Exit status:
  0  the member was rebuilt, or waits for the command that is printed
  1  a precondition or a phase failed
  2  a query failed`;

export const recoverNode: CliCommand<Omit<RecoverNodeArgs, "patterns"> & { readonly abandon?: true }> = {
  name: "node",
  summary: "Rebuild a node after data loss",
  description: "Rebuild a quorum member after data loss. Its data is replicated from the other members.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .argument("<services...>", "service names, or selectors such as server:NAME")
      .option("--with-data", "delete the member's existing data, e.g. if it is corrupt")
      .option("--abandon", "give up an unfinished rebuild, so that pulumi up can run again"),
  dryRun: "show the planned changes without applying them",
  json: "print the result as JSON, with each member's details in members; progress goes to stderr",
  accepts: ["outage", "data-loss", "empty-start", "pending-changes", "partner-fork"],
  async run(invocation, patterns: readonly string[]) {
    const { stackRef, context, options } = invocation;
    const args = { ...options, patterns };
    const selected = options.abandon ? [] : selectServices(context.plan, patterns);
    const servers = await serversToReplace(stackRef, context.plan);
    if (selected.some(({ server }) => servers.includes(server)))
      return onNewMachines(servers, args, invocation);
    return planOperation(recoverNodeOperation, args, invocation);
  },
};

/** The rebuild can be planned only with the addresses and host keys of the new machines. One confirmation covers both. */
function onNewMachines(
  servers: readonly string[],
  args: RecoverNodeArgs,
  invocation: Parameters<typeof planOperation>[2],
): Outcome {
  const { stackRef, context, options, show } = invocation;
  const { stack, folder: cwd, configFile } = stackRef;
  const report = { stack, machines: servers, refused: [], done: false, next: [] };
  show(
    joinLines(
      `stack ${stack}: replace the machines of ${servers.join(", ")}`,
      "  run pulumi up without a preview until they have booted. It deletes the old machines with their disks, and applies pending changes of your program's other resources",
      `  rebuild the nodes of ${args.patterns.join(" ")} from the others`,
    ),
  );
  const apply = async () => {
    await createMachines(stackRef, context.plan, servers);
    const current = await resolveStack({ stack, cwd, ...(configFile && { configFile }) });
    const opened = openStack(current);
    return withCommandContext(current, (await opened.desired()).plan, async (booted): Promise<Outcome> => {
      const status = await opened.status();
      if (lostServices(booted.plan, status).members.length === 0) {
        const command = afterLostServers(booted.plan, status);
        const next = command ? [`${command} --stack ${stack}`] : [];
        const notice = joinLines(
          "the machines are ready",
          next.map((one) => `Next: ${one}`),
        );
        return { report: { ...report, done: true, next }, notice };
      }
      const planned = await planOperation(recoverNodeOperation, args, {
        ...invocation,
        stackRef: current,
        context: booted,
      });
      return planned.change?.apply() ?? planned;
    });
  };
  const audit = {
    machines: servers,
    services: args.patterns,
    ...(options.accept && { accepted: options.accept }),
  };
  return { report, change: { audit, apply } };
}
