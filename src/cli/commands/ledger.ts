import { type Command, InvalidArgumentError, Option } from "commander";
import { UsageError } from "../../operations/errors.js";
import type { Outcome } from "../../operations/outcome.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { joinLines } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import type { DescribedBlock } from "../../topology/model/ledger.js";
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
  json: "print the block as JSON {ledger, number, hash, previousHash, transactions: [{id, status, summary, details}]}",
  async run({ stackRef, options }, number: number | undefined) {
    const [reader, ...others] = await readersOf(stackRef, options);
    if (others.length > 0)
      throw new UsageError(
        `select a network with --network: ${[reader, ...others].map(({ key }) => key).join(", ")}`,
      );
    const found = await reader.block(stackRef, number, options as never);
    return found
      ? { report: found, text: blockText(found) }
      : missing(`there is no block ${number}; omit the number to see the latest`);
  },
};

function blockText({ ledger, number, hash, previousHash, time, transactions }: DescribedBlock): string {
  const rows = transactions.map(({ id, status, summary }) => [id || "-", status, summary]);
  return joinLines(
    `block ${number} of ${ledger}`,
    table([["hash", hash], ["previous", previousHash || "-"], ...(time ? [["time", time]] : [])]),
    "",
    rows.length > 0 ? table([["TRANSACTION", "STATUS", "SUMMARY"], ...rows]) : "no transactions",
  );
}

export const tx: CliCommand<LedgerOptions> = {
  name: "tx",
  summary: "Show a transaction",
  details: extendedHelp(
    "\nShows a transaction's block, status, sender, input and effects.",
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
  json: "print the transaction as JSON {ledger, block, id, status, summary, details}",
  async run({ stackRef, options }, id: string) {
    for (const reader of await readersOf(stackRef, options)) {
      const found = await reader.blockOf(stackRef, id, options as never);
      const transaction = found?.transactions.find((one) => one.id === id);
      if (!found || !transaction) continue;
      const fields = {
        id,
        ledger: found.ledger,
        block: found.number,
        status: transaction.status,
        ...transaction.details,
      };
      return {
        report: { ledger: found.ledger, block: found.number, ...transaction },
        text: joinLines(table(fieldRows(fields))),
      };
    }
    return missing(`transaction ${id} is not in the ledger`);
  },
};

/** Returns one row for each value, and for each item of a list. */
function fieldRows(fields: Readonly<Record<string, unknown>>): string[][] {
  return Object.entries(fields).flatMap(([name, value]) =>
    (value === undefined || value === "" ? [] : [value].flat()).map((item, index) => [
      index === 0 ? name : "",
      typeof item === "string" ? item : JSON.stringify(item),
    ]),
  );
}
