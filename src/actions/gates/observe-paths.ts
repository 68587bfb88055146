/** Tests the paths that a transaction takes, from inside the nodes' containers. */

import type { Runtime } from "../../runtime/runtime.js";
import { upstreamOf } from "../../topology/health/availability/channels.js";
import type { BrokenPaths } from "../../topology/health/availability/evaluate.js";
import { neighboursOf } from "../../topology/health/availability/paths.js";
import type { Channel } from "../../topology/plan/model/channel.js";
import type { GateMember } from "../specs.js";
import { channelsCutOff, neighboursUnreached, reachesFromInside } from "./path-probe.js";

/** Tests the paths from each of these nodes to its orderers and to the others. Omits a node that cannot run the probe. */
export async function observePaths(
  channels: readonly Channel[],
  nodes: readonly GateMember[],
  runtime: Runtime,
): Promise<BrokenPaths> {
  const reachesFrom = (node: GateMember) => async (endpoint: string) =>
    reachesFromInside(await runtime.to(node), endpoint);
  const named = new Map(nodes.map((node) => [node.name, node]));
  const selfTests = new Map<string, Promise<boolean>>();
  // An endpoint that a node does not reach itself is no path's fault: the node is down, or an update is yet to move it.
  const listensAt = (node: GateMember, endpoint: string) =>
    selfTests.getOrInsertComputed(endpoint, () => reachesFrom(node)(endpoint).catch(() => false));
  const unreachedBy = async (node: GateMember) => {
    const neighbours = neighboursOf(channels, node.name).filter(({ name }) => named.has(name));
    const failed = await neighboursUnreached(neighbours, reachesFrom(node));
    const confirmed = neighbours.map(async ({ name, endpoint }) => {
      const other = named.get(name);
      return other && failed.includes(name) && (await listensAt(other, endpoint)) ? [name] : [];
    });
    return (await Promise.all(confirmed)).flat();
  };
  const byNode = async (probe: (node: GateMember) => Promise<string[]>) => {
    const results = await Promise.allSettled(nodes.map(async (one) => [one.name, await probe(one)] as const));
    return new Map(results.flatMap((one) => (one.status === "fulfilled" ? [one.value] : [])));
  };
  const [cutOff, unreached] = await Promise.all([
    byNode((node) => channelsCutOff(upstreamOf(channels, node.name), reachesFrom(node))),
    byNode(unreachedBy),
  ]);
  return { cutOff, unreached };
}
