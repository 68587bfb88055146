/** Probes one server's services and serves their metrics under mutual TLS. It has no access to Docker or to a volume. */

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { createServer, type Server } from "node:https";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { http, shortReason } from "../../runtime/exchange.js";
import { limits } from "../../runtime/limits.js";
import { asOperationsClient } from "../../runtime/operations-client.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import type { Heights, MemberProbeResult } from "../../topology/health/quorum/rules.js";
import { isReadOnly } from "../../topology/health/status/read-only.js";
import { highestIn, networkMetrics } from "../../topology/plan/monitoring/metrics.js";
import { signalPrefix } from "../../topology/plan/monitoring/signals.js";
import type {
  ExporterConfig,
  ExporterReport,
  MonitoredNetwork,
  ProbedService,
  TlsFiles,
} from "../../topology/plan/monitoring/types.js";
import { ValidationComparison } from "../../topology/plan/monitoring/validations.js";
import type { MemberResponse } from "../gates/observe-members.js";
import { carriesLargePackets, channelsCutOff, neighboursUnreached } from "../gates/path-probe.js";
import { runReadyCheck } from "../gates/ready-check.js";
import { loadQuorumProbe } from "../probes.js";
import type { GateMember } from "../specs.js";
import { tlsOver } from "../tls-over.js";
import { probeDisk } from "./disks.js";
import { type ReachableQuorum, serveReadiness } from "./readiness.js";

const intervalMs = 5000;

/** How long an exporter's last report stays valid, so that replacing exporters does not look like a lost quorum. */
const reportValidMs = 30_000;

/** How long a node may lack a block and still serve its channel. It exceeds the age of any valid report. */
const catchUpMs = 60_000;

/** A broker with 1,000 channels reports about 80 KiB. */
const reportBytes = 512 * 1024;

/** Starts an exporter. Its probes end when the returned server is closed. */
export async function startExporter(config: ExporterConfig): Promise<Server> {
  const { ca, certificate: cert, key } = readTls(config.tls);
  const server = createServer({ ca, cert, key, requestCert: true, rejectUnauthorized: true });
  const closed = new AbortController();
  server.on("close", () => closed.abort());
  const repeat = async (work: () => Promise<void>) => {
    await work();
    void (async () => {
      while (await sleep(intervalMs, true, { signal: closed.signal }).catch(() => false)) await work();
    })();
  };

  const services: Record<string, ExporterReport["services"][string]> = {};
  await Promise.all(
    config.services.map((service) => {
      const next = proberOf(service, config.server);
      return repeat(async () => {
        services[service.name] = await next();
      });
    }),
  );
  const cutOff = new Map<string, readonly string[]>();
  const unreached = new Map<string, readonly string[]>();
  // A blocked path takes its whole timeout, which must not delay the other probes.
  for (const { name, upstream, neighbours } of config.services) {
    if (upstream) void repeat(async () => void cutOff.set(name, await channelsCutOff(upstream, reaches)));
    if (neighbours)
      void repeat(async () => void unreached.set(name, await neighboursUnreached(neighbours, reaches)));
  }
  const writeFailures = new Map<string, string | undefined>();
  for (const [disk, path] of Object.entries(config.disks ?? {}))
    void repeat(() => probeDisk(path, (failure) => writeFailures.set(disk, failure)));
  const reportOn = ({ name, member: planned }: ProbedService) => {
    const { member, ...result } = services[name] ?? { passes: false };
    const writeFailure = planned?.disks?.map((disk) => writeFailures.get(disk)).find(Boolean);
    return {
      ...result,
      ...(member && { member: { ...member, ...(writeFailure && { writeFailure }) } }),
      cutOff: cutOff.get(name) ?? [],
      unreached: unreached.get(name) ?? [],
    };
  };
  const report = async (): Promise<ExporterReport> => ({
    services: Object.fromEntries(config.services.map((service) => [service.name, reportOn(service)])),
    signals: await readSignals(config.signals),
    readOnly: await readDisks(config.disks),
  });
  const routes = new Map<string, () => Promise<string>>([
    ["/report", async () => JSON.stringify(await report())],
  ]);
  for (const service of config.services) {
    const { name, metrics } = service;
    if (metrics)
      routes.set(`/metrics/${name}`, async () =>
        get(await handleOf(service).dial(metrics.host, metrics.port), metrics),
      );
  }
  if (config.network) routes.set("/metrics", await evaluator(config.network, config.server, report, repeat));

  server.on("request", async ({ method, url = "" }, response) => {
    const route = method === "GET" ? routes.get(url) : undefined;
    const [status, body] = await (route?.().then(
      (text) => [200, text] as const,
      (error: unknown) => [503, `${shortReason(error)}\n`] as const,
    ) ?? ([404, "not found\n"] as const));
    response.writeHead(status, { "Content-Type": "text/plain; version=0.0.4; charset=utf-8" }).end(body);
  });
  if (config.readiness) {
    const readiness = await serveReadiness(config.readiness, await reachableQuorums(config));
    server.on("close", () => readiness.close());
  }
  await once(server.listen(config.listen), "listening");
  return server;
}

