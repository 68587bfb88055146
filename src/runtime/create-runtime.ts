import { ConnectionPool, type PoolPolicy } from "./connection-pool.js";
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

/** Runs `work` with a runtime and its connections, which are closed afterwards. */
export function withRuntime<T>(
  work: (runtime: Runtime, connections: ConnectionPool) => Promise<T>,
  policy: PoolPolicy = {},
): Promise<T> {
  return ConnectionPool.during((connections) => work(createRuntime(connections), connections), policy);
}

/** Returns the platform of a server or pod. */
export function platformOf(server: HostOrPod): Platform {
  return isPod(server) ? podPlatform(server) : dockerPlatform(server);
}
