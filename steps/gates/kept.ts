import { distinctServers, isAway, type Links } from "../../hosts/links.js";
import { clusterOf } from "../../hosts/pod.js";
import { outputOf, rootShell } from "../../hosts/shell.js";
import { SshError } from "../../hosts/ssh/index.js";
import { keptInCluster, stampInCluster } from "../kubernetes/kept.js";
import type { GateQuorum } from "../specs.js";
import { hibernationFile } from "./hibernation.js";
import { type FormedStamp, type Kept, parseKept, readScript, writeScript } from "./stamp.js";

/** What the servers of a quorum keep about it, by server. */
export interface KeptByServer {
  readonly kept: ReadonlyMap<string, Kept>;
  /** Servers that do not answer, with the reason. */
  readonly away: ReadonlyMap<string, SshError>;
}

/**
 * Asks every member's server what it keeps about the quorum, all at the same time.
 * @throws Error when a stamp belongs to another network, or a server refuses us.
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
        kept.set(server.name, parseKept(outputOf(server.name, "reading the formed stamp", result)));
      } catch (error) {
        if (!isAway(error)) throw error;
        away.set(server.name, error);
      }
    }),
  );
  for (const [server, { stamp }] of kept)
    if (stamp && stamp.network !== quorum.network)
      throw new Error(
        `${server}: the formed stamp of ${quorum.name} belongs to another network (${stamp.network}, ours is ${quorum.network}). ` +
          `Use the state that network was made with, or take it down on this server first; its data must not be mixed with ours`,
      );
  return { kept, away };
}

/** Writes the stamp on every member's server, or into their namespace. */
export async function writeStamp(quorum: GateQuorum, stamp: FormedStamp, links: Links): Promise<void> {
  const cluster = clusterOf(quorum.members);
  if (cluster) return stampInCluster(quorum, stamp, cluster);
  await Promise.all(
    distinctServers(quorum.members).map(async (server) => {
      const link = await links.to(server);
      const result = await link.exec(rootShell(server.ssh.user), { stdin: writeScript(quorum, stamp) });
      outputOf(server.name, "writing the formed stamp", result);
    }),
  );
}

/** The stamps found on the servers. */
export function stampsIn({ kept }: KeptByServer): FormedStamp[] {
  return [...kept.values()].flatMap(({ stamp }) => (stamp ? [stamp] : []));
}

/**
 * Whether the quorum is new: no server holds a stamp.
 * @throws SshError when this is unknown, because a server does not answer and no other server holds a stamp.
 */
export function isBeingBorn(found: KeptByServer): boolean {
  if (stampsIn(found).length > 0) return false;
  const [away] = found.away;
  if (!away) return true;
  const [server, cause] = away;
  throw new SshError(
    cause.failure,
    `${server} does not answer, and only it can tell whether it was formed before: ${cause.message}`,
    { cause },
  );
}

/**
 * Refuses to change a hibernated network. Its members are down on purpose. Replacing one would start it alone, before
 * its recorded height is proved.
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
