import { useState } from "preact/hooks";
import type { DescribedBlock, DescribedTransaction } from "../../../protocols/ledger.js";
import { groupedBy } from "../../../topology/plan/services-on.js";
import { Loaded, useApi } from "./data.js";
import { visible } from "./details.js";
import { Section } from "./overview.js";

/** Formats an ISO 8601 time to the second. */
export const timeText = (time = "-") => time.replace("T", " ").replace(/\.\d+Z$/, "");

/** The time that one bar covers, in milliseconds. */
const intervals = { second: 1000, "10 seconds": 10_000, minute: 60_000, hour: 3_600_000, day: 86_400_000 };
const bars = 60;

/** Counts events over time. A client may give any time, so the axis has a fixed length and ignores the future. */
export function Timeline({
  title,
  events,
  blocks,
}: {
  /** The window that has the events. */
  blocks: readonly DescribedBlock[];
  title: string;
  events: readonly Pick<DescribedTransaction, "time" | "isValid">[];
}) {
  const [chosen, setChosen] = useState<number>();
  const times = events
    .map(({ time = "" }) => Date.parse(time))
    .filter((ms) => ms > 0 && ms < Date.now() + intervals.minute)
    .sort((a, b) => b - a);
  const [newest = Date.now()] = times;
  // By default, the axis covers at least 90 % of the events.
  const span = newest - (times[Math.floor(times.length * 0.9)] ?? newest);
  const interval = chosen ?? Object.values(intervals).find((ms) => ms * (bars - 1) >= span) ?? intervals.day;
  const first = Math.floor(newest / interval) - bars + 1;
  const byBar = groupedBy(events, ({ time = "" }) => String(Math.floor(Date.parse(time) / interval) - first));
  const counted = Array.from({ length: bars }, (_, index) => byBar.get(String(index)) ?? []);
  const unread = blocks.at(-1)?.number === 0 ? 0 : Math.floor((times.at(-1) ?? 0) / interval) - first;
  const peak = Math.max(...counted.map(({ length }) => length));
  const outside = events.length - counted.flat().length;
  const startOf = (index: number) => timeText(new Date((first + index) * interval).toISOString());
  const bar = (count: number, style: string) =>
    count > 0 && <div class={style} style={{ height: `${(100 * count) / peak}%` }} />;
  return (
    <Section title={title}>
      <div class="toolbar">
        <small>
          Maximum: {peak}
          {events.some(({ isValid }) => !isValid) && (
            <>
              <span class="bar legend" /> valid <span class="bar legend bad" /> invalid
            </>
          )}
        </small>
        <select
          aria-label="Interval"
          value={interval}
          onChange={(event) => setChosen(Number(event.currentTarget.value))}
        >
          {Object.entries(intervals).map(([name, ms]) => (
            <option key={name} value={ms}>
              per {name}
            </option>
          ))}
        </select>
      </div>
      <div class="bars">
        {unread > 0 && <small style={{ flex: unread }}>{unread > 10 && "older blocks not read"}</small>}
        {counted.map((own, index) => {
          if (index < unread) return null;
          const invalid = own.filter(({ isValid }) => !isValid).length;
          return (
            <div
              key={index}
              role="img"
              aria-hidden={own.length === 0}
              title={`${startOf(index)}: ${own.length}${invalid > 0 ? `, ${invalid} invalid` : ""}`}
            >
              {bar(own.length - invalid, "bar")}
              {bar(invalid, "bar bad")}
            </div>
          );
        })}
      </div>
      <div class="toolbar">
        <small>{startOf(0)}</small>
        {outside > 0 && <small>({outside} outside this period)</small>}
        <small>{startOf(bars)} UTC</small>
      </div>
    </Section>
  );
}

/** Enough for the organisations of a large channel. */
const namedSenders = 50;

/** Shows the totals of a whole ledger, and the shares of the most frequent senders. */
export function Totals({ ledger }: { ledger: string }) {
  return (
    <Loaded query={useApi("totals", { ledger }, 3000)} loading="Counting…">
      {({ blocks, height, transactions, invalid, withoutSender, senders, sender, problem }) => {
        const sent = transactions - withoutSender;
        const named = senders.slice(0, namedSenders);
        const others = named.reduce((left, [, count]) => left - count, sent);
        return (
          <Section title={`By ${sender}`}>
            <p role="status">
              <strong>{transactions} transactions</strong> in{" "}
              {blocks < height ? `the first ${blocks} of` : "all"} {height} blocks
              {blocks < height && <progress aria-label="Counted blocks" value={blocks} max={height} />}
              <br />
              <small>
                {invalid} invalid; {withoutSender} without a sender, such as configuration changes
              </small>
            </p>
            {problem && <p class="notice warn">The count has stopped: {visible(problem)}</p>}
            {[...named, ...(others > 0 ? [["(others)", others] as const] : [])].map(([name, count]) => (
              <Share key={name} name={name} count={count} percent={(100 * count) / sent} />
            ))}
          </Section>
        );
      }}
    </Loaded>
  );
}

const Share = ({ name, count, percent }: { name: string; count: number; percent: number }) => (
  <div>
    <div class="toolbar">
      <span class="sender">{visible(name)}</span>
      <small>
        {count} ({percent.toFixed(1)} %)
      </small>
    </div>
    <div class="bar share" style={{ width: `${percent}%` }} />
  </div>
);
