import type { ConnectionPool } from "./connection-pool.js";
import { dockerPlatform, dockerRuntime } from "./docker/runtime.js";
import { podPlatform } from "./kubernetes/platform.js";
import { type HostOrPod, isPod } from "./pod.js";
import type { Platform, Runtime } from "./runtime.js";

/** Returns a runtime that uses these connections for servers and the Kubernetes API for pods. */
export function createRuntime(connections: Pick<ConnectionPool, "to">): Runtime {
  return {
    to: async ({ container, server }) =>
      isPod(server)
        ? (await import("./kubernetes/runtime.js")).podServiceHandle(server, container)
        : dockerRuntime(connections).to({ container, server }),
  };
}

/** Returns the platform of a server or pod. */
export function platformOf(server: HostOrPod): Platform {
  return isPod(server) ? podPlatform(server) : dockerPlatform(server);
}
