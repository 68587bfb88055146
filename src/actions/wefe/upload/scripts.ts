import { quote } from "../../../runtime/ssh/quote.js";
import { markerDirectory } from "../../../topology/health/drift/marker.js";
import type { UploadRoot } from "./specs.js";

/** The name of the package's upload. Servers store it in the marker's name. */
export const uploadName = "wefe";

/** The desired state of a file under the root. */
export interface WantedFile {
  /** Relative to the root. */
  readonly path: string;
  /** Octal, e.g. `0644`. */
  readonly mode: string;
  readonly sha256: string;
}

/** Returns the name of the upload marker, a file that lists the uploaded files and their checksums. */
function uploadMarkerName({ name }: Pick<UploadRoot, "name">): string {
  return `placed-${name}`;
}

/** The contents of the upload marker. */
export interface UploadMarker {
  /** Digest of all uploaded files. */
  readonly digest: string;
  /** The ID of the run that wrote the marker. {@link removeCommand} checks it. */
  readonly run: string;
  readonly files: readonly WantedFile[];
}

/** Renders the marker. Drift detection compares the files that it lists with those on the server. */
export function uploadMarkerText({ root }: UploadRoot, { digest, run, files }: UploadMarker): string {
  return [
    `script ${digest}`,
    `run ${run}`,
    ...files.map(({ path, sha256 }) => `file ${sha256} ${root}/${path}`),
    "",
  ].join("\n");
}

/** The result of {@link compareCommand}. */
export interface Compared {
  /** Paths whose file on the server is missing or differs. */
  readonly differing: ReadonlySet<string>;
  /** The differing paths whose file was not uploaded by the stack. */
  readonly foreign: readonly string[];
}

/**
 * Returns a command that reads `MODE SHA256 PATH` lines and prints the paths that differ on the server. Each path is
 * marked `differs` if the stack manages it, and `foreign` otherwise. The command must run as root to read the markers.
 */
export function compareCommand(placement: UploadRoot, base = ""): string {
  const root = quote(placement.root);
  return [
    "set -eu",
    `cd ${root} 2>/dev/null || { sed 's/^[^ ]* [^ ]* /differs /'; exit 0; }`,
    `ours=$(sed -n 's/^file [0-9a-f]* //p' ${uploadMarkerFile(placement, base)} 2>/dev/null || true)`,
    "real=$(pwd -P)",
    "while read -r mode sum path; do",
    '  seen=$(stat -c %04a -- "$path" 2>/dev/null || true)',
    // A path that contains a symbolic link always counts as changed, because Docker would mount the link's target.
    '  [ "$(readlink -f -- "$path")" = "$real/$path" ] || seen=',
    '  if [ "$seen" = "$mode" ] && [ "$(sha256sum -- "$path" 2>/dev/null | cut -c1-64)" = "$sum" ]; then continue; fi',
    "  word=differs",
    // A directory is never reported as foreign. An empty one is replaced, and a non-empty one makes the upload fail.
    '  if [ -L "$path" ] || { [ -e "$path" ] && [ ! -d "$path" ]; }; then',
    `    printf '%s\n' "$ours" | grep -qxF -- ${root}/"$path" || word=foreign`,
    "  fi",
    `  printf '%s %s\n' "$word" "$path"`,
    "done",
  ].join("\n");
}

/** Parses the output of {@link compareCommand}. */
export function parseCompared(printed: string): Compared {
  const lines = printed.split("\n").filter((line) => line !== "");
  const after = (line: string) => line.slice(line.indexOf(" ") + 1);
  return {
    differing: new Set(lines.map(after)),
    foreign: lines.filter((line) => line.startsWith("foreign ")).map(after),
  };
}

/**
 * Returns a command that unpacks a tar from standard input into a temporary directory under the root and verifies it
 * against the included marker. Only then does it move the files into place, so a broken transfer changes nothing. Files
 * that only the previous marker lists are removed. During the move the marker lists both old and new files, so that the
 * run after a killed one does not treat them as unmanaged.
 */
