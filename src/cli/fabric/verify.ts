import { Option } from "commander";
import type { Operations } from "../../steps/fabric/specs.js";
import type { PeerReading, Verification } from "../../steps/fabric/verification.js";
import { UsageError } from "../cli-command.js";
import type { CommonVerifyOptions, Verifier } from "../command-extension.js";
import { joinLines } from "../output/output.js";
import { parsePositiveInteger } from "../output/positive-integer.js";
import { table } from "../output/table.js";
import { readOperations } from "./operations.js";

const help = `
Queries two account balances on each of the stack's peers in the channel and compares the results. The chaincode must
be compatible with Fabric's example02. Each peer is queried through a server of its own organisation, with a client
identity of that organisation. --deadline applies to each organisation.

The transaction of --write is a transfer between the two accounts, through a peer of the first organisation.`;

/** Parsed command-line options with their defaults. */
export interface VerifyOptions extends CommonVerifyOptions {
  readonly channel?: string;
  readonly chaincode?: string;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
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

/** `verify` for a Fabric network. */
export const fabricVerifier: Verifier<Partial<VerifyOptions>> = {
  key: "fabric",
  title: "Fabric",
  help,
  examples: ["verify --stack dev", "verify --stack dev --write --amount 1 --json"],
  options: [
    new Option("--channel <name>", "channel (default: the first)"),
    new Option("--chaincode <name>", "chaincode (default: the channel's first)"),
    new Option("--from <account>", "source account (default: A)"),
    new Option("--to <account>", "destination account (default: B)"),
    new Option("--amount <number>", "amount to transfer (default: 1)").argParser(parsePositiveInteger),
  ],
  async prepare(place, given) {
    const options = { from: "A", to: "B", amount: 1, ...given };
    const operations = await readOperations(place);
    const run = async () => {
      const report = await runVerify(operations, options);
      return { report, text: verificationText(report), status: report.agree ? 0 : 1 };
    };
    if (!options.write) return { run };
    const { stack } = operations;
    const { from, to, amount } = options;
    const { channel, chaincode } = verificationOf(operations, options);
    const named = {
      ...(options.channel ? { channel } : {}),
      ...(options.chaincode ? { chaincode: chaincode.name } : {}),
    };
    const transaction = {
      report: { stack, channel, chaincode: chaincode.name, transfer: { from, to, amount }, readings: [] },
      text: `stack ${stack}: transfer ${amount} from ${from} to ${to} in ${channel} / ${chaincode.name}\n`,
      audit: { ...named, from, to, amount },
    };
    return { transaction, run };
  },
};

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
