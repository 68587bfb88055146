import { httpGet, shortReason } from "../../hosts/exchange.js";
import { Links } from "../../hosts/links.js";
import { reachOver } from "../../hosts/reach-over.js";
import { removalCommand } from "../gates/failure.js";
import { untilServing } from "../gates/until-serving.js";
import type { Step } from "../step.js";
import { couchdbCheck } from "./couchdb-checks.js";
import { unfitForPeer } from "./foreign-databases.js";
import type { CouchDBReadySpec, CouchDBSecrets } from "./specs.js";
import { Deadline, until } from "./wait.js";

/** Waits until CouchDB responds, and checks that its peer can start on it. See {@link CouchDBReadySpec}. */
export const couchdbReady: Step<CouchDBReadySpec, CouchDBSecrets> = {
  run: ({ port, user, volume, ...spec }, { password }) =>
    Links.during(async (links) => {
      const reach = reachOver(links);
      await untilServing(
        { ...spec, checks: [couchdbCheck(port)], says: ["is ready", "is not ready"] },
        reach,
      );
      const service = await reach.to(spec);
      const login = { user, password };
      const get = async (path: string) =>
        httpGet(await service.dial("127.0.0.1", port), "127.0.0.1", path, login);
      // On a busy server, CouchDB may be slow to list its databases just after startup.
      const unfit = await until(new Deadline(spec.deadlineSeconds), `the databases of ${spec.name}`, () =>
        unfitForPeer(get).then(
          (done) => ({ done }),
          (error: unknown) => ({ instead: shortReason(error) }),
        ),
      );
      if (unfit !== undefined)
        throw new Error(
          `${spec.name} on ${spec.server.name} ${unfit}.\n` +
            `If its data is not needed, ${removalCommand(spec, volume)}\n` +
            "Then run pulumi up --refresh: CouchDB is recreated empty, and its peer repopulates it.",
        );
      return { name: spec.name, state: "up" };
    }),
};
