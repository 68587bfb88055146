import { dockerReach } from "./docker/reach.js";
import type { Links } from "./links.js";
import { isPod } from "./pod.js";
import type { Reach } from "./reach.js";

/** Reaches services wherever they run: on servers over these links, in pods through their cluster's API. */
export function reachOver(links: Pick<Links, "to">): Reach {
  return {
    to: async ({ container, server }) =>
      isPod(server)
        ? (await import("./kubernetes/reach.js")).inPod(server, container)
        : dockerReach(links).to({ container, server }),
  };
}