function reachableQuorums({ network, services, server }: ExporterConfig): Promise<ReachableQuorum[]> {
  const quorums = (network?.quorums ?? []).map(async (quorum) => ({
    quorum,
    probe: await loadQuorumProbe(quorum.kind),
    members: services.flatMap((one) =>
      one.member && quorum.members.some(({ name }) => name === one.name)
        ? { service: handleOf(one), member: gateMemberOf(one.name, one.member, server) }
        : [],
    ),
  }));
  return Promise.all(quorums);
}

const read = (path: string) => readFileSync(path, "utf8");

function readTls({ ca, certificate, key }: TlsFiles): TlsFiles {
  return { ca: read(ca), certificate: read(certificate), key: read(key) };
}

async function dial(host: string, port: number): Promise<Socket> {
  const socket = connect(port, host).on("error", () => {});
  await once(socket, "connect", { signal: AbortSignal.timeout(limits.answerSeconds * 1000) }).catch(
    (error: unknown) => {
      socket.destroy();
      throw error;
    },
  );
  return socket;
}

function reaches(endpoint: string): Promise<boolean> {
  const [host = "", port] = endpoint.split(":");
  return dial(host, Number(port)).then(carriesLargePackets, () => false);
}

async function get(
  socket: Duplex,
  { host, path }: Readonly<Record<"host" | "path", string>>,
  maxBytes: number = limits.outputBytes,
): Promise<string> {
  const { status, body } = await http(socket, { path, maxBytes, headers: { Host: host, Accept: "*/*" } });
  if (status !== 200) throw new Error(`${path} returned ${status}`);
  return body;
}

/** Returns the part of a service's handle that the probes need, without a container runtime. */
function handleOf({ operationsTls: tls }: ProbedService): ServiceHandle {
  return {
    async dial(host, port) {
      const socket = await dial(host, port);
      return port === tls?.port ? asOperationsClient(socket, read(tls.certificate), read(tls.key)) : socket;
    },
    searchLog: async () => "",
    auxiliaryContainers: async () => [],
  } satisfies Partial<ServiceHandle> as unknown as ServiceHandle;
}

/** A ledger's configuration rarely changes, and can be large. */
const trustIntervalMs = 20_000;

/** Returns the function that probes a service at each interval. */
export function proberOf(service: ProbedService, server: string) {
  let { whileWaiting } = service;
  let trust = { observed: {}, atMs: 0 };
  return async () => {
    const result = await probe(service, server);
    if (result.passes) whileWaiting = undefined;
    if (whileWaiting) return probe({ ...service, checks: [whileWaiting] }, server);
    if (!result.member) return result;
    if (Date.now() - trust.atMs >= trustIntervalMs)
      trust = { observed: await readTrust(service, server, result.member), atMs: Date.now() };
    return { ...result, trust: trust.observed };
  };
}

async function probe(service: ProbedService, server: string): Promise<ExporterReport["services"][string]> {
  const { name, checks, member } = service;
  const direct = handleOf(service);
  const failures = await Promise.all(checks.map((check) => runReadyCheck(direct, check)));
  const passes = failures.every((failure) => failure === undefined);
  if (!member) return { passes };
  return {
    passes,
    member: await (await loadQuorumProbe(member.kind)).query(direct, gateMemberOf(name, member, server)),
  };
}

