import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { isReadOnly, readOnlyFunction } from "./read-only.js";

test.each([
  { mount: "rw,relatime", superblock: "rw,errors=remount-ro", expected: false },
  { mount: "ro,relatime", superblock: "rw", expected: false },
  { mount: "rw,relatime", superblock: "ro,errors=remount-ro", expected: true },
  { mount: "rw,relatime", superblock: "rw,errors=remount-ro,emergency_ro", expected: true },
])(
  "a mount with $mount of a file system with $superblock is read-only: $expected",
  ({ mount, superblock, expected }) => {
    const mountinfo = `20 1 8:1 / / ro - ext4 /dev/sda1 ro\n36 20 8:16 / /data ${mount} shared:1 - ext4 /dev/sdb ${superblock}\n`;
    const script = `${readOnlyFunction.replace("/proc/self/mountinfo", "")}; read_only /data && echo true || echo false`;
    expect(isReadOnly(mountinfo, "/data")).toBe(expected);
    expect(String(execFileSync("sh", ["-c", script], { input: mountinfo }))).toBe(`${expected}\n`);
  },
);
