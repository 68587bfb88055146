import { addressText, overlaps, parseNetwork } from "../../protocols/formats/ipv4.js";
import { labelKey } from "../../runtime/stored-names.js";
import type { PreflightService, PreflightSpec } from "../specs.js";
import type { Container, DockerNetwork, Facts, Listener } from "./facts.js";
import { largePacketsLost } from "./facts-script.js";
import { fail, type PreflightRow, pass, warn, withSubject } from "./report.js";

/** Checks for conflicting ports, names and data, and that the required servers are reachable from this one. */
export function checkClaims(spec: PreflightSpec, facts: Facts): PreflightRow[] {
  return [
    checkOwner(spec, facts),
    ...checkPorts(spec, facts),
    ...checkContainers(spec, facts),
    ...checkVolumes(spec, facts),
    ...checkBridges(spec, facts),
    ...checkReachability(spec, facts),
  ];
}

const otherState =
  "use the Pulumi state that created that network, remove that network from the server first, or rename this stack";
const unmanaged = "exists and is not managed by this stack";

function checkOwner({ stack, network }: PreflightSpec, { owner }: Facts): PreflightRow {
  const desired =
    network === undefined
      ? "no owner, because this stack has no network yet"
      : `no owner, or owned by this stack (${network})`;
  if (owner === undefined) return pass("claim", "no owner", desired);
  return owner === network
    ? pass("claim", "owned by this stack", desired)
    : fail("claim", `stack ${stack} belongs to another state (network ${owner})`, desired, otherState);
}

function checkPorts(spec: PreflightSpec, facts: Facts): PreflightRow[] {
  const { listeners, containers } = facts;
  const ports = spec.services.flatMap((service) => service.ports.map((port) => ({ service, ...port })));
  if (ports.length === 0) return [];
  const desired = ports.map(({ port }) => port).join(", ");
  if (!listeners)
    return [
      warn(
        "port",
        "unknown",
        `${desired} free`,
        "install ss (package iproute2 or iproute) on the server to enable this check",
      ),
    ];
  const taken = ports.flatMap(({ service, name, address, port }) => {
    const holder = listeners.find(
      (one) =>
        one.port === port && coversAddress(one.address, address) && !isOwnListener(spec, service, one, facts),
    );
    if (holder === undefined) return [];
    const found = `taken by ${describeHolder(holder, containers)}`;
    const remedy = `stop that process, or give ${service.name} another port`;
    return withSubject(port, fail("port", found, `free on ${address} for ${service.name} ${name}`, remedy));
  });
  return taken.length > 0 ? taken : [pass("port", "free or owned by this stack", desired)];
}

function coversAddress(listening: string, desired: string): boolean {
  return listening === "*" || desired === "0.0.0.0" || desired === "::" || listening === desired;
}

/** Checks whether the listener belongs to the service's own container, or holds a port that it publishes, as docker-proxy or dockerd do. */
function isOwnListener(
  { stack, network }: PreflightSpec,
  { container }: PreflightService,
  listener: Listener,
  { containers, published }: Facts,
): boolean {
  const publisher = published.find(
    ({ address, port }) => port === listener.port && address === listener.address,
  );
  const id = publisher?.container ?? listener.container;
  const holder = containers.find((one) => one.id === id);
  return holder?.name === container && holder.stack === stack && holder.network === network;
}

/** Describes a listener for messages: its process, and its container if that is on this server. */
function describeHolder({ process, container }: Listener, containers: readonly Container[]): string {
  const holder = containers.find(({ id }) => id === container);
  return holder ? `${process} in container ${holder.name}` : process;
}

function checkContainers({ stack, network, services }: PreflightSpec, { containers }: Facts): PreflightRow[] {
  if (services.length === 0) return [];
  const desired = network === undefined ? "absent" : `absent or owned by network ${network}`;
  const foreign = containers
    .filter(({ name }) => services.some((service) => service.container === name))
    .filter((one) => one.stack !== stack || one.network !== network)
    .map(({ name, network: owner }) => {
      const row =
        owner === ""
          ? fail("container", unmanaged, desired, `rename the container, or run docker rm ${name}`)
          : fail("container", `belongs to network ${owner}`, desired, otherState);
      return withSubject(name, row);
    });
  return foreign.length > 0 ? foreign : [pass("container", "names free or owned by this stack", desired)];
}

/** The only recorded volume setting that may change, because a peer can rebuild its state database from its blocks. */
const derived = "stateDatabase";

