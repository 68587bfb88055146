import { byName } from "../../plan/names.js";
import { containerDrift, leftover } from "./containers.js";
import { hostDrift } from "./host.js";
import type { ActualBridge, ActualServers, Desired, Drift } from "./types.js";

/** Returns all differences between the servers and the applied state. Servers that were not inspected are skipped. */
export function serverDrift(desired: Desired, observed: ActualServers): Drift[] {
  return sortDrift([containerDrift, bridgeDrift, hostDrift].flatMap((compare) => compare(desired, observed)));
}

/** Sorts drift by server, then name, independent of locale. */
export function sortDrift(drift: readonly Drift[]): Drift[] {
  return [...drift].sort((a, b) => byName(a.server, b.server) || byName(a.name, b.name));
}

/** Reports Docker networks that are missing, modified or not in the state. */
function bridgeDrift({ stack, network, bridges }: Desired, observed: ActualServers): Drift[] {
  const desired = bridges.flatMap((one) => {
    const server = observed[one.server];
    return server ? differences(one, server.bridges[one.name], network) : [];
  });
  const known = new Set(bridges.map(({ server, name }) => `${server} ${name}`));
  const unknown = Object.entries(observed).flatMap(([server, found]) =>
    Object.keys(found.bridges)
      .filter((name) => !known.has(`${server} ${name}`))
      .map((name) =>
        leftover(stack, { server, kind: "bridge", name, found: "a Docker network with the stack's label" }),
      ),
  );
  return [...desired, ...unknown];
}

function differences(
  { server, name, subnet }: Desired["bridges"][number],
  found: ActualBridge | undefined,
  network: string,
): Drift[] {
  const drift = (expected: string, is: string, remedy: string): Drift[] => [
    { server, kind: "bridge", name, expected, found: is, remedy },
  ];
  if (found === undefined)
    return drift("present", "missing", "run pulumi up --refresh to recreate the network");
  if (found.network !== network)
    return drift(
      `network ${network}`,
      found.network === "" ? "no network label" : `network ${found.network}`,
      `the Docker network was created outside this stack; on ${server}, run docker network rm ${name}, then run pulumi up --refresh`,
    );
  if (found.subnet === subnet) return [];
  return drift(
    `subnet ${subnet}`,
    `subnet ${found.subnet}`,
    `run pulumi up --replace '**::${name}-on-${server}' to recreate the Docker network and its services`,
  );
}
