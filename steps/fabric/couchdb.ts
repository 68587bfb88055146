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

/** Waits until a CouchDB answers, and checks that its peer can start on it. See {@link CouchDBReadySpec}. */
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
      // On a server that has much to do, a CouchDB that has just started may be slow to list them.
      const unfit = await until(new Deadline(spec.deadlineSeconds), `the databases of ${spec.name}`, () =>
        unfitForPeer(get).then(
          (done) => ({ done }),
          (error: unknown) => ({ instead: shortReason(error) }),
        ),
      );
      if (unfit !== undefined)
        throw new Error(
          `${spec.name} on ${spec.server.name} ${unfit}.\n` +
            `If nobody needs its data, ${removalCommand(spec, volume)}\n` +
            "Then run pulumi up --refresh: it is made again, empty, and its peer fills it.",
        );
      return { name: spec.name, state: "up" };
    }),
};
