import { quote } from "../../../runtime/ssh/quote.js";
import { labelKey } from "../../../runtime/stored-names.js";
import type { ForwardDirection } from "../../../topology/fabric/migration/phases.js";

/** The volumes to back up on one server, and their owner. */
export interface BackupSpec {
  readonly stack: string;
  /** Network ID, so that `npx consortium purge` removes the backups with the other volumes. */
  readonly network: string;
  /** Part of the backup name, so that backups of different migrations can coexist. */
  readonly direction: ForwardDirection;
  /** Docker volume names. */
  readonly volumes: readonly string[];
}

/** Returns the name of a volume's backup. */
function backupName(volume: string, direction: ForwardDirection): string {
  return `${volume}-before-${direction.slice("to ".length)}`;
}

/**
 * Shell functions: `at` prints a volume's mount point, `hash` hashes a directory, `copy` copies and verifies a volume.
 * Assign each path to a variable first: `set -e` ignores a failed command substitution in an argument, but not in an
 * assignment.
 */
const tools = `set -eu
at() { docker volume inspect --format '{{.Mountpoint}}' "$1"; }
hash() { (cd "$1" && find . -type f -print0 | LC_ALL=C sort -z | xargs -0 -r sha256sum | sha256sum); }
copy() {
  from=$(at "$1")
  to=$(at "$2")
  find "$to" -mindepth 1 -delete
  cp -a "$from/." "$to/"
  sync
  [ "$(hash "$from")" = "$(hash "$to")" ] || { echo "volume $2 differs from its source $1" >&2; exit 1; }
}
`;

/** Returns shell code that waits for any earlier script, which can still be copying after the CLI was killed. */
function lockScript([first = ""]: readonly string[]): string {
  return `data=$(at ${quote(first)})\nexec 9<"$data"\nflock 9\n`;
}

/** Returns a script that backs up and verifies the volumes of stopped services. Replaces older backups. */
export function backupScript({ stack, network, direction, volumes }: BackupSpec): string {
  const labels = [`${labelKey.stack}=${stack}`, `${labelKey.network}=${network}`, `${labelKey.role}=copy`]
    .map((label) => `--label ${quote(label)}`)
    .join(" ");
  return (
    tools +
    lockScript(volumes) +
    volumes
      .map((volume) => {
        const [from, to] = [quote(volume), quote(backupName(volume, direction))];
        return `at ${from} >/dev/null\ndocker volume create ${labels} ${to} >/dev/null\ncopy ${from} ${to}\n`;
      })
      .join("")
  );
}

/** Returns a script that restores and verifies the backups. It changes no volume unless all backups exist. */
export function restoreScript({ direction, volumes }: Pick<BackupSpec, "direction" | "volumes">): string {
  return (
    tools +
    lockScript(volumes) +
    volumes.map((volume) => `at ${quote(backupName(volume, direction))} >/dev/null\n`).join("") +
    volumes.map((volume) => `copy ${quote(backupName(volume, direction))} ${quote(volume)}\n`).join("")
  );
}

/** Returns a script that removes any existing backups. */
export function removeScript({ direction, volumes }: Pick<BackupSpec, "direction" | "volumes">): string {
  return `docker volume rm --force ${volumes.map((volume) => quote(backupName(volume, direction))).join(" ")} >/dev/null\n`;
}

/** Returns a script that prints the KiB needed for the backups and the KiB free for Docker volumes. */
export function freeSpaceScript({ volumes }: Pick<BackupSpec, "volumes">): string {
  const names = volumes.map(quote);
  return (
    tools +
    `need=0\nfor volume in ${names.join(" ")}; do\n` +
    `  data=$(at "$volume")\n  size=$(du -sk "$data" | cut -f 1)\n  need=$((need + size))\ndone\n` +
    `echo "$need $(df -Pk "$data" | awk 'NR == 2 { print $4 }')"\n`
  );
}

/** Returns an error message if the backups do not fit on the disk. @param printed output of {@link freeSpaceScript} */
export function insufficientSpace(server: string, printed: string): string | undefined {
  const [need = 0, free = 0] = printed.trim().split(" ").map(Number);
  const mib = (kib: number) => `${Math.ceil(kib / 1024)} MiB`;
  return free > need ? undefined : `${server}: the backups need ${mib(need)}, but only ${mib(free)} are free`;
}
