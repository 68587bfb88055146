/** The lists of blocks and transactions. Each page starts at the position in its address, which new blocks do not move. */
import type { ComponentChildren } from "preact";
import type { DescribedBlock } from "../../../protocols/ledger.js";
import { type Api, pageSize } from "../api.js";
import { Timeline, Totals } from "./charts.js";
import { Empty, Loaded, link, type Query, Table, useApi } from "./data.js";
import { BlockLink, visible } from "./details.js";
import { Hash, Tabs, Time, TransactionTable, transactionsIn } from "./ledger.js";
import { Section } from "./overview.js";

type Window = ReturnType<Api["window"]>;

interface ListProps {
  ledger: string;
  /** The newest block. Default: the latest, and the page is then refreshed. */
  last: string | undefined;
}

const useWindow = ({ ledger, last }: ListProps, filter: { only?: "invalid" }): Query<Window> =>
  useApi("window", last ? { ledger, last, ...filter } : { ledger }, last ? undefined : 10_000);

/** Surrounds a list with its links, and states which blocks it covers. */
function Listed(props: {
  window: Window;
  oldest: number;
  latestLink: string | undefined;
  olderLink: string | undefined;
  children: ComponentChildren;
}) {
  const { blocks, latest, node, problem } = props.window;
  return (
    <>
      {problem && <p class="notice warn">{visible(problem)}</p>}
      {props.children}
      <nav class="pages" aria-label="Pages">
        {props.latestLink && <a href={props.latestLink}>← Latest</a>}
        {props.olderLink && <a href={props.olderLink}>Older →</a>}
        <small>
          This page covers blocks {props.oldest} to {blocks[0]?.number} of the {latest + 1} on {node}.
        </small>
      </nav>
    </>
  );
}

/** @param props.index the position of the newest transaction in its block. Default: the last */
export function Transactions(
  props: ListProps & { page: "transactions" | "invalid"; index: string | undefined },
) {
  const { page, ledger, last, index } = props;
  const isFiltered = page === "invalid";
  const query = useWindow(props, isFiltered ? { only: "invalid" } : {});
  const position = [last ?? [], index ?? []].flat();
  const list = (window: Window) => {
    const matching = window.blocks
      .flatMap((block) => transactionsIn(block).reverse())
      .filter((one) => !(one.block === Number(last) && one.index > Number(index)))
      .filter(({ isValid }) => !isFiltered || !isValid);
    const shown = matching.slice(0, pageSize);
    const next = matching[pageSize];
    const oldest = (next ? shown.at(-1)?.block : window.blocks.at(-1)?.number) ?? 0;
    const olderBlock = isFiltered ? window.olderInvalid : oldest - 1;
    const older = next
      ? [next.block, next.index]
      : olderBlock === undefined || olderBlock < 0
        ? []
        : [olderBlock];
    return (
      <Listed
        window={window}
        oldest={oldest}
        latestLink={last && link(page, ledger)}
        olderLink={older.length > 0 ? link(page, ledger, ...older) : undefined}
      >
        {window.blocks
          .filter((one) => one.number >= oldest && one.transactions.length < one.transactionCount)
          .map((block) => (
            <Truncated key={block.number} ledger={ledger} block={block} />
          ))}
        {shown.length > 0 ? (
          <TransactionTable ledger={ledger} transactions={shown} />
        ) : (
          <Empty>
            {older.length > 0
              ? "None in these blocks. Older blocks may have some."
              : "None in these or any older blocks."}
          </Empty>
        )}
      </Listed>
    );
  };
  const { blocks } = query.data ?? {};
  return (
    <>
      <Tabs ledger={ledger} page="transactions" />
      <div class="charts">
        {blocks && (
          <Timeline title="Transactions over time" blocks={blocks} events={blocks.flatMap(transactionsIn)} />
        )}
        <Totals ledger={ledger} />
      </div>
      <section aria-label="Transactions">
        <div class="toolbar">
          <h2>Transactions</h2>
          <label>
            <input
              type="checkbox"
              checked={isFiltered}
              onChange={() =>
                location.assign(link(isFiltered ? "transactions" : "invalid", ledger, ...position))
              }
            />{" "}
            Invalid only
          </label>
        </div>
        <Loaded query={query} loading="Reading blocks…">
          {list}
        </Loaded>
      </section>
    </>
  );
}

const Truncated = ({ ledger, block }: { ledger: string; block: DescribedBlock }) => (
  <p class="notice warn">
    <span>
      Only the first {block.transactions.length} of the {block.transactionCount} transactions in block{" "}
      <BlockLink ledger={ledger} number={block.number} /> are included.
    </span>
  </p>
);

export function Blocks(props: ListProps) {
  const { ledger, last } = props;
  const timeOf = ({ time, transactions }: DescribedBlock) => time ?? transactions[0]?.time;
  const row = (block: DescribedBlock) => [
    <>
      <BlockLink ledger={ledger} number={block.number} />{" "}
      {block.lastConfig === block.number && <span class="tag">configuration</span>}
    </>,
    <Hash key="hash" value={block.hash} />,
    <Time key="time" value={timeOf(block)} />,
    block.transactionCount,
    block.transactions.filter(({ isValid }) => !isValid).length,
  ];
  const list = (window: Window) => {
    const { blocks } = window;
    const shown = blocks.slice(0, pageSize);
    const oldest = shown.at(-1)?.number ?? 0;
    const events = blocks.map((one) => ({ time: timeOf(one), isValid: true }));
    return (
      <>
        <Timeline title="Blocks over time" blocks={blocks} events={events} />
        <Section title="Blocks">
          <Listed
            window={window}
            oldest={oldest}
            latestLink={last && link("blocks", ledger)}
            olderLink={oldest > 0 ? link("blocks", ledger, oldest - 1) : undefined}
          >
            <Table head={["Block", "Hash", "Time (UTC)", "Transactions", "Invalid"]} rows={shown.map(row)} />
          </Listed>
        </Section>
      </>
    );
  };
  return (
    <>
      <Tabs ledger={ledger} page="blocks" />
      <Loaded query={useWindow(props, {})} loading="Reading blocks…">
        {list}
      </Loaded>
    </>
  );
}
