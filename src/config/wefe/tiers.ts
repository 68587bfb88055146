import type { CommonTier } from "../enums.js";

/** A side of a federation: the union or a member. WeFe's hardware table has a row for each side. */
export type WefeSide = "union" | "member";

/** The minimum server hardware for one side (WeFe deployment manual, section 1). */
export interface WefeHardware {
  readonly cpus: number;
  readonly memoryMiB: number;
  readonly diskMiB: number;
  /** Network bandwidth in Mbit/s. It is displayed but not checked. The trial tier does not specify it. */
  readonly bandwidthMbit?: number;
}

const GiB = 1024;

/** The hardware table from the WeFe deployment manual, section 1. */
const hardware = {
  trial: {
    union: { cpus: 4, memoryMiB: 16 * GiB, diskMiB: 300 * GiB },
    member: { cpus: 8, memoryMiB: 32 * GiB, diskMiB: 300 * GiB },
  },
  economy: {
    union: { cpus: 8, memoryMiB: 16 * GiB, diskMiB: 500 * GiB, bandwidthMbit: 10 },
    member: { cpus: 32, memoryMiB: 64 * GiB, diskMiB: 500 * GiB, bandwidthMbit: 10 },
  },
  production: {
    union: { cpus: 16, memoryMiB: 32 * GiB, diskMiB: 500 * GiB, bandwidthMbit: 100 },
    member: { cpus: 64, memoryMiB: 128 * GiB, diskMiB: 500 * GiB, bandwidthMbit: 100 },
  },
} as const satisfies Record<CommonTier, Record<WefeSide, WefeHardware>>;

/** Server memory required to run both sides (`upstart --all`; WeFe deployment manual, 7.1). */
const bothSidesMiB = 32 * GiB;

/** Returns the minimum hardware for a side in a tier. */
export function wefeHardware(tier: CommonTier, side: WefeSide): WefeHardware {
  return hardware[tier][side];
}

/**
 * Returns the hardware that one server needs for the union, a member or both. For both, the larger requirement applies
 * instead of the sum, because WeFe supports running both on a server with 32 GiB (deployment manual, 7.1).
 */
export function wefeNeeds(
  sides: readonly { readonly side: WefeSide; readonly tier: CommonTier }[],
): WefeHardware {
  const rows = sides.map(({ side, tier }) => wefeHardware(tier, side));
  const most = (figure: "cpus" | "memoryMiB" | "diskMiB") => Math.max(0, ...rows.map((row) => row[figure]));
  const memoryMiB = most("memoryMiB");
  return {
    cpus: most("cpus"),
    memoryMiB: rows.length > 1 ? Math.max(memoryMiB, bothSidesMiB) : memoryMiB,
    diskMiB: most("diskMiB"),
  };
}

/** A service's share of its side's memory and CPUs, in sixteenths, with the rationale. */
interface Share {
  readonly memory: number;
  /** The memory limit, if the service may also use what the others leave free. Default: `memory`. */
  readonly memoryLimit?: number;
  readonly cpus: number;
  readonly why: string;
}

/*
 * WeFe specifies only the total hardware of a server. One sixteenth of the memory is reserved for the system, and the
 * rest is divided in proportion to each service's working set. CPU shares are weights, not limits: as in the vendor's
 * installation, a service may use all idle CPUs, and is held to its share only under contention.
 */
/** The memory reserved for the system, Docker and the page cache, in sixteenths of the total. */
const systemShare = 1;

