import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { PullLogin } from "../images/pull-login.js";
import { checkImages } from "./check-images.js";

const image = "m.internal/library/couchdb:3.4.2";
const login = { address: "m.internal", username: "ann", password: "hunter2?>>" };

/** Runs the check against an engine that has the images named `present`, and whose registry fails with `message`. */
async function run(
  spec: Parameters<typeof checkImages>[0],
  message?: string,
  credentials?: PullLogin,
  onHub = new Map(),
) {
  const requests: [string, unknown][] = [];
  const engine = createServer(({ url = "", headers }, response) => {
    if (url.startsWith("/images/")) return void response.writeHead(url.includes("present") ? 200 : 404).end();
    const auth = headers["x-registry-auth"];
    requests.push([url, auth && JSON.parse(Buffer.from(String(auth), "base64url").toString())]);
    response.writeHead(message === undefined ? 200 : 500).end(JSON.stringify({ message }));
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void engine.close());
  await once(engine, "listening");
  const { port } = engine.address() as AddressInfo;
  return {
    rows: await checkImages(spec, async () => connect(port, "127.0.0.1"), { login: credentials, onHub }),
    requests,
  };
}

test("every missing image is checked, and the login goes only to its registry", async () => {
  const pulls = ["docker.io/a/present:1", "docker.io/a/b:1", "docker.io/a/c:1", image];
  const { rows, requests } = await run({ pulls }, undefined, login);
  expect(rows.map(({ subject, verdict }) => `${verdict} ${subject}`)).toEqual([
    "pass docker.io/a/b:1",
    "pass docker.io/a/c:1",
    `pass ${image}`,
  ]);
  expect(requests.sort()).toEqual([
    ["/distribution/docker.io/a/b:1/json", undefined],
    ["/distribution/docker.io/a/c:1/json", undefined],
    [`/distribution/${image}/json`, { username: "ann", password: login.password }],
  ]);
});

test.each([
  { first: undefined, requested: ["b"] },
  { first: "dial tcp: i/o timeout", requested: ["b", "c"] },
])(
  "after the error $first of one server, another requests $requested from Docker Hub",
  async ({ first, requested }) => {
    const pulls = ["docker.io/a/b:1", "docker.io/a/c:1"];
    const onHub = new Map();
    await run({ pulls }, first, undefined, onHub);
    const { rows, requests } = await run({ pulls }, undefined, undefined, onHub);
    expect(rows.map(({ verdict }) => verdict)).toEqual(["pass", "pass"]);
    expect(requests.map(([url]) => url).sort()).toEqual(
      requested.map((name) => `/distribution/docker.io/a/${name}:1/json`),
    );
  },
);

const get = 'Get "https://m.internal/v2/": ';
const untrusted = `${get}x509: certificate signed by unknown authority`;
const denied = "unauthorized: authentication required";
test.each([
  { message: `${get}dial tcp: lookup m.internal: no such host`, verdict: "fail", remedy: "reach m.internal" },
  { message: `${get}Forbidden`, verdict: "fail", remedy: "the engine's proxy" },
  { message: untrusted, verdict: "fail", remedy: "images.mirrorCaFile" },
  { message: untrusted, mirrorCa: "m.internal", verdict: "pass", remedy: "" },
  { message: "manifest unknown: manifest unknown", verdict: "fail", remedy: "copy the image" },
  {
    message: "toomanyrequests: You have reached your pull rate limit",
    verdict: "fail",
    remedy: "images.credentials, set images.mirror",
  },
  { message: denied, verdict: "fail", remedy: "set images.credentials" },
  { message: denied, credentials: { ...login, password: undefined }, verdict: "warn", remedy: "pulumi up" },
  { message: "authorization denied by plugin opa: no", verdict: "warn", remedy: "docker pull" },
])("the error $message gives $verdict", async ({ message, mirrorCa, credentials, verdict, remedy }) => {
  const { rows } = await run({ pulls: [image], ...(mirrorCa ? { mirrorCa } : {}) }, message, credentials);
  expect(rows).toMatchObject([{ verdict, remedy: expect.stringContaining(remedy) }]);
});

test("a password in the registry's error is not shown", async () => {
  const { rows } = await run({ pulls: [image] }, `unauthorized: ${login.password} is wrong`, login);
  expect(rows).toMatchObject([{ verdict: "fail", found: "unauthorized: [secret] is wrong" }]);
});
