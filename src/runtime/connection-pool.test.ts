import { createServer, type Socket } from "node:net";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { newKey, startAgent, type TestAgent } from "../../test/support/runtime/ssh-server.js";
import { ConnectionPool } from "./connection-pool.js";

let agent: TestAgent;
beforeAll(async () => {
  agent = await startAgent();
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await agent.close();
});

test("the pool closes immediately, even while a server accepts the TCP connection and never responds", async () => {
  const sockets: Socket[] = [];
  const silent = createServer((socket) => sockets.push(socket.on("error", () => {})));
  await new Promise<void>((resolve) => silent.listen(0, "127.0.0.1", resolve));
  const { port } = silent.address() as { readonly port: number };
  const ssh = { host: "127.0.0.1", port, user: "root", hostKey: newKey().public };
  const connections = new ConnectionPool();
  const refused = expect(connections.to({ name: "s1", ssh })).rejects.toThrow(/cancelled/);
  await vi.waitFor(() => expect(sockets).toHaveLength(1), 10_000);
  await connections.close();
  await refused;
  for (const socket of sockets) socket.destroy();
  silent.close();
});