function checkVolumes({ stack, network, services }: PreflightSpec, { volumes }: Facts): PreflightRow[] {
  const planned = services.flatMap((service) => service.volumes);
  if (planned.length === 0 && volumes.length === 0) return [];
  const desired = network === undefined ? "absent" : `absent or owned by network ${network}`;
  const wrong = volumes.flatMap(({ name, labels }) => {
    const owner = labels[labelKey.network];
    const plan = planned.find((one) => one.name === name);
    const ours = owner !== undefined && owner === network;
    if (!ours && (plan !== undefined || labels[labelKey.stack] === stack)) {
      const row =
        owner === undefined
          ? fail("volume", unmanaged, desired, "back up the volume, then remove it with docker volume rm")
          : fail("volume", `holds data of network ${owner}`, desired, otherState);
      return withSubject(name, row);
    }
    return Object.entries(plan?.frozen ?? {})
      .filter(([key]) => key !== derived)
      .map(([key, value]) => ({ key, value, was: labels[`consortium.frozen.${key}`] }))
      .filter(({ value, was }) => was !== undefined && was !== value)
      .map(({ key, value, was }) => {
        const found = `the data was created with ${key} ${was}`;
        const remedy = `set ${key} back to ${was}; this setting cannot change while the data is retained`;
        return withSubject(name, fail("volume", found, `${key} ${value}`, remedy));
      });
  });
  return wrong.length > 0 ? wrong : [pass("volume", "names free or owned by this stack", desired)];
}

function checkReachability({ dials }: PreflightSpec, { reachability }: Facts): PreflightRow[] {
  if (dials.length === 0) return [];
  const missed = dials.flatMap(({ name, address, ports }) => {
    const resultOf = (port: number) => reachability[`${name}:${port}`] ?? "not tried";
    // A refused connection is a response from the server itself: the service has not started yet.
    const blocked = ports.filter(({ port }) => !["open", "refused"].includes(resultOf(port)));
    if (blocked.length === 0) return [];
    const found = blocked.map(({ port }) => `${port}: ${resultOf(port)}`).join(", ");
    if (blocked.some(({ port }) => resultOf(port) === largePacketsLost))
      return withSubject(
        name,
        fail(
          "reach",
          found,
          `${address} receives 8 KiB`,
          `lower the MTU of this server and of ${name} to that of the path between them, and let ICMP "fragmentation needed" through`,
        ),
      );
    const open = `open these ports on ${name} (see npx consortium firewall) and in any security group`;
    const remedy =
      blocked.length < ports.length ? open : `${open}, and check servers.${name}.address and the routes`;
    // Once its container runs, a port that Docker publishes bypasses the server's input rules.
    const row = blocked.every(({ published }) => published) ? warn : fail;
    return withSubject(name, row("reach", found, `${address} responds`, remedy));
  });
  return missed.length > 0 ? missed : [pass("reach", "all", dials.map(({ name }) => name).join(", "))];
}

/**
 * Checks the subnets of planned bridge networks. A subnet that overlaps a route or another Docker network would capture
 * unrelated traffic, or Docker would reject it in the middle of a run (WeFe documentation, 7.12).
 */
function checkBridges(spec: PreflightSpec, facts: Facts): PreflightRow[] {
  const planned = spec.bridges ?? [];
  if (planned.length === 0) return [];
  const others = facts.networks.filter((one) => !isManagedNetwork(spec, one));
  const taken = planned.flatMap(({ name, subnet }) => {
    const sameName = others.find((one) => one.name === name);
    const remedy = "choose another subnet in the stack file, or remove the conflicting route or network";
    return [
      ...(sameName ? [withSubject(name, nameTaken(sameName))] : []),
      ...findOverlaps(subnet, others, facts)
        .map((user) => fail("docker network", `overlaps ${user}`, `free for Docker network ${name}`, remedy))
        .map((row) => withSubject(subnet, row)),
    ];
  });
  const desired = planned.map(({ subnet }) => subnet).join(", ");
  return taken.length > 0 ? taken : [pass("docker network", "free or owned by this stack", desired)];
}

/** Checks whether an earlier run of this stack created this planned network. Its subnet may be about to change. */
function isManagedNetwork({ stack, network, bridges = [] }: PreflightSpec, one: DockerNetwork): boolean {
  return one.stack === stack && one.network === network && bridges.some(({ name }) => name === one.name);
}

function nameTaken({ network }: DockerNetwork): PreflightRow {
  const desired = "absent or owned by this stack";
  return network === ""
    ? fail("docker network", unmanaged, desired, "remove the Docker network with docker network rm")
    : fail("docker network", `belongs to network ${network}`, desired, otherState);
}

/** Returns the networks and routes that the subnet overlaps. Ignores the default route, which covers every address. */
function findOverlaps(
  subnet: string,
  others: readonly DockerNetwork[],
  { networks, routes }: Facts,
): string[] {
  const desired = parseNetwork(subnet);
  if (!desired) return [];
  const clashes = (text: string) => {
    const network = parseNetwork(text);
    return network !== undefined && overlaps(network, desired);
  };
  const bridges = new Set(networks.map(({ device }) => device));
  return [
    ...others.flatMap(({ name, subnets }) =>
      subnets.filter(clashes).map((taken) => `Docker network ${name} (${taken})`),
    ),
    ...routes
      .filter(({ to, device }) => to.bits > 0 && !bridges.has(device) && overlaps(to, desired))
      .map(({ to, device }) => `the route to ${addressText(to.first)}/${to.bits} via ${device}`),
  ];
}
