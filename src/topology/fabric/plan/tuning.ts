/** The variables with which nodes differ from Fabric's defaults only to be faster. Overrides may replace each of them. */

import type { Override } from "../../plan/overrides.js";
import { overridesOf } from "../../plan/overrides.js";
import type { FabricContext } from "./context.js";

declare module "../../plan/context.js" {
  interface Packages {
    /** The variables of each deployed service, during a repair. That must restart no node for a release's new ones. */
    readonly deployedVariables?: ReadonlyMap<string, readonly string[]> | undefined;
  }
}

type Variables = Readonly<Record<string, string>>;

export const gatewayLimitVariable = "CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE";

/** Measured in docs/guides/scale.md. It suits every usual batch size, so that changing one restarts no peer. */
const lowestLimit = 20_000;

/** A call counts until its block is committed. One block fills while others are ordered, delivered and validated. */
const blocksInFlight = 4;

/** With Fabric's values, a peer commits nothing for 80 s if its orderer hangs, or if that server loses power. */
const ordererPings: Variables = {
  CORE_PEER_KEEPALIVE_DELIVERYCLIENT_INTERVAL: "10s",
  CORE_PEER_KEEPALIVE_DELIVERYCLIENT_TIMEOUT: "10s",
};

function peerTuning({ ordering, channels }: FabricContext["fabric"]): Variables {
  const isInvited = Object.values(channels).some(({ invitation }) => invitation !== undefined);
  return {
    // Fabric's 500 would refuse calls before a block of 500 is full.
    [gatewayLimitVariable]: String(Math.max(lowestLimit, blocksInFlight * ordering.batch.maxMessageCount)),
    // After a long outage of the orderers, Fabric waits up to an hour before it connects again.
    CORE_PEER_DELIVERYCLIENT_RECONNECTBACKOFFTHRESHOLD: "5s",
    // Discovery offers a restarted peer only after both timers have fired, which Fabric sets to 4 s. A peer publishes only
    // after a change, whereas it requests in every channel all the time. Neither is a timeout, so distance does not matter.
    CORE_PEER_GOSSIP_PUBLISHSTATEINFOINTERVAL: "1s",
    CORE_PEER_GOSSIP_REQUESTSTATEINFOINTERVAL: "2s",
    // A starting peer dials the anchor peers while it still loads their CAs (core/peer/peer.go, createChannel). If that
    // fails, Fabric waits 25 s for its next attempt. The attempts last as long as its 120, which is almost an hour.
    CORE_PEER_GOSSIP_RECONNECTINTERVAL: "2s",
    CORE_PEER_GOSSIP_MAXCONNECTIONATTEMPTS: "700",
    // Another owner's orderers accept one ping a minute, unless that owner has changed it.
    ...(isInvited ? {} : ordererPings),
  };
}

/** Half the interval of the peers' pings. An orderer disconnects a client that pings more often. */
const ordererTuning: Variables = { ORDERER_GENERAL_KEEPALIVE_SERVERMININTERVAL: "5s" };

/**
 * Returns these variables for a node. It leaves out one that an override sets, which keeps the order of that node's
 * variables, and thus its container.
 * @param own the node's entry in the stack file
 */
export function tuning(
  context: FabricContext,
  node: { readonly name: string; readonly role: "peer" | "orderer" },
  own: Override["settings"] = {},
): Variables {
  const overrides = overridesOf(context.settings, node, { path: [], settings: own });
  const defaults = node.role === "peer" ? peerTuning(context.fabric) : ordererTuning;
  return Object.fromEntries(
    Object.entries(withoutNewVariables(context, node.name, defaults)).filter(([name]) =>
      overrides.every((one) => one.settings.env?.[name] === undefined),
    ),
  );
}

/** During a repair, returns only the variables that the deployed service has. Otherwise, returns all. */
export function withoutNewVariables(
  { packages }: FabricContext,
  service: string,
  variables: Variables,
): Variables {
  const deployed = packages.deployedVariables?.get(service);
  return Object.fromEntries(Object.entries(variables).filter(([name]) => deployed?.includes(name) ?? true));
}
