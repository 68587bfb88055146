import { UsageError } from "../../operations/errors.js";
import { collectStatus } from "../../operations/inspect/collect-status.js";
import { loadDeployedPlan, type StackRef, withSharedState } from "../../operations/stack/stack-ref.js";
import { abridged, type DescribedBlock, transactionFields } from "../../protocols/ledger.js";
import { ledgerReaders } from "../networks.js";
import { pageSize } from "./api.js";
import type { DashboardSource } from "./server.js";

/** Reuses a result until it is `ms` old, so that several pages cause one query. A failure is not reused. */
function cached<T>(ms: number, read: () => Promise<T>): () => Promise<T> {
  let last: Promise<T> | undefined;
  const forget = () => {
    last = undefined;
  };
  return () => {
    if (last) return last;
    last = read();
    last.then(() => setTimeout(forget, ms).unref(), forget);
    return last;
  };
}

function parseNumber(text: string | undefined): number {
  if (!/^\d{1,15}$/.test(text ?? "")) throw new UsageError("expected a number, such as 0 or 12");
  return Number(text);
}

/** Returns the data of `status`, `block` and `tx` for a stack. */
export function stackSource(stack: StackRef): DashboardSource {
  // Reading the state starts Pulumi, and it changes only in an update.
  const load = cached(60_000, async () => {
    const stackRef = withSharedState(stack);
    const plan = await loadDeployedPlan(stackRef);
    const ledgers = ledgerReaders.flatMap((reader) =>
      reader
        .ledgersOf(plan)
        .map(({ name, options }) => ({ id: `${reader.key}/${name}`, reader, options: options as never })),
    );
    return { stackRef, plan, ledgers };
  });
  const lastWindows = new Map<string, readonly DescribedBlock[]>();
  const open = async (id: string | undefined) => {
    const { stackRef, ledgers } = await load();
    const found = ledgers.find((one) => one.id === id);
    if (!found) throw new UsageError(`the stack has no ledger ${id}`);
    return { stackRef, ...found };
  };
  return {
    async network() {
      const { plan, ledgers } = await load();
      const owners = plan.services.flatMap(({ name, owner }) => (owner === undefined ? [] : [[name, owner]]));
      return { stack: stack.stack, owners: Object.fromEntries(owners), ledgers: ledgers.map(({ id }) => id) };
    },
    status: cached(3000, async () => {
      const { stackRef, plan } = await load();
      return { ...(await collectStatus(stackRef, plan, plan.services)), checkedAt: new Date().toISOString() };
    }),
    async window({ ledger, last }) {
      const { stackRef, id, reader, options } = await open(ledger);
      const request = {
        last: last === undefined ? last : parseNumber(last),
        known: lastWindows.get(id) ?? [],
      };
      const window = await reader.window(stackRef, request, options);
      lastWindows.set(id, window.blocks);
      return { ...window, senders: reader.senders };
    },
    async configuration({ ledger }) {
      const { stackRef, reader, options } = await open(ledger);
      return abridged(await reader.configuration(stackRef, options));
    },
    async block({ ledger, number, from }) {
      const { stackRef, reader, options } = await open(ledger);
      const selection = { depth: "summary", from: parseNumber(from), count: pageSize } as const;
      return reader.block(stackRef, parseNumber(number), selection, options);
    },
    async tx({ ledger, number, index }) {
      const { stackRef, reader, options } = await open(ledger);
      const selection = { depth: "details", from: parseNumber(index), count: 1 } as const;
      const found = (await reader.block(stackRef, parseNumber(number), selection, options))?.transactions[0];
      return found && abridged(transactionFields(found));
    },
    async search({ id: written = "" }) {
      const id = /^(?:0x)?([0-9a-f]{64})$/.exec(written.toLowerCase())?.[1];
      if (id === undefined) throw new UsageError("a transaction ID has 64 hexadecimal digits");
      const { stackRef, ledgers } = await load();
      const errors: unknown[] = [];
      for (const { id: ledger, reader, options } of ledgers) {
        const block = await reader
          .blockOf(stackRef, id, options)
          .catch((error: unknown) => void errors.push(error));
        const found = block?.transactions.find((one) => one.id === id);
        if (block && found)
          return { ledger, block: block.number, fields: abridged(transactionFields(found)) };
      }
      // It may be in a ledger that could not be read.
      if (errors.length > 0) throw errors[0];
      return undefined;
    },
  };
}