async function readTrust(
  service: ProbedService,
  server: string,
  response: MemberResponse<MemberProbeResult>,
) {
  const { name, member } = service;
  if (!member) return {};
  const requests = member.trustRequests ? JSON.parse(readFileSync(member.trustRequests, "utf8")) : {};
  const { trust } = await loadQuorumProbe(member.kind);
  return (await trust?.(handleOf(service), gateMemberOf(name, member, server), response, requests)) ?? {};
}

function gateMemberOf(
  name: string,
  member: NonNullable<ProbedService["member"]>,
  server: string,
): GateMember {
  const { kind: _kind, trustRequests: _requests, disks: _disks, address, client, ...ports } = member;
  return {
    ...ports,
    name,
    host: name,
    container: name,
    volumes: [],
    quiet: true,
    server: { name: server, address } as GateMember["server"],
    ...(client && { client: readTls(client) }),
  };
}

async function readSignals(directory: string): Promise<Record<string, number>> {
  const names = (await readdir(directory).catch(() => [])).filter((name) => name.startsWith(signalPrefix));
  const read = async (name: string) => [
    name,
    Number(await readFile(join(directory, name), "utf8").catch(() => 0)),
  ];
  return Object.fromEntries(await Promise.all(names.map(read)));
}

/** node_exporter mounts the host read-only, so its own metric always says so. */
async function readDisks(disks: ExporterConfig["disks"] = {}): Promise<Record<string, boolean>> {
  const mountinfo = await readFile("/proc/self/mountinfo", "utf8").catch(() => "");
  return Object.fromEntries(Object.entries(disks).map(([name, at]) => [name, isReadOnly(mountinfo, at)]));
}

/** Collects the reports of all exporters. @returns the function that renders the network's metrics */
async function evaluator(
  network: MonitoredNetwork,
  own: string,
  ownReport: () => Promise<ExporterReport>,
  repeat: (work: () => Promise<void>) => Promise<void>,
): Promise<() => Promise<string>> {
  const startedMs = Date.now();
  const client = network.client && readTls(network.client);
  const certificates = JSON.parse(readFileSync(network.certificates, "utf8"));
  const trust = JSON.parse(readFileSync(network.trust, "utf8"));
  const kinds = new Map(
    await Promise.all(network.quorums.map(async ({ kind }) => [kind, await loadQuorumProbe(kind)] as const)),
  );
  const latest = new Map<string, { readonly report: ExporterReport; readonly atMs: number }>();
  const recentReports = () =>
    new Map(
      [...latest]
        .filter(([, { atMs }]) => Date.now() - atMs < reportValidMs)
        .map(([server, { report }]) => [server, report]),
    );
  const validations = new ValidationComparison(network.channels);
  let disagreements = validations.compare();
  const earlier: Heights[] = [];
  let heights: Heights | undefined;
  void repeat(async () => {
    disagreements = validations.compare();
    if (earlier.push(highestIn(network, recentReports())) > catchUpMs / intervalMs) heights = earlier.shift();
  });
  const problems = new Map<string, string>();
  for (const { server, host, port, services: probed } of network.exporters) {
    const fetchReport = async (): Promise<ExporterReport> => {
      if (server === own || !client) return ownReport();
      const socket = await tlsOver(await dial(host, port), host, client);
      const text = await get(socket, { host, path: "/report" }, reportBytes);
      const { services, signals, readOnly } = JSON.parse(text);
      return { services: Object(services), signals: Object(signals), readOnly: Object(readOnly) };
    };
    const keep = (report: ExporterReport) => {
      latest.set(server, { report, atMs: Date.now() });
      for (const { service } of probed) {
        const counters = report.services[service]?.member?.validations;
        if (counters) validations.add(service, counters);
      }
      return undefined;
    };
    void repeat(async () => {
      const problem = await fetchReport().then(keep, shortReason);
      if (problem !== problems.get(server))
        console.log(`${server}: ${JSON.stringify(problem ?? "responds")}`);
      if (problem === undefined) problems.delete(server);
      else problems.set(server, problem);
    });
  }
  return async () => {
    const reports = recentReports();
    const nowMs = Date.now();
    if (reports.size < network.exporters.length && nowMs - startedMs < reportValidMs)
      throw new Error("waiting for the other exporters");
    return networkMetrics(network, {
      reports,
      own,
      kinds,
      certificates,
      trust,
      heights,
      disagreements,
      startedMs,
      nowMs,
    });
  };
}
