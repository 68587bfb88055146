import { dockerReach } from "./docker/reach.js";
import type { Links } from "./links.js";
import { isPod } from "./pod.js";
import type { Reach } from "./reach.js";

/** Returns a runtime that uses these connections for servers and the Kubernetes API for pods. */
export function reachOver(links: Pick<Links, "to">): Reach {
  return {
    to: async ({ container, server }) =>
      isPod(server)
        ? (await import("./kubernetes/reach.js")).inPod(server, container)
        : dockerReach(links).to({ container, server }),
  };
}
