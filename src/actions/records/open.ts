import { type ConnectionPool, distinctServers } from "../../runtime/connection-pool.js";
import { clusterOf } from "../../runtime/pod.js";
import { namespaceRecordStore } from "../kubernetes/record-store.js";
import type { GateMember } from "../specs.js";
import type { RecordLocation, RecordStore } from "./record-store.js";
import { serverRecordStore } from "./servers.js";

/** Returns the record store for the given servers or namespace. The store connects on first use. */
export function openRecordStore(
  { stack, servers, cluster }: RecordLocation,
  connections: ConnectionPool,
): RecordStore {
  return cluster ? namespaceRecordStore(cluster) : serverRecordStore(stack, servers, connections);
}

interface Members {
  readonly stack: string;
  readonly members: readonly Pick<GateMember, "server">[];
}

/** Returns the servers or the namespace of these quorum members. */
export function locationOfMembers({ stack, members }: Members): RecordLocation {
  const cluster = clusterOf(members);
  return { stack, cluster, servers: cluster ? [] : distinctServers(members) };
}

/** Returns the record store at {@link locationOfMembers}. */
export function recordStoreOf(members: Members, connections: ConnectionPool): RecordStore {
  return openRecordStore(locationOfMembers(members), connections);
}