export function unpackCommand(placement: UploadRoot, base = ""): string {
  const stamp = uploadMarkerFile(placement, base);
  const root = quote(placement.root);
  return [
    "set -eu",
    "umask 022",
    `mkdir -p ${root} ${quote(markerDirectory(placement.stack, base))}`,
    `incoming=${root}/.incoming.$$`,
    `trap 'rm -rf "$incoming"' EXIT`,
    'mkdir -m 0700 "$incoming"',
    'tar -x -p --no-same-owner -f - -C "$incoming"',
    'mkdir -p "$incoming/files"',
    'new="$incoming/.stamp"',
    // Verifies only the files that were sent; the rest were compared earlier.
    `sed -n 's/^file //p' "$new" | while read -r sum path; do`,
    `  relative=\${path#${root}/}`,
    '  if [ -f "$incoming/files/$relative" ] && [ "$(sha256sum "$incoming/files/$relative" | cut -c1-64)" != "$sum" ]; then',
    '    echo "$relative was corrupted in transfer" >&2; exit 1',
    "  fi",
    "done",
    `(cd "$incoming/files" && find . -type d) | while read -r d; do`,
    `  [ ! -L ${root}/"$d" ] || { printf '%s is a symbolic link, so no files can be uploaded to it\n' ${root}/"\${d#./}" >&2; exit 1; }`,
    "done",
    // The new marker is copied to a temporary name and then renamed, because a move between disks is not atomic.
    `keep() { cp "$1" ${stamp}.$$; mv -f ${stamp}.$$ ${stamp}; }`,
    `if [ -f ${stamp} ]; then cat ${stamp} "$new"; else cat "$new"; fi | sed -n '/^file /p' >"$incoming/.both"`,
    'keep "$incoming/.both"',
    ...linkSafeFunctions(placement),
    // `find` lists each directory before its contents.
    "find \"$incoming/files\" -mindepth 1 -printf '%P\\n' | while read -r f; do",
    '  enter_parent "$root/$f" || { echo "cannot write $root/$f: a parent directory is a symbolic link" >&2; exit 1; }',
    "  to=./${f##*/}",
    '  if [ -d "$incoming/files/$f" ]; then mkdir -p "$to"; continue; fi',
    // Docker creates a directory when the source of a bind mount is missing.
    '  [ ! -d "$to" ] || rmdir "$to" || { echo "cannot replace the directory $root/$f" >&2; exit 1; }',
    '  mv -fT "$incoming/files/$f" "$to"',
    "done",
    `sed -n 's/^file [0-9a-f]* //p' "$new" | sort -u >"$incoming/.now"`,
    `sed -n 's/^file [0-9a-f]* //p' ${stamp} | sort -u >"$incoming/.before"`,
    'comm -13 "$incoming/.now" "$incoming/.before" | while read -r gone; do remove "$gone"; done',
    // Where SELinux confines containers, they may use only files with this type. It has the effect of Docker's `:z`,
    // which would replace the containers of existing networks. chcon follows no symbolic links with -h.
    'if selinuxenabled 2>/dev/null; then chcon -R -h -t container_file_t "$real"; fi',
    'keep "$new"',
  ].join("\n");
}

/**
 * Returns a command that removes the files listed in an upload's marker, the empty directories and the marker. If the
 * marker belongs to another run, the command removes nothing and prints `kept`. This happens when the resource is
 * replaced, because Pulumi deletes the old resource after the new one has uploaded its files.
 * @param run ID of the run whose files are removed; undefined for a run that printed no ID.
 */
export function removeCommand(placement: UploadRoot, run: string | undefined, base = ""): string {
  return [
    `by=$(sed -n 's/^run //p' ${uploadMarkerFile(placement, base)} 2>/dev/null)`,
    `if [ -n "$by" ] && [ "$by" != ${quote(run ?? "")} ]; then echo kept; exit 0; fi`,
    removeAnyRunCommand(placement, base),
  ].join("\n");
}

/** Like {@link removeCommand}, whichever run has uploaded the files. */
export function removeAnyRunCommand(placement: UploadRoot, base: string): string {
  const stamp = uploadMarkerFile(placement, base);
  const root = quote(placement.root);
  return [
    "set -eu",
    `[ -f ${stamp} ] || exit 0`,
    ...linkSafeFunctions(placement),
    `sed -n 's/^file [0-9a-f]* //p' ${stamp} | while read -r path; do remove "$path"; done`,
    `[ ! -d ${root} ] || find ${root} -depth -type d -empty -exec rmdir {} \\;`,
    `rm -f ${stamp}`,
  ].join("\n");
}

/**
 * Returns the shell functions `enter_parent PATH` and `remove PATH`. A running container may replace a directory with a
 * symbolic link at any moment, so they enter the directory, verify its real path, and then use only relative names.
 */
function linkSafeFunctions({ root }: UploadRoot): string[] {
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

function uploadMarkerFile(placement: UploadRoot, base: string): string {
  return quote(`${markerDirectory(placement.stack, base)}/${uploadMarkerName(placement)}`);
}