const shares: Readonly<Record<WefeSide, Readonly<Record<string, Share>>>> = {
  union: {
    mongo: { memory: 4, cpus: 4, why: "MongoDB uses half of its memory limit for cache" },
    "wefe-union-service": { memory: 3, cpus: 4, why: "JVM that serves all members" },
    "wefe-blockchain-data-sync": { memory: 2, cpus: 2, why: "JVM that syncs blocks" },
    "wefe-manager-service": { memory: 2, cpus: 2, why: "JVM with few users" },
    "wefe-manager-website": { memory: 0.25, cpus: 0.25, why: "nginx with static files" },
  },
  member: {
    mysql: { memory: 2, cpus: 1, why: "stores jobs and settings, but no bulk data" },
    clickhouse: { memory: 3, cpus: 2.75, why: "stores data sets, which are read in bulk by column" },
    nacos: { memory: 1, cpus: 0.5, why: "JVM that stores configuration" },
    redis: { memory: 0.5, cpus: 0.25, why: "sessions" },
    "welab-gateway": { memory: 0.75, cpus: 0.75, why: "JVM that forwards requests" },
    "welab-iam": { memory: 1, cpus: 0.75, why: "JVM with few users" },
    "iam-web": { memory: 0.125, cpus: 0.25, why: "static files" },
    "iam-portal-web": { memory: 0.125, cpus: 0.25, why: "nginx with static files" },
    "wefe-board-website": { memory: 0.125, cpus: 0.25, why: "static files" },
    "wefe-board-service": { memory: 2, cpus: 3, why: "JVM that reads and writes data sets" },
    "wefe-gateway": {
      memory: 1.375,
      cpus: 1.25,
      why: "JVM; the 2.x package has -Xmx3072m commented out in its start command",
    },
    "wefe-flow": {
      memory: 3,
      memoryLimit: 10,
      cpus: 5,
      why: "training jobs; WeFe 2.5 gives Spark's driver 15 GB of 32. Only 3/16 of the memory is reserved",
    },
  },
};

/** The share of an optional service. WeFe specifies no size, so this is added to the member's requirements. */
const optionalShare: Share = {
  memory: 1,
  cpus: 1,
  why: "estimate: WeFe specifies no size for optional services",
};

/** The memory for all chain nodes on the union's server, in sixteenths of the union's total. */
const chainShare = 2.5;

/** Minimum memory of a node in MiB (hardware_requirements.md of FISCO BCOS 2.x). */
const minNodeMiB = GiB;

/** Returns the union's memory in MiB that is left for the chain nodes, the console and the registry. */
export function unionSpareMemoryMiB(tier: CommonTier): number {
  const taken = Object.values(shares.union).reduce((sum, { memory }) => sum + memory, systemShare);
  return (hardware[tier].union.memoryMiB * (16 - taken)) / 16;
}

/**
 * Returns the memory limit in MiB of each node on the union's server, rounded down to a multiple of 64. WeFe's
 * requirements for the union include two nodes (deployment manual, section 3). The result is never below a node's
 * minimum, so more than two nodes may not fit.
 */
export function chainNodeMiB(tier: CommonTier, nodes: number): number {
  const each = (hardware[tier].union.memoryMiB * chainShare) / 16 / nodes;
  return Math.max(minNodeMiB, Math.floor(each / 64) * 64);
}

/** Limits of one vendor service's container. */
export interface WefeLimits {
  /** Memory limit. */
  readonly memoryMiB: number;
  /** The service's share of the memory, if its limit is higher. */
  readonly reservedMiB?: number;
  /** Planned CPUs. */
  readonly cpus: number;
  /** Relative CPU weight, as in Docker's `--cpu-shares`. A weight of 1024 corresponds to the whole server. */
  readonly cpuWeight: number;
  readonly why: string;
}

/** Returns the services of a side that have a dedicated share. */
export function sharedServices(side: WefeSide): readonly string[] {
  return Object.keys(shares[side]);
}

/**
 * Returns the limits of a service, with memory rounded down to a multiple of 64 MiB. A service without a dedicated
 * share is treated as optional.
 */
export function wefeLimits(tier: CommonTier, side: WefeSide, service: string): WefeLimits {
  const row = wefeHardware(tier, side);
  const { memory, memoryLimit, cpus, why } = shares[side][service] ?? optionalShare;
  const mebibytes = (sixteenths: number) => Math.floor((row.memoryMiB * sixteenths) / 16 / 64) * 64;
  return {
    memoryMiB: mebibytes(memoryLimit ?? memory),
    ...(memoryLimit === undefined ? {} : { reservedMiB: mebibytes(memory) }),
    cpus: (row.cpus * cpus) / 16,
    cpuWeight: 64 * cpus,
    why,
  };
}
