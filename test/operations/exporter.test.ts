import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, renameSync, writeFileSync } from "node:fs";
import { createServer as createHttpsServer, get } from "node:https";
import { type AddressInfo, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { startExporter } from "../../src/actions/exporter/exporter.js";
import { limits } from "../../src/runtime/limits.js";
import { signalName } from "../../src/topology/plan/monitoring/signals.js";
import type { ExporterConfig, MonitoredNetwork } from "../../src/topology/plan/monitoring/types.js";
import { certificate } from "./support/channels.js";
import { useSimulatedTime } from "./support/effects.js";

// Shortens the interval between probes.
vi.mock("node:timers/promises", async (original) => {
  const timers = await original<typeof import("node:timers/promises")>();
  const setTimeout: typeof timers.setTimeout = (_, value, options) => timers.setTimeout(20, value, options);
  return { ...timers, setTimeout };
});

const host = "localhost";
const ca = certificate("ca");
const { pem, keyPem } = certificate(host, ca);
const portOf = (server: Server) => (server.address() as AddressInfo).port;

let folder: string;
/** The service on the server `s1`. */
let service: Server;
/** The exporter of `s1`. */
let remote: Server;

function write(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const tlsFiles = () => ({
  ca: write("ca", ca.pem),
  certificate: write("crt", pem),
  key: write("key", keyPem),
});

async function start(
  config: Pick<ExporterConfig, "server" | "services" | "network" | "disks">,
): Promise<Server> {
  const server = await startExporter({
    listen: { host, port: 0 },
    tls: tlsFiles(),
    signals: folder,
    ...config,
  });
  onTestFinished(() => void server.close());
  return server;
}

/** Starts the exporter that evaluates the network. @param port that of the exporter of `s1` */
function startEvaluator(port = portOf(remote), own: Partial<MonitoredNetwork> = {}): Promise<Server> {
  const services = [{ service: "db", role: "couchdb", server: "s1", organization: "Org1" }];
  const exporters = [{ server: "s1", host, port, services }];
  const network = {
    exporters,
    client: tlsFiles(),
    quorums: [],
    channels: [],
    certificates: write("certificates", "[]"),
    trust: write("trust", "{}"),
    ...own,
  };
  return start({ server: "monitor", services: [], network });
}

async function scrape(server: Server, client: object = { cert: pem, key: keyPem }): Promise<string> {
  const request = get({ host, port: portOf(server), path: "/metrics", ca: ca.pem, agent: false, ...client });
  const [response] = await once(request, "response");
  return `${response.statusCode} ${await text(response)}`;
}

/** Waits until a metric has this value. */
async function expectMetric(server: Server, metric: string, value: number): Promise<void> {
  await expect
    .poll(() => scrape(server), { timeout: 15_000 })
    .toMatch(new RegExp(`^consortium_${metric}\\{.*\\} ${value}$`, "m"));
}

beforeEach(async () => {
  useSimulatedTime();
  vi.spyOn(console, "log").mockReturnValue();
  folder = mkdtempSync(join(tmpdir(), "exporter-"));
  service = createServer((socket) => socket.destroy());
  await once(service.listen(0, host), "listening");
  onTestFinished(() => void service.close());
  const checks = [{ kind: "tcp", host, port: portOf(service) }] as const;
  remote = await start({ server: "s1", services: [{ name: "db", checks }] });
});

test("a silent server stays up for a short time, and is down within a minute", async () => {
  const evaluator = await startEvaluator();
  await expectMetric(evaluator, "server_up", 1);
  await once(remote.close(), "close");
  vi.setSystemTime(Date.now() + 5000);
  expect(await scrape(evaluator)).toContain('consortium_server_up{server="s1"} 1');
  vi.setSystemTime(Date.now() + 55_000);
  const metrics = await scrape(evaluator);
  expect(metrics).toContain('consortium_server_up{server="s1"} 0');
  expect(metrics).not.toMatch(/^consortium_service_up.* 1$/m);
});

test("a service on another server is reported as down when it fails, and as up when it returns", async () => {
  const evaluator = await startEvaluator();
  const port = portOf(service);
  await expectMetric(evaluator, "service_up", 1);
  service.close();
  await expectMetric(evaluator, "service_up", 0);
  service.listen(port, host);
  await expectMetric(evaluator, "service_up", 1);
});

test("a new evaluator waits for the first reports, but not for ever", async () => {
  const evaluator = await startEvaluator(1);
  expect(await scrape(evaluator)).toMatch(/^503 /);
  vi.setSystemTime(Date.now() + 60_000);
  expect(await scrape(evaluator)).toContain('consortium_server_up{server="s1"} 0');
});

test("announced maintenance reaches the metrics, and expires", async () => {
  const evaluator = await startEvaluator();
  write(signalName.maintenance("db"), String(Date.now() + 60_000));
  await expectMetric(evaluator, "service_maintenance", 1);
  vi.setSystemTime(Date.now() + 60_000);
  await expectMetric(evaluator, "service_maintenance", 0);
});

test("a client without a certificate is refused", async () => {
  await expect(scrape(remote, {})).rejects.toThrow();
});

test("a member whose disk hangs is reported until a write succeeds", async () => {
  vi.spyOn(limits, "diskSeconds", "get").mockReturnValue(0.5);
  // Opening a named pipe blocks, like a write to a frozen disk.
  const path = join(folder, "disk");
  execFileSync("mkfifo", [path]);
  const operations = { host, port: portOf(service) };
  const member = { kind: "etcdraft", address: host, port: operations.port, operations, disks: ["data"] };
  const frozen = await start({
    server: "s1",
    disks: { other: folder, data: path },
    services: [{ name: "db", checks: [], member }],
  });
  const quorums = [{ name: "orderers", kind: "etcdraft", members: [{ name: "db" }] }];
  const evaluator = await startEvaluator(portOf(frozen), { quorums });
  await expectMetric(evaluator, "service_disk_failing", 1).finally(() => {
    const writer = openSync(path, "r+");
    renameSync(write("thawed", ""), path);
    onTestFinished(() => closeSync(writer));
  });
  await expectMetric(evaluator, "service_disk_failing", 0);
});

/** Starts an evaluator of a channel with the peers `a` and `b`, whose server reports this about each. */
async function evaluatePeers(
  reportOn: (peer: string) => object,
  needed: readonly string[] = [],
): Promise<Server> {
  const names = ["a", "b"];
  const reporter = createHttpsServer({ cert: pem, key: keyPem }, (_request, response) => {
    const services = Object.fromEntries(names.map((name) => [name, { passes: true, ...reportOn(name) }]));
    response.end(JSON.stringify({ services }));
  });
  await once(reporter.listen(0, host), "listening");
  onTestFinished(() => void reporter.close());
  const services = names.map((service) => ({ service, role: "peer", server: "s1", organization: "Org1" }));
  const nodes = names.map((name) => ({ name, principals: [name], sidecars: [], upstream: [] }));
  const requirements = needed.map((policy) => ({ title: policy, policy }));
  return startEvaluator(0, {
    exporters: [{ server: "s1", host, port: portOf(reporter), services }],
    channels: [{ name: "one", title: "channel one", nodes, external: [], quorums: [], requirements }],
    quorums: [{ name: "peers", kind: "peer", members: nodes }],
  });
}

test("a peer that does not reach another is reported, and an unknown name in its report is not", async () => {
  const evaluator = await evaluatePeers((peer) => ({ unreached: peer === "a" ? ["b", "x"] : 7 }));
  await expect
    .poll(async () => (await scrape(evaluator)).match(/^consortium_service_unreached.*/gm), {
      timeout: 15_000,
    })
    .toEqual(['consortium_service_unreached{service="a",other="b"} 1']);
});

test("peers that count another validation code for a block are reported", async () => {
  const evaluator = await evaluatePeers((peer) => {
    const one = {
      height: 1,
      stored: 1,
      applied: 1,
      codes: { [peer === "a" ? "VALID" : "INVALID_WRITESET"]: 1 },
    };
    return { member: { validations: { process: 1, atMs: performance.now(), channels: { one } } } };
  });
  await expect
    .poll(() => scrape(evaluator), { timeout: 15_000 })
    .toContain('consortium_ledger_validation_differs{ledger="one",service="a",other="b"} 1');
});

test("a peer that reaches no orderer is reported, although its channel is available", async () => {
  const evaluator = await evaluatePeers((peer) => ({ cutOff: peer === "b" ? ["one"] : [] }));
  await expectMetric(evaluator, "channel_unavailable", 0);
  expect((await scrape(evaluator)).match(/^consortium_service_cut_off.*/gm)).toEqual([
    'consortium_service_cut_off{service="b",channel="one"} 1',
  ]);
});

test("a channel is unavailable while a peer that it needs gets no blocks", async () => {
  let height = 62;
  const reportOn = (peer: string) => ({
    member: { serves: true, heights: { one: peer === "b" ? height : 68 } },
  });
  const evaluator = await evaluatePeers(reportOn, ["b"]);
  await expectMetric(evaluator, "channel_unavailable", 1);
  height = 68;
  await expectMetric(evaluator, "channel_unavailable", 0);
});
