import { unionSpareMemoryMiB, type WefeSide, wefeNeeds } from "../../../config/wefe/tiers.js";
import type { NeedRow, OwnNeeds } from "../../network-type.js";
import type { Limits, PlannedService } from "../../plan/model/service.js";
import { allNamed, servicesOn } from "../../plan/services-on.js";
import type { WefePlan, WefeSidePlan } from "./types.js";

/** Docker's data root in the vendor's package (WeFe deployment manual, 2.2; `.archives/docker.daemon.json`). */
export const wefeDataRoot = "/data/docker";

/** Roles that count towards the union's sizing, which includes the chain (WeFe deployment manual, 3). */
const rolesInUnionSizing: readonly string[] = ["registry", "fisco-node", "fisco-console"];

/** Returns the union and members that this stack deploys, union first. */
export function deployedSides({ union, members }: Pick<WefePlan, "union" | "members">): WefeSidePlan[] {
  return [...(union.kind === "placed" ? [union] : []), ...members];
}

/** Returns the resource requirements of a server with a WeFe union or member, or undefined for other servers. */
export function wefeNeedsOf(
  wefe: Pick<WefePlan, "union" | "members">,
  services: readonly PlannedService[],
  server: string,
): OwnNeeds | undefined {
  const sides = deployedSides(wefe).filter((side) => side.server === server);
  if (sides.length === 0) return undefined;
  const { cpus, memoryMiB, diskMiB } = wefeNeeds(sides);
  const row: NeedRow = { name: sideRowName(sides), count: 1, cpus, memoryMiB, diskMiB };
  const optional = sides.flatMap(({ tier, optional: names }) =>
    names.map((name): NeedRow => {
      const limits = allNamed(services, name)[0]?.limits;
      return {
        name: `${tier}/wefe optional ${name}`,
        count: 1,
        cpus: limits?.cpus ?? 0,
        memoryMiB: limits?.memoryMiB ?? 0,
        diskMiB: 0,
      };
    }),
  );
  const union = sides.find(({ side }) => side === "union");
  return {
    rows: [
      row,
      ...optional,
      ...overridden(sides, servicesOn(services, server)),
      ...(union ? excessOverUnionSizing(union, services) : []),
    ],
    covers: [...(union ? rolesInUnionSizing : []), "exporter", "node-exporter"],
    dataRoot: wefeDataRoot,
  };
}

/** Returns what overrides add to WeFe's sizing. Lowering one service makes room for another. */
function overridden(sides: readonly WefeSidePlan[], services: readonly PlannedService[]): NeedRow[] {
  const optional = sides.flatMap((side) => side.optional);
  const own = services.filter(
    ({ name, role, limits }) => limits.defaults && role.startsWith("wefe-") && !optional.includes(name),
  );
  const added = (of: (limits: Limits) => number) =>
    Math.max(
      0,
      own.reduce((sum, { limits }) => sum + of(limits), 0),
    );
  const cpus = added((limits) => limits.cpus - (limits.defaults?.cpus ?? 0));
  const diskMiB = own.reduce((sum, { limits }) => sum + (limits.diskMiB ?? 0), 0);
  const name = `overrides of ${own.map((service) => service.name).join(", ")}`;
  return own.length === 0 ? [] : [{ name, count: 1, cpus, memoryMiB: added(addedMiB), diskMiB }];
}

/** Between a service's reservation and its default limit, another limit changes nothing that the server must have. */
function addedMiB({ memoryMiB, reservedMiB, defaults }: Limits): number {
  const limit = defaults?.memoryMiB ?? 0;
  return Math.max(0, memoryMiB - limit) + Math.min(0, memoryMiB - (reservedMiB ?? limit));
}

/** Returns what the chain, console and registry need beyond the union's sizing. Their default CPUs are shared. */
function excessOverUnionSizing(
  { server, tier }: WefeSidePlan,
  services: readonly PlannedService[],
): NeedRow[] {
  const beside = services.filter(
    ({ role, server: at }) => at === server && rolesInUnionSizing.includes(role),
  );
  const memoryMiB = beside.reduce((sum, { limits }) => sum + limits.memoryMiB, 0) - unionSpareMemoryMiB(tier);
  const added = beside.reduce((sum, { limits }) => sum + limits.cpus - (limits.defaults ?? limits).cpus, 0);
  if (memoryMiB <= 0 && added <= 0) return [];
  const names = beside.map(({ name }) => name).join(", ");
  const excess = { cpus: Math.max(0, added), memoryMiB: Math.max(0, memoryMiB), diskMiB: 0 };
  return [{ name: `${names}: excess over the union's sizing`, count: 1, ...excess }];
}

/** Returns the display name of one server's sizing, e.g. `trial/wefe union + trial/wefe member`. */
export function sideRowName(sides: readonly { readonly side: WefeSide; readonly tier: string }[]): string {
  return sides.map(({ side, tier }) => `${tier}/wefe ${side}`).join(" + ");
}
