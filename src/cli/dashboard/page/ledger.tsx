/** The pages of the block browser. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { clipped, type DescribedBlock } from "../../../protocols/ledger.js";
import { type Api, pageSize } from "../api.js";
import { Shares, Timeline, timeText } from "./charts.js";
import { Empty, Loaded, link, Table, useApi } from "./data.js";
import { BlockLink, DetailSections, titleOf, visible } from "./details.js";
import { Mark, Section } from "./overview.js";

/** Returns a ledger's name without its network type. */
export const nameOf = (ledger: string) => ledger.slice(ledger.indexOf("/") + 1);

const Hash = ({ value }: { value: string }) => (
  <code title={visible(value)}>{visible(clipped(value, 16))}</code>
);

const Time = ({ value }: { value: string | undefined }) => <span class="nowrap">{timeText(value)}</span>;

function Tabs({ ledger, page }: { ledger: string; page: string }) {
  return (
    <div class="toolbar">
      <h1>{nameOf(ledger)}</h1>
      <nav aria-label="Ledger">
        {["transactions", "blocks", "configuration"].map((one) => (
          <a key={one} href={link(one, ledger)} aria-current={one === page && "page"}>
            {titleOf(one)}
          </a>
        ))}
      </nav>
    </div>
  );
}

function Pager({ from, total, onMove }: { from: number; total: number; onMove: (from: number) => void }) {
  return (
    total > pageSize && (
      <nav class="pages" aria-label="Rows">
        <button type="button" disabled={from === 0} onClick={() => onMove(Math.max(0, from - pageSize))}>
          Previous
        </button>
        <button type="button" disabled={from + pageSize >= total} onClick={() => onMove(from + pageSize)}>
          Next
        </button>
        <small>
          {from + 1} to {Math.min(total, from + pageSize)} of {total}
        </small>
      </nav>
    )
  );
}

function Paged<T>({ items, children }: { items: readonly T[]; children: (page: T[]) => ComponentChildren }) {
  const [chosen, setChosen] = useState(0);
  // A refresh may shorten the list.
  const from = chosen < items.length ? chosen : 0;
  return (
    <>
      {children(items.slice(from, from + pageSize))}
      <Pager from={from} total={items.length} onMove={setChosen} />
    </>
  );
}

interface WindowProps {
  ledger: string;
  /** The newest block. Default: the latest, and the page is then refreshed. */
  last: string | undefined;
}

/** Loads a window of blocks, and states what it covers. */
function WindowPage({
  ledger,
  last,
  page,
  children,
}: WindowProps & { page: string; children: (window: ReturnType<Api["window"]>) => ComponentChildren }) {
  const query = useApi("window", last ? { ledger, last } : { ledger }, last ? undefined : 10_000);
  return (
    <>
      <Tabs ledger={ledger} page={page} />
      <Loaded query={query} loading="Reading blocks…">
        {(window) => {
          const { blocks, latest, node, problem } = window;
          const oldest = blocks.at(-1)?.number ?? 0;
          return (
            <>
              <div class="toolbar">
                <p>
                  This page covers{" "}
                  <strong>
                    blocks {oldest} to {blocks[0]?.number}
                  </strong>{" "}
                  of the {latest + 1} on {node}.
                </p>
                <nav aria-label="Window">
                  {last && <a href={link(page, ledger)}>← Latest blocks</a>}
                  {oldest > 0 && <a href={link(page, ledger, oldest - 1)}>Older blocks →</a>}
                </nav>
              </div>
              {problem && <p class="notice warn">{visible(problem)}</p>}
              {blocks
                .filter((one) => one.transactions.length < one.transactionCount)
                .map(({ number, transactions, transactionCount }) => (
                  <p class="notice warn" key={number}>
                    <span>
                      Only the first {transactions.length} of the {transactionCount} transactions in block{" "}
                      <BlockLink ledger={ledger} number={number} /> are included.
                    </span>
                  </p>
                ))}
              {children(window)}
            </>
          );
        }}
      </Loaded>
    </>
  );
}

const transactionsIn = ({ number, transactions }: DescribedBlock) =>
  transactions.map((one) => ({ ...one, block: number }));

function TransactionTable({
  ledger,
  transactions,
}: {
  ledger: string;
  transactions: ReturnType<typeof transactionsIn>;
}) {
  if (transactions.length === 0) return <Empty>None.</Empty>;
  const rows = transactions.map(({ block, index, id, time, sender, status, isValid, summary }) => [
    <a key="id" href={link("tx", ledger, block, index)}>
      <Hash value={id || "(no ID)"} />
    </a>,
    <BlockLink key="block" ledger={ledger} number={block} />,
    index,
    <Time key="time" value={time} />,
    <Hash key="sender" value={sender || "-"} />,
    <span key="status" class="nowrap">
      <Mark level={isValid ? "good" : "bad"} /> {status}
    </span>,
    visible(summary),
  ]);
  return (
    <Table
      head={["Transaction", "Block", "Index", "Time (UTC)", "Sender", "Status", "Summary"]}
      rows={rows}
    />
  );
}

