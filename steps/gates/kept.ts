import { distinctServers, isAway, type Links } from "../../hosts/links.js";
import { clusterOf } from "../../hosts/pod.js";
import { outputOf, rootShell } from "../../hosts/shell.js";
import { SshError } from "../../hosts/ssh/index.js";
import { keptInCluster, stampInCluster } from "../kubernetes/kept.js";
import type { GateQuorum } from "../specs.js";
import { hibernationFile } from "./hibernation.js";
import { type FormedStamp, type Kept, parseKept, readScript, writeScript } from "./stamp.js";

/** The stored state of a quorum, by server. */
export interface KeptByServer {
  readonly kept: ReadonlyMap<string, Kept>;
  /** Unreachable servers, with the reason. */
  readonly away: ReadonlyMap<string, SshError>;
}

/**
 * Reads the quorum's stored state from all of its members' servers concurrently.
 * @throws Error when a bootstrap marker belongs to another network, or a server rejects the login.
 */
export async function readKept(quorum: GateQuorum, links: Links): Promise<KeptByServer> {
  const cluster = clusterOf(quorum.members);
  if (cluster) return { kept: await keptInCluster(quorum, cluster), away: new Map() };
  const kept = new Map<string, Kept>();
  const away = new Map<string, SshError>();
  await Promise.all(
    distinctServers(quorum.members).map(async (server) => {
      const volumes = quorum.members
        .filter((member) => member.server.name === server.name)
        .flatMap((member) => member.volumes);
      try {
        const link = await links.to(server);
        const result = await link.exec(rootShell(server.ssh.user), { stdin: readScript(quorum, volumes) });
        kept.set(server.name, parseKept(outputOf(server.name, "reading the bootstrap marker", result)));
      } catch (error) {
        if (!isAway(error)) throw error;
        away.set(server.name, error);
      }
    }),
  );
  for (const [server, { stamp }] of kept)
    if (stamp && stamp.network !== quorum.network)
      throw new Error(
        `${server}: the bootstrap marker of ${quorum.name} belongs to another network (${stamp.network}, expected ${quorum.network}). ` +
          `Use the state that created that network, or remove it from this server first; data of two networks must not be mixed`,
      );
  return { kept, away };
}

/** Writes the bootstrap marker on every member's server, or into their namespace. */
export async function writeStamp(quorum: GateQuorum, stamp: FormedStamp, links: Links): Promise<void> {
  const cluster = clusterOf(quorum.members);
  if (cluster) return stampInCluster(quorum, stamp, cluster);
  await Promise.all(
    distinctServers(quorum.members).map(async (server) => {
      const link = await links.to(server);
      const result = await link.exec(rootShell(server.ssh.user), { stdin: writeScript(quorum, stamp) });
      outputOf(server.name, "writing the bootstrap marker", result);
    }),
  );
}

/** Returns the bootstrap markers found on the servers. */
export function stampsIn({ kept }: KeptByServer): FormedStamp[] {
  return [...kept.values()].flatMap(({ stamp }) => (stamp ? [stamp] : []));
}

/**
 * Checks whether the quorum is new: no server has a bootstrap marker.
 * @throws SshError when this is unknown, because a server is unreachable and no other server has a marker.
 */
export function isBeingBorn(found: KeptByServer): boolean {
  if (stampsIn(found).length > 0) return false;
  const [away] = found.away;
  if (!away) return true;
  const [server, cause] = away;
  throw new SshError(
    cause.failure,
    `${server} is unreachable, so it is unknown whether the quorum was already bootstrapped: ${cause.message}`,
    { cause },
  );
}

/**
 * Refuses to change a hibernated network. Its members are down intentionally. Replacing one would start it alone,
 * before its recorded height is verified.
 * @throws Error with the remedy.
 */
export function refuseHibernated(quorum: GateQuorum, { kept }: KeptByServer): void {
  const servers = [...kept].filter(([, { hibernated }]) => hibernated).map(([server]) => server);
  if (servers.length === 0) return;
  const where = clusterOf(quorum.members)
    ? ""
    : ` (${hibernationFile(quorum.stack)} on ${servers.join(", ")})`;
  throw new Error(
    `${quorum.name}: the network is hibernated${where}; nothing was changed.\n` +
      "Next: ./consortium wake   then run pulumi up again.",
  );
}
