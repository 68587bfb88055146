import { secondaryPort } from "../ports.js";
import type { FiscoContext } from "./context.js";
import { placementsOf } from "./placements.js";
import { nodePorts } from "./roles.js";
import type { FiscoNode } from "./types.js";

/** Reserves the explicitly configured ports. */
export function claimPorts({ fisco, ports }: Pick<FiscoContext, "fisco" | "ports">): void {
  for (const { settings } of placementsOf(fisco))
    for (const port of [settings.p2pPort, settings.channelPort, settings.rpcPort])
      if (port !== undefined) ports.claim(settings.server, port);
}

/** Assigns each node its server, its ports and the nodes that it dials. Call {@link claimPorts} first. */
export function assignNodeEndpoints({ fisco, ports, placement }: FiscoContext): FiscoNode[] {
  const placements = placementsOf(fisco);
  const own = nodePorts;
  return placements.map(({ name, agency, settings }, index) => {
    const { server, p2pPort, channelPort, rpcPort } = settings;
    const allocateSecondary = (other: number) =>
      ports.allocate(server, secondaryPort(p2pPort, own.p2p, other));
    return {
      name,
      agency,
      server,
      address: placement.addressOf(server),
      rpcAddress: placement.ownAddress(),
      p2pPort: p2pPort ?? ports.allocate(server, own.p2p),
      channelPort: channelPort ?? allocateSecondary(own.channel),
      rpcPort: rpcPort ?? allocateSecondary(own.rpc),
      dials: dialledBy(
        placements.map((one) => one.name),
        index,
      ),
    };
  });
}

/**
 * Returns the nodes that a node dials: those before it in the list. If two nodes dialled each other simultaneously,
 * each would keep the incoming connection and drop its own as a duplicate, closing both. They would retry in lockstep
 * every 10 s, and a 2-node chain would stall with "Transaction receipt timeout" (WeFe deployment manual, 7.4;
 * FISCO-BCOS libp2p/Service.cpp: heartBeat, onConnect).
 */
function dialledBy(names: readonly string[], index: number): string[] {
  return names.slice(0, index);
}
