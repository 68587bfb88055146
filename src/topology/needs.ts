import { hasRow, limitsFor, rowName } from "../config/tiers.js";
import type { Plan } from "./model/plan.js";
import type { PlannedVolume } from "./model/service.js";
import type { NeedRow } from "./network-type.js";
import { networkTypes } from "./networks.js";
import { groupedBy, servicesOn } from "./services-on.js";

/** The itemised requirements of a server. */
export interface ServerNeeds {
  readonly rows: readonly NeedRow[];
  /** `included` if one of the rows already covers the operating system and Docker. */
  readonly system: "included" | "besides";
  readonly dataRoot?: string;
}

type Planned = Pick<Plan, "tier" | "services" | "networks">;

/** Returns a server's requirements: the tier sizes of its services, plus any totals that a network declares. */
export function needsOf(plan: Planned, server: string): ServerNeeds {
  const own = networkTypes.map((kind) => kind.needs?.(plan, server)).find((needs) => needs !== undefined);
  const covered = new Set(own?.covers ?? []);
  const alike = groupedBy(
    servicesOn(plan.services, server).filter(({ role }) => !covered.has(role) && hasRow(role)),
    ({ role, limits, volumes }) =>
      `${role} ${Math.max(limitsFor(plan.tier, role).memoryMiB, limits.memoryMiB)} ${hasOwnDisk(volumes)}`,
  );
  const rows = [...alike.values()].flatMap(([service, ...more]): NeedRow[] => {
    if (!service) return [];
    const { role, limits, volumes } = service;
    const { cpus, memoryMiB, diskMiB } = limitsFor(plan.tier, role);
    // A chaincode's memory limit may exceed the size that its tier defines.
    const memory = Math.max(memoryMiB, limits.memoryMiB);
    const disk = hasOwnDisk(volumes) ? 0 : diskMiB;
    return [
      { name: rowName(plan.tier, role), count: 1 + more.length, cpus, diskMiB: disk, memoryMiB: memory },
    ];
  });
  return own
    ? { rows: [...own.rows, ...rows], system: "included", dataRoot: own.dataRoot }
    : { rows, system: "besides" };
}

/** Checks whether a service's data is outside Docker's data-root, whose size the stack file declares. */
function hasOwnDisk(volumes: readonly PlannedVolume[]): boolean {
  return volumes.some(({ directory }) => directory !== undefined);
}

/** Returns the sum of all rows. */
export function sumOfRows(rows: readonly NeedRow[]): Pick<NeedRow, "cpus" | "memoryMiB" | "diskMiB"> {
  const sum = (of: "cpus" | "memoryMiB" | "diskMiB") =>
    rows.reduce((total, row) => total + row.count * row[of], 0);
  return { cpus: sum("cpus"), memoryMiB: sum("memoryMiB"), diskMiB: sum("diskMiB") };
}
