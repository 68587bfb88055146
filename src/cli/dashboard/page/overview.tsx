import type { ComponentChildren } from "preact";
import type { Level, ServiceStatus, StatusReport } from "../../../topology/health/status/report.js";
import { groupedBy } from "../../../topology/plan/services-on.js";
import type { Api } from "../api.js";
import { Empty, Table } from "./data.js";

type Network = ReturnType<Api["network"]>;

/** Colour is never the only sign of a level. */
const marks: Readonly<Record<Level, readonly [symbol: string, word: string]>> = {
  good: ["●", "healthy"],
  warn: ["▲", "warning"],
  unknown: ["?", "unknown"],
  bad: ["✕", "failure"],
};

export const Mark = ({ level }: { level: Level }) => (
  <span class={`mark ${level}`} role="img" aria-label={marks[level][1]}>
    {marks[level][0]}
  </span>
);

/** Returns the level of a whole report, with its title. */
export function verdictOf({ healthy, hibernated, findings }: StatusReport): readonly [Level, string] {
  if (findings.some(({ level }) => level === "bad")) return ["bad", "Unhealthy"];
  if (findings.some(({ level }) => level === "unknown")) return ["unknown", "Unknown"];
  if (hibernated) return ["warn", "Hibernated"];
  if (!healthy) return ["warn", "Partly checked"];
  return findings.length > 0 ? ["warn", "Healthy, with warnings"] : ["good", "Healthy"];
}

const availabilities = {
  available: ["good", "Available"],
  unknown: ["warn", "Unknown"],
  unavailable: ["bad", "Unavailable"],
} as const;

export const Section = ({ title, children }: { title: string; children: ComponentChildren }) => (
  <section aria-label={title}>
    <h2>{title}</h2>
    {children}
  </section>
);

export function Overview({ report, network }: { report: StatusReport; network: Network }) {
  const { services, certificates } = report;
  const working = services.filter(({ level }) => level === "good" || level === "warn").length;
  const worst = ["bad", "unknown"].find((one) => services.some(({ level }) => level === one));
  return (
    <>
      <h1 class="hidden">Overview</h1>
      <div class="tiles">
        {report.channels.map(({ title, state, reasons }) => (
          <div class={`tile ${availabilities[state][0]}`} key={title}>
            <span>{title}</span>
            <strong>{availabilities[state][1]}</strong>
            <small>{reasons[0] ?? "applications can commit"}</small>
          </div>
        ))}
        {report.quorums.map((quorum) => (
          <QuorumTile key={quorum.name} {...quorum} services={services} />
        ))}
        <div class={`tile ${worst ?? "good"}`}>
          <span>services</span>
          <strong>
            {working} of {services.length} work
          </strong>
          <small>on {new Set(services.map(({ server }) => server)).size} servers or pods</small>
        </div>
        {certificates.slice(0, 1).map(({ name, level, daysLeft }) => (
          <div class={`tile ${level}`} key={name}>
            <span>next certificate expiry</span>
            <strong>{daysLeft < 0 ? "Expired" : `In ${daysLeft} days`}</strong>
            <small>{name}</small>
          </div>
        ))}
      </div>
      <Section title="Alarms">
        <Alarms {...report} />
      </Section>
      <Section title="Topology">
        <Topology services={services} owners={network.owners} />
      </Section>
      <div class="columns">
        <Section title="Block heights">
          <Heights {...report} />
        </Section>
        <Section title="Certificates">
          <Certificates {...report} />
        </Section>
      </div>
    </>
  );
}

function toleranceText(tolerates: number | null): readonly [Level, string] {
  if (tolerates === null) return ["unknown", "Cannot be confirmed"];
  if (tolerates < 0) return ["bad", "Quorum lost"];
  if (tolerates === 0) return ["warn", "No fault tolerance"];
  return ["good", `Tolerates ${tolerates} ${tolerates === 1 ? "failure" : "failures"}`];
}

function QuorumTile(props: StatusReport["quorums"][number] & { services: readonly ServiceStatus[] }) {
  const { name, members, tolerates, services } = props;
  const [style, text] = toleranceText(tolerates);
  return (
    <div class={`tile ${style}`}>
      <span>{name}</span>
      <strong>{text}</strong>
      <small>
        {services
          .filter(({ service }) => members.includes(service))
          .map(({ service, level }) => (
            <span key={service} title={service}>
              <Mark level={level} />
            </span>
          ))}
      </small>
    </div>
  );
}

