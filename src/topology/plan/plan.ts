import { parseCpuType } from "../../config/cpu-type.js";
import type { Finding } from "../../config/findings.js";
import { networkKeys } from "../../config/networks.js";
import type { ServerSettings, StackSettings } from "../../config/schema.js";
import type { Host } from "../../runtime/host.js";
import { localAddress } from "../../runtime/host.js";
import type { SshTarget } from "../../runtime/ssh/target.js";
import type { NetworkPart } from "../network-type.js";
import { networkTypes, phases, traitsOf } from "../networks.js";
import { overrideRules, overrideTarget } from "../rules/overrides.js";
import { runRules } from "../rules/rule.js";
import { maxBackupAgeMs } from "./backup-window.js";
import type { Packages, StackBase, StackContext } from "./context.js";
import { planFlows } from "./flows.js";
import { planRegistry } from "./images/registry.js";
import { withOperationsTls } from "./kubernetes/operations-port.js";
import type { Networks, Plan } from "./model/plan.js";
import type { PlannedServer } from "./model/server.js";
import type { PlannedService } from "./model/service.js";
import { openToExporter, planMonitoring } from "./monitoring/plan.js";
import { byName, sortedEntries } from "./names.js";
import { needsOf, sumOfRows } from "./needs.js";
import { overridesOf, withOverrides } from "./overrides.js";
import { mergedSecrets, type PackageSecrets } from "./package-secrets.js";
import { inPods } from "./placement/in-pods.js";
import { onCluster, planCluster } from "./placement/kubernetes.js";
import { loginOf } from "./placement/login.js";
import { onServers, planAddresses, withListenAddress } from "./placement/servers.js";
import { PortPlan } from "./ports.js";
import { servicesOn } from "./services-on.js";

const mebibyte = 1024 ** 2;

/** Returns the SSH target of a server. @throws Error for an unknown server */
export function sshTarget(settings: StackSettings, name: string): SshTarget {
  const server = settings.servers?.[name];
  if (!server) throw new Error(`server ${name} is not defined in consortium:servers or the inventory`);
  const { keyFile, proxyCommand, jump: jumpName, ...login } = loginOf(settings, server);
  const jump = jumpName === undefined ? undefined : settings.jumpHosts[jumpName];
  return {
    ...login,
    hostKey: server.hostKey,
    ...(jump ? { jump } : {}),
    ...(keyFile === undefined ? {} : { keyFile }),
    ...(proxyCommand === undefined ? {} : { proxyCommand }),
  };
}

/** The parts of a plan from which its servers are derived. */
type Parts = Pick<Required<NetworkPart>, "services" | "own" | "dials" | "hostsFiles">;

type NamedSettings = readonly [name: string, settings: ServerSettings];

/** Returns a function that lists the servers that a server connects to: those in its services' host entries, and the registry. */
function dialledBy(settings: StackSettings, servers: readonly NamedSettings[], { services, dials }: Parts) {
  const atAddress = Map.groupBy(servers, ([, { address }]) => address);
  const dialsFrom = Map.groupBy(dials, ([from]) => from);
  const registry = settings.images.registry?.server;
  return (name: string): string[] => {
    const addresses = new Set(servicesOn(services, name).flatMap(({ hosts }) => Object.values(hosts)));
    const dialled = new Set([
      ...[...addresses].flatMap((address) => atAddress.get(address) ?? []).map(([other]) => other),
      ...(dialsFrom.get(name) ?? []).map(([, to]) => to),
      ...(registry === undefined ? [] : [registry]),
    ]);
    return [...dialled].filter((other) => other !== name && settings.servers?.[other]).sort(byName);
  };
}

