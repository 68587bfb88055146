import type { RecoveryArgs } from "../../operations/fabric/recovery/run.js";
import { planOperation } from "../../operations/runner.js";
import type { CliCommand } from "../command.js";
import { partnerHeightOption } from "../partner-heights.js";

const details = `
Use this command when a majority of the Raft orderers have lost their data. It does the following:

  1. Compares the surviving orderer's ledger with the ledgers of all other orderers and peers. The command fails if
     another node has blocks that the surviving orderer lacks.
  2. Stops all orderers.
  3. Copies the surviving orderer's volume to the other orderers.
  4. Starts the orderers with their deployed keys. An unfinished rotation continues with the next pulumi up.

If you replaced a failed server, never start the old server again. It has the same orderer keys as its replacement.

If the command is interrupted, run it again. If Pulumi was killed, run npx consortium recover update first.
See docs/recovery/lost-quorum.md.

Examples:
  npx consortium recover quorum --from orderer0.example.com --stack prod --dry-run
  npx consortium recover quorum --from orderer0.example.com --stack prod

Exit status:
  0  the quorum was recovered
  1  a precondition or a phase failed
  2  invalid usage, or a query failed`;

export const recoverQuorum: CliCommand<RecoveryArgs> = {
  name: "quorum",
  summary: "Rebuild a lost Raft quorum from a surviving orderer",
  description: "Rebuild a lost Raft quorum from a surviving orderer, without forking the chain.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .requiredOption("--from <orderer>", "the surviving orderer to copy the data from")
      .option("--abandon", "give up an unfinished recovery, so that pulumi up can run again")
      .addOption(partnerHeightOption()),
  dryRun: "compare the ledgers and show the steps without changing anything",
  json: "print the result as JSON; progress goes to stderr",
  accepts: ["unread-ledger", "pending-changes", "revoked-keys"],
  async run(invocation) {
    // Loaded on demand, so that other commands do not load Fabric's protobuf modules.
    const { recoverQuorumOperation } = await import("../../operations/fabric/recovery/run.js");
    return planOperation(recoverQuorumOperation, invocation.options, invocation);
  },
};
