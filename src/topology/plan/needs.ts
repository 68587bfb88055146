import { hasRow, limitsFor, reserveFor, rowName } from "../../config/tiers.js";
import type { NeedRow } from "../network-type.js";
import { networkTypes } from "../networks.js";
import type { Plan } from "./model/plan.js";
import type { PlannedVolume } from "./model/service.js";
import { groupedBy, servicesOn } from "./services-on.js";

/** The itemised requirements of a server. */
export interface ServerNeeds {
  readonly rows: readonly NeedRow[];
  /** `included` if one of the rows already covers the operating system and Docker. */
  readonly system: "included" | "besides";
  readonly dataRoot?: string;
}

type Planned = Pick<Plan, "tier" | "services" | "networks">;

/** Returns a server's requirements: the sizes of its services, plus any totals that a network declares. */
export function needsOf(plan: Planned, server: string): ServerNeeds {
  const own = networkTypes
    .map((network) => network.requirements?.needs?.(plan, server))
    .find((needs) => needs !== undefined);
  const covered = new Set(own?.covers ?? []);
  const each = servicesOn(plan.services, server)
    .filter(({ role }) => !covered.has(role) && hasRow(role))
    .map(
      ({ role, limits, volumes }): NeedRow => ({
        name: limits.defaults ? `overridden ${role}` : rowName(plan.tier, role),
        count: 1,
        cpus: limits.cpus,
        diskMiB: hasOwnDisk(volumes) ? 0 : (limits.diskMiB ?? limitsFor(plan.tier, role).diskMiB),
        memoryMiB: limits.memoryMiB,
      }),
    );
  const rows = [...groupedBy(each, (row) => JSON.stringify(row)).values()].flatMap((alike) =>
    alike.slice(0, 1).map((row) => ({ ...row, count: alike.length })),
  );
  return own
    ? { rows: [...own.rows, ...rows], system: "included", dataRoot: own.dataRoot }
    : { rows, system: "besides" };
}

/** Returns the memory reserved for a server's system; 0 if its requirements already include that. */
export function reservedMiB(plan: Planned, server: string): number {
  return needsOf(plan, server).system === "besides" ? reserveFor(plan.tier).memoryMiB : 0;
}

/** Checks whether a service's data is outside Docker's data-root, whose size the stack file declares. */
function hasOwnDisk(volumes: readonly PlannedVolume[]): boolean {
  return volumes.some(({ directory }) => directory !== undefined);
}

/** Returns the sum of all rows. */
export function sumOfRows(rows: readonly NeedRow[]): Pick<NeedRow, "cpus" | "memoryMiB" | "diskMiB"> {
  const sum = (of: "cpus" | "memoryMiB" | "diskMiB") =>
    // Rounded, so that fractional CPUs that add up to a server's CPUs fit it.
    Number(rows.reduce((total, row) => total + row.count * row[of], 0).toFixed(6));
  return { cpus: sum("cpus"), memoryMiB: sum("memoryMiB"), diskMiB: sum("diskMiB") };
}
