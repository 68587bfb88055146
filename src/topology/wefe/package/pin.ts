import type { Finding } from "../../../config/findings.js";
import { packageFinding } from "./findings.js";

/** A package or image archive with its expected and actual checksum. */
export interface Pinned {
  /** As in the stack file. */
  readonly path: string;
  readonly kind: "tar" | "directory";
  /** The pinned checksum in hexadecimal. Undefined if there is none, which is reported elsewhere. */
  readonly expected: string | undefined;
  /** The actual checksum in hexadecimal. */
  readonly found: string;
}

/** Reports a mismatch with the pinned checksum. */
export function pinFindings({ path, kind, expected, found }: Pinned): Finding[] {
  if (expected === undefined || found === expected.toLowerCase()) return [];
  const what = kind === "tar" ? "file" : "directory listing";
  return [
    packageFinding("package-digest", {
      message: `${path} does not match the pinned checksum`,
      found: `the ${what} has sha256 ${found}`,
      allowed: expected,
      remedy: `restore the reviewed version, or review this version and pin the output of: ${digestCommand(path, kind)}`,
    }),
  ];
}

/** Returns the shell command that prints the checksum to pin. */
export function digestCommand(path: string, kind: Pinned["kind"]): string {
  const quoted = `'${path.replaceAll("'", `'\\''`)}'`;
  if (kind === "tar") return `sha256sum ${quoted}`;
  const listing = [
    "find . -type f -exec sha256sum {} +",
    "find . -type f -perm /111 -printf 'executable  %p\\n'",
    "find . -type l -printf 'link to %l  %p\\n'",
  ];
  return `cd ${quoted} && { ${listing.join("; ")}; } | LC_ALL=C sort | sha256sum`;
}
