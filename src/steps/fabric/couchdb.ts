import { ConnectionPool } from "../../runtime/connection-pool.js";
import { createRuntime, platformOf } from "../../runtime/create-runtime.js";
import { httpGet, shortReason } from "../../runtime/exchange.js";
import { Deadline, pollUntil } from "../../runtime/poll.js";
import { waitForService } from "../gates/wait-for-service.js";
import type { Step } from "../step.js";
import { couchdbCheck } from "./couchdb-checks.js";
import { findCouchDBProblem } from "./foreign-databases.js";
import type { CouchDBReadySpec, CouchDBSecrets } from "./specs.js";

/** Waits until CouchDB responds, and checks that its peer can start on it. See {@link CouchDBReadySpec}. */
export const couchdbReady: Step<CouchDBReadySpec, CouchDBSecrets> = {
  run: ({ port, user, volume, ...spec }, { password }) =>
    ConnectionPool.during(async (connections) => {
      const runtime = createRuntime(connections);
      await waitForService(
        { ...spec, checks: [couchdbCheck(port)], says: ["is ready", "is not ready"] },
        runtime,
      );
      const service = await runtime.to(spec);
      const login = { user, password };
      const get = async (path: string) =>
        httpGet(await service.dial("127.0.0.1", port), "127.0.0.1", path, login);
      // On a busy server, CouchDB may be slow to list its databases just after startup.
      const unfit = await pollUntil(new Deadline(spec.deadlineSeconds), `the databases of ${spec.name}`, () =>
        findCouchDBProblem(get).then(
          (done) => ({ done }),
          (error: unknown) => ({ instead: shortReason(error) }),
        ),
      );
      if (unfit !== undefined)
        throw new Error(
          `${spec.name} on ${spec.server.name} ${unfit}.\n` +
            `If its data is not needed, ${platformOf(spec.server).removalCommand(spec.container, volume)}\n` +
            "Then run pulumi up --refresh: CouchDB is recreated empty, and its peer repopulates it.",
        );
      return { name: spec.name, state: "up" };
    }),
};
