import { overridesOf } from "../../plan/overrides.js";
import type { FabricContext } from "./context.js";
import type { PeerOnServer } from "./types.js";

declare module "../../plan/context.js" {
  interface Packages {
    /** The peers that run with Fabric's gateway limit, and that an unfinished repair must not restart for another. */
    readonly withFabricGatewayLimit?: readonly string[];
  }
}

export const gatewayLimitVariable = "CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE";

/** Measured in docs/guides/scale.md. It suits every usual batch size, so that changing one restarts no peer. */
const lowestLimit = 20_000;

/** A call counts until its block is committed. One block fills while others are ordered, delivered and validated. */
const blocksInFlight = 4;

/**
 * Returns the variable that limits a gateway's concurrent calls. Fabric's 500 would refuse calls before a block of 500 is
 * full. It is left out if an override sets it, which keeps the order of that peer's variables, and thus its container.
 */
export function gatewayLimit(
  { settings, fabric, packages }: FabricContext,
  { name, shortName, organization }: PeerOnServer,
): Readonly<Record<string, string>> {
  const own = { path: [], settings: fabric.organizations[organization]?.peers[shortName] ?? {} };
  const isOverridden = overridesOf(settings, { name, role: "peer" }, own).some(
    (override) => override.settings.env?.[gatewayLimitVariable] !== undefined,
  );
  if (isOverridden || packages.withFabricGatewayLimit?.includes(name)) return {};
  const limit = Math.max(lowestLimit, blocksInFlight * fabric.ordering.batch.maxMessageCount);
  return { [gatewayLimitVariable]: String(limit) };
}
