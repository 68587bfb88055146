import { planNetwork } from "../plan.js";
import type { Health } from "../quorum/rules.js";
import { quorumOf } from "../quorum/testing.js";
import { manualStack, settingsOf } from "../testing/stack.js";
import { statusOf } from "./judge.js";
import type { Seen, SeenContainer, SeenQuorum, ServerLook } from "./seen.js";

/** Builders of observed state for the tests in this directory. */

/** The reference network. */
export const plan = planNetwork(settingsOf(manualStack()), { stack: "dev" });

/** Returns a healthy running container. */
export function container(name: string, rest: Partial<SeenContainer> = {}): SeenContainer {
  return {
    name,
    status: "running",
    exitCode: 0,
    outOfMemory: false,
    restarts: 0,
    upSeconds: 4000,
    image: "sha256:0123456789abcdef",
    ...rest,
  };
}

/** Returns the observed state of an empty server. */
export function look(rest: Partial<ServerLook> = {}): ServerLook {
  return { containers: [], disks: [], certificates: [], ...rest };
}

/** Returns the observed state of all servers, with all containers running. */
export function whole(): Record<string, ServerLook> {
  return Object.fromEntries(
    plan.servers.map(({ name }) => [
      name,
      look({
        containers: plan.services
          .filter(({ server }) => server === name)
          .map((service) => container(service.container, { service: service.name, role: service.role })),
      }),
    ]),
  );
}

/** Returns an observation without problems. */
export function seen(rest: Partial<Seen> = {}): Seen {
  return {
    servers: whole(),
    away: {},
    quorums: [],
    heights: {},
    unanswered: {},
    outputs: { certificates: {} },
    now: new Date("2025-06-01T00:00:00Z"),
    ...rest,
  };
}

/** Returns the report's findings as `level subject: says`. */
export function findings(given: Partial<Seen>): string[] {
  return statusOf(plan, plan.services, seen(given)).findings.map(
    ({ level, subject, says }) => `${level} ${subject}: ${says}`,
  );
}

/** Returns all servers, with one server's observed state overridden. */
export function withServer(server: string, of: Partial<ServerLook>): Record<string, ServerLook> {
  const all = whole();
  return { ...all, [server]: { ...(all[server] ?? look()), ...of } };
}

/** Returns a quorum with the given health. */
export function quorum(name: string, health: Health, minInSync?: number): SeenQuorum {
  return { name, quorum: quorumOf(Object.keys(health.members).length, minInSync), health };
}
