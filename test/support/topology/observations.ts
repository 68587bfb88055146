import type { ObservedContainer } from "../../../src/runtime/docker/container-state.js";
import type { Health } from "../../../src/topology/health/quorum/rules.js";
import { statusOf } from "../../../src/topology/health/status/evaluate.js";
import type {
  Observation,
  ObservedQuorum,
  ObservedServer,
} from "../../../src/topology/health/status/observed.js";
import { planNetwork } from "../../../src/topology/plan/plan.js";
import { quorumOf } from "./quorums.js";
import { referenceStack, settingsOf } from "./stack.js";

/** Builders of observed state for the tests in this directory. */

/** The reference network. */
export const plan = planNetwork(settingsOf(referenceStack()), { stack: "dev" });

/** Returns a healthy running container. */
export function container(name: string, rest: Partial<ObservedContainer> = {}): ObservedContainer {
  return {
    name,
    status: "running",
    exitCode: 0,
    restarts: 0,
    upSeconds: 4000,
    image: "sha256:0123456789abcdef",
    ...rest,
  };
}

/** Returns the observed state of an empty server. */
export function observedServer(rest: Partial<ObservedServer> = {}): ObservedServer {
  return { containers: [], disks: [], certificates: [], ...rest };
}

/** Returns the observed state of all servers, with all containers running. */
export function healthyServers(): Record<string, ObservedServer> {
  return Object.fromEntries(
    plan.servers.map(({ name }) => [
      name,
      observedServer({
        containers: plan.services
          .filter(({ server }) => server === name)
          .map((service) => container(service.container, { service: service.name, role: service.role })),
      }),
    ]),
  );
}

/** Returns an observation without problems. */
export function healthyObservation(rest: Partial<Observation> = {}): Observation {
  return {
    servers: healthyServers(),
    unreachable: {},
    quorums: [],
    heights: {},
    unanswered: {},
    outputs: { certificates: {} },
    now: new Date("2025-06-01T00:00:00Z"),
    ...rest,
  };
}

/** Returns the report's findings as `level subject: says`. */
export function findings(given: Partial<Observation>): string[] {
  return statusOf(plan, plan.services, healthyObservation(given)).findings.map(
    ({ level, subject, message }) => `${level} ${subject}: ${message}`,
  );
}

/** Returns all servers, with one server's observed state overridden. */
export function withServer(server: string, of: Partial<ObservedServer>): Record<string, ObservedServer> {
  const all = healthyServers();
  return { ...all, [server]: { ...(all[server] ?? observedServer()), ...of } };
}

/** Returns a quorum with the given health. */
export function quorum(name: string, health: Health, minInSync?: number): ObservedQuorum {
  return { name, quorum: quorumOf(Object.keys(health.members).length, minInSync), health };
}
