import { platformOf, withRuntime } from "../../../runtime/create-runtime.js";
import { type HttpResponse, httpGet } from "../../../runtime/exchange.js";
import { Deadline, failedAttempt, pollUntil } from "../../../runtime/poll.js";
import type { Action } from "../../action.js";
import { waitForService } from "../../gates/probe-service.js";
import type { CouchDBReadySpec, CouchDBSecrets } from "../specs.js";
import { couchdbCheck } from "./couchdb-checks.js";

/** Waits until CouchDB responds, and checks that its peer can use it. See {@link CouchDBReadySpec}. */
export const couchdbReady: Action<CouchDBReadySpec, CouchDBSecrets> = {
  run: ({ port, user, volume, ...spec }, { password }) =>
    withRuntime(async (runtime) => {
      await waitForService({ ...spec, checks: [couchdbCheck(port)] }, runtime);
      const service = await runtime.to(spec);
      const login = { user, password };
      const get = async (path: string) =>
        httpGet(await service.dial("127.0.0.1", port), "127.0.0.1", path, login);
      const removal = platformOf(spec.server).removalCommand(spec.container, volume);
      // On a busy server, CouchDB may be slow to list its databases just after startup.
      const unfit = await pollUntil(new Deadline(spec.deadlineSeconds), `the databases of ${spec.name}`, () =>
        findCouchDBProblem(get, removal).then((done) => ({ done }), failedAttempt),
      );
      if (unfit !== undefined) throw new Error(`${spec.name} on ${spec.server.name} ${unfit}.`);
      return { name: spec.name, state: "up" };
    }),
};

/** The database in which a peer records its data format version (Fabric, statecouchdb.go). */
const formatDatabase = "fabric__internal";

/**
 * Returns the reason why a peer would not start with this CouchDB. The instance must be empty or contain the peer's
 * format record. Otherwise the peer exits with "unexpected format" and recommends `upgrade-dbs`, which does not help.
 * @param get requests a CouchDB path with the peer's credentials
 * @param removal the instruction that deletes its data
 */
export async function findCouchDBProblem(
  get: (path: string) => Promise<HttpResponse>,
  removal: string,
): Promise<string | undefined> {
  const { status, body } = await get("/_all_dbs");
  if (status === 401)
    return "rejects the password that its peer will use. Its data is intact: delete only its container or pod, and run pulumi up --refresh";
  if (status === 403)
    return "has locked its peer out after wrong logins from the same address. Its data is intact: wait five minutes, and run pulumi up again";
  const recreate = `If its data is not needed, ${removal}\nThen run pulumi up --refresh: CouchDB is recreated empty, and its peer repopulates it`;
  if (status !== 200) return `returns status ${status} when its databases are listed.\n${recreate}`;
  const names = (JSON.parse(body) as readonly string[]).filter(
    (name) => !name.startsWith("_") && name !== formatDatabase,
  );
  if (names.length === 0) return undefined;
  if ((await get(`/${formatDatabase}/dataformatVersion`)).status === 200) return undefined;
  const shown = names.slice(0, 3).join(", ");
  return `holds databases that its peer did not create (${shown}${names.length > 3 ? ", …" : ""}); a peer needs a dedicated CouchDB that is empty at first start.\n${recreate}`;
}
