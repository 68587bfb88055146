import { commonTier, type Tier } from "./enums.js";
import { networkTiers } from "./networks.js";
import type { RoleLimits, Rows, TierRows } from "./tier-rows.js";

/** Memory reserved on a server for its operating system and its Docker engine. */
export interface SystemReserve {
  readonly memoryMiB: number;
  readonly source: string;
}

const GiB = 1024;

/** Resource limits of the stack's own image registry, which is not part of any network type. */
const registry: TierRows = {
  trial: {
    registry: {
      cpus: 0.25,
      memoryMiB: 256,
      diskMiB: 2 * GiB,
      source: "estimate: the demo images total 0.5 GiB",
    },
  },
  economy: {
    registry: { cpus: 0.25, memoryMiB: 512, diskMiB: 10 * GiB, source: "estimate: five versions of 2 GiB" },
  },
  production: {
    registry: { cpus: 0.25, memoryMiB: 512, diskMiB: 20 * GiB, source: "estimate: ten versions of 2 GiB" },
  },
};

/** The same in every tier, except Prometheus. An exporter reserves no CPU, so that it fits beside any node. */
const monitoringRows = (cpus: number, memoryMiB: number, diskMiB: number): Rows => ({
  exporter: { cpus: 0, memoryMiB: 96, diskMiB: 0, source: "at least twice the memory measured on 4 servers" },
  "node-exporter": {
    cpus: 0,
    memoryMiB: 32,
    diskMiB: 0,
    source: "at least twice the memory measured on 4 servers",
  },
  prometheus: {
    cpus,
    memoryMiB,
    diskMiB,
    source: "estimate: 2 bytes per sample, 1,000 series per node",
  },
  alertmanager: {
    cpus: 0,
    memoryMiB: 64,
    diskMiB: 16,
    source: "at least twice the memory measured on 4 servers",
  },
});

const monitoring: TierRows = {
  trial: monitoringRows(0, 256, GiB),
  economy: monitoringRows(0.1, 512, 5 * GiB),
  production: monitoringRows(0.25, 2 * GiB, 20 * GiB),
};

/** Returns the resource limits of a tier, by role. */
function rowsOf(tier: Tier): Rows {
  return Object.assign(
    {},
    ...[registry, ...networkTiers, monitoring].flatMap((rows) => [rows[commonTier(tier)], rows[tier]]),
  );
}

const tables: Readonly<Record<Tier, Rows>> = {
  trial: rowsOf("trial"),
  economy: rowsOf("economy"),
  production: rowsOf("production"),
  professional: rowsOf("professional"),
  enterprise: rowsOf("enterprise"),
};

/** The roles that have resource limits in every tier. */
export const roles: readonly string[] = Object.keys(tables.trial);

/** Checks whether the tiers define limits for a role. Services from a vendor package are sized separately. */
export function hasRow(role: string): boolean {
  return Object.hasOwn(tables.trial, role);
}

/** Returns the limits of a role in a tier. @throws Error if the tier does not define the role */
export function limitsFor(tier: Tier, role: string): RoleLimits {
  const row = tables[tier][role];
  if (!row) throw new Error(`no resource limits are defined for ${tier}/${role}`);
  return row;
}

/** Returns the system reserve of a server in a tier. */
export function reserveFor(tier: Tier): SystemReserve {
  return tier === "production"
    ? { memoryMiB: 512, source: "measured 115 MB, plus headroom for admin tools" }
    : { memoryMiB: 256, source: "measured: dockerd 75 MB, containerd 39 MB, sshd" };
}

/** Returns the display name of a role's limits in a tier, e.g. `production/peer`. */
export function rowName(tier: Tier, role: string): string {
  return `${tier}/${role}`;
}
