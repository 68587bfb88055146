import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { proberOf } from "./exporter.js";

async function listen(host: string, port = 0) {
  const server = createServer((socket) => socket.destroy());
  onTestFinished(() => void server.close());
  await once(server.listen(port, host), "listening");
  return server;
}

test("a service that waits for a manual step is up while its container runs, until it has served once", async () => {
  const proxy = await listen("127.0.0.1");
  const { port } = proxy.address() as AddressInfo;
  const tcp = (host: string) => ({ kind: "tcp", host, port }) as const;
  const gateway = { name: "gateway", checks: [tcp("127.0.0.2")], whileWaiting: tcp("127.0.0.1") };
  const probe = proberOf(gateway, "m1");
  expect(await probe()).toEqual({ passes: true });
  const serving = await listen("127.0.0.2", port);
  expect(await probe()).toEqual({ passes: true });
  serving.close();
  expect(await probe()).toEqual({ passes: false });
  proxy.close();
  expect(await proberOf(gateway, "m1")()).toEqual({ passes: false });
});
