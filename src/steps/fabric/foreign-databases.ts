import type { HttpResponse } from "../../runtime/exchange.js";

/** The database in which a peer records its data format version (Fabric, statecouchdb.go). */
const formatDatabase = "fabric__internal";

/**
 * Returns the reason why a peer would not start on this CouchDB. A peer accepts an empty instance or one with its
 * format record. Otherwise it exits with "unexpected format" and recommends `upgrade-dbs`, which does not help.
 * @param get requests a CouchDB path with the peer's credentials
 */
export async function findCouchDBProblem(
  get: (path: string) => Promise<HttpResponse>,
): Promise<string | undefined> {
  const { status, body } = await get("/_all_dbs");
  if (status === 401) return "rejects the password that its peer will use";
  if (status !== 200) return `returns status ${status} when its databases are listed`;
  const names = (JSON.parse(body) as readonly string[]).filter(
    (name) => !name.startsWith("_") && name !== formatDatabase,
  );
  if (names.length === 0) return undefined;
  if ((await get(`/${formatDatabase}/dataformatVersion`)).status === 200) return undefined;
  const shown = names.slice(0, 3).join(", ");
  return `holds databases that its peer did not create (${shown}${names.length > 3 ? ", …" : ""}); a peer needs a dedicated CouchDB that is empty at first start`;
}
