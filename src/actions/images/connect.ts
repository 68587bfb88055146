import { dialFrom } from "../../runtime/host.js";
import { type Connection, dial } from "../../runtime/ssh/index.js";
import { RegistryClient } from "./registry-client.js";
import type { RegistryEndpoint, RegistrySecrets } from "./specs.js";
import { TunnelAgent } from "./tunnel-agent.js";

/** Number of concurrent blob uploads, so that one transfers while the registry commits another. */
export const uploads = 3;

/** Runs `use` with a client for the stack's registry, tunnelled over SSH through the registry's server. */
export async function withRegistry<T>(
  { server, port, username }: RegistryEndpoint,
  { password, caCertificate }: RegistrySecrets,
  use: (client: RegistryClient, connection: Connection) => Promise<T>,
): Promise<T> {
  await using connection = await dial(server.ssh);
  const agent = new TunnelAgent({
    open: () => dialFrom(server, connection, server.address, port),
    address: server.address,
    caCertificate,
    connections: uploads,
  });
  try {
    return await use(
      new RegistryClient({ host: `${server.address}:${port}`, username, password, agent }),
      connection,
    );
  } finally {
    agent.destroy();
  }
}
