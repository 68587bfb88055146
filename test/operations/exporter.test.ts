import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { type AddressInfo, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { startExporter } from "../../src/actions/exporter/exporter.js";
import { signalName } from "../../src/topology/plan/monitoring/signals.js";
import type { ExporterConfig } from "../../src/topology/plan/monitoring/types.js";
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

async function start(config: Pick<ExporterConfig, "server" | "services" | "network">): Promise<Server> {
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
function startEvaluator(port = portOf(remote)): Promise<Server> {
  const services = [{ service: "db", role: "couchdb", server: "s1", organization: "Org1" }];
  const exporters = [{ server: "s1", host, port, services }];
  const network = {
    exporters,
    client: tlsFiles(),
    quorums: [],
    channels: [],
    certificates: write("certificates", "[]"),
    trust: write("trust", "{}"),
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
