import { withRuntime } from "../../runtime/create-runtime.js";
import { restartOrder } from "../../topology/health/quorum/restart-order.js";
import type { Action } from "../action.js";
import { createUpLease, withLease } from "../records/lease.js";
import type { GateQuorum } from "../specs.js";
import { runContainerAction } from "./container-action.js";
import { waitUntilRecovered } from "./in-sync.js";
import { waitUntilMayStop } from "./may-stop.js";
import { observe } from "./observe.js";

/** Restarts a quorum's members one at a time, so that they reconnect to each other. A single member keeps running. */
export const restartMembers: Action<{ readonly quorum: GateQuorum }> = {
  run: ({ quorum }) =>
    withRuntime(async (runtime, connections) => {
      if (quorum.members.length < 2) return;
      await withLease(createUpLease(quorum), connections, "give back", async () => {
        const names = quorum.members.map(({ name }) => name);
        const order = restartOrder(quorum, await observe(quorum, runtime), names);
        for (const member of order.flatMap((turn) =>
          quorum.members.filter(({ name }) => name === turn.member),
        )) {
          await waitUntilMayStop({ service: member.name, quorum }, runtime);
          await runContainerAction("restart", { ...member, stopSeconds: 30 }, runtime);
          await waitUntilRecovered({ quorum, member: member.name, after: [] }, runtime);
        }
      });
    }),
};
