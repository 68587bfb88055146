import type { ConnectionPool } from "./connection-pool.js";
import { dockerRuntime } from "./docker/runtime.js";
import { isPod } from "./pod.js";
import type { Runtime } from "./runtime.js";

/** Returns a runtime that uses these connections for servers and the Kubernetes API for pods. */
export function createRuntime(connections: Pick<ConnectionPool, "to">): Runtime {
  return {
    to: async ({ container, server }) =>
      isPod(server)
        ? (await import("./kubernetes/runtime.js")).podServiceHandle(server, container)
        : dockerRuntime(connections).to({ container, server }),
  };
}
