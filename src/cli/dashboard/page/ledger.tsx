/** The block browser. Ledger content comes from clients, and is rendered only as text. */
import type { ComponentChildren } from "preact";
import { Empty, Loaded, link, Table, useApi } from "./data.js";

/** Returns a ledger's name without its network type. */
export const nameOf = (ledger: string) => ledger.slice(ledger.indexOf("/") + 1);

/** Shows control and bidirectional characters as escapes, because they could hide or reorder text. */
const visible = (text: string) =>
  text.replace(/[\p{Cc}\p{Cf}]/gu, (one) =>
    one === "\n" ? one : `\\u{${one.codePointAt(0)?.toString(16)}}`,
  );

const Hash = ({ value }: { value: string }) => (
  <code title={value}>{value ? `${value.slice(0, 24)}…` : "-"}</code>
);

function Fields({ fields }: { fields: Readonly<Record<string, ComponentChildren>> }) {
  return (
    <dl>
      {Object.entries(fields).map(([name, value]) => [
        <dt key={name}>{name}</dt>,
        <dd key={`${name} value`}>{value}</dd>,
      ])}
    </dl>
  );
}

export function Blocks({ ledger, last }: { ledger: string; last: string | undefined }) {
  const query = useApi(
    "blocks",
    last === undefined ? { ledger } : { ledger, last },
    last === undefined ? 10_000 : undefined,
  );
  return (
    <section>
      <h1>Blocks of {nameOf(ledger)}</h1>
      <Loaded query={query} loading="Reading blocks…">
        {(blocks) => {
          const oldest = blocks.at(-1)?.number ?? 0;
          const rows = blocks.map(({ number, hash, time = "", transactions }) => [
            <a key="number" href={link("block", ledger, number)}>
              {number}
            </a>,
            <Hash key="hash" value={hash} />,
            visible(time),
            transactions,
          ]);
          return (
            <>
              {rows.length > 0 ? (
                <Table head={["Block", "Hash", "Time", "Transactions"]} rows={rows} />
              ) : (
                <Empty>No blocks.</Empty>
              )}
              <nav class="pages" aria-label="Pages">
                {last !== undefined && <a href={link("blocks", ledger)}>← Latest</a>}
                {oldest > 0 && <a href={link("blocks", ledger, oldest - 1)}>Older →</a>}
              </nav>
            </>
          );
        }}
      </Loaded>
    </section>
  );
}

export function Block({ ledger, number }: { ledger: string; number: string }) {
  const query = useApi("block", { ledger, number });
  return (
    <section>
      <h1>
        Block {number} of <a href={link("blocks", ledger)}>{nameOf(ledger)}</a>
      </h1>
      <Loaded query={query} loading="Reading the block…" missing="The ledger has no such block.">
        {({ number: at, hash, previousHash, time, transactions }) => {
          const rows = transactions.map(({ id, status, summary }) => [
            // An invalid transaction may have any ID.
            /^[0-9a-f]{64}$/.test(id) ? (
              <a key="id" href={link("tx", id)}>
                <Hash value={id} />
              </a>
            ) : (
              visible(id) || "-"
            ),
            status,
            visible(summary),
          ]);
          return (
            <>
              <Fields fields={{ hash, "previous hash": previousHash || "-", ...(time && { time }) }} />
              {rows.length > 0 ? (
                <Table head={["Transaction", "Status", "Summary"]} rows={rows} />
              ) : (
                <Empty>No transactions.</Empty>
              )}
              <nav class="pages" aria-label="Pages">
                {at > 0 && <a href={link("block", ledger, at - 1)}>← Previous</a>}
                <a href={link("block", ledger, at + 1)}>Next →</a>
              </nav>
            </>
          );
        }}
      </Loaded>
    </section>
  );
}

export function Transaction({ id }: { id: string }) {
  const query = useApi("tx", { id });
  const text = (value: unknown) => visible(typeof value === "string" ? value : JSON.stringify(value));
  return (
    <section>
      <h1>Transaction</h1>
      <Loaded query={query} loading="Searching the ledgers…" missing="No ledger has this transaction.">
        {({ ledger, block, status, details, ...found }) => {
          const own = Object.entries(details)
            .map(([name, value]) => [name, [value].flat().filter((one) => one !== "")] as const)
            .filter(([, values]) => values.length > 0)
            .map(([name, values]) => [name, values.map((one, index) => <pre key={index}>{text(one)}</pre>)]);
          const where = (
            <a href={link("block", ledger, block)}>
              {block} of {nameOf(ledger)}
            </a>
          );
          return <Fields fields={{ id: found.id, block: where, status, ...Object.fromEntries(own) }} />;
        }}
      </Loaded>
    </section>
  );
}
