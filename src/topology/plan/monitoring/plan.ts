/**
 * Plans monitoring. An exporter on each server probes that server's services and serves their metrics, so their
 * operations ports stay on loopback and no node restarts. One exporter also evaluates the reports of all.
 */

import { dirname } from "node:path/posix";
import { monitoring as monitoringSchema } from "../../../config/monitoring-schema.js";
import { localAddress } from "../../../runtime/host.js";
import { operationsClient } from "../../../runtime/kubernetes/operations-port.js";
import { storedPaths } from "../../../runtime/stored-names.js";
import { diskProbeDirectory } from "../../../runtime/volume-directory.js";
import { channelsOf, upstreamOf } from "../../health/availability/channels.js";
import { neighboursOf } from "../../health/availability/paths.js";
import { networkTypes, traitsOf } from "../../networks.js";
import type { StackBase } from "../context.js";
import { registryRole } from "../images/registry-role.js";
import type { Channel } from "../model/channel.js";
import type { Networks } from "../model/plan.js";
import { memberPortsOf, type PlannedQuorum } from "../model/quorum.js";
import type { PlannedPort, PlannedService, ReadyCheck } from "../model/service.js";
import { byName } from "../names.js";
import { planAddresses } from "../placement/servers.js";
import { allNamed, quorumWith, servicesOn } from "../services-on.js";
import { nodeExporter, prometheusServices } from "./prometheus.js";
import { readinessPort } from "./readiness.js";
import { hasExporter } from "./roles.js";
import {
  baseService,
  clientFiles,
  directory,
  materialFile,
  monitoringMaterial,
  textFile,
  tlsFiles,
} from "./service-parts.js";
import { signalsDirectory } from "./signals.js";
import type {
  ExporterConfig,
  MonitoredNetwork,
  PlannedMonitoring,
  ProbedService,
  ScrapeTarget,
  ServiceLabels,
} from "./types.js";

/** The name of the only exporter on a cluster, and of its pod. */
const exporterPod = "exporter";

/** The name of the disk with the volumes that have no directory of their own. */
const dataRoot = "data-root";

/** The networks' part of the plan. */
interface Monitored {
  readonly services: readonly PlannedService[];
  readonly quorums: readonly PlannedQuorum[];
  readonly own: Networks;
}

const monitoredChannels = ({ own, services }: Monitored) => channelsOf({ networks: own, services });

/** A server with an exporter, and the services that this exporter probes. */
interface Site {
  readonly server: string;
  /** Where the central exporter and Prometheus reach it. */
  readonly host: string;
  readonly port: number;
  readonly probed: readonly (NonNullable<ReturnType<typeof probeOf>> & { readonly labels: ServiceLabels })[];
}

/** Returns the monitoring services and targets, or undefined if the stack has no exporter. */
export function planMonitoring(
  context: StackBase,
  networks: Monitored,
): { readonly services: readonly PlannedService[]; readonly monitoring?: PlannedMonitoring } | undefined {
  const { stack, settings, placement, ports } = context;
  if (!hasExporter(settings)) return undefined;
  const written = settings.monitoring ?? monitoringSchema.parse({});
  const { server: central = exporterPod, port, externalPrometheus, runbookUrl, labels } = written;
  const onServers = placement.usesHostNetwork;
  if (onServers && !settings.servers?.[central]) return undefined;
  const servers = [
    ...new Set([central, ...(onServers ? networks.services.map(({ server }) => server) : [])]),
  ];
  for (const server of servers) ports.claim(server, port);
  const nodeExporters = onServers ? servers.map((server) => nodeExporter(context, server)) : [];
  const all = [...networks.services, ...nodeExporters];
  const channels = onServers ? monitoredChannels(networks) : [];

  const sites = servers.sort(byName).map((server): Site => {
    const own = onServers ? servicesOn(all, server) : all;
    const probed = own.flatMap((service) => {
      const found = probeOf(context, networks, service);
      if (!found) return [];
      const paths = pathsOf(context, networks, channels, service.name);
      return { ...found, service: { ...found.service, ...paths }, labels: labelsOf(service) };
    });
    const host = server === central ? addressWithin(context, server) : placement.addressOf(server);
    return { server, host, port, probed };
  });
  const network = monitoredNetwork(context, networks, sites);
  const exporters = sites.map((site) => planExporter(context, networks, site, { server: central, network }));

  const targetsFrom = (hostOf: (site: Site) => string): ScrapeTarget[] =>
    sites.flatMap((site) => {
      const at = { server: site.server, host: hostOf(site), port };
      return [
        ...(site.server === central ? [{ ...at, path: "/metrics", labels: { stack } }] : []),
        ...site.probed
          .filter(({ service }) => service.metrics)
          .map((one) => ({ ...at, path: `/metrics/${one.service.name}`, labels: { stack, ...one.labels } })),
      ];
    });
  const own =
    onServers && !externalPrometheus
      ? prometheusServices(
          context,
          central,
          targetsFrom(({ host }) => host),
          networks.own,
        )
      : [];
  const targets = targetsFrom(({ server }) => placement.addressOf(server));
  return {
    services: [...exporters, ...nodeExporters, ...own],
    ...(settings.monitoring && { monitoring: { targets, runbookUrl, labels } }),
  };
}

