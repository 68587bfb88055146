import { sizeLimits } from "../../../config/fabric/size-limits.js";
import { containerOf, dataVolume, inDirectory, limitsOf } from "../../plan/context.js";
import type { PlannedService } from "../../plan/model/service.js";
import type { FabricContext } from "./context.js";
import { material, secretFile, textFile } from "./material.js";
import { rolePorts } from "./roles.js";
import type { PeerOnServer } from "./types.js";

/** The state database of one peer. It runs on the peer's server and is reachable only from there. */
export interface CouchDB extends PlannedService {
  readonly httpPort: number;
}

/** Login name the peer uses; the password is generated. */
export const couchdbUser = "fabric";

/** Since 3.4, five wrong logins lock a user out by address. An SSH tunnel has the peer's address, and the peer panics. */
const noLockout = "[chttpd_auth_lockout]\nmode = warn\n\n";

/** Plans a peer's CouchDB, tuned like Fabric's former image (n=1, q=8, max_dbs_open=8000). */
export function planCouchDB(context: FabricContext, peer: PeerOnServer): CouchDB {
  const name = `couchdb-${peer.name}`;
  const http = context.ports.allocate(peer.server, rolePorts.couchdb.http);
  // A repair must not restart the peer of an earlier release, which a change of its CouchDB would.
  const lockout = context.packages.withoutAwaited?.includes(peer.name) ? "" : noLockout;
  return {
    name,
    container: containerOf(context, name),
    owner: peer.organization,
    belongsTo: peer.name,
    role: "couchdb",
    phase: "couchdb",
    server: peer.server,
    image: "couchdb",
    command: [],
    env: {},
    hosts: {},
    volumes: [inDirectory(dataVolume(context, name, "data", "/opt/couchdb/data"), peer.dataDirectory)],
    files: [
      textFile(
        "/opt/couchdb/etc/local.d/10-consortium.ini",
        `[chttpd]\nbind_address = ${context.placement.ownAddress()}\nport = ${http}\n\n${lockout}[couchdb]\nsingle_node = true\nmax_dbs_open = 8000\nmax_document_size = ${sizeLimits.document}\n\n[cluster]\nn = 1\nq = 8\n`,
      ),
      // CouchDB writes the password hash to this file at startup, because it is loaded last. The official image makes
      // the file world-readable in the container.
      secretFile("/opt/couchdb/etc/local.d/docker.ini", material.couchdbAdmins(peer.name)),
    ],
    ports: [context.placement.ownPort("http", http)],
    limits: limitsOf(context, "couchdb"),
    stopSeconds: 30,
    httpPort: http,
  };
}
