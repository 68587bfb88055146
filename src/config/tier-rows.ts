import type { CommonTier, Edition } from "./enums.js";

/** Container limits and disk space for one service of a role. */
export interface RoleLimits {
  /** Container memory limit. For a JVM it is well above the heap, to allow for page cache and JVM overhead. */
  readonly memoryMiB: number;
  /** CPUs, as in Docker's `--cpus`. */
  readonly cpus: number;
  /** JVM heap (`-Xmx`), for roles that run on a JVM. */
  readonly heapMiB?: number;
  /** Disk space for the service's data. Docker does not enforce it; planning and preflight check it. */
  readonly diskMiB: number;
  /** Source of the row's values. */
  readonly source: string;
}

/** Rows by role. */
export type Rows = Readonly<Record<string, RoleLimits>>;

/** Rows by tier and role. If a Huawei BCS edition has no row for a role, the economy row is used. */
export type TierRows = Readonly<Record<CommonTier, Rows> & Partial<Record<Edition, Rows>>>;
