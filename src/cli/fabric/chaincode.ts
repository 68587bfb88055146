import { isUtf8 } from "node:buffer";
import type { Command } from "commander";
import type { RequestFailure } from "../../actions/fabric/organization-client.js";
import { UsageError } from "../../operations/errors.js";
import {
  asCaller,
  type CallerOptions,
  membersOf,
  onlyChannel,
  selectCaller,
  selectChaincodeCaller,
  selectChannels,
  selectNamed,
} from "../../operations/fabric/caller.js";
import { readOperations } from "../../operations/fabric/operations.js";
import type { Outcome } from "../../operations/outcome.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { joinLines, quotedText } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import { contentOf } from "../../protocols/fabric/definition.js";
import { byName } from "../../topology/plan/names.js";
import type { CliCommand, ParentCommand } from "../command.js";
import { callerOptions } from "./caller-options.js";
import { readTransient } from "./transient.js";

interface CallOptions extends CallerOptions {
  readonly transient?: string;
  readonly endorsers?: string;
}

const callHelp = `
The command connects through the organisation's server, so this machine needs no route to the peers. The private key
stays on this machine. Put -- before an argument that starts with a hyphen.

--transient names a file with a JSON object, or - for standard input. String values are passed without their quotes, and
other values as they are written, without whitespace. Transient data is never logged or stored on the ledger.`;

const list: CliCommand<CallerOptions> = {
  name: "list",
  summary: "List the chaincodes that are committed on the channels",
  details: `
Queries one peer of each channel. The list includes chaincodes that were committed outside the stack.

Examples:
  npx consortium chaincode list --stack prod
  npx consortium chaincode list --stack prod --channel trade --json

Exit status:
  0  success
  2  a channel could not be queried`,
  needs: "stack",
  configure: (command) => callerOptions("read").map((option) => command.addOption(option)),
  json: "print the result as JSON [{channel, name, version, sequence, policy, collections}]",
  async run({ stackRef, options }) {
    const operations = await readOperations(stackRef);
    const { queryAllCommitted } = await import("../../actions/fabric/chaincode/lifecycle.js");
    const found = selectChannels(operations, options).map((channel) =>
      asCaller(selectCaller(operations, channel, options), async (client, target) =>
        [...(await queryAllCommitted(client, target, channel.name))]
          .sort(([a], [b]) => byName(a, b))
          .map(([name, definition]) => {
            const { version, policy, collections } = contentOf(definition);
            return {
              channel: channel.name,
              name,
              version,
              sequence: definition.sequence,
              policy,
              collections,
            };
          }),
      ),
    );
    const report = (await Promise.all(found)).flat();
    const rows = report.map((one) => Object.values(one).map((value) => String(value) || "-"));
    const header = ["CHANNEL", "CHAINCODE", "VERSION", "SEQUENCE", "POLICY", "COLLECTIONS"];
    return {
      report,
      text: joinLines(rows.length > 0 ? table([header, ...rows]) : "No chaincode is committed"),
    };
  },
};

function configureCall(command: Command): void {
  command
    .argument("<chaincode>", "chaincode name")
    .argument("<function>", "function name")
    .argument("[args...]", "its arguments")
    .option("--transient <file>", "JSON file with transient data, or - for standard input");
  for (const option of callerOptions("call")) command.addOption(option);
}

/** Selects the caller and builds the call. A chaincode that the stack does not manage needs `--channel`. */
async function prepareCall(
  stackRef: StackRef,
  options: CallOptions,
  chaincode: string,
  name: string,
  args: readonly string[],
) {
  // Node.js has already replaced the bytes, so the ledger would get other text.
  const undecoded = [name, ...args].findIndex((one) => one.includes("\ufffd"));
  if (undecoded >= 0)
    throw new UsageError(
      `${undecoded === 0 ? "the function's name" : `argument ${undecoded}`} is not UTF-8 text. Use a terminal or a script in UTF-8`,
    );
  const transient = options.transient === undefined ? {} : await readTransient(options.transient);
  const operations = await readOperations(stackRef);
  const channels = selectChannels(operations, options);
  if (options.channel === undefined)
    selectNamed(
      channels.flatMap((one) => one.chaincodes),
      "chaincode",
      chaincode,
    );
  const channel = onlyChannel(
    channels.filter((one) => options.channel ?? one.chaincodes.some((own) => own.name === chaincode)),
  );
  const caller = selectChaincodeCaller(operations, channel, options);
  const subject = {
    channel: channel.name,
    chaincode,
    function: name,
    organization: caller.organization.name,
    user: caller.user,
  };
  return { caller, subject, call: { channel: channel.name, chaincode, function: name, args, transient } };
}

/** Returns a result as text, or in base64 if it is binary. */
function resultOf(bytes: Buffer) {
  const report = isUtf8(bytes) ? { result: bytes.toString() } : { resultBase64: bytes.toString("base64") };
  return { report, text: bytes.length === 0 ? "" : `${report.result ?? report.resultBase64}\n` };
}

