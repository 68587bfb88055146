import { z } from "zod";

/** A tier sets only hardware requirements and resource limits. It does not affect the network topology. */
export const tier = z.enum(["trial", "economy", "production", "professional", "enterprise"]);

/** The retention policy for data volumes on `pulumi destroy`. */
export const dataPolicy = z.enum(["keep", "delete"]);

/** A tier name. */
export type Tier = z.output<typeof tier>;

/** Tiers that match the Huawei BCS editions. They apply only to Fabric. */
export type Edition = "professional" | "enterprise";

/** Tiers defined for every network type. */
export type CommonTier = Exclude<Tier, Edition>;

/** Returns the fallback tier for roles that an edition does not define. */
export function commonTier(of: Tier): CommonTier {
  return of === "professional" || of === "enterprise" ? "economy" : of;
}
