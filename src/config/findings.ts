import type { FileError } from "../files/file-error.js";
import { sanitize } from "../runtime/sanitize.js";
import { closest } from "./errors/closest.js";
import { byName } from "./order.js";

/** A configuration problem with its location and remedy. */
export interface Finding {
  /** Path in the stack configuration, e.g. `servers.k3.hostKey`. A path in an inventory starts with the file name. */
  readonly path: string;
  /** Rule ID. The ID of a warning can be listed in `accept`. */
  readonly rule: string;
  readonly severity: "error" | "warning";
  /** The problem, in one sentence without a full stop. */
  readonly message: string;
  /** The actual value, truncated. It never contains a secret. */
  readonly found?: string;
  /** The allowed values. */
  readonly allowed?: string;
  /** The action that fixes the problem. */
  readonly remedy: string;
}

/** The description of a rule. docs/reference/rules.md is generated from these descriptions. */
export interface RuleDescription {
  /** Stable ID: users list warning IDs in `accept`. */
  readonly id: string;
  readonly severity: Finding["severity"];
  /** The condition that the rule enforces, without a full stop. */
  readonly holds: string;
  /** Source of the rule: upstream documentation or code, a standard, or `project rule` with the rationale. */
  readonly source: string;
  /** Set if the rule validates server names. Such a rule is skipped on Kubernetes. */
  readonly needsServers?: true;
  /** Set if other rules would be misled by a value that this rule rejects. Its findings' paths must contain no names. */
  readonly invalidates?: true;
  /** Set on a warning about an image reference that is an error unless the stack runs that image already. */
  readonly refusesNewImage?: true;
}

/** Returns the finding for a file that cannot be used. @param path the file's name, or the setting that names it */
export function fileFinding(path: string, { message, remedy, reason }: FileError): Finding {
  return {
    path,
    rule: reason === "too-large" ? reason : "file",
    severity: "error",
    message,
    remedy:
      reason === "missing" ? `${remedy}. A setting's path is relative to the project directory` : remedy,
  };
}

/** A path in the configuration as keys and indices. */
export type Path = readonly (string | number)[];

/** Formats `["servers", "k3", "hostKey"]` as `servers.k3.hostKey`. Keys with special characters are bracketed. */
export function formatPath(path: readonly PropertyKey[]): string {
  return path
    .map((key) => {
      if (typeof key === "number") return `[${key}]`;
      return /^[\w-]+$/.test(String(key)) ? `.${String(key)}` : `[${JSON.stringify(String(key))}]`;
    })
    .join("")
    .replace(/^\./, "");
}

/** Redacts credentials: `https://reader:PASSWORD@host` and `reader:PASSWORD@host` keep only the host. */
export function redactCredentials(text: string): string {
  return text.replace(/[^\s"'`]+/g, redactCredential);
}

function redactCredential(text: string): string {
  // The `@` of a digest does not delimit credentials.
  const end = text.replaceAll("@sha256:", "#sha256:").lastIndexOf("@");
  const before = text.slice(0, Math.max(0, end));
  const scheme = /^.*?:\/\//s.exec(before)?.[0];
  if (scheme !== undefined) return `${scheme}…${text.slice(end)}`;
  return before.includes(":") ? `…${text.slice(end)}` : text;
}

/** Formats a value for a finding: JSON, at most 60 characters. */
export function showValue(value: unknown): string {
  const known = typeof value === "string" ? redactCredential(value) : value;
  const text = known === undefined ? "nothing" : JSON.stringify(known);
  return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}

/** Checks whether any finding is an error. Warnings never block a deployment. */
export function hasErrors(findings: readonly Finding[]): boolean {
  return findings.some(({ severity }) => severity === "error");
}

/** Sorts findings by path in natural order (`k2` before `k10`), errors first within a path. */
export function sortFindings(findings: readonly Finding[]): Finding[] {
  return [...findings].sort(
    (a, b) => byName(a.path, b.path) || byName(a.severity, b.severity) || byName(a.rule, b.rule),
  );
}

/** Renders findings as text: errors first, then warnings, one block each, sorted by path. */
export function renderFindings(findings: readonly Finding[]): string {
  const sorted = sortFindings(findings);
  return (["error", "warning"] as const)
    .map((severity) => sorted.filter((finding) => finding.severity === severity))
    .filter((part) => part.length > 0)
    .map((part) => part.map(renderFinding).join("\n"))
    .join("\n");
}

/** Renders findings as a JSON array, sorted by path. */
export function renderFindingsAsJson(findings: readonly Finding[]): string {
  return JSON.stringify(
    sortFindings(findings),
    (_, value) => (typeof value === "string" ? redactCredentials(value) : value),
    2,
  );
}

/** Returns `1 error` or `2 errors`. */
export const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;

/** Returns a summary such as `2 errors, 1 warning`. */
export function countFindings(findings: readonly Finding[]): string {
  const errors = findings.filter(({ severity }) => severity === "error").length;
  const warnings = findings.length - errors;
  return `${counted(errors, "error")}, ${counted(warnings, "warning")}`;
}

/** Returns `did you mean "memory"?` if exactly one known word is closest. */
export function suggestion(word: string, known: readonly string[]): string | undefined {
  const near = closest(word, known);
  return near.length === 1 ? `did you mean "${near[0]}"?` : undefined;
}

function renderFinding({ path, rule, severity, message, found, allowed, remedy }: Finding): string {
  const lines = [`${severity} ${path === "" ? "(top level)" : path}: ${message} [${rule}]`];
  if (found !== undefined) lines.push(`  found:   ${found}`);
  if (allowed !== undefined) lines.push(`  allowed: ${allowed}`);
  lines.push(`  remedy:  ${remedy}`, "");
  return lines.map((line) => sanitize(redactCredentials(line))).join("\n");
}