/**
 * Exit status 1 means that a repeated call would be rejected too, and that nothing was written.
 * @param heading precedes the reason in the message
 */
function failed(subject: object, { failure, reason }: RequestFailure, heading = ""): Outcome {
  const status = ["unreachable", "unknown-outcome", "chaincode-unreachable"].includes(failure) ? 2 : 1;
  return {
    report: { ...subject, error: reason },
    notice: `consortium: ${quotedText(heading + reason)}\n`,
    status,
  };
}

const query: CliCommand<CallOptions> = {
  name: "query",
  summary: "Call a chaincode without submitting a transaction",
  details: `
Evaluates a function on one peer and prints its result. A binary result is printed in base64. Control characters are
escaped; --json gives the exact value.
${callHelp}

Examples:
  npx consortium chaincode query basic ReadAsset asset1 --stack prod --org Org1
  npx consortium chaincode query basic GetAllAssets --stack prod --org Org2 --user auditor

Exit status:
  0  success
  1  the chaincode or the peer rejected the call
  2  no peer or chaincode responded`,
  needs: "stack",
  configure: configureCall,
  json: "print the result as JSON {channel, chaincode, function, organization, user, peer, result}",
  async run({ stackRef, options }, chaincode: string, name: string, args: readonly string[]) {
    const { caller, subject, call } = await prepareCall(stackRef, options, chaincode, name, args);
    return asCaller(caller, async (client, target) => {
      const response = await client.query(target, { ...call, needsCaller: true });
      // Unlike a gateway, a peer passes on a chaincode's error without saying whose it is.
      if ("failure" in response)
        return failed(subject, response, `${name} of ${chaincode} failed on ${target.node.name}: `);
      const { report, text: printed } = resultOf(response.payload);
      return { report: { ...subject, peer: target.node.name, ...report }, text: printed };
    });
  },
};

const invoke: CliCommand<CallOptions> = {
  name: "invoke",
  summary: "Submit a transaction and wait until it is committed",
  details: `
Submits a transaction through a peer's gateway, which selects the endorsing peers as it does for an application. Prints
the function's result on standard output, and the transaction's ID on standard error. The audit log records the
function, but not its arguments.
${callHelp}

Examples:
  npx consortium chaincode invoke basic TransferAsset asset1 Alice --stack prod --org Org1
  npx consortium chaincode invoke private CreateAsset --stack prod --org Org1 --transient asset.json

Exit status:
  0  the transaction is committed and valid
  1  the call was rejected, or the transaction is invalid; the state is unchanged
  2  no peer or chaincode responded, or the outcome is unknown`,
  needs: "stack",
  configure(command) {
    configureCall(command);
    command.option("--endorsers <organizations>", "comma-separated organisations that must endorse");
  },
  dryRun: "show the call without submitting it",
  json: "print the result as JSON {channel, chaincode, function, organization, user, transactionId, block, status, result}",
  async run({ stackRef, options }, chaincode: string, name: string, args: readonly string[]) {
    const { caller, subject, call } = await prepareCall(stackRef, options, chaincode, name, args);
    const members = membersOf(caller.operations, caller.channel);
    const endorsing = (options.endorsers?.split(",") ?? []).map(
      (one) => selectNamed(members, "organisation", one).mspId,
    );
    const apply = () =>
      asCaller(caller, async (client, target): Promise<Outcome> => {
        const submitted = await client.submit(target, call, endorsing);
        if ("failure" in submitted) return failed(subject, submitted);
        const { result, ...transaction } = submitted;
        const notice = `transaction ${submitted.transactionId} is in block ${submitted.block}: ${submitted.status}\n`;
        if (submitted.status !== "VALID")
          return { report: { ...subject, ...transaction }, notice, status: 1 };
        const { report, text: printed } = resultOf(result);
        return { report: { ...subject, ...transaction, ...report }, text: printed, notice };
      });
    const planned = `stack ${stackRef.stack}: submit ${name} to ${chaincode} on ${subject.channel}, as ${subject.user} of ${subject.organization}\n`;
    return { report: subject, text: planned, change: { confirm: false, audit: subject, apply } };
  },
};

export const chaincode: ParentCommand = {
  name: "chaincode",
  summary: "List, query and invoke chaincodes",
  details: `
To deploy or upgrade a chaincode, edit the stack file and run pulumi up (docs/guides/chaincode.md).

Examples:
  npx consortium chaincode list --stack prod
  npx consortium chaincode invoke basic CreateAsset asset7 red 5 Alice 300 --stack prod --org Org1
  npx consortium chaincode query basic ReadAsset asset7 --stack prod --org Org1

Exit status:
  0  success
  1  the call was rejected
  2  the command could not run`,
  subcommands: [list, query, invoke],
};
