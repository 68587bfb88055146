import type { CommonTier, Edition } from "./words.js";

/** What one service of a role gets: its container's limits, and disk for its data. */
export interface RoleLimits {
  /** Container memory limit. For a JVM it is well above the heap: the rest is page cache and the JVM itself. */
  readonly memoryMiB: number;
  /** Processors, as Docker's `--cpus`. */
  readonly cpus: number;
  /** JVM heap (`-Xmx`), for roles that run on a JVM. */
  readonly heapMiB?: number;
  /** Disk space for the service's data. Docker does not enforce it; planning and preflight check it. */
  readonly diskMiB: number;
  /** Where the row's numbers come from. */
  readonly source: string;
}

/** Rows by role. */
export type Rows = Readonly<Record<string, RoleLimits>>;

/** Rows of roles in every tier. A role without a row in an edition has that of economy. */
export type TierRows = Readonly<Record<CommonTier, Rows> & Partial<Record<Edition, Rows>>>;
