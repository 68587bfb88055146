/** Renders a network type's own fields. Ledger content comes from clients, and is rendered only as text. */
import { type Details, filledEntries, isRecord, labelOf } from "../../../protocols/ledger.js";
import { link, Table } from "./data.js";
import { Section } from "./overview.js";

/** Shows control and bidirectional characters as escapes, because they could hide, reorder or imitate text. */
export const visible = (text: string) =>
  text.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, (one) =>
    one === "\n" ? "\\n" : `\\u{${one.codePointAt(0)?.toString(16)}}`,
  );

export const titleOf = (name: string) =>
  /^(id|msp)$/.test(name) ? name.toUpperCase() : labelOf(name).replace(/^./, (first) => first.toUpperCase());

export const BlockLink = ({ ledger, number }: { ledger: string; number: number }) => (
  <a href={link("block", ledger, number)}>{number}</a>
);

const changeLevels: Readonly<Record<string, string>> = { "+": "good", "-": "bad", "~": "warn" };

function Value({ ledger, name, value }: { ledger: string; name: string; value: unknown }) {
  if (typeof value === "number" && name.endsWith("Block"))
    return <BlockLink ledger={ledger} number={value} />;
  if (typeof value === "string" && name.endsWith("Transaction"))
    return <a href={link("search", value)}>{visible(value)}</a>;
  if (isRecord(value)) return <Fields ledger={ledger} fields={value} />;
  const items: unknown[] = [value ?? []].flat();
  if (items.length === 0) return <i class="muted">none</i>;
  if (items.every(isRecord))
    return (
      <Table
        head={Object.keys(items[0] ?? {}).map(titleOf)}
        rows={items.map((item) =>
          Object.entries(item).map(([key, cell]) => (
            <Value key={key} ledger={ledger} name={key} value={cell} />
          )),
        )}
      />
    );
  return items.map(String).map((text, index) => (
    <pre key={index} class={name === "changes" ? `change ${changeLevels[text.charAt(0)]}` : ""}>
      {visible(text) || " "}
    </pre>
  ));
}

function Fields({ ledger, fields }: { ledger: string; fields: Details }) {
  return (
    <dl>
      {filledEntries(fields).map(([name, value]) => [
        <dt key={name}>{titleOf(name)}</dt>,
        <dd key={`${name} value`}>
          <Value ledger={ledger} name={name} value={value} />
        </dd>,
      ])}
    </dl>
  );
}

/** Shows the simple fields together, and each table, object or diff in its own section. */
export function DetailSections({
  ledger,
  details: { problem, shortened, ...fields },
}: {
  ledger: string;
  details: Details;
}) {
  const entries = filledEntries(fields);
  const large = entries.filter(([name, value]) => name === "changes" || [value].flat().every(isRecord));
  return (
    <>
      {problem && <p class="notice bad">{visible(String(problem))}</p>}
      {shortened && <p class="notice warn">Shortened: {[shortened].flat().join("; ")}.</p>}
      <section>
        <Fields ledger={ledger} fields={Object.fromEntries(entries.filter((one) => !large.includes(one)))} />
      </section>
      {large.map(([name, value]) => (
        <Section key={name} title={titleOf(name)}>
          <Value ledger={ledger} name={name} value={value} />
        </Section>
      ))}
    </>
  );
}
