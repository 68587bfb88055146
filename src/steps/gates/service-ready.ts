import { ConnectionPool } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import type { Host } from "../../runtime/host.js";
import { asHost } from "../../runtime/pod.js";
import { outputOf, rootShell } from "../../runtime/shell.js";
import type { GuardedVolumes, ServiceReadySpec } from "../specs.js";
import type { Step } from "../step.js";
import { markVolumesScript } from "./data-loss.js";
import { waitForService } from "./wait-for-service.js";

/** Waits until a service is ready. A failure shows the unmet conditions and logs. See {@link ServiceReadySpec}. */
export const serviceReady: Step<ServiceReadySpec> = {
  run: (spec) =>
    ConnectionPool.during(async (connections) => {
      await waitForService({ ...spec, says: ["is ready", "is not ready"] }, createRuntime(connections));
      if (spec.data) await markDataVolumes(asHost(spec.server), spec.data, connections);
      return { name: spec.name, state: "up" };
    }),
};

async function markDataVolumes(
  server: Host,
  data: GuardedVolumes,
  connections: ConnectionPool,
): Promise<void> {
  const connection = await connections.to(server);
  const result = await connection.exec(rootShell(server.ssh.user), { stdin: markVolumesScript(data) });
  outputOf(server.name, "marking the data volumes", result);
}
