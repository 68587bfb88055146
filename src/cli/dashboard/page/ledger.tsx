/** The pages of a block, a transaction and a configuration. */
import { useEffect } from "preact/hooks";
import { clipped, type DescribedBlock } from "../../../protocols/ledger.js";
import { type Api, pageSize } from "../api.js";
import { timeText } from "./charts.js";
import { Empty, Loaded, link, Table, useApi } from "./data.js";
import { BlockLink, DetailSections, titleOf, visible } from "./details.js";
import { Mark, Section } from "./overview.js";

/** Returns a ledger's name without its network type. */
export const nameOf = (ledger: string) => ledger.slice(ledger.indexOf("/") + 1);

export const Hash = ({ value }: { value: string }) => (
  <code title={visible(value)}>{visible(clipped(value, 16))}</code>
);

export const Time = ({ value }: { value: string | undefined }) => (
  <span class="nowrap">{timeText(value)}</span>
);

export function Tabs({ ledger, page }: { ledger: string; page: string }) {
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

export const transactionsIn = ({ number, transactions }: DescribedBlock) =>
  transactions.map((one) => ({ ...one, block: number }));

export function TransactionTable({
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
  const [at, first] = [Number(number), Number(from)];
  const query = useApi("block", { ledger, number, from });
  return (
    <>
      <div class="toolbar">
        <h1>
          Block {number} of <a href={link("blocks", ledger)}>{nameOf(ledger)}</a>
        </h1>
        <nav aria-label="Blocks">
          {at > 0 && <a href={link("block", ledger, at - 1)}>← Previous</a>}
          {at < (query.data?.latest ?? 0) && <a href={link("block", ledger, at + 1)}>Next →</a>}
        </nav>
      </div>
      <Loaded query={query} loading="Reading the block…" missing="The ledger has no such block.">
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
                  <nav class="pages" aria-label="Rows">
                    {first > 0 && (
                      <a href={link("block", ledger, at, Math.max(0, first - pageSize))}>
                        ← Earlier transactions
                      </a>
                    )}
                    {first + pageSize < transactionCount && (
                      <a href={link("block", ledger, at, first + pageSize)}>Later transactions →</a>
                    )}
                  </nav>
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

/** Opens the transaction at its position, so that the address names its ledger. */
export function FoundTransaction({ id }: { id: string }) {
  const query = useApi("search", { id });
  const { data } = query;
  useEffect(() => {
    if (data) location.replace(link("tx", data.ledger, data.block, data.index));
  }, [data]);
  return (
    <Loaded query={query} loading="Searching the ledgers…" missing="No ledger has this transaction.">
      {() => null}
    </Loaded>
  );
}
