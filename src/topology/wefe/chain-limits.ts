import { commonTier } from "../../config/enums.js";
import type { StackSettings } from "../../config/schema.js";
import { chainNodeMiB } from "../../config/wefe/tiers.js";
import type { Shared } from "../context.js";
import type { Limits } from "../model/service.js";

/**
 * Returns a chain node's limits. WeFe's sizing for a union includes the chain, so nodes on the union's server share
 * the remaining memory. Limits on other servers are unchanged.
 */
export function limitsOnUnionServer(
  limits: Limits,
  { tier, wefe }: Pick<StackSettings, "tier" | "wefe">,
  { server, beside, role }: Shared,
): Limits {
  if (role !== "fisco-node") return limits;
  if (!wefe || wefe.union.server !== server) return limits;
  const memoryMiB = chainNodeMiB(wefe.union.tier ?? commonTier(tier), beside);
  return { ...limits, memoryMiB: Math.min(limits.memoryMiB, memoryMiB) };
}
