import type { ConnectionPool } from "../../runtime/connection-pool.js";
import { SshError } from "../../runtime/ssh/index.js";
import type { GateQuorum } from "../specs.js";
import type { BootstrapMarker } from "./bootstrap-marker.js";
import { recordStoreOf } from "./open.js";
import type { StoredStateByServer } from "./record-store.js";

/**
 * Reads the quorum's stored state from its members' servers or their namespace.
 * @throws Error when a bootstrap marker belongs to another network, or a server rejects the login.
 */
export function readStoredState(
  quorum: GateQuorum,
  connections: ConnectionPool,
): Promise<StoredStateByServer> {
  return recordStoreOf(quorum, connections).readQuorumState(quorum);
}

/** Returns the bootstrap markers found on the servers. */
export function bootstrapMarkersIn({ kept }: StoredStateByServer): BootstrapMarker[] {
  return [...kept.values()].flatMap(({ stamp }) => (stamp ? [stamp] : []));
}

/**
 * Checks whether the quorum is not yet bootstrapped, which means that no server has a bootstrap marker.
 * @throws SshError if the reachable servers have no marker and another server is unreachable.
 */
export function isBootstrapping(found: StoredStateByServer): boolean {
  if (bootstrapMarkersIn(found).length > 0) return false;
  const [unreachable] = found.unreachable;
  if (!unreachable) return true;
  const [server, cause] = unreachable;
  throw new SshError(
    cause.failure,
    `${server} is unreachable, so it is unknown whether the quorum was already bootstrapped: ${cause.message}`,
    { cause },
  );
}
