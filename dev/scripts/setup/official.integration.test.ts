import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { canReachPlugins } from "./official.js";

test("the probe for the official plugins uses the proxy, and fails if the proxy refuses it", async () => {
  const requested: (string | undefined)[] = [];
  const proxy = createServer().on("connect", ({ url }, socket) => {
    requested.push(url);
    socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    proxy.close();
    vi.unstubAllEnvs();
  });
  vi.stubEnv("https_proxy", `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  for (const name of ["no_proxy", "NO_PROXY"]) vi.stubEnv(name, undefined);
  expect([await canReachPlugins(), requested]).toEqual([false, ["get.pulumi.com:443"]]);
});