/** Returns a node's paths with addresses for the stack's names. An exporter lacks the hosts file, so it omits other names. */
function pathsOf(
  { placement }: StackBase,
  { services }: Monitored,
  channels: readonly Channel[],
  node: string,
): Pick<ProbedService, "upstream" | "neighbours"> {
  const isResolved = (endpoint: string) => /^[\d.]+:/.test(endpoint);
  const withAddress = (endpoint: string) =>
    endpoint.replace(/^[^:]+/, (host) => {
      const server = allNamed(services, host)[0]?.server;
      return server === undefined ? host : placement.addressOf(server);
    });
  const upstream = Object.entries(upstreamOf(channels, node))
    .map(([channel, endpoints]) => [channel, endpoints.map(withAddress)] as const)
    .filter(([, endpoints]) => endpoints.every(isResolved));
  const neighbours = neighboursOf(channels, node)
    .map(({ name, endpoint }) => ({ name, endpoint: withAddress(endpoint) }))
    .filter(({ endpoint }) => isResolved(endpoint));
  return {
    ...(upstream.length > 0 && { upstream: Object.fromEntries(upstream) }),
    ...(neighbours.length > 0 && { neighbours }),
  };
}

/** Returns what the central exporter evaluates. */
function monitoredNetwork(
  { placement }: StackBase,
  networks: Monitored,
  sites: readonly Site[],
): MonitoredNetwork {
  return {
    exporters: sites.map(({ probed, ...site }) => ({ ...site, services: probed.map((one) => one.labels) })),
    ...(placement.usesHostNetwork && { client: clientFiles().paths }),
    quorums: networks.quorums.map(({ name, kind, minInSync, shared, members }) => ({
      name,
      kind,
      ...(minInSync === undefined ? {} : { minInSync }),
      ...(shared && { shared }),
      members: members.map((one) => ({
        name: one.name,
        ...(one.memberId === undefined ? {} : { id: one.memberId }),
      })),
    })),
    channels: monitoredChannels(networks),
    certificates: `${directory}/certificates.json`,
    trust: `${directory}/trust.json`,
  };
}

