import type { PlannedService, ReadyCheck } from "../../../topology/plan/model/service.js";

/** Returns a check of CouchDB's health endpoint on the server's loopback address. */
export function couchdbCheck(port: number): ReadyCheck {
  return { kind: "http", host: "127.0.0.1", port, path: "/_up" };
}

/** Returns the health check of a planned CouchDB. */
export function couchdbChecks({ ports }: PlannedService): readonly ReadyCheck[] {
  return ports.slice(0, 1).map(({ port }) => couchdbCheck(port));
}
