import { z } from "zod";

/** Sets hardware and limits only. The shape of a network does not depend on it. */
export const tier = z.enum(["trial", "economy", "production", "professional", "enterprise"]);

/** What `pulumi destroy` does with the data volumes. */
export const dataPolicy = z.enum(["keep", "delete"]);

/** A tier by its name. */
export type Tier = z.output<typeof tier>;

/** Tiers that are editions of the BCS guide, which is about Fabric. */
export type Edition = "professional" | "enterprise";

/** Tiers that every kind of network has rows for. */
export type CommonTier = Exclude<Tier, Edition>;

/** The tier whose rows hold where an edition has none. */
export function commonTier(of: Tier): CommonTier {
  return of === "professional" || of === "enterprise" ? "economy" : of;
}
