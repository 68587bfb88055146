import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const root = join(import.meta.dirname, "../..");

/** Non-standard terms, as patterns for whole words, and their replacements. Words with other uses are not listed. */
const terms: Readonly<Record<string, string>> = {
  anew: "recreate, rebuild, again",
  "askers?": "probe",
  "born|birth": "bootstrapped, bootstrap",
  "companions?": "sidecar",
  founding: "genesis settings",
  "in vain": "timed out",
  "judg(?:e[sd]?|ing|e?ments?)": "validate, evaluate",
  "mend(?:s|ed)?": "repair, recover",
  "of ours": "the stack's, managed",
  refilled: "rebuilt",
  patience: "timeout",
  processors: "CPUs",
  "somebody|whoever": "a user, an operator",
  "stand[- ]?ins?": "stub, fallback provider",
  "strangers?": "unknown, external",
  "the (?:manual|guide)s?(?! (?:set-?up|steps?|changes?))": "the fact itself, or the name of the source",
  "throw-?away": "temporary",
  "verbs?": "command",
  workshop: "tooling",
};

/** Text that keeps its spelling, because it is stored, is a resource input or is read by other programs. */
const exceptions: readonly { readonly text: RegExp; readonly files?: RegExp }[] = [
  // Kubernetes RBAC's own term.
  { text: /(?<=[."])verbs?\b|\bverbs?(?=[:,)}]| }| ===)/g, files: /kubernetes/ },
  // Names and versions of the lab's stub images.
  { text: /-stand-in\b/g },
];

/** This file, lock files, and the fixture package, whose checksum is a resource input. */
const skipped = /terms\.test\.ts$|package-lock\.json$|go\.sum$|^dev\/lab\/wefe-package\/files\//;

const replacements = Object.values(terms);
const pattern = new RegExp(`\\b(?:(${Object.keys(terms).join(")|(")}))\\b`, "gi");

/** Returns the non-standard terms in a file's text or name, including those within identifiers. */
function findTerms(file: string, text: string): string[] {
  const words = exceptions
    .filter(({ files }) => files?.test(file) ?? true)
    .reduce((rest, exception) => rest.replace(exception.text, ""), text)
    .replace(/(?<=[a-z])(?=[A-Z])|_/g, " ");
  return [...words.matchAll(pattern)].map((match) => {
    const line = words.slice(0, match.index).split("\n").length;
    return `${file}:${line}: "${match[0]}", use: ${replacements.find((_, at) => match[at + 1])}`;
  });
}

test.each([
  { text: "// Builds it\n// anew.", found: ['a.ts:2: "anew", use: recreate, rebuild, again'] },
  { text: "class PeerAsker {}", found: ['a.ts:1: "Asker", use: probe'] },
  { text: "process.env.STAND_IN_PORT", found: ['a.ts:1: "STAND IN", use: stub, fallback provider'] },
  { text: "// Runs the verb.", found: ['a.ts:1: "verb", use: command'] },
  { text: "verbose(event)", found: [] },
])("the word list reports $found for $text", ({ text, found }) => {
  expect(findTerms("a.ts", text)).toEqual(found);
});

test("file names and contents use standard terms", () => {
  const found = execFileSync("git", ["ls-files"], { cwd: root, encoding: "utf8" })
    .trim()
    .split("\n")
    .filter((file) => !skipped.test(file))
    .flatMap((file) =>
      [file, readFileSync(join(root, file), "utf8")].flatMap((text) => findTerms(file, text)),
    );
  expect(found).toEqual([]);
});
