import { type Command, InvalidArgumentError, Option } from "commander";
import { UsageError } from "../../operations/errors.js";
import type { Outcome } from "../../operations/outcome.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { joinLines } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import {
  abridged,
  type DescribedBlock,
  type Details,
  filledEntries,
  isRecord,
  labelOf,
  transactionFields,
} from "../../protocols/ledger.js";
import type { CliCommand } from "../command.js";
import {
  addExtensionOptions,
  extendedHelp,
  extensionsFor,
  rejectForeignOptions,
} from "../command-extension.js";
import { ledgerReaders } from "../networks.js";

interface LedgerOptions {
  readonly network?: string;
}

const exits = (subject: string) => `
  0  success
  1  the ledger has no such ${subject}
  2  no node could be queried`;

function addOptions(command: Command): void {
  const types = ledgerReaders.map(({ key }) => key);
  command.addOption(new Option("--network <type>", "the network, if the stack has several").choices(types));
  addExtensionOptions(command, ledgerReaders);
}

async function readersOf(stackRef: StackRef, options: LedgerOptions) {
  const allowed = ledgerReaders.filter(({ key }) => (options.network ?? key) === key);
  const selected = await extensionsFor(stackRef, allowed);
  rejectForeignOptions(options, ledgerReaders, selected);
  return selected;
}

const missing = (message: string): Outcome => ({ notice: `consortium: ${message}\n`, status: 1 });

export const block: CliCommand<LedgerOptions> = {
  name: "block",
  summary: "Show a block and list its transactions",
  details: extendedHelp(
    "\nWith --json, the output includes the details of each transaction.",
    ledgerReaders,
    exits("block"),
    ["ledger block --stack prod", "ledger block 12 --stack prod --json"],
  ),
  needs: "stack",
  configure(command) {
    command.argument("[number]", "block number (default: the latest block)", (text) => {
      if (!/^\d{1,15}$/.test(text))
        throw new InvalidArgumentError("expected a block number, such as 0 or 12");
      return Number(text);
    });
    addOptions(command);
  },
  json: "print the block as JSON {ledger, number, hash, previousHash, transactions: [{index, id, status, isValid, time, sender, summary, details}]}",
  async run({ stackRef, options }, number: number | undefined) {
    const [reader, ...others] = await readersOf(stackRef, options);
    if (others.length > 0)
      throw new UsageError(
        `select a network with --network: ${[reader, ...others].map(({ key }) => key).join(", ")}`,
      );
    const found = await reader.block(stackRef, number, { depth: "details" }, options as never);
    return found
      ? { report: found, text: blockText(found) }
      : missing(`there is no block ${number}; omit the number to see the latest`);
  },
};

function blockText({
  ledger,
  number,
  hash,
  previousHash,
  time,
  lastConfig,
  transactions,
}: DescribedBlock): string {
  const rows = transactions.map(({ id, status, sender, summary }) => [
    id || "-",
    status,
    sender || "-",
    summary,
  ]);
  return joinLines(
    `block ${number} of ${ledger}`,
    table([["hash", hash], ["previous", previousHash || "-"], ...(time ? [["time", time]] : [])]),
    "",
    rows.length > 0 ? table([["TRANSACTION", "STATUS", "SENDER", "SUMMARY"], ...rows]) : "no transactions",
    lastConfig === number && [
      "",
      ...fieldLines(abridged({ time: transactions[0]?.time, ...transactions[0]?.details })),
    ],
  );
}

export const tx: CliCommand<LedgerOptions> = {
  name: "tx",
  summary: "Show a transaction",
  details: extendedHelp(
    "\nShows a transaction's block, status, sender, input and effects. Long values are complete only with --json.",
    ledgerReaders,
    exits("transaction"),
    ["ledger tx ID --stack prod", "ledger tx ID --stack prod --json"],
  ),
  needs: "stack",
  configure(command) {
    command.argument("<id>", "transaction ID or hash", (text) => {
      if (!/^(0x)?[0-9a-f]{64}$/i.test(text))
        throw new InvalidArgumentError("expected 64 hexadecimal digits");
      return text.toLowerCase().replace("0x", "");
    });
    addOptions(command);
  },
  json: "print the transaction as JSON {ledger, block, index, id, status, isValid, time, sender, summary, details}",
  async run({ stackRef, options }, id: string) {
    for (const reader of await readersOf(stackRef, options)) {
      const found = await reader.blockOf(stackRef, id, options as never);
      const transaction = found?.transactions.find((one) => one.id === id);
      if (!found || !transaction) continue;
      const fields = { ledger: found.ledger, block: found.number, ...transactionFields(transaction) };
      return {
        report: { ledger: found.ledger, block: found.number, ...transaction },
        text: joinLines(fieldLines(abridged(fields))),
      };
    }
    return missing(`transaction ${id} is not in the ledger`);
  },
};

/** Returns each field's name beside the lines of its value. */
function fieldLines(fields: Details): string[] {
  return table(
    filledEntries(fields).flatMap(([name, value]) =>
      valueLines(value).map((line, index) => [index === 0 ? labelOf(name) : "", line]),
    ),
  );
}

function valueLines(value: unknown): string[] {
  if (isRecord(value)) return fieldLines(value);
  const items = [value].flat();
  if (!items.every(isRecord)) return items.map(String);
  const head = Object.keys(items[0] ?? {}).map((name) => labelOf(name).toUpperCase());
  return table([head, ...items.map((item) => Object.values(item).map((cell) => String(cell ?? "(none)")))]);
}
