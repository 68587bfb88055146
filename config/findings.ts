import { shown } from "../hosts/shown.js";
import { closest } from "./closest.js";
import { byName } from "./order.js";

/** What is wrong with a configuration, where, and what to do. */
export interface Finding {
  /** Path in the stack's configuration, e.g. `servers.k3.hostKey`. For an inventory file, its name comes first. */
  readonly path: string;
  /** Id of the rule. A warning's id can be put into `accept`. */
  readonly rule: string;
  readonly severity: "error" | "warning";
  /** What is wrong, in one sentence without a full stop. */
  readonly message: string;
  /** The value that was found, shortened. Never a secret. */
  readonly found?: string;
  /** What would be allowed. */
  readonly allowed?: string;
  /** What to do about it. */
  readonly remedy: string;
}

/** The description of a rule, independent of findings. docs/reference/rules.md is generated from these. */
export interface RuleDescription {
  /** Never changes: users put a warning's id into `accept`. */
  readonly id: string;
  readonly severity: Finding["severity"];
  /** What is true in a configuration without findings of this rule, without a full stop. */
  readonly holds: string;
  /** Source of the rule: the documentation or code of what we run, a standard, or `own` with the reason. */
  readonly source: string;
  /** Judges names of servers, so it has nothing to say on a cluster, nor while the servers could not be read. */
  readonly needsServers?: true;
}

/** A path in the configuration as keys and indices. */
export type Path = readonly (string | number)[];

/** `["servers", "k3", "hostKey"]` as `servers.k3.hostKey`; a key that is not a plain word goes in brackets. */
export function formatPath(path: readonly PropertyKey[]): string {
  return path
    .map((key) => {
      if (typeof key === "number") return `[${key}]`;
      return /^[\w-]+$/.test(String(key)) ? `.${String(key)}` : `[${JSON.stringify(String(key))}]`;
    })
    .join("")
    .replace(/^\./, "");
}

/** A text without the logins in it: `https://reader:PASSWORD@host` and `reader:PASSWORD@host` keep the host alone. */
export function withoutLogins(text: string): string {
  return text.replace(/[^\s"'`]+/g, withoutLogin);
}

function withoutLogin(text: string): string {
  // The `@` of a digest ends no login.
  const end = text.replaceAll("@sha256:", "#sha256:").lastIndexOf("@");
  const before = text.slice(0, Math.max(0, end));
  const scheme = /^.*?:\/\//s.exec(before)?.[0];
  if (scheme !== undefined) return `${scheme}…${text.slice(end)}`;
  return before.includes(":") ? `…${text.slice(end)}` : text;
}

/** A value as findings show it: JSON, at most 60 characters. */
export function showValue(value: unknown): string {
  const known = typeof value === "string" ? withoutLogin(value) : value;
  const text = known === undefined ? "nothing" : JSON.stringify(known);
  return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}

/** Whether one of the findings is an error. Warnings stop nothing. */
export function hasErrors(findings: readonly Finding[]): boolean {
  return findings.some(({ severity }) => severity === "error");
}

/** Findings in natural order of their paths (`k2` before `k10`); for the same path, errors first. */
export function sortFindings(findings: readonly Finding[]): Finding[] {
  return [...findings].sort(
    (a, b) => byName(a.path, b.path) || byName(a.severity, b.severity) || byName(a.rule, b.rule),
  );
}

/** Findings for people: errors first, then warnings, one block each, sorted by path. */
export function renderFindings(findings: readonly Finding[]): string {
  const sorted = sortFindings(findings);
  return (["error", "warning"] as const)
    .map((severity) => sorted.filter((finding) => finding.severity === severity))
    .filter((part) => part.length > 0)
    .map((part) => part.map(renderFinding).join("\n"))
    .join("\n");
}

/** Findings for programs: a JSON array, sorted by path. */
export function renderFindingsAsJson(findings: readonly Finding[]): string {
  return JSON.stringify(
    sortFindings(findings),
    (_, value) => (typeof value === "string" ? withoutLogins(value) : value),
    2,
  );
}

/** `2 errors, 1 warning`. */
export function countFindings(findings: readonly Finding[]): string {
  const errors = findings.filter(({ severity }) => severity === "error").length;
  const warnings = findings.length - errors;
  const plural = (count: number, word: string) => `${count} ${word}${count === 1 ? "" : "s"}`;
  return `${plural(errors, "error")}, ${plural(warnings, "warning")}`;
}

/** `did you mean "memory"?` if one of the known words is near. */
export function suggestion(word: string, known: readonly string[]): string | undefined {
  const near = closest(word, known);
  return near === undefined ? undefined : `did you mean "${near}"?`;
}

function renderFinding({ path, rule, severity, message, found, allowed, remedy }: Finding): string {
  const lines = [`${severity} ${path === "" ? "(top level)" : path}: ${message} [${rule}]`];
  if (found !== undefined) lines.push(`  found:   ${found}`);
  if (allowed !== undefined) lines.push(`  allowed: ${allowed}`);
  lines.push(`  remedy:  ${remedy}`, "");
  return lines.map((line) => shown(withoutLogins(line))).join("\n");
}
