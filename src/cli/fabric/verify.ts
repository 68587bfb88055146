import { InvalidArgumentError } from "commander";
import type { Operations } from "../../steps/fabric/specs.js";
import type { PeerReading, Verification } from "../../steps/fabric/verification.js";
import { UsageError } from "../cli-command.js";
import type { CliCommand } from "../command.js";
import { joinLines } from "../output/output.js";
import { table } from "../output/table.js";
import { readOperations } from "./operations.js";

const details = `
Queries two account balances on each of the stack's peers in the channel and compares the results. The chaincode must
be compatible with Fabric's example02. Each peer is queried through a server of its own organisation, with a client
identity of that organisation.

With --write, the command first submits a transfer between the two accounts through a peer of the first organisation.
It then waits until all peers return the new balances.

Examples:
  ./consortium verify --stack dev
  ./consortium verify --stack dev --write --amount 1 --json

Exit status:
  0  all peers returned the same values
  1  the peers returned different or unexpected values
  2  the peers could not be queried`;

/** Parsed command-line options. */
export interface VerifyOptions {
  readonly write?: true;
  readonly channel?: string;
  readonly chaincode?: string;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
  readonly deadline: number;
}

/** The result of a verification. */
export interface VerifyReport {
  readonly stack: string;
  readonly channel: string;
  readonly chaincode: string;
  readonly transfer?: { readonly from: string; readonly to: string; readonly amount: number };
  /** Values that all peers must show after a transfer. */
  readonly expected?: Readonly<Record<string, string>>;
  readonly readings: readonly PeerReading[];
  readonly agree: boolean;
}

export const verify: CliCommand<VerifyOptions> = {
  name: "verify",
  summary: "Verify that all Fabric peers return the same values",
  description: "Verify that all Fabric peers return the same values, optionally after a test transaction.",
  details,
  needs: "stack",
  auditName: "verify --write",
  configure: (command) =>
    command
      .option("--write", "submit a transfer first")
      .option("--channel <name>", "channel (default: the first)")
      .option("--chaincode <name>", "chaincode (default: the channel's first)")
      .option("--from <account>", "source account", "A")
      .option("--to <account>", "destination account", "B")
      .option("--amount <number>", "amount to transfer", parsePositiveInteger, 1)
      .option("--deadline <seconds>", "timeout per organisation", parsePositiveInteger, 300),
  dryRun: "with --write, show the transfer without submitting it",
  json: "print the report as JSON",
  async run({ place, options }) {
    const operations = await readOperations(place);
    const apply = async () => {
      const report = await runVerify(operations, options).catch(asUsageError);
      return { report, text: verificationText(report), status: report.agree ? 0 : 1 };
    };
    if (!options.write) return apply();
    const { from, to, amount } = options;
    const { channel, chaincode } = verificationOf(operations, options);
    const subject = { channel, chaincode: chaincode.name };
    const named = {
      ...(options.channel ? { channel } : {}),
      ...(options.chaincode ? { chaincode: chaincode.name } : {}),
    };
    return {
      report: { stack: operations.stack, ...subject, transfer: { from, to, amount }, readings: [] },
      text: `stack ${operations.stack}: transfer ${amount} from ${from} to ${to} in ${channel} / ${chaincode.name}\n`,
      change: { confirm: false, audit: { ...named, from, to, amount }, apply },
    };
  },
};

/** Turns errors into usage errors, so that one message is shown instead of a stack trace. */
function asUsageError(error: unknown): never {
  throw error instanceof Error ? new UsageError(error.message) : error;
}

function parsePositiveInteger(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError("Expected a positive integer.");
  return Number(text);
}

/** Reads the balances. With `write`, transfers and reads them again. @throws UsageError if there is no chaincode */
async function runVerify(operations: Operations, options: VerifyOptions): Promise<VerifyReport> {
  // Loaded on demand, so that other commands do not load Fabric's protobuf modules.
  const { readEverywhere, transfer } = await import("../../steps/fabric/verification.js");
  const verification = verificationOf(operations, options);
  const { from, to, amount } = options;
  const subject = {
    stack: operations.stack,
    channel: verification.channel,
    chaincode: verification.chaincode.name,
  };
  const before = await readEverywhere(verification);
  if (!options.write) return { ...subject, readings: before, agree: peersAgree(before) };
  const expected = afterTransfer(before[0]?.values ?? {}, options);
  await transfer(verification, amount);
  const readings = await readEverywhere(verification, expected);
  const agree = peersAgree(readings, expected);
  return { ...subject, transfer: { from, to, amount }, expected, readings, agree };
}

/** Builds the verification from the options. */
export function verificationOf(operations: Operations, options: VerifyOptions): Verification {
  const channel = selectNamed(operations.channels, "channel", options.channel, "; the stack has");
  const chaincode = selectNamed(
    channel.chaincodes,
    "chaincode",
    options.chaincode,
    ` in ${channel.name}; it has`,
  );
  return {
    operations,
    channel: channel.name,
    chaincode,
    accounts: [options.from, options.to],
    deadlineSeconds: options.deadline,
  };
}

/** Returns the item with this name, by default the first. @throws UsageError that lists the names after `intro` */
function selectNamed<Item extends { readonly name: string }>(
  items: readonly Item[],
  kind: string,
  name: string | undefined,
  intro: string,
): Item {
  const found = name ? items.find((one) => one.name === name) : items[0];
  if (found) return found;
  const names = items.map((one) => one.name).join(", ") || "none";
  throw new UsageError(`no ${kind}${name ? ` ${name}` : ""}${intro}: ${names}`);
}

/** Returns the expected values after a transfer. @throws UsageError when a balance is not a number */
export function afterTransfer(
  values: Readonly<Record<string, string>>,
  { from, to, amount }: Pick<VerifyOptions, "from" | "to" | "amount">,
): Record<string, string> {
  const number = (account: string) => {
    const value = values[account] ?? "";
    if (!/^-?\d+$/.test(value))
      throw new UsageError(`account ${account} holds ${JSON.stringify(value)}, not a number`);
    return BigInt(value);
  };
  return { [from]: String(number(from) - BigInt(amount)), [to]: String(number(to) + BigInt(amount)) };
}

/** Checks that all peers return the same values and, if given, the expected ones. */
export function peersAgree(
  readings: readonly PeerReading[],
  expected?: Readonly<Record<string, string>>,
): boolean {
  const desired = expected ?? readings[0]?.values;
  if (!desired) return false;
  return readings.every(({ values }) =>
    Object.entries(desired).every(([account, value]) => values[account] === value),
  );
}

/** Formats the report as text. */
export function verificationText(report: VerifyReport): string {
  const accounts = Object.keys(report.readings[0]?.values ?? {});
  const rows = [
    ["ORGANISATION", "PEER", "HEIGHT", ...accounts],
    ...report.readings.map(({ organization, peer, height, values }) => [
      ...[organization, peer, String(height)],
      ...accounts.map((account) => values[account] ?? ""),
    ]),
  ];
  const { transfer: sent, expected } = report;
  const desired = expected && Object.entries(expected).map(([account, value]) => `${account}=${value}`);
  const verdict = report.agree
    ? `all ${report.readings.length} peers agree`
    : `the peers do not agree${desired ? `, expected ${desired.join(" ")}` : ""}. On their servers, run: docker logs --tail 50 ${report.stack}-<peer>`;
  return joinLines(
    `${report.channel} / ${report.chaincode} of stack ${report.stack}`,
    sent !== undefined && `sent ${sent.amount} from ${sent.from} to ${sent.to}`,
    table(rows),
    verdict,
  );
}
