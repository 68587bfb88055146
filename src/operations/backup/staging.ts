/**
 * Shell code for the staging directory in a volume. restic writes and deletes only there, so a restore cannot destroy
 * data that someone else put into the volume.
 */

import { quote } from "../../runtime/ssh/quote.js";
import { stagingDirectory } from "../../runtime/volume-directory.js";

/** Prints the first entry of the working directory that a restore did not create. */
export const otherData = `entries=$(ls -A); printf '%s\\n' "$entries" | sed -e '/^lost+found$/d' -e '/^\\${stagingDirectory}$/d' | head -n 1`;

/**
 * Returns the commands that move the restored entries into the working directory. They can be repeated after a kill,
 * and fail before any move if an entry exists already.
 * @param index the volume's directory in the snapshot
 * @param root whether the volume's root directory gets the owner and mode of the snapshot
 */
export function moveStaged(volume: string, index: number, root: "restore owner" | "keep owner"): string {
  const staged = `${stagingDirectory}/${index}`;
  const each = (command: string) =>
    `for path in ${staged}/* ${staged}/.[!.]* ${staged}/..?*; do name=\${path##*/}; if exists "$path" && [ "$name" != lost+found ]; then ${command}; fi; done`;
  const conflict = `echo ${quote(volume)} "already has $name, which a restore never overwrites. Move it out of the volume" >&2`;
  return [
    'exists() { [ -e "$1" ] || [ -L "$1" ]; }',
    each(`if exists "./$name"; then ${conflict}; exit 1; fi`),
    ...(root === "restore owner"
      ? [
          `if [ -d ${staged} ]; then chown "$(stat -c %u:%g ${staged})" .; chmod "$(stat -c %a ${staged})" .; fi`,
        ]
      : []),
    each('mv "$path" .'),
    `rm -rf ${stagingDirectory}`,
  ].join("\n");
}
