import { dirname } from "node:path/posix";
import { sha256 } from "../../protocols/formats/sha256.js";
import { enginesOf, networkTypes } from "../../topology/networks.js";
import { plannedV1 } from "../../topology/plan/container-spec.js";
import type { ResolvedImage } from "../../topology/plan/images/catalogue.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedServer } from "../../topology/plan/model/server.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { needsOf, reservedMiB } from "../../topology/plan/needs.js";
import { groupedBy } from "../../topology/plan/services-on.js";
import { actionServer } from "../gates/member.js";
import type { PreflightSpec } from "../specs.js";

/**
 * Builds the preflight spec of one server of a plan. `networkId` is undefined before the first `up`.
 * @param mirrorCa `host[:port]` of the mirror whose CA the stack installs
 */
export function preflightSpec(
  plan: Plan,
  server: PlannedServer,
  networkId: string | undefined,
  images: readonly ResolvedImage[] = [],
  mirrorCa?: string,
): PreflightSpec {
  const pulls = images
    .filter(({ kind, servers }) => kind === "reference" && servers.includes(server.name))
    .map(({ reference }) => reference);
  const services = plan.services.filter((service) => service.server === server.name);
  const bridges = (plan.bridges ?? [])
    .filter((bridge) => bridge.server === server.name)
    .map(({ name, subnet }) => ({ name, subnet }));
  const registry = plan.services.find(({ role }) => role === "registry")?.ports[0];
  const cpuLimits = services.flatMap(({ limits }) => limits.cpuLimit ?? []);
  const undeclared = (["cpus", "memoryMiB", "diskMiB"] as const).filter((size) => server[size] === undefined);
  return {
    stack: plan.stack,
    ...(networkId === undefined ? {} : { network: networkId }),
    server: actionServer(server),
    arch: server.arch,
    // Docker rejects a container whose CPU limit exceeds the server's CPUs.
    cpus: Math.ceil(Math.max(server.cpus ?? server.needs.cpus, ...cpuLimits)),
    memoryMiB: server.memoryMiB ?? server.needs.memoryMiB + reservedMiB(plan, server.name),
    diskMiB: server.diskMiB ?? server.needs.diskMiB,
    ...(undeclared.length === 0 ? {} : { undeclared }),
    ...(server.dataRoot === undefined ? {} : { dataRoot: server.dataRoot }),
    ...Object.assign(
      {},
      ...networkTypes.map((network) => network.requirements?.preflight?.(plan, server.name)),
    ),
    needs: server.needs,
    rows: needsOf(plan, server.name).rows.map(({ name }) => name),
    services: services.map(preflightService),
    limits: processLimits(services),
    ...(cpuLimits.length > 0 && { limitsCpus: true }),
    planned: sha256(JSON.stringify(services.map(plannedV1))).slice(0, 16),
    dials: plan.servers
      .filter(({ name }) => server.dials.includes(name))
      .map(({ name, address }) => ({ name, address, ports: dialledPorts(plan, server.name, name) }))
      .filter(({ ports }) => ports.length > 0),
    ...(registry ? { registry: { address: registry.address, port: registry.port } } : {}),
    ...(server.docker?.archive === undefined ? {} : { archive: server.docker.archive }),
    ...(pulls.length === 0 ? {} : { pulls: [...new Set(pulls)], ...(mirrorCa ? { mirrorCa } : {}) }),
    engine: enginesOf(plan),
    ...(server.armLevel === undefined ? {} : { armLevel: server.armLevel }),
    ...(bridges.length === 0 ? {} : { bridges }),
  };
}

function processLimits(services: readonly PlannedService[]): PreflightSpec["limits"] {
  const all = services.flatMap(({ role, limits, options }) => [
    { name: "nofile", role, value: limits.openFiles },
    ...Object.entries(options?.ulimits ?? {}).map(([name, { hard }]) => ({ name, role, value: hard })),
  ]);
  return [...groupedBy(all, ({ name }) => name)].map(([name, requests]) => ({
    name,
    requests: requests.map(({ role, value }) => ({ role, value })),
  }));
}

/** Returns the ports of server `to` that the firewall must open for server `from`. */
function dialledPorts({ flows, services }: Plan, from: string, to: string) {
  const ports = flows.filter((flow) => flow.to === to && flow.from.includes(from)).map(({ port }) => port);
  const isPublished = (port: number) =>
    services.some((one) => one.server === to && one.bridge && one.ports.some((own) => own.port === port));
  return [...new Set(ports)]
    .sort((a, b) => a - b)
    .map((port) => (isPublished(port) ? { port, published: true as const } : { port }));
}

function preflightService({ name, container, ports, volumes }: PlannedService) {
  const directories = volumes.flatMap(({ directory }) => (directory === undefined ? [] : dirname(directory)));
  return {
    name,
    container,
    ports: ports.map(({ name: what, address, listenAddress = address, port }) => ({
      name: what,
      address: listenAddress,
      port,
    })),
    volumes: volumes.map(({ name: volume, frozen }) => ({ name: volume, frozen })),
    ...(directories.length === 0 ? {} : { directories }),
  };
}
