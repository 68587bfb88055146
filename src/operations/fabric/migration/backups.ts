import { quote } from "../../../runtime/ssh/quote.js";
import { createCopyVolume, directoryFormat } from "../../../runtime/volume-directory.js";
import type { ForwardDirection } from "../../../topology/fabric/changes/migration/phases.js";

/** The volumes to back up on one server, and their owner. */
export interface BackupSpec {
  readonly stack: string;
  /** Network ID, so that `npx consortium network purge` removes the backups with the other volumes. */
  readonly network: string;
  /** Part of the backup name, so that backups of different migrations can coexist. */
  readonly direction: ForwardDirection;
  /** Docker volume names. */
  readonly volumes: readonly string[];
}

/** Returns the name of a volume's backup. */
export function backupName(volume: string, direction: ForwardDirection): string {
  return `${volume}-before-${direction.slice("to ".length)}`;
}

/** Returns a script that removes any existing backups. */
export function removeScript({ direction, volumes }: Pick<BackupSpec, "direction" | "volumes">): string {
  return `docker volume rm --force ${volumes.map((volume) => quote(backupName(volume, direction))).join(" ")} >/dev/null\n`;
}

/** Returns a script that prints the KiB needed for the backups and for staging their restore, and the KiB free on the fullest of their disks. */
export function freeSpaceScript({ volumes }: Pick<BackupSpec, "volumes">): string {
  return `set -eu
need=0
for volume in ${volumes.map(quote).join(" ")}; do
  data=$(docker volume inspect --format ${directoryFormat} "$volume")
  set -- "$@" "$data" "$(docker volume inspect --format '{{.Mountpoint}}' "$volume")/.."
  need=$((need + 2 * $(du -sk --apparent-size "$data" | cut -f 1)))
done
echo "$need $(df -Pk "$@" | awk 'NR > 1 { print $4 }' | sort -n | head -n 1)"
`;
}

/** Returns an error message if the backups do not fit on the disk. @param printed output of {@link freeSpaceScript} */
export function insufficientSpace(server: string, printed: string): string | undefined {
  const [need = 0, free = 0] = printed.trim().split(" ").map(Number);
  const mib = (kib: number) => `${Math.ceil(kib / 1024)} MiB`;
  return free > need ? undefined : `${server}: the backups need ${mib(need)}, but only ${mib(free)} are free`;
}

/** Returns a script that creates the volumes for the backups. */
export function createScript({ stack, network, direction, volumes }: BackupSpec): string {
  return [
    "set -eu",
    ...volumes.map((volume) => `${createCopyVolume(stack, network)} ${quote(backupName(volume, direction))}`),
    "",
  ].join("\n");
}
