import { quote } from "../../src/runtime/ssh/quote.js";
import type { Canary } from "./canary.js";

/** The search result for one location on one machine. */
export interface SearchResult {
  readonly location: string;
  readonly machine: string;
  /** Number of files read, and their total size. */
  readonly files: number;
  readonly bytes: number;
  /** Secrets found, each with its file. */
  readonly found: readonly { readonly canary: Canary; readonly file: string }[];
  /** Whether the search found its control marker, which proves that it works. */
  readonly marked: boolean;
}

/** A control string that is included in the search of every location, to prove that the search works. */
const marker = "canary-marker-of-the-search-itself";

/**
 * Returns a POSIX script for `sh -s` (GNU find and grep) that prints the secrets it finds; do not log its output. grep
 * reads the secrets from a here-document, so they appear in no argument or file. `steps` are shell lines that may use
 * the temporary directory `$work` and
 *
 *     search PLACE MACHINE PATH…
 *
 * which searches directories and files. A missing path counts as zero files.
 */
export function searchScript(canaries: readonly Canary[], steps: readonly string[]): string {
  const words = [marker, ...new Set(canaries.flatMap((canary) => canary.words))];
  return [
    "set -u",
    "export LC_ALL=C",
    "work=$(mktemp -d) || exit 1",
    `trap 'rm -rf "$work"' EXIT`,
    `printf '%s\\n' ${quote(marker)} >"$work/marker"`,
    "search() {",
    `  place=$1 machine=$2; shift 2`,
    `  printf 'looked\\t%s\\t%s\\t%s\\n' "$place" "$machine" "$(find -H "$@" -type f -printf '%s\\n' 2>/dev/null | awk '{ files++; bytes += $1 } END { printf "%d\\t%d", files, bytes }')"`,
    `  grep -rasHoF -f /dev/fd/3 -- "$@" "$work/marker" 3<<'WORDS' | sort -u | while IFS= read -r line; do printf 'found\\t%s\\t%s\\t%s\\n' "$place" "$machine" "$line"; done`,
    ...words,
    "WORDS",
    "}",
    ...steps,
    "",
  ].join("\n");
}

/** Returns a `search` line with quoted paths. */
export function searchStep(location: string, machine: string, paths: readonly string[]): string {
  return ["search", location, machine, ...paths].map(quote).join(" ");
}

/** Parses the output of {@link searchScript}, in order. @throws Error on an unexpected line */
export function parseSearch(canaries: readonly Canary[], printed: string): SearchResult[] {
  const owner = new Map(canaries.flatMap((canary) => canary.words.map((word) => [word, canary] as const)));
  const all: { -readonly [Key in keyof SearchResult]: SearchResult[Key] }[] = [];
  for (const line of printed.split("\n").filter((one) => one !== "")) {
    const [word, location = "", machine = "", ...rest] = line.split("\t");
    const last = all.at(-1);
    if (word === "looked") {
      const [files, bytes] = rest.map(Number);
      all.push({ location, machine, files: files ?? 0, bytes: bytes ?? 0, found: [], marked: false });
    } else if (word === "found" && last?.location === location && last.machine === machine) {
      const text = rest.join("\t");
      const colon = text.lastIndexOf(":");
      const file = text.slice(0, colon);
      const secret = text.slice(colon + 1);
      const canary = owner.get(secret);
      if (secret === marker) last.marked = true;
      else if (canary && !last.found.some((one) => one.canary === canary && one.file === file))
        last.found = [...last.found, { canary, file }];
    } else throw new Error("the search printed an unexpected line");
  }
  return all;
}