/** Plans the servers that run services. Spare servers in an inventory are omitted. */
function planServers(settings: StackSettings, parts: Parts): PlannedServer[] {
  const { services, own } = parts;
  const used = new Set(services.map((service) => service.server));
  const servers = sortedEntries(settings.servers ?? {});
  const inUse = servers.filter(([name]) => used.has(name));
  const dialsOf = dialledBy(settings, servers, parts);
  const hostsOn = Map.groupBy(parts.hostsFiles, ({ on }) => on);
  return inUse.map(([name, server]) => {
    const { rows, dataRoot } = needsOf({ tier: settings.tier, services, networks: own }, name);
    const hosts = (hostsOn.get(name) ?? []).map(({ host, address }) => [
      host,
      address === server.address ? localAddress(planAddresses(server)) : address,
    ]);
    const folder = server.dataRoot ?? dataRoot;
    const docker = { ...settings.docker, ...server.docker };
    return {
      name,
      ...planAddresses(server),
      ...(hosts.length === 0 ? {} : { hosts: Object.fromEntries(hosts) }),
      ssh: sshTarget(settings, name),
      ...parseCpuType(server.arch),
      ...(server.zone === undefined ? {} : { zone: server.zone }),
      ...(server.cpus === undefined ? {} : { cpus: server.cpus }),
      ...(server.memory === undefined ? {} : { memoryMiB: Math.floor(server.memory / mebibyte) }),
      ...(server.disk === undefined ? {} : { diskMiB: Math.floor(server.disk / mebibyte) }),
      ...(folder === undefined ? {} : { dataRoot: folder }),
      ...(Object.keys(docker).length === 0 ? {} : { docker }),
      needs: sumOfRows(rows),
      dials: dialsOf(name),
    };
  });
}

/** Returns a server's address and SSH target, even if it runs no service. */
export function hostOf(settings: StackSettings, name: string): Host {
  return { name, address: settings.servers?.[name]?.address ?? "", ssh: sshTarget(settings, name) };
}

/** Planning inputs other than the settings. */
export interface PlanOptions {
  readonly stack: string;
  /** The vendor packages that were read. A network whose package is missing is omitted from the plan. */
  readonly packages?: Packages;
}

/**
 * Plans the networks of a stack from validated settings. The function is pure and deterministic.
 * @throws Error for an unresolved reference. `checkSettings` reports such references earlier, with their paths
 */
export function planNetwork(settings: StackSettings, options: PlanOptions): Plan {
  return planStack(settings, options).plan;
}

/** A plan with its secrets and the findings for its packages. */
export interface StackPlan {
  readonly plan: Plan;
  /** Passwords in the packages, by their names in the plan. */
  readonly secrets: PackageSecrets;
  readonly findings: readonly Finding[];
}

/** Returns the plan with its secrets and package findings. */
export function planStack(settings: StackSettings, { stack, packages = {} }: PlanOptions): StackPlan {
  const { cluster } = settings;
  const context = {
    stack,
    tier: settings.tier,
    settings: cluster ? inPods(settings) : settings,
    ports: new PortPlan(),
    placement: cluster ? onCluster(cluster) : onServers(settings.servers),
    packages,
  };
  const registry = planRegistry(context);
  const networks = planNetworks(context);
  const { bridges, own, secrets, entries } = networks;
  const overridesFor = (service: PlannedService) => overridesOf(settings, service, entries.get(service.name));
  const monitored = planMonitoring(context, networks);
  const planned = [
    ...(registry ? [finished(registry, context)] : []),
    ...networks.services,
    ...(monitored?.services ?? []).map((service) => finished(service, context)),
  ];
  // The service names of a network whose package was not read are unknown.
  const complete = networkKeys.every((key) => settings[key] === undefined || key in own);
  const findings = [
    ...networks.findings,
    ...runRules(
      overrideRules.filter(({ id }) => complete || id !== overrideTarget.id),
      { settings, services: planned.map((service) => ({ service, overrides: overridesFor(service) })) },
    ),
  ];
  const rejected = findings.map(({ path }) => path);
  const overridden = (service: PlannedService) => {
    const changed = withOverrides(service, overridesFor(service), rejected);
    return cluster ? openToExporter(changed, networks.quorums) : changed;
  };
  const services = planned
    .map(overridden)
    .sort((a, b) => phases.indexOf(a.phase) - phases.indexOf(b.phase) || byName(a.name, b.name));
  const quorums = networks.quorums.map((quorum) => ({ ...quorum, members: quorum.members.map(overridden) }));
  const plan: Plan = {
    stack,
    tier: settings.tier,
    data: settings.data,
    servers: planServers(settings, { ...networks, services }),
    ...(cluster ? { cluster: planCluster(cluster, services) } : {}),
    services,
    quorums,
    ...(bridges.length > 0 ? { bridges } : {}),
    flows: planFlows(
      services,
      sortedEntries(settings.servers ?? {}).map(([name]) => name),
    ),
    ...(networks.partners.length > 0 ? { partners: networks.partners } : {}),
    ...(settings.backup ? { backup: { maxAgeMs: maxBackupAgeMs(settings.backup) } } : {}),
    thresholds: settings.thresholds,
    ...(monitored?.monitoring && { monitoring: monitored.monitoring }),
    networks: own,
  };
  return { plan, secrets, findings };
}