/** Keeps a command's options on one line. */
const Words = ({ text }: { text: string }) =>
  text.split(/( --[\w-]+)/).map((part, index) =>
    index % 2
      ? [
          " ",
          <span key={index} class="nowrap">
            {part.trim()}
          </span>,
        ]
      : part,
  );

function Alarms({ findings, alarms, skippedChecks, hibernated, next = [] }: StatusReport) {
  const rows = findings
    .toSorted((a, b) => Number(b.level === "bad") - Number(a.level === "bad"))
    .map(({ level, subject, message, alarm = "" }) => [
      <Mark key="level" level={level} />,
      <code key="alarm">{alarm}</code>,
      subject,
      <Words key="message" text={message} />,
      <span key="action" title={alarms[alarm]?.cause}>
        <Words text={alarms[alarm]?.action ?? ""} />
      </span>,
    ]);
  return (
    <>
      {hibernated && (
        <p class="notice warn">
          {hibernated.by} hibernated the network at {hibernated.since}. Run npx consortium network wake.
        </p>
      )}
      {rows.length > 0 ? (
        <Table head={["Level", "Alarm", "Subject", "Problem", "Remedy"]} rows={rows} />
      ) : (
        <Empty>No alarms.</Empty>
      )}
      {next.map((command) => (
        <p key={command}>
          Next: <code class="command">{command}</code>
        </p>
      ))}
      {skippedChecks.length > 0 && <p class="muted">Not checked: {skippedChecks.join("; ")}.</p>}
    </>
  );
}

function Topology({ services, owners }: { services: readonly ServiceStatus[]; owners: Network["owners"] }) {
  const byName = <T,>(groups: ReadonlyMap<string, T>) =>
    [...groups].sort(
      ([a], [b]) => Number(a === "") - Number(b === "") || a.localeCompare(b, "en", { numeric: true }),
    );
  return (
    <div class="topology">
      {byName(groupedBy(services, ({ service }) => owners[service] ?? "")).map(([owner, own]) => (
        <div class="organization" key={owner}>
          <h3>{owner || "Shared services"}</h3>
          <div class="servers">
            {byName(groupedBy(own, ({ server }) => server)).map(([server, placed]) => (
              <div class={`server ${placed.some(({ level }) => level === "bad") ? "bad" : ""}`} key={server}>
                <h4>{server}</h4>
                {placed.map(({ service, role, level, message, image }) => (
                  <details key={service}>
                    <summary>
                      <Mark level={level} /> {service}{" "}
                      {message === "leader" && <span class="tag">leader</span>}
                    </summary>
                    <small>
                      {role}: {message}
                      <br />
                      {image}
                    </small>
                  </details>
                ))}
              </div>
            ))}
          </div>
        </div>
      ))}
    </div>
  );
}

function Heights({ heights }: StatusReport) {
  const rows = Object.entries(heights).flatMap(([ledger, byNode]) =>
    [...groupedBy(Object.entries(byNode), ([, height]) => String(height))]
      .sort(([a], [b]) => Number(b) - Number(a))
      .map(([height, nodes], index) => [
        ledger,
        Number(height).toLocaleString("en"),
        index === 0 && nodes.length > 3 ? `${nodes.length} nodes` : nodes.map(([name]) => name).join(", "),
      ]),
  );
  return rows.length > 0 ? (
    <Table head={["Ledger", "Height", "Nodes"]} rows={rows} />
  ) : (
    <Empty>No node reports a height.</Empty>
  );
}

/** The number of certificates that are shown at first. */
const firstCertificates = 5;

function Certificates({ certificates }: StatusReport) {
  if (certificates.length === 0) return <Empty>No certificate could be read.</Empty>;
  const head = ["Certificate", "Expires", "Days left"];
  const rows = certificates.map(({ name, notAfter, daysLeft, level }) => [
    <>
      <Mark level={level} /> {name}
    </>,
    notAfter.slice(0, 10),
    daysLeft,
  ]);
  return (
    <>
      <Table head={head} rows={rows.slice(0, firstCertificates)} />
      {rows.length > firstCertificates && (
        <details>
          <summary class="muted">{rows.length - firstCertificates} more</summary>
          <Table head={head} rows={rows.slice(firstCertificates)} />
        </details>
      )}
    </>
  );
}
