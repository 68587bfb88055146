import { UsageError } from "../../operations/errors.js";
import type { Outcome } from "../../operations/outcome.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { CliCommand } from "../command.js";
import {
  addExtensionOptions,
  type CommonVerifyOptions,
  extendedHelp,
  extensionsFor,
  type PreparedVerification,
  rejectForeignOptions,
  type Verdict,
} from "../command-extension.js";
import { verifiers } from "../networks.js";
import { parsePositiveInteger } from "../output/positive-integer.js";

const introduction = `
Compares the ledgers of the stack's nodes. With --write, the command first submits a test transaction, then waits until
all nodes have it. If the stack has several networks, it verifies each of them.`;

const exits = `
  0  all nodes agree
  1  the nodes returned different or unexpected values
  2  the nodes could not be queried, or the transaction failed`;

export const verify: CliCommand<CommonVerifyOptions> = {
  name: "verify",
  summary: "Verify that all nodes agree on the ledger",
  description: "Verify that all nodes agree on the ledger, optionally after a test transaction.",
  details: extendedHelp(introduction, verifiers, exits),
  needs: "stack",
  auditName: "ledger verify --write",
  configure(command) {
    command
      .option("--write", "submit a test transaction first")
      .option("--deadline <seconds>", "how long to wait for a node", parsePositiveInteger, 300);
    addExtensionOptions(command, verifiers);
  },
  dryRun: "with --write, show the transaction without submitting it",
  json: "print the report as JSON",
  async run({ stackRef, options, show }) {
    const selected = await extensionsFor(stackRef, verifiers);
    rejectForeignOptions(options, verifiers, selected);
    const prepared = await Promise.all(selected.map((one) => one.prepare(stackRef, options as never)));
    const apply = () => verifyAll(prepared, show);
    if (!options.write) return apply();
    const transactions = prepared.flatMap(({ transaction }) => transaction ?? []);
    const audit = Object.assign({}, ...transactions.map((one) => one.audit));
    return { ...merged(transactions), change: { confirm: false, audit, apply } };
  },
};

/**
 * Verifies all networks. `agree` in the report is true if the nodes of every network agree.
 * @param show receives the results of the other networks if one has no result
 * @throws UsageError if a network has no result
 */
export async function verifyAll(
  prepared: readonly PreparedVerification[],
  show: (text: string) => void,
): Promise<Outcome> {
  const results = await Promise.allSettled(prepared.map((one) => one.run()));
  const verdicts = results.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
  const errors = results.flatMap((one) => (one.status === "rejected" ? [messageOf(one.reason)] : []));
  const { report, text } = merged(verdicts);
  if (errors.length > 0) {
    show(text);
    throw new UsageError(errors.join("\n"));
  }
  // A difference between nodes takes precedence over a node that does not respond.
  const status = [1, 2].find((code) => verdicts.some((one) => one.status === code)) ?? 0;
  return { report: { ...report, agree: status === 0 }, text, status };
}

function merged(parts: readonly Omit<Verdict, "status">[]): Omit<Verdict, "status"> {
  return {
    report: Object.assign({}, ...parts.map(({ report }) => report)),
    text: parts.map(({ text }) => text).join("\n"),
  };
}
