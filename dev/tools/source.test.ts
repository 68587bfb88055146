import { once } from "node:events";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { decideSource, deployedStacks, probeHost, type SourceFacts } from "./source.js";

const probes = (...responses: boolean[]) =>
  responses.map((responds, index) => ({ host: `host${index}`, responds, result: "" }));
const fresh: SourceFacts = { offline: false, probes: probes(true, true), previous: undefined, stacks: [] };

test.each<{ facts: Partial<SourceFacts>; decision: string }>([
  { facts: {}, decision: "download: host0 responds" },
  { facts: { probes: probes(false, true) }, decision: "download: host1 responds" },
  { facts: { probes: probes(false, false) }, decision: "build: no download host responds" },
  {
    facts: { offline: true, previous: "download" },
    decision: "build: --offline or CONSORTIUM_OFFLINE is set",
  },
  { facts: { previous: "build" }, decision: "download: host0 responds" },
  { facts: { previous: "build", stacks: ["dev"] }, decision: "build: stack dev still uses what was built" },
  { facts: { previous: "download", stacks: ["dev"] }, decision: "download: host0 responds" },
  {
    facts: { previous: "download", probes: probes(false) },
    decision: "download: the last set-up downloaded",
  },
])("$facts → $decision", ({ facts, decision }) => {
  const { source, reason } = decideSource({ ...fresh, ...facts });
  expect(`${source}: ${reason}`).toBe(decision);
});

test("a probe uses the proxy, whose refusal is no response of the host", async () => {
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
  vi.stubEnv("HTTPS_PROXY", `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  for (const name of ["no_proxy", "NO_PROXY"]) vi.stubEnv(name, undefined);
  expect(await probeHost("https://downloads.example/")).toEqual({
    host: "downloads.example",
    responds: false,
    result: "status 403",
  });
  expect(requested).toEqual(["downloads.example:443"]);
});

test("only a stack with resources counts as deployed", async () => {
  const backend = mkdtempSync(join(tmpdir(), "state-"));
  const stacks = join(backend, ".pulumi/stacks/consortium");
  mkdirSync(stacks, { recursive: true });
  const deployed = JSON.stringify({ checkpoint: { latest: { resources: [{ urn: "urn:pulumi:dev" }] } } });
  writeFileSync(join(stacks, "dev.json"), deployed);
  writeFileSync(join(stacks, "removed.json.bak"), deployed);
  writeFileSync(join(stacks, "empty.json"), JSON.stringify({ checkpoint: { stack: "empty" } }));
  expect(await deployedStacks([backend, join(backend, "missing")])).toEqual(["dev"]);
});
