/**
 * Matches the superblock options, the last field in /proc/PID/mountinfo, of a file system that accepts no writes. Unlike
 * the mount options, they do not show a read-only bind mount. After an error, ext4 has `emergency_ro` since Linux 6.15.
 * The syntax is both JavaScript's and awk's.
 */
const readOnlyOptions = /(^|,)(ro|emergency_ro|shutdown)(,|$)/;

/** Checks whether the file system that is mounted at this path is read-only. @param mountinfo the content of that file */
export function isReadOnly(mountinfo: string, mountPoint: string): boolean {
  const fields = mountinfo
    .split("\n")
    .map((line) => line.split(" "))
    .findLast((one) => one[4] === mountPoint);
  return readOnlyOptions.test(fields?.at(-1) ?? "");
}

/** Shell function `read_only MOUNT_POINT`, with the result of {@link isReadOnly} as its exit status. */
export const readOnlyFunction = `read_only() { awk -v at="$1" '$5 == at { last = $NF } END { exit last !~ ${readOnlyOptions} }' /proc/self/mountinfo; }`;
