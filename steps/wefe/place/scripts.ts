import { quote } from "../../../hosts/ssh/quote.js";
import { stampFolder } from "../../../topology/drift/stamp.js";
import type { PlacedRoot } from "./specs.js";

/** A file as it should be under the root. */
export interface WantedFile {
  /** Relative to the root. */
  readonly path: string;
  /** Octal, e.g. `0644`. */
  readonly mode: string;
  readonly sha256: string;
}

/** Name of the stamp of a placement. */
export function stampName({ name }: Pick<PlacedRoot, "name">): string {
  return `placed-${name}`;
}

/** The stamp that a run of the step writes. */
export interface PlacedStamp {
  /** Digest of everything that is placed. */
  readonly digest: string;
  /** Which run of the step wrote it, for {@link removeCommand}. */
  readonly run: string;
  readonly files: readonly WantedFile[];
}

/** The stamp's text. Drift compares the files that it lists with those on the server. */
export function stampText({ root }: PlacedRoot, { digest, run, files }: PlacedStamp): string {
  return [
    `script ${digest}`,
    `run ${run}`,
    ...files.map(({ path, sha256 }) => `file ${sha256} ${root}/${path}`),
    "",
  ].join("\n");
}

/** What {@link compareCommand} found. */
export interface Compared {
  /** Paths whose file on the server is missing or differs. */
  readonly differing: ReadonlySet<string>;
  /** The differing paths where the file was not placed by the stack. */
  readonly foreign: readonly string[];
}

/**
 * Command that reads `MODE SHA256 PATH` lines and prints the paths that differ on the server, each with the owner of
 * the file: the stack or somebody else. Needs root, because stamps belong to root.
 */
export function compareCommand(placement: PlacedRoot, base = ""): string {
  const root = quote(placement.root);
  return [
    "set -eu",
    `cd ${root} 2>/dev/null || { sed 's/^[^ ]* [^ ]* /differs /'; exit 0; }`,
    `ours=$(sed -n 's/^file [0-9a-f]* //p' ${stampFile(placement, base)} 2>/dev/null || true)`,
    "real=$(pwd -P)",
    "while read -r mode sum path; do",
    '  seen=$(stat -c %04a -- "$path" 2>/dev/null || true)',
    // A file behind a symbolic link is not ours, whatever its content: Docker would mount the link's target.
    '  [ "$(readlink -f -- "$path")" = "$real/$path" ] || seen=',
    '  if [ "$seen" = "$mode" ] && [ "$(sha256sum -- "$path" 2>/dev/null | cut -c1-64)" = "$sum" ]; then continue; fi',
    "  word=differs",
    // An empty folder holds no files of others; a folder that is not empty stops the move.
    '  if [ -L "$path" ] || { [ -e "$path" ] && [ ! -d "$path" ]; }; then',
    `    printf '%s\n' "$ours" | grep -qxF -- ${root}/"$path" || word=foreign`,
    "  fi",
    `  printf '%s %s\n' "$word" "$path"`,
    "done",
  ].join("\n");
}

/** Reads what {@link compareCommand} printed. */
export function parseCompared(printed: string): Compared {
  const lines = printed.split("\n").filter((line) => line !== "");
  const after = (line: string) => line.slice(line.indexOf(" ") + 1);
  return {
    differing: new Set(lines.map(after)),
    foreign: lines.filter((line) => line.startsWith("foreign ")).map(after),
  };
}

/**
 * Command that unpacks a tar from its standard input into a temporary folder under the root and checks it against the
 * stamp that comes with it. Only then does it move each file to its place, so a broken transfer changes nothing. Files
 * that only the earlier stamp lists are removed. During the move the stamp lists the old and the new files, so that
 * after a killed run the next run does not take its files for somebody else's.
 */