/** @param central the server of the exporter that evaluates the reports of all */
function planExporter(
  context: StackBase,
  networks: Monitored,
  { server, port, probed }: Site,
  central: { readonly server: string; readonly network: MonitoredNetwork },
): PlannedService {
  const { stack, settings, placement } = context;
  const onServers = placement.usesHostNetwork;
  const isCentral = server === central.server;
  const name = onServers ? `exporter-${server}` : exporterPod;
  const tls = tlsFiles("server", monitoringMaterial.tls(name));
  const directories = dataDirectoriesOn(server, networks.services);
  const host = placement.listenAddress(server);
  const readiness = onServers ? undefined : readinessPortOf(context, networks);
  const config: ExporterConfig = {
    server,
    listen: { host, port },
    ...(readiness && { readiness: { host, port: readiness.port } }),
    tls: tls.paths,
    signals: signalsDirectory,
    services: probed.map(({ service }) => service),
    // Docker mounts /etc/hostname from its data-root.
    ...(onServers && {
      disks: {
        [dataRoot]: "/etc/hostname",
        ...Object.fromEntries(directories.map(({ name, path }) => [name, path])),
      },
    }),
    ...(isCentral && { network: central.network }),
  };
  const files = [
    materialFile("exporter.mjs", "0644", monitoringMaterial.script),
    textFile("exporter.json", JSON.stringify(config, null, 1)),
    ...tls.files,
    ...probed.flatMap((one) => one.files),
    ...(isCentral
      ? [
          materialFile("certificates.json", "0644", monitoringMaterial.certificates),
          materialFile("trust.json", "0644", monitoringMaterial.trust),
        ]
      : []),
    ...(isCentral && onServers ? clientFiles().files : []),
  ];
  // Only a client certificate opens the port, so on a cluster any pod may connect.
  const callers = onServers
    ? {
        callingServers: [central.server],
        callers: settings.monitoring?.externalPrometheus ? ["clients"] : [],
      }
    : { callers: ["everyone"] };
  return {
    ...baseService(context, "exporter", name, server),
    options: { entrypoint: ["node"] },
    // V8 would otherwise keep 48 MiB for new objects.
    command: ["--max-semi-space-size=1", `${directory}/exporter.mjs`, `${directory}/exporter.json`],
    files: [...new Map(files.map((file) => [file.path, file])).values()],
    ports: [
      { ...placement.sharedPort("metrics", server, port), ...callers },
      ...(readiness ? [readiness] : []),
    ],
    ...(onServers && {
      // A write to a frozen disk holds one of Node.js's threads, of which it has four by default.
      env: { UV_THREADPOOL_SIZE: String(5 + directories.length) },
      binds: [
        { from: storedPaths(stack).signals, path: signalsDirectory, access: "read" },
        ...directories.map(({ from, path }) => ({ from, path, access: "write" }) as const),
      ],
    }),
    ready: [{ kind: "tcp", host: placement.addressOf(server), port }],
  };
}

const diskOf = ({ directory }: PlannedService["volumes"][number]) =>
  directory ? dirname(directory) : dataRoot;

/** Returns the port on which a cluster's exporter tells the members whether they have caught up. */
function readinessPortOf({ placement, ports }: StackBase, { quorums }: Monitored): PlannedPort {
  const roles = new Set(quorums.flatMap(({ members }) => members.map(({ role }) => role)));
  const port = ports.allocate(exporterPod, 9191);
  return { ...placement.sharedPort(readinessPort, exporterPod, port), callers: [...roles].sort() };
}

/** Returns an empty directory on each disk with data outside Docker's data-root. Its mount shows the disk's state, and no data. */
function dataDirectoriesOn(server: string, services: readonly PlannedService[]) {
  const volumes = servicesOn(services, server).flatMap((one) => one.volumes);
  return [...new Set(volumes.map(diskOf))]
    .filter((name) => name !== dataRoot)
    .sort()
    .map((name, index) => ({ name, from: `${name}/${diskProbeDirectory}`, path: `/disks/${index}` }));
}

/** On a cluster, lets the exporter connect to a service. The pod stays the same; its Service and policy change. */
export function openToExporter(service: PlannedService, quorums: readonly PlannedQuorum[]): PlannedService {
  const probed = quorumWith(quorums, service.name)
    ? Object.values(memberPortsOf(service))
    : standalonePorts(service);
  const open = (port: PlannedPort): PlannedPort =>
    probed.includes(port)
      ? { ...port, exposure: "private", callers: [...(port.callers ?? []), "exporter"] }
      : port;
  return { ...service, ports: service.ports.map(open) };
}

/** On a cluster, returns the probed ports of a service that is no member. A sidecar has none. */
const standalonePorts = ({ role, belongsTo, ports }: PlannedService) =>
  ports.filter(({ name, exposure }) =>
    belongsTo === undefined ? name === traitsOf(role).health?.port : exposure !== "loopback",
  );

/** Returns the address at which a server reaches its own services, or that of a pod's Service. */
function addressWithin({ settings, placement }: StackBase, server: string): string {
  const written = placement.usesHostNetwork ? settings.servers?.[server] : undefined;
  return written ? localAddress(planAddresses(written)) : placement.addressOf(server);
}

