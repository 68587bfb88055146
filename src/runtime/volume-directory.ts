import { quote } from "./ssh/quote.js";
import { labelKey } from "./stored-names.js";

/**
 * The `docker volume inspect` template for the directory that holds a volume's data. The mount point of a volume with
 * its own directory is empty unless a container is running.
 */
export const directoryFormat = `'{{or (index .Options "device") .Mountpoint}}'`;

/** Returns a shell command that prints the directory of a volume's data. It fails if the volume does not exist. */
export function volumeDirectory(volume: string): string {
  return `docker volume inspect --format ${directoryFormat} ${quote(volume)}`;
}

/** The empty directory beside the directories of volumes that the exporter mounts. Docker creates it. */
export const diskProbeDirectory = ".consortium-disk";

/**
 * Returns shell code that removes the volume named by `$v`, if it exists, and prints its name. Docker does not delete
 * the data of a volume with its own directory, so that directory is removed if it has the volume's name.
 * @param sudo the prefix for commands that need root
 */
export function removeVolume(sudo: string): string {
  return [
    `at=$(${sudo}docker volume inspect --format ${directoryFormat} "$v" 2>/dev/null) || at=`,
    `${sudo}docker volume rm -f "$v" || exit`,
    `case $at in */"$v") ${sudo}rmdir "\${at%/*}/${diskProbeDirectory}" 2>/dev/null || :; ${sudo}rm -rf "$at" ;; esac`,
  ].join("; ");
}

/** The directory in a volume into which a copy or a restore writes. While it exists, the volume counts as empty. */
export const stagingDirectory = ".consortium-incoming";

/** The file in an orderer's volume that lists the heights at which it has started without revocations. */
export const exposureFile = ".consortium-exposure";

/** Returns the command, without the name, that creates a volume for a copy. A teardown deletes it with the others. */
export function createCopyVolume(stack: string, network: string): string {
  const labels = [`${labelKey.stack}=${stack}`, `${labelKey.network}=${network}`, `${labelKey.role}=copy`];
  return `docker volume create ${labels.map((label) => `--label ${quote(label)}`).join(" ")}`;
}