export function unpackCommand(placement: PlacedRoot, base = ""): string {
  const stamp = stampFile(placement, base);
  const root = quote(placement.root);
  return [
    "set -eu",
    "umask 022",
    `mkdir -p ${root} ${quote(stampFolder(placement.stack, base))}`,
    `incoming=${root}/.incoming.$$`,
    `trap 'rm -rf "$incoming"' EXIT`,
    'mkdir -m 0700 "$incoming"',
    'tar -x -p --no-same-owner -f - -C "$incoming"',
    'mkdir -p "$incoming/files"',
    'new="$incoming/.stamp"',
    // Checks those of the listed files that were sent; the others were compared before.
    `sed -n 's/^file //p' "$new" | while read -r sum path; do`,
    `  relative=\${path#${root}/}`,
    '  if [ -f "$incoming/files/$relative" ] && [ "$(sha256sum "$incoming/files/$relative" | cut -c1-64)" != "$sum" ]; then',
    '    echo "$relative arrived damaged" >&2; exit 1',
    "  fi",
    "done",
    `(cd "$incoming/files" && find . -type d) | while read -r d; do`,
    `  [ ! -L ${root}/"$d" ] || { printf '%s is a link; the stack places nothing behind it\n' ${root}/"\${d#./}" >&2; exit 1; }`,
    "done",
    // Copied beside the stamp first, then renamed: the root may be on another disk.
    `keep() { cp "$1" ${stamp}.$$; mv -f ${stamp}.$$ ${stamp}; }`,
    `if [ -f ${stamp} ]; then cat ${stamp} "$new"; else cat "$new"; fi | sed -n '/^file /p' >"$incoming/.both"`,
    'keep "$incoming/.both"',
    ...linkSafeFunctions(placement),
    // Parents come before their entries.
    "find \"$incoming/files\" -mindepth 1 -printf '%P\\n' | while read -r f; do",
    '  enter_parent "$root/$f" || { echo "$root/$f is behind a link; the stack places nothing there" >&2; exit 1; }',
    "  to=./${f##*/}",
    '  if [ -d "$incoming/files/$f" ]; then mkdir -p "$to"; continue; fi',
    // Docker creates a folder when the source of a bind is missing.
    '  [ ! -d "$to" ] || rmdir "$to" || { echo "cannot replace the directory $root/$f" >&2; exit 1; }',
    '  mv -fT "$incoming/files/$f" "$to"',
    "done",
    `sed -n 's/^file [0-9a-f]* //p' "$new" | sort -u >"$incoming/.now"`,
    `sed -n 's/^file [0-9a-f]* //p' ${stamp} | sort -u >"$incoming/.before"`,
    'comm -13 "$incoming/.now" "$incoming/.before" | while read -r gone; do remove "$gone"; done',
    'keep "$new"',
  ].join("\n");
}

/**
 * Command that removes the files that a placement's stamp lists, then the stamp, then the folders that are empty
 * afterwards. A stamp of another run stays with its files, and the command prints that. The reason: a replaced resource
 * is removed after its successor has placed the files that containers use.
 * @param run the run of the step whose files are removed; undefined for a run that printed no id.
 */
export function removeCommand(placement: PlacedRoot, run: string | undefined, base = ""): string {
  const stamp = stampFile(placement, base);
  const root = quote(placement.root);
  return [
    "set -eu",
    `[ -f ${stamp} ] || exit 0`,
    `by=$(sed -n 's/^run //p' ${stamp})`,
    `if [ -n "$by" ] && [ "$by" != ${quote(run ?? "")} ]; then echo kept; exit 0; fi`,
    ...linkSafeFunctions(placement),
    `sed -n 's/^file [0-9a-f]* //p' ${stamp} | while read -r path; do remove "$path"; done`,
    `[ ! -d ${root} ] || find ${root} -depth -type d -empty -exec rmdir {} \\;`,
    `rm -f ${stamp}`,
  ].join("\n");
}

/**
 * Shell functions `enter_parent PATH` and `remove PATH`. A running container may replace a directory with a symbolic link
 * at any moment, so we enter the directory first, check where we are, and then use only relative names.
 */
function linkSafeFunctions({ root }: PlacedRoot): string[] {
  return [
    `root=${quote(root)}`,
    `real=$(readlink -f -- "$root" || true)`,
    "enter_parent() {",
    "  folder=${1%/*}",
    `  cd -P -- "$folder" 2>/dev/null && [ "$(pwd -P)" = "$real\${folder#"$root"}" ]`,
    "}",
    'remove() { ! enter_parent "$1" || rm -f -- "./${1##*/}"; }',
  ];
}

function stampFile(placement: PlacedRoot, base: string): string {
  return quote(`${stampFolder(placement.stack, base)}/${stampName(placement)}`);
}