export function Transactions(props: WindowProps) {
  const [isFiltered, setFiltered] = useState(false);
  return (
    <WindowPage {...props} page="transactions">
      {({ blocks, senders }) => {
        const all = blocks.flatMap((block) => transactionsIn(block).reverse());
        const invalid = all.filter(({ isValid }) => !isValid);
        return (
          <>
            {all.length > 0 && (
              <div class="charts">
                <Timeline title="Transactions over time" blocks={blocks} events={all} />
                <Shares title={`By ${senders}`} transactions={all} />
              </div>
            )}
            <section>
              <div class="toolbar">
                <h2>Transactions ({all.length})</h2>
                <label>
                  <input type="checkbox" checked={isFiltered} onChange={() => setFiltered(!isFiltered)} />{" "}
                  Invalid only ({invalid.length})
                </label>
              </div>
              <Paged key={isFiltered} items={isFiltered ? invalid : all}>
                {(page) => <TransactionTable ledger={props.ledger} transactions={page} />}
              </Paged>
            </section>
          </>
        );
      }}
    </WindowPage>
  );
}

export function Blocks(props: WindowProps) {
  const timeOf = ({ time, transactions }: DescribedBlock) => time ?? transactions[0]?.time;
  const row = (block: DescribedBlock) => [
    <>
      <BlockLink ledger={props.ledger} number={block.number} />{" "}
      {block.lastConfig === block.number && <span class="tag">configuration</span>}
    </>,
    <Hash key="hash" value={block.hash} />,
    <Time key="time" value={timeOf(block)} />,
    block.transactionCount,
    block.transactions.filter(({ isValid }) => !isValid).length,
  ];
  return (
    <WindowPage {...props} page="blocks">
      {({ blocks }) => (
        <>
          <Timeline
            title="Blocks over time"
            blocks={blocks}
            events={blocks.map((one) => ({ time: timeOf(one), isValid: true }))}
          />
          <Section title={`Blocks (${blocks.length})`}>
            <Paged items={blocks}>
              {(page) => (
                <Table
                  head={["Block", "Hash", "Time (UTC)", "Transactions", "Invalid"]}
                  rows={page.map(row)}
                />
              )}
            </Paged>
          </Section>
        </>
      )}
    </WindowPage>
  );
}

export function Configuration({ ledger }: { ledger: string }) {
  return (
    <>
      <Tabs ledger={ledger} page="configuration" />
      <Loaded query={useApi("configuration", { ledger })} loading="Reading the configuration…">
        {(details) => <DetailSections ledger={ledger} details={details} />}
      </Loaded>
    </>
  );
}

export function Block({ ledger, number, from }: Parameters<Api["block"]>[0]) {
  const at = Number(number);
  return (
    <>
      <div class="toolbar">
        <h1>
          Block {number} of <a href={link("blocks", ledger)}>{nameOf(ledger)}</a>
        </h1>
        <nav aria-label="Blocks">
          {at > 0 && <a href={link("block", ledger, at - 1)}>← Previous</a>}
          <a href={link("block", ledger, at + 1)}>Next →</a>
        </nav>
      </div>
      <Loaded
        query={useApi("block", { ledger, number, from })}
        loading="Reading the block…"
        missing="The ledger has no such block."
      >
        {(block) => {
          const { hash, previousHash, dataHash, time, lastConfig, transactionCount } = block;
          return (
            <>
              <DetailSections ledger={ledger} details={{ hash, previousHash, dataHash, time }} />
              {lastConfig === at && transactionCount === 1 ? (
                <TransactionDetails ledger={ledger} number={number} index="0" />
              ) : (
                <Section title={`Transactions (${transactionCount})`}>
                  <TransactionTable ledger={ledger} transactions={transactionsIn(block)} />
                  <Pager
                    from={Number(from)}
                    total={transactionCount}
                    onMove={(to) => location.assign(link("block", ledger, at, to))}
                  />
                </Section>
              )}
            </>
          );
        }}
      </Loaded>
    </>
  );
}

type Position = Parameters<Api["tx"]>[0];

const TransactionDetails = ({ ledger, number, index }: Position) => (
  <Loaded
    query={useApi("tx", { ledger, number, index })}
    loading="Reading the transaction…"
    missing="The ledger has no such transaction."
  >
    {(fields) => <DetailSections ledger={ledger} details={fields} />}
  </Loaded>
);

const TransactionTitle = ({ ledger, number }: Omit<Position, "index">) => (
  <h1>
    Transaction in{" "}
    <a href={link("block", ledger, number)}>
      block {number} of {nameOf(ledger)}
    </a>
  </h1>
);

export const Transaction = (position: Position) => (
  <>
    <TransactionTitle {...position} />
    <TransactionDetails {...position} />
  </>
);

export const FoundTransaction = ({ id }: { id: string }) => (
  <Loaded
    query={useApi("search", { id })}
    loading="Searching the ledgers…"
    missing="No ledger has this transaction."
  >
    {({ ledger, block, fields }) => (
      <>
        <TransactionTitle ledger={ledger} number={String(block)} />
        <DetailSections ledger={ledger} details={fields} />
      </>
    )}
  </Loaded>
);
