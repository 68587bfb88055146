import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { limits } from "../../runtime/limits.js";
import { pull } from "./pull.js";
import type { PullImageSpec } from "./specs.js";

const digest = `sha256:${"a".repeat(64)}`;
const login = { address: "m.internal", username: "ann", password: "hunter2" };
const server = { name: "s1", ssh: { host: "s1", port: 22, user: "root", hostKey: "" } };
const progress = '{"status":"Pulling from peer"}\r\n';

/** Pulls from an engine that has only the images named `present`. Returns the pull requests. */
async function pullFrom(respond: (response: ServerResponse) => void, spec: Partial<PullImageSpec> = {}) {
  const requests: object[] = [];
  const engine = createServer(({ url = "", method, headers }, response) => {
    if (method === "GET") return void response.writeHead(url.includes("present") ? 200 : 404).end();
    const auth = JSON.parse(Buffer.from(String(headers["x-registry-auth"]), "base64url").toString());
    requests.push({ ...Object.fromEntries(new URLSearchParams(url.split("?")[1])), ...auth });
    respond(response);
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void engine.close());
  await once(engine, "listening");
  const { port } = engine.address() as AddressInfo;
  await pull(
    async () => connect(port, "127.0.0.1"),
    { server, reference: "m.internal/peer:1", ...spec },
    login,
  );
  return requests;
}

const failsWith = (message: string) => (response: ServerResponse) =>
  response.end(`${progress}${JSON.stringify({ errorDetail: { message } })}\r\n`);

test("an image that the server has is not pulled", async () => {
  expect(await pullFrom(failsWith("unused"), { reference: "m.internal/present:1" })).toEqual([]);
});

test.each([
  { reference: "m.internal/peer", tag: "latest" },
  { reference: "m.internal/peer:1", tag: "1" },
  { reference: `m.internal/peer:1@${digest}`, tag: digest },
])("$reference is pulled with the login, and only as $tag", async ({ reference, tag }) => {
  expect(await pullFrom((response) => response.end(progress), { reference })).toEqual([
    { fromImage: reference, tag, username: "ann", password: "hunter2" },
  ]);
});

test.each([
  ["dial tcp 10.0.0.9:443: i/o timeout", "the hosts to which it redirects downloads"],
  ["write /var/lib/docker/tmp/GetImageBlob1: no space left on device", "free space"],
  ["unexpected EOF", "check the connection between the server and m.internal"],
  ["no matching manifest for linux/arm64/v8 in the manifest list entries", "all its architectures"],
  ["toomanyrequests: You have reached your pull rate limit", "a higher limit"],
  ["failed to register layer: operation not permitted", "journalctl -u docker"],
])("the error %s after the first progress message is shown with a remedy", async (message, remedy) => {
  const failed = pullFrom(failsWith(message));
  await expect(failed).rejects.toThrow(`server s1 cannot pull m.internal/peer:1: ${message}\n`);
  await expect(failed).rejects.toThrow(remedy);
});

test("an error before the first progress message is shown without the password", async () => {
  const message = "unauthorized: hunter2 is wrong";
  const failed = pullFrom((response) => response.writeHead(500).end(JSON.stringify({ message })));
  await expect(failed).rejects.toThrow(/unauthorized: \[secret\] is wrong\n.*images\.credentials/);
});

test("a download's host and failure are shown, but not its signature", async () => {
  const message = `Get "https://cdn.example/blob?sig=${"x".repeat(2000)}": dial tcp: connection refused`;
  await expect(pullFrom(failsWith(message))).rejects.toThrow(
    ': Get "https://cdn.example/blob": dial tcp: connection refused\n',
  );
});

test("the remedy for the stack's own registry names its server, and no setting for other registries", async () => {
  await expect(pullFrom(failsWith("dial tcp: refused"), { registryServer: "o1" })).rejects.toThrow(
    "check the stack's registry on o1",
  );
});

test("a response that is cut off is no success", async () => {
  const failed = pullFrom((response) => response.write(progress, () => response.destroy()));
  await expect(failed).rejects.toThrow("before the end of the response");
});

test("a pull ends when its progress stops", async () => {
  const timeout = vi.spyOn(limits, "pullSilenceSeconds", "get").mockReturnValue(0.2);
  onTestFinished(() => timeout.mockRestore());
  await expect(pullFrom((response) => response.write(progress))).rejects.toThrow("no progress for 0.2 s");
});