function labelsOf({ name, role, server, owner = "" }: PlannedService): ServiceLabels {
  return { service: name, role, server, organization: owner };
}

/** Returns how an exporter probes a service, with the files that it needs. Undefined if it has no port to probe. */
function probeOf(context: StackBase, { quorums, own }: Monitored, service: PlannedService) {
  const { name, role, server, memberId, ready = [] } = service;
  const quorum = quorumWith(quorums, service.name);
  const onServers = context.placement.usesHostNetwork;
  if (role === registryRole || (!onServers && !quorum && standalonePorts(service).length === 0))
    return undefined;
  const address = addressWithin(context, server);
  const gateway = service.ports.find(({ exposure }) => exposure === "bridge")?.address;
  const reach = (host: string) =>
    (onServers && host.startsWith("127.")) || host === gateway ? host : address;
  const at = ({ address: host, port }: PlannedPort) => ({ host: reach(host), port });
  const endpointOf = (trait: { readonly port: string; readonly path: string } | undefined) => {
    const port = service.ports.find((one) => one.name === trait?.port);
    return trait && port && { ...at(port), path: trait.path };
  };
  const metrics = endpointOf(traitsOf(role).metrics);
  const health = endpointOf(traitsOf(role).health);
  const planned = ready.flatMap((check) =>
    check.kind === "tcp" || check.kind === "http" ? [{ ...check, host: reach(check.host) }] : [],
  );
  // On a server, a peer's health endpoint always fails, because it includes a Docker socket that the peer lacks.
  const fallback: ReadyCheck[] =
    health && !(quorum && onServers)
      ? [{ kind: "http", ...health }]
      : service.ports.slice(0, quorum ? 0 : 1).map((port) => ({ kind: "tcp", ...at(port) }));
  const checks = planned.length > 0 ? planned : fallback;
  const first = service.ports.find(({ exposure }) => exposure === "public");
  // On loopback, Docker's proxy accepts connections as long as the container runs.
  if (first && ready.some(({ kind }) => kind === "manual-step")) {
    const whileWaiting: ReadyCheck = { kind: "tcp", host: "127.0.0.1", port: first.port };
    return { service: { name, checks, whileWaiting, ...(metrics && { metrics }) }, files: [] };
  }
  if (!quorum)
    return checks.length > 0
      ? { service: { name, checks, ...(metrics && { metrics }) }, files: [] }
      : undefined;

  const { client: clientPort, operations } = memberPortsOf(service);
  const [material] = networkTypes.flatMap((network) => network.certificates?.probeClient(own, service) ?? []);
  const tls = material && tlsFiles(material.key.replace(/\W+/g, "-"), material);
  const [requested] = networkTypes.flatMap((network) => network.certificates?.trustRequests?.(service) ?? []);
  const requests =
    context.settings.monitoring &&
    requested &&
    materialFile(`${requested.replace(/\W+/g, "-")}.json`, "0600", requested);
  const member = {
    kind: quorum.kind,
    address,
    port: clientPort.port,
    ...(memberId === undefined ? {} : { id: memberId }),
    ...(clientPort.authority === undefined ? {} : { authority: clientPort.authority }),
    ...(operations && { operations: at(operations) }),
    ...(tls && { client: tls.paths }),
    ...(requests && { trustRequests: requests.path }),
    ...(onServers && { disks: [...new Set(service.volumes.map(diskOf))] }),
  };
  const guarded =
    traitsOf(role).operationsTls && !onServers ? operations && operationsFiles(operations) : undefined;
  const probed: ProbedService = {
    name,
    checks,
    member,
    ...(metrics && { metrics }),
    ...(guarded && { operationsTls: guarded.paths }),
  };
  return { service: probed, files: [tls?.files ?? [], requests || [], guarded?.files ?? []].flat() };
}

function operationsFiles({ port }: PlannedPort) {
  const certificate = materialFile("operations.crt", "0600", operationsClient.material.certificate);
  const key = materialFile("operations.key", "0600", operationsClient.material.key);
  return { files: [certificate, key], paths: { port, certificate: certificate.path, key: key.path } };
}
