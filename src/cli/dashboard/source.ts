import { setTimeout as sleep } from "node:timers/promises";
import { UsageError } from "../../operations/errors.js";
import { collectStatus } from "../../operations/inspect/collect-status.js";
import { LedgerCount } from "../../operations/inspect/ledger-totals.js";
import { readWindow } from "../../operations/inspect/ledger-window.js";
import { openStack } from "../../operations/stack/open.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { withSharedState } from "../../operations/stack/state.js";
import {
  abridged,
  type BlockSource,
  type DescribedBlock,
  transactionFields,
} from "../../protocols/ledger.js";
import { messageOf } from "../../runtime/ssh/errors.js";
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

interface Counter {
  readonly count: LedgerCount;
  running?: Promise<void> | undefined;
  problem?: string | undefined;
}

/** How long a count reads from one node, before it looks for the latest block again. */
const roundMs = 20_000;

/** Returns the data of `status`, `block` and `tx` for a stack. @param closed ends the counts in the background */
export function stackSource(
  stack: StackRef,
  closed: AbortSignal = new AbortController().signal,
): DashboardSource {
  // The dashboard outlives updates.
  stack.cache?.end();
  // Reading the state starts Pulumi, and it changes only in an update.
  const load = cached(60_000, async () => {
    const stackRef = withSharedState(stack);
    const plan = await openStack(stackRef).deployed();
    const ledgers = ledgerReaders.flatMap((reader) =>
      reader
        .ledgersOf(plan)
        .map(({ name, options }) => ({ id: `${reader.key}/${name}`, reader, options: options as never })),
    );
    return { stackRef, plan, ledgers };
  });
  /** The last window of each ledger, and the last block that was opened. */
  const listed = new Map<string, readonly DescribedBlock[]>();
  let opened: readonly [string, readonly DescribedBlock[]] = ["", []];
  const counters = new Map<string, Counter>();
  const counterOf = (id: string) => counters.getOrInsertComputed(id, () => ({ count: new LedgerCount() }));
  const open = async (id: string | undefined) => {
    const { stackRef, ledgers } = await load();
    const found = ledgers.find((one) => one.id === id);
    if (!found) throw new UsageError(`the stack has no ledger ${id}`);
    const withBlocks = <T>(work: (source: BlockSource) => Promise<T>) =>
      found.reader.withBlocks(stackRef, found.options, work);
    return { stackRef, withBlocks, ...found };
  };
  const countAll = async (id: string, counter: Counter) => {
    try {
      for (let isDone = false; !isDone && !closed.aborted;) {
        const signal = AbortSignal.any([closed, AbortSignal.timeout(roundMs)]);
        isDone = await (await open(id)).withBlocks((source) => counter.count.advance(source, signal));
        counter.problem = undefined;
      }
    } catch (error) {
      counter.problem = messageOf(error);
    }
    counter.running = undefined;
  };
  // Nodes find a transaction only by its whole ID.
  const findListed = (start: string) => {
    for (const [ledger, blocks] of [opened, ...listed])
      for (const { number, transactions } of blocks.toReversed()) {
        const found = transactions.find(({ id }) => id.startsWith(start));
        if (found) return { ledger, block: number, index: found.index };
      }
    throw new UsageError("no transaction in the last lists starts with that. Enter all 64 digits of its ID");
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
    async window({ ledger, last, only }) {
      const { id, withBlocks } = await open(ledger);
      const { count } = counterOf(id);
      let start = last === undefined ? last : parseNumber(last);
      // The count may have advanced since the link to this page was shown.
      if (only === "invalid" && start !== undefined) start = count.invalidBefore(start + 1) ?? start;
      const request = { last: start, known: listed.get(id) ?? [] };
      const window = await withBlocks((source) => readWindow(request, source));
      listed.set(id, window.blocks);
      return { ...window, olderInvalid: count.invalidBefore(window.blocks.at(-1)?.number ?? 0) };
    },
    async totals({ ledger }) {
      const { id, reader } = await open(ledger);
      const counter = counterOf(id);
      counter.running ??= countAll(id, counter);
      // A count that only has to add the latest blocks ends at once.
      await Promise.race([counter.running, sleep(1000, undefined, { ref: false })]);
      return { ...counter.count.totals, sender: reader.senders, problem: counter.problem };
    },
    async configuration({ ledger }) {
      const { stackRef, reader, options } = await open(ledger);
      return abridged(await reader.configuration(stackRef, options));
    },
    async block({ ledger, number, from }) {
      const { id, withBlocks } = await open(ledger);
      const selection = { depth: "summary", from: parseNumber(from), count: pageSize } as const;
      const wanted = parseNumber(number);
      return withBlocks(async ({ latest, read }) => {
        const block = await read(wanted, selection);
        if (block) opened = [id, [block]];
        return block && { ...block, latest };
      });
    },
    async tx({ ledger, number, index }) {
      const { stackRef, reader, options } = await open(ledger);
      const selection = { depth: "details", from: parseNumber(index), count: 1 } as const;
      const found = (await reader.block(stackRef, parseNumber(number), selection, options))?.transactions[0];
      return found && abridged(transactionFields(found));
    },
    async search({ id: written = "" }) {
      const id = /^(?:0x)?([0-9a-f]{8,64})…?$/.exec(written.toLowerCase())?.[1];
      if (id === undefined) throw new UsageError("a transaction ID has 64 hexadecimal digits");
      if (id.length < 64) return findListed(id);
      const { stackRef, ledgers } = await load();
      const errors: unknown[] = [];
      for (const { id: ledger, reader, options } of ledgers) {
        const block = await reader
          .blockOf(stackRef, id, options)
          .catch((error: unknown) => void errors.push(error));
        const found = block?.transactions.find((one) => one.id === id);
        if (block && found) return { ledger, block: block.number, index: found.index };
      }
      // It may be in a ledger that could not be read.
      if (errors.length > 0) throw errors[0];
      return undefined;
    },
  };
}
