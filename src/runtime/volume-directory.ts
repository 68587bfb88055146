import { quote } from "./ssh/quote.js";

/**
 * The `docker volume inspect` template for the directory that holds a volume's data. The mount point of a volume with
 * its own directory is empty unless a container is running.
 */
export const directoryFormat = `'{{or (index .Options "device") .Mountpoint}}'`;

/** The file that marks a volume whose data is being copied. Such a volume counts as empty. */
export const incompleteMarker = ".consortium-incomplete";

/** Returns a shell command that prints the directory of a volume's data. It fails if the volume does not exist. */
export function volumeDirectory(volume: string): string {
  return `docker volume inspect --format ${directoryFormat} ${quote(volume)}`;
}

/**
 * Returns shell code that removes the volume named by `$v`, if it exists, and prints its name. Docker does not delete
 * the data of a volume with its own directory, so that directory is removed if it has the volume's name.
 * @param sudo the prefix for commands that need root
 */
export function removeVolume(sudo: string): string {
  return [
    `at=$(${sudo}docker volume inspect --format ${directoryFormat} "$v" 2>/dev/null) || at=`,
    `${sudo}docker volume rm -f "$v" || exit`,
    `case $at in */"$v") ${sudo}rm -rf "$at" ;; esac`,
  ].join("; ");
}
