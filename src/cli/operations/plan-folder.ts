import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { byName } from "../../topology/names.js";
import { isPlanFile } from "../../topology/plan-text/plan-text.js";
import { unifiedDiff } from "../output/unified-diff.js";

/** One file of a plan, compared with the file on disk. */
export interface ComparedFile {
  readonly name: string;
  readonly state: "same" | "changed" | "new" | "gone";
  /** The `diff -u` from the file on disk to the plan; empty when they are equal. */
  readonly diff: string;
  /** The planned content; undefined if the file is no longer part of the plan. */
  readonly text: string | undefined;
}

/**
 * Compares a plan with a directory. Ignores files that were not generated from a plan.
 * @param shown the directory name in the diffs
 */
export function compareFolder(
  folder: string,
  files: Readonly<Record<string, string>>,
  shown: string,
): ComparedFile[] {
  const present = new Map(
    (existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [])
      .filter((entry) => entry.isFile() && /\.(yaml|md)$/.test(entry.name))
      .map((entry): [string, string] => [entry.name, readFileSync(join(folder, entry.name), "utf8")])
      .filter(([name, text]) => files[name] !== undefined || isPlanFile(text)),
  );
  return [...new Set([...present.keys(), ...Object.keys(files)])].sort(byName).map((name) => {
    const before = present.get(name);
    const text = files[name];
    return { name, text, state: stateOf(before, text), diff: unifiedDiff(join(shown, name), before, text) };
  });
}

/** Syncs the directory with the plan: writes changed files and removes obsolete ones. */
export function writeFolder(folder: string, compared: readonly ComparedFile[]): void {
  mkdirSync(folder, { recursive: true });
  for (const { name, state, text } of compared) {
    if (text === undefined) rmSync(join(folder, name));
    else if (state !== "same") writeFileSync(join(folder, name), text);
  }
}

function stateOf(before: string | undefined, after: string | undefined): ComparedFile["state"] {
  if (before === undefined) return "new";
  if (after === undefined) return "gone";
  return before === after ? "same" : "changed";
}
