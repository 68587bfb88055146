import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import * as polling from "../poll.js";
import { connectApi } from "./api.js";
import { PortForward } from "./client.js";
import type { ClusterError } from "./errors.js";
import { proxyFor } from "./kubeconfig.js";

const folder = mkdtempSync(join(tmpdir(), "kubeconfig-"));
afterEach(() => vi.unstubAllEnvs());

function useKubeconfig(text: string): void {
  writeFileSync(join(folder, "config"), text);
  vi.stubEnv("KUBECONFIG", join(folder, "config"));
}

const withUser = (name: string, user: object, server = "https://127.0.0.1:1") =>
  JSON.stringify({
    clusters: [{ name, cluster: { server } }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    "current-context": name,
  });

test("the current context is never used in place of a context that does not exist", async () => {
  useKubeconfig(withUser("prod", {}));
  await expect(connectApi({ context: "staging" })).rejects.toThrow(
    /no context staging in .* \(available contexts: prod/,
  );
});

test("the error for an invalid kubeconfig does not quote its content", async () => {
  useKubeconfig("users:\n- token: s3cret\n bad: [");
  const output = await connectApi({ context: "damaged" }).then(String, String);
  expect(output).toContain("cannot be read");
  expect(output).not.toContain("s3cret");
});

test.each([
  [{ command: "sh", args: ["-c", "exit 3"] }, "the credential plugin sh exited with status 3"],
  [
    { command: "sh", args: ["-c", "echo s3cret"] },
    /^the credential plugin sh printed no ExecCredential[a-z ]+$/,
  ],
  [{ command: "no-such-login", installHint: "Install it." }, "cannot be started (ENOENT). Install it."],
])("the plugin %j fails with %s", async (exec, message) => {
  const context = JSON.stringify(exec);
  useKubeconfig(withUser(context, { exec }));
  await expect((await connectApi({ context })).get("/version")).rejects.toThrow(message);
});

/** Connects to a server that gives these responses, and then 200. */
async function serving(responses: readonly (number | "reset" | "cut" | "retry-after")[]) {
  const requests: IncomingMessage[] = [];
  const server = createServer((request, response) => {
    const next = responses[requests.push(request) - 1] ?? 200;
    if (next === "reset") request.socket.destroy();
    else if (next === "cut") response.write("{", () => request.socket.destroy());
    else if (next === "retry-after") response.writeHead(429, { "retry-after": "1" }).end();
    else response.writeHead(next).end('{"message":"text"}');
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  const context = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  useKubeconfig(withUser(context, { token: "s3cret" }, context));
  const pauses = vi.spyOn(polling, "sleep").mockResolvedValue();
  onTestFinished(() => pauses.mockRestore());
  return { api: await connectApi({ context }), requests, pauses: () => pauses.mock.calls.flat() };
}

test.each<[Parameters<typeof serving>[0], string, number[]]>([
  [["retry-after", "retry-after"], "done", [1000, 1000]],
  [[500, 502, 503, 504, 429], "done", [250, 750, 1000, 2000, 4000]],
  [["reset", "cut"], "done", [250, 750]],
  [Array(6).fill(503), "503", [250, 750, 1000, 2000, 4000]],
  [Array(11).fill("retry-after"), "429", Array(10).fill(1000)],
  [[403], "403", []],
  [[409], "409", []],
])(
  "a request with the responses %j ends with %s after the pauses %j",
  async (responses, result, expected) => {
    const { api, pauses } = await serving(responses);
    const sent = api.send("PUT", "/x", {});
    expect(
      await sent.then(
        () => "done",
        ({ status }: ClusterError) => String(status),
      ),
    ).toBe(result);
    expect(pauses()).toEqual(expected);
  },
);

test("a throttled WebSocket handshake is repeated, and one to a node that is down is not", async () => {
  const { api, requests } = await serving([429, 500]);
  const forward = () =>
    new PortForward(api.config).portForward("a", "b", [1], new PassThrough(), null, new PassThrough());
  await expect(api.upgrade(forward)).rejects.toThrow("500");
  expect(requests).toHaveLength(2);
});

test("credentials are not sent without TLS", async () => {
  const { api, requests } = await serving([]);
  await api.get("/version");
  expect(requests.map(({ headers }) => headers.authorization)).toEqual([undefined]);
});

test.each([
  ["https://api.bank.example", "", true],
  ["https://api.bank.example", "other.example, bank.example", false],
  ["https://api.bank.example", ".bank.example", false],
  ["https://bank.example", ".bank.example", true],
  ["https://api.notbank.example", "bank.example", true],
  ["https://api.bank.example:6443", "api.bank.example:443", true],
  ["https://api.bank.example", "api.bank.example:443", false],
  ["https://10.1.2.3:6443", "10.0.0.0/8", false],
  ["https://10.1.2.3:6443", "10.1.2.4,fd00::/8", true],
  ["https://[fd00::1]:6443", "fd00::/8", false],
  ["https://api.bank.example", "*", false],
  ["https://127.0.0.1:6443", "", false],
  ["http://api.bank.example", "", false],
])("HTTPS_PROXY applies to %s with NO_PROXY=%j: %s", (url, no_proxy, applies) => {
  expect(proxyFor(new URL(url), { HTTPS_PROXY: "proxy:3128", no_proxy })).toBe(
    applies ? "http://proxy:3128" : undefined,
  );
});
