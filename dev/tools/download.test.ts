import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { serverIdentity } from "../../test/support/actions/images/certificates.js";
import { fetchUrl, proxyUrl } from "./download.js";

function stubEnv(variables: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

test.each<{ fault: string; respond(response: ServerResponse, socket: Socket): void; error: RegExp }>([
  {
    fault: "a reset within the body",
    respond(response, socket) {
      response.writeHead(200, { "content-length": 100 }).write("part");
      setTimeout(() => socket.resetAndDestroy(), 50);
    },
    error: /ECONNRESET|aborted/,
  },
  {
    fault: "a redirect without TLS",
    respond: (response) => response.writeHead(302, { location: "http://portal.example/login" }).end(),
    error: /redirected to http:\/\/portal.example without TLS/,
  },
])("$fault is an ordinary error", async ({ respond, error }) => {
  const { certificate, key } = await serverIdentity("127.0.0.1");
  const sockets: Socket[] = [];
  const server = createServer({ cert: certificate, key }, (_, response) =>
    respond(response, sockets[0] ?? expect.unreachable()),
  );
  server.on("connection", (socket: Socket) => sockets.push(socket));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  stubEnv({ NODE_TLS_REJECT_UNAUTHORIZED: "0", HTTPS_PROXY: "", https_proxy: "" });
  await expect(
    fetchUrl("GET", `https://127.0.0.1:${(server.address() as AddressInfo).port}/`),
  ).rejects.toThrow(error);
});

test("a proxy without a scheme uses HTTP", () => {
  stubEnv({ HTTPS_PROXY: "ann:secret@proxy.example:3128" });
  expect(proxyUrl()).toBe("http://ann:secret@proxy.example:3128/");
});

test.each(["http://ann:se#cret@proxy.example", "http://ann:100%secret@proxy.example"])(
  "the invalid proxy %s is refused without its value",
  (value) => {
    stubEnv({ HTTPS_PROXY: value });
    expect(proxyUrl).toThrow(/^HTTPS_PROXY is not a URL\. Use [^%#]*$/);
  },
);
