import { type ConnectionPool, distinctServers, isUnreachable } from "../../runtime/connection-pool.js";
import { clusterOf } from "../../runtime/pod.js";
import { outputOf, rootShell } from "../../runtime/shell.js";
import { SshError } from "../../runtime/ssh/index.js";
import { readStoredStateInCluster, writeMarkerInCluster } from "../kubernetes/stored-state.js";
import type { GateQuorum } from "../specs.js";
import {
  type BootstrapMarker,
  parseStoredState,
  readScript,
  type StoredQuorumState,
  writeScript,
} from "./bootstrap-marker.js";
import { hibernationFile } from "./hibernation.js";

/** The stored state of a quorum, by server. */
export interface StoredStateByServer {
  readonly kept: ReadonlyMap<string, StoredQuorumState>;
  /** Unreachable servers, with the reason. */
  readonly away: ReadonlyMap<string, SshError>;
}

/**
 * Reads the quorum's stored state from all of its members' servers concurrently.
 * @throws Error when a bootstrap marker belongs to another network, or a server rejects the login.
 */
export async function readStoredState(
  quorum: GateQuorum,
  connections: ConnectionPool,
): Promise<StoredStateByServer> {
  const cluster = clusterOf(quorum.members);
  if (cluster) return { kept: await readStoredStateInCluster(quorum, cluster), away: new Map() };
  const kept = new Map<string, StoredQuorumState>();
  const unreachable = new Map<string, SshError>();
  await Promise.all(
    distinctServers(quorum.members).map(async (server) => {
      const volumes = quorum.members
        .filter((member) => member.server.name === server.name)
        .flatMap((member) => member.volumes);
      try {
        const connection = await connections.to(server);
        const result = await connection.exec(rootShell(server.ssh.user), {
          stdin: readScript(quorum, volumes),
        });
        kept.set(
          server.name,
          parseStoredState(outputOf(server.name, "reading the bootstrap marker", result)),
        );
      } catch (error) {
        if (!isUnreachable(error)) throw error;
        unreachable.set(server.name, error);
      }
    }),
  );
  for (const [server, { stamp }] of kept)
    if (stamp && stamp.network !== quorum.network)
      throw new Error(
        `${server}: the bootstrap marker of ${quorum.name} belongs to another network (${stamp.network}, expected ${quorum.network}). ` +
          `Use the state that created that network, or remove it from this server first; data of two networks must not be mixed`,
      );
  return { kept, away: unreachable };
}

/** Writes the bootstrap marker on every member's server, or into their namespace. */
export async function writeBootstrapMarker(
  quorum: GateQuorum,
  stamp: BootstrapMarker,
  connections: ConnectionPool,
): Promise<void> {
  const cluster = clusterOf(quorum.members);
  if (cluster) return writeMarkerInCluster(quorum, stamp, cluster);
  await Promise.all(
    distinctServers(quorum.members).map(async (server) => {
      const connection = await connections.to(server);
      const result = await connection.exec(rootShell(server.ssh.user), { stdin: writeScript(quorum, stamp) });
      outputOf(server.name, "writing the bootstrap marker", result);
    }),
  );
}

/** Returns the bootstrap markers found on the servers. */
export function bootstrapMarkersIn({ kept }: StoredStateByServer): BootstrapMarker[] {
  return [...kept.values()].flatMap(({ stamp }) => (stamp ? [stamp] : []));
}

/**
 * Checks whether the quorum is new: no server has a bootstrap marker.
 * @throws SshError when this is unknown, because a server is unreachable and no other server has a marker.
 */
export function isBootstrapping(found: StoredStateByServer): boolean {
  if (bootstrapMarkersIn(found).length > 0) return false;
  const [unreachable] = found.away;
  if (!unreachable) return true;
  const [server, cause] = unreachable;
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
export function refuseHibernated(quorum: GateQuorum, { kept }: StoredStateByServer): void {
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