/** Plans every network of a stack. Explicit ports are claimed before any port is allocated. */
function planNetworks(stack: StackBase): Required<NetworkPart> {
  const context: StackContext = {
    ...stack,
    contracts: networkTypes.flatMap((network) => network.vendorPackage?.contracts(stack) ?? []),
    share: (limits, place) =>
      networkTypes.reduce(
        (left, kind) => kind.requirements?.share?.(left, stack.settings, place) ?? left,
        limits,
      ),
  };
  const planners = networkTypes.flatMap((network) => network.planner(context) ?? []);
  for (const { claimPorts } of planners) claimPorts();
  const own: Networks = {};
  const parts = planners.map(({ plan }) => {
    const part = plan(own);
    Object.assign(own, part.own);
    return part;
  });
  const finish = (service: PlannedService) => finished(service, stack);
  return {
    services: parts.flatMap(({ services }) => services.map(finish)),
    quorums: parts.flatMap(({ quorums }) =>
      quorums.map((quorum) => ({ ...quorum, members: quorum.members.map(finish) })),
    ),
    bridges: parts.flatMap(({ bridges }) => bridges),
    own,
    entries: new Map(parts.flatMap(({ entries = [] }) => [...entries])),
    dials: parts.flatMap(({ dials = [] }) => dials),
    partners: parts.flatMap(({ partners = [] }) => partners),
    hostsFiles: parts.flatMap(({ hostsFiles = [] }) => hostsFiles),
    secrets: mergedSecrets(parts.flatMap(({ secrets = [] }) => secrets)),
    findings: parts.flatMap(({ findings = [] }) => findings),
  };
}

/** Adds the settings that are the same for all network types to a service. */
function finished(service: PlannedService, { placement, settings }: StackBase): PlannedService {
  const named = {
    ...(settings.cluster ? withOperationsTls(service) : service),
    container: placement.containerOf(service),
    // A pod requests half of the tier's CPUs by default, because it can use the idle CPUs of a large node.
    ...(settings.cluster ? { limits: { ...service.limits, cpus: service.limits.cpus / 2 } } : {}),
  };
  return withLeastPrivilege(withListenAddress(named, settings.servers?.[service.server]));
}

/**
 * Applies least privilege: drops all capabilities except the role's and sets `no-new-privileges`. Vendor services keep
 * the settings from their package, because their requirements are unknown.
 */
function withLeastPrivilege<T extends PlannedService>(service: T): T {
  const { packaged, capabilities = [] } = traitsOf(service.role);
  if (packaged) return service;
  return {
    ...service,
    options: {
      ...service.options,
      capabilities: { add: capabilities, drop: ["ALL"] },
      securityOptions: ["no-new-privileges"],
    },
  };
}
