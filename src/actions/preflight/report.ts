import { counted } from "../../config/findings.js";
import type { CheckName } from "./catalogue.js";

/** The result of a check. One that needs Docker Engine is `not checked` until the stack has prepared the server. */
export type Verdict = "pass" | "not checked" | "warn" | "fail";

/** One row of the preflight table. */
export interface PreflightRow {
  readonly check: CheckName;
  /** The checked object: a port, a container, a volume, another server. */
  readonly subject?: string;
  readonly verdict: Verdict;
  readonly found: string;
  readonly desired: string;
  /** Empty when the check passed. */
  readonly remedy: string;
}

/** The results of all preflight checks on one server. */
export interface PreflightReport {
  readonly server: string;
  readonly rows: readonly PreflightRow[];
}

/** Creates a passing row. */
export function pass(check: CheckName, found: string, desired: string): PreflightRow {
  return { check, verdict: "pass", found, desired, remedy: "" };
}

/** Creates a warning row. The server may still be used. */
export function warn(check: CheckName, found: string, desired: string, remedy: string): PreflightRow {
  return { check, verdict: "warn", found, desired, remedy };
}

/** Creates a failing row, which prevents changes to any server. */
export function fail(check: CheckName, found: string, desired: string, remedy: string): PreflightRow {
  return { check, verdict: "fail", found, desired, remedy };
}

/** Creates the row of a check that cannot run yet. */
export function notChecked(check: CheckName, reason: string): PreflightRow {
  const remedy =
    "pulumi up checks this after it has prepared the server, and before it starts a container there";
  return { check, verdict: "not checked", found: reason, desired: "Docker Engine responds", remedy };
}

/** Creates a passing row if the condition holds, and otherwise a failing row with the remedy. */
export function passIf(
  condition: boolean,
  check: CheckName,
  found: string,
  desired: string,
  remedy: string,
): PreflightRow {
  return condition ? pass(check, found, desired) : fail(check, found, desired, remedy);
}

/** Adds the subject to a row, e.g. `port 9092`. */
export function withSubject(subject: string | number, row: PreflightRow): PreflightRow {
  return { ...row, subject: String(subject) };
}

const rank: Readonly<Record<Verdict, number>> = { fail: 0, warn: 1, "not checked": 2, pass: 3 };

/** Returns the worst verdict in the reports, or `pass` when they have no rows. */
export function worst(reports: readonly PreflightReport[]): Verdict {
  const verdicts = reports.flatMap(({ rows }) => rows.map(({ verdict }) => verdict));
  return verdicts.reduce<Verdict>((a, b) => (rank[b] < rank[a] ? b : a), "pass");
}

/** Returns the reports without passed rows, and without servers on which everything passed. */
export function openReports(reports: readonly PreflightReport[]): PreflightReport[] {
  return reports
    .map((report) => ({ ...report, rows: report.rows.filter(({ verdict }) => verdict !== "pass") }))
    .filter(({ rows }) => rows.length > 0);
}

/** Summarises the reports, e.g. `13 servers: 215 passed, 1 warning, 0 failed`. */
export function countReports(reports: readonly PreflightReport[]): string {
  const count = (verdict: Verdict) =>
    reports.flatMap(({ rows }) => rows).filter((row) => row.verdict === verdict).length;
  return `${counted(reports.length, "server")}: ${count("pass")} passed, ${counted(count("warn"), "warning")}, ${count("fail")} failed${count("not checked") > 0 ? `, ${count("not checked")} not checked` : ""}`;
}

/** The columns of the table. */
export const columns = ["server", "result", "check", "found", "wanted", "remedy"] as const;

/** The cells of one row of the table, in the order of its columns. */
export type ReportCells = readonly [
  server: string,
  verdict: Verdict,
  check: string,
  found: string,
  wanted: string,
  remedy: string,
];

/** Returns the rows of all servers, the worst first within a server. */
export function reportCells(reports: readonly PreflightReport[]): ReportCells[] {
  return reports.flatMap(({ server, rows }) =>
    [...rows]
      .sort((a, b) => rank[a.verdict] - rank[b.verdict])
      .map(({ check, subject, verdict, found, desired: wanted, remedy }): ReportCells => {
        const name = subject === undefined ? check : `${check} ${subject}`;
        return [server, verdict, name, found, wanted, remedy];
      }),
  );
}

/** Renders the rows of all servers as one table, the worst first within a server. */
export function renderReports(reports: readonly PreflightReport[]): string {
  const table: readonly (readonly string[])[] = [columns, ...reportCells(reports)];
  const widths = columns.map((_, column) => Math.max(...table.map((row) => row[column]?.length ?? 0)));
  return table
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join("  ")
        .trimEnd(),
    )
    .join("\n");
}
