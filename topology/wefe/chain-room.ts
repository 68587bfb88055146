import type { StackSettings } from "../../config/schema.js";
import { chainNodeMiB } from "../../config/wefe/tiers.js";
import { commonTier } from "../../config/words.js";
import type { Shared } from "../context.js";
import type { Limits } from "../model/service.js";

/**
 * Limits of a chain's node. On the union's server its nodes divide what the manual's row leaves for them, because this
 * row includes the chain. On other servers the limits stay as they are.
 */
export function limitsBesideUnion(
  limits: Limits,
  { tier, wefe }: Pick<StackSettings, "tier" | "wefe">,
  { server, beside, role }: Shared,
): Limits {
  if (role !== "fisco-node") return limits;
  if (!wefe || wefe.union.server !== server) return limits;
  const memoryMiB = chainNodeMiB(wefe.union.tier ?? commonTier(tier), beside);
  return { ...limits, memoryMiB: Math.min(limits.memoryMiB, memoryMiB) };
}
