import type { CommonTier, Edition } from "./enums.js";

/** Container limits and disk space for one service of a role. */
export interface RoleLimits {
  /** Container memory limit. For a JVM it is well above the heap, to allow for page cache and JVM overhead. */
  readonly memoryMiB: number;
  /** Reserved CPUs. A service may use more while CPUs are idle. */
  readonly cpus: number;
  /** JVM heap (`-Xmx`), for roles that run on a JVM. */
  readonly heapMiB?: number;
  /** Disk space for the service's data. Docker does not enforce it; planning and preflight check it. */
  readonly diskMiB: number;
  /** The source of these values. */
  readonly source: string;
}

/** Resource limits by role. */
export type Rows = Readonly<Record<string, RoleLimits>>;

/** Resource limits by tier and role. If a Huawei BCS edition does not define a role, the economy limits apply. */
export type TierRows = Readonly<Record<CommonTier, Rows> & Partial<Record<Edition, Rows>>>;
