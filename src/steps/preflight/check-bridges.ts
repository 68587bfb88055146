import { addressText, overlaps, parseNetwork } from "../../topology/ipv4.js";
import type { PreflightSpec } from "../specs.js";
import type { DockerNetwork, Facts } from "./facts.js";
import { fail, type PreflightRow, pass, withSubject } from "./report.js";

/**
 * Checks the subnets of planned bridge networks. A subnet that overlaps a route or another Docker network would capture
 * unrelated traffic, or Docker would reject it in the middle of a run (WeFe documentation, 7.12).
 */
export function checkBridges(spec: PreflightSpec, facts: Facts): PreflightRow[] {
  const planned = spec.bridges ?? [];
  if (planned.length === 0) return [];
  const others = facts.networks.filter((one) => !isManagedNetwork(spec, one));
  const taken = planned.flatMap(({ name, subnet }) => {
    const sameName = others.find((one) => one.name === name);
    return [
      ...(sameName ? [withSubject(name, nameTaken(sameName))] : []),
      ...findOverlaps(subnet, others, facts).map((user) =>
        withSubject(
          subnet,
          fail(
            "docker network",
            `overlaps ${user}`,
            `free for Docker network ${name}`,
            "choose another subnet in the stack file, or remove the conflicting route or network",
          ),
        ),
      ),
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
  return network === ""
    ? fail(
        "docker network",
        "exists and is not managed by this stack",
        "absent or owned by this stack",
        "remove the Docker network with docker network rm",
      )
    : fail(
        "docker network",
        `belongs to network ${network}`,
        "absent or owned by this stack",
        "use the Pulumi state that created that network, remove that network from the server first, or rename this stack",
      );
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
