import type { Drift } from "./types.js";

/**
 * Describes a file difference without hashes, because the hash of a file with a short password could be brute-forced.
 * @param now current hash of the file; undefined if it is missing
 */
export function fileDrift(now: string | undefined): Pick<Drift, "expected" | "found"> {
  return { expected: "the applied content", found: now === undefined ? "missing" : "different content" };
}
