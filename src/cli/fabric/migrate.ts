import { Argument } from "commander";
import { planOperation } from "../../operations/runner.js";
import type { CliCommand } from "../command.js";

const details = `
Migrates the ordering service from Kafka to Raft, or from Raft to BFT. Migration to BFT requires Fabric 3.1. Channels,
blocks, certificates and addresses are preserved. The ordering service is unavailable for several minutes.

If the migration is interrupted, run the same command again to resume. You can roll back with --back until the channels
leave maintenance mode. When the migration is complete, edit the stack file as instructed and run pulumi up.
The phases are described in docs/guides/migrate-raft.md.

The --json output has these fields:

  stack       the stack name
  direction   the direction of the migration
  phases      the phases that remained when the command started
  refused     the preconditions that failed
  completed   the phases that this run completed
  failed      the error message, if a phase failed
  edits       the changes that you must make to the stack file afterwards

Examples:
  npx consortium network migrate raft --stack prod --dry-run
  npx consortium network migrate raft --stack prod
  npx consortium network migrate raft --stack prod --back
  npx consortium network migrate bft --stack prod

Exit status:
  0  success
  1  a precondition failed, or the migration is incomplete
  2  a server or the stack outputs could not be queried`;

export const migrate: CliCommand<{ readonly back?: true }> = {
  name: "migrate",
  summary: "Migrate a Fabric network from Kafka to Raft, or from Raft to BFT",
  description: "Migrate a running Fabric network to another consensus type, or roll back.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .addArgument(new Argument("<consensus>", "target consensus type").choices(["raft", "bft"]))
      .option("--back", "roll back the migration (possible until the channels leave maintenance mode)"),
  accepts: ["unread-ledger"],
  dryRun: "show the phases and any failed preconditions without changing anything",
  json: "print the report as JSON; progress goes to stderr",
  async run(invocation, consensus: "raft" | "bft") {
    // Loaded on demand, so that other commands do not load Fabric's protobuf modules.
    const { migrateOperation } = await import("../../operations/fabric/migration/migrate.js");
    return planOperation(migrateOperation, { ...invocation.options, forward: `to ${consensus}` }, invocation);
  },
};
