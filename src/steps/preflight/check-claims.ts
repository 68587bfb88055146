import { labelKey } from "../../runtime/stored-names.js";
import type { PreflightService, PreflightSpec } from "../specs.js";
import { checkBridges } from "./check-bridges.js";
import type { Container, Facts, Listener } from "./facts.js";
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
        "run apt-get install iproute2 on the server to enable this check",
      ),
    ];
  const taken = ports.flatMap(({ service, name, address, port }) => {
    const holder = listeners.find(
      (one) =>
        one.port === port && overlaps(one.address, address) && !isOwnListener(spec, service, one, facts),
    );
    return holder === undefined
      ? []
      : [
          withSubject(
            port,
            fail(
              "port",
              `taken by ${describeHolder(holder, containers)}`,
              `free on ${address} for ${service.name} ${name}`,
              `stop that process, or give ${service.name} another port`,
            ),
          ),
        ];
  });
  return taken.length > 0 ? taken : [pass("port", "free or owned by this stack", desired)];
}

function overlaps(listening: string, desired: string): boolean {
  return listening === "*" || desired === "0.0.0.0" || desired === "::" || listening === desired;
}

/** Checks whether the listener belongs to the service's own container, directly or through docker-proxy. */
function isOwnListener(
  { stack, network }: PreflightSpec,
  { container }: PreflightService,
  listener: Listener,
  { containers, published }: Facts,
): boolean {
  const publisher = published.find(
    ({ address, port }) => port === listener.port && address === listener.address,
  );
  const id = listener.process === "docker-proxy" ? publisher?.container : listener.container;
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
    .map((one) =>
      withSubject(
        one.name,
        fail(
          "container",
          one.network === ""
            ? "exists and is not managed by this stack"
            : `belongs to network ${one.network}`,
          desired,
          one.network === "" ? `rename the container, or run docker rm ${one.name}` : otherState,
        ),
      ),
    );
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
    if (!ours && (plan !== undefined || labels[labelKey.stack] === stack))
      return [
        fail(
          "volume",
          owner === undefined ? "exists and is not managed by this stack" : `holds data of network ${owner}`,
          desired,
          owner === undefined ? "back up the volume, then remove it with docker volume rm" : otherState,
        ),
      ].map((row) => withSubject(name, row));
    return Object.entries(plan?.frozen ?? {})
      .filter(([key]) => key !== derived)
      .map(([key, value]) => ({ key, value, was: labels[`consortium.frozen.${key}`] }))
      .filter(({ value, was }) => was !== undefined && was !== value)
      .map(({ key, value, was }) =>
        withSubject(
          name,
          fail(
            "volume",
            `the data was created with ${key} ${was}`,
            `${key} ${value}`,
            `set ${key} back to ${was}; this setting cannot change while the data is retained`,
          ),
        ),
      );
  });
  return wrong.length > 0 ? wrong : [pass("volume", "names free or owned by this stack", desired)];
}

function checkReachability({ dials }: PreflightSpec, { runtime }: Facts): PreflightRow[] {
  if (dials.length === 0) return [];
  const desired = dials.map(({ name }) => name).join(", ");
  // A refused connection is a response from the server itself, so it is reachable.
  const missed = dials.filter(({ name }) => runtime[name] !== "open" && runtime[name] !== "refused");
  if (missed.length === 0) return [pass("reach", "all", desired)];
  return missed.map(({ name, address }) =>
    withSubject(
      name,
      fail(
        "reach",
        runtime[name] ?? "not tried",
        `${address} responds`,
        `check servers.${name}.address, and the routes and firewalls between the two servers`,
      ),
    ),
  );
}
