import type { Finding } from "../../../config/findings.js";
import type { PlannedPort, ReadyCheck } from "../../plan/model/service.js";
import { byName } from "../../plan/names.js";
import { indexBy } from "../../plan/services-on.js";
import { keyFinding } from "./package/findings.js";
import { wefeStages } from "./services.js";
import { unionClients } from "./settings.js";
import { type SideService, servicesOfSide } from "./sides.js";

/**
 * Returns each service's startup dependencies: those from the catalogue and its compose file, all services of the
 * previous stage, and the union service if it calls the union.
 */
export function orderOf(services: readonly SideService[]): Record<string, readonly string[]> {
  return Object.fromEntries(
    services.map((one) => [one.name, [...startupDependencies(one, services)].sort(byName)]),
  );
}

const ofKind = indexBy(({ catalogue }: SideService) => catalogue.name);

function startupDependencies(one: SideService, all: readonly SideService[]): Set<string> {
  const { catalogue, vendor, side } = one;
  const own = servicesOfSide(all, side.name).filter((other) => other.name !== one.name);
  const stage = wefeStages.indexOf(catalogue.stage);
  const earlier = own
    .map((other) => wefeStages.indexOf(other.catalogue.stage))
    .filter((other) => other < stage);
  const last = Math.max(-1, ...earlier);
  const depended = new Set(vendor.dependsOn.map(({ service }) => service));
  const union = unionClients.includes(catalogue.name)
    ? ofKind(all, "wefe-union-service").filter(({ part }) => part === "main")
    : [];
  return new Set(
    [
      ...own.filter(
        (other) =>
          wefeStages.indexOf(other.catalogue.stage) === last ||
          (catalogue.needs.includes(other.catalogue.name) && other.part === "main") ||
          depended.has(other.vendor.name),
      ),
      ...union,
    ].map(({ name }) => name),
  );
}

/**
 * Reports a dependency cycle, in which no service could start. Stages and catalogue dependencies are acyclic, so a
 * cycle includes at least one `depends_on`.
 */
export function cycleFindings(
  services: readonly SideService[],
  after: Readonly<Record<string, readonly string[]>>,
): Finding[] {
  const cycle = findCycle(after);
  const vendorOf = (name: string | undefined) => services.find((one) => one.name === name)?.vendor;
  const at = cycle.findIndex((name, index) => {
    const next = vendorOf(cycle[(index + 1) % cycle.length])?.name;
    return vendorOf(name)?.dependsOn.some(({ service }) => service === next);
  });
  const [first, second, ...others] = [...cycle.slice(at), ...cycle.slice(0, at)];
  const vendor = vendorOf(first);
  if (vendor === undefined) return [];
  return [
    keyFinding("compose-dependency", vendor.place, `services.${vendor.name}.depends_on`, {
      message: `${vendor.name} is part of a dependency cycle`,
      found: [first, second, ...others, first].join(" waits for "),
      allowed: `dependencies that start before ${vendor.name}`,
      remedy: `remove ${vendorOf(second)?.name} from depends_on. Data stores start first, then application services, then the services that depend on them, then websites`,
    }),
  ];
}

/** Returns the names in a dependency cycle, each waiting for the next. Empty if there is no cycle. */
function findCycle(after: Readonly<Record<string, readonly string[]>>): readonly string[] {
  const waiting = new Map(Object.entries(after));
  for (let size = -1; size !== waiting.size;) {
    size = waiting.size;
    for (const [name, before] of waiting)
      if (!before.some((other) => waiting.has(other))) waiting.delete(name);
  }
  const path: string[] = [];
  let [at] = waiting.keys();
  while (at !== undefined && !path.includes(at)) {
    path.push(at);
    at = waiting.get(at)?.find((other) => waiting.has(other));
  }
  return at === undefined ? [] : path.slice(path.indexOf(at));
}

/**
 * Returns a service's readiness checks: HTTP if a path is known, otherwise TCP. On a published port, Docker itself
 * accepts the TCP connection, so the container health check from the package is more meaningful. Data services also get
 * an `inside` check, which detects containers that cannot reach their own server (WeFe deployment manual, 7.6).
 * @param own the address of the service's server
 */
export function readyChecks(
  { catalogue, part }: SideService,
  ports: readonly PlannedPort[],
  own: string,
): ReadyCheck[] {
  const { health } = catalogue;
  const requested = part === "main" ? ports.find(({ port }) => port === health.port) : undefined;
  if (health.kind === "joined" && part === "main") {
    const message =
      "waits for the member to join: follow pulumi stack output byHand. If it has joined, check the union and this service's log";
    return [
      {
        kind: "manual-step",
        port: requested?.target ?? health.port,
        words: health.words,
        silentSeconds: 120,
        message,
      },
    ];
  }
  const port = requested ?? ports[0];
  if (port === undefined) return [];
  const at = { host: port.exposure === "public" ? own : port.address, port: port.port };
  if (health.kind === "http" && part === "main") {
    const { path, matches } = health;
    return [{ kind: "http", ...at, path, ...(matches === undefined ? {} : { matches }) }];
  }
  // Data services start first. Containers on the same server connect to their published ports.
  const checkInside = catalogue.stage === "data" && port.exposure !== "loopback";
  const tcp: ReadyCheck = { kind: "tcp", ...at };
  return checkInside ? [tcp, { kind: "inside", ...at }] : [tcp];
}
