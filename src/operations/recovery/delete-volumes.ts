import { networkOf, statusIn } from "../../state/status.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { collectStatus } from "../inspect/collect-status.js";
import { qualifiedName, reasonsToKeepVolumes, selectUnused } from "../inspect/volume-use.js";
import { type OperationRequest, operation, reachableQuorums } from "../operation.js";
import { readCurrentState } from "../stack/current-state.js";
import type { StackRef } from "../stack/stack-ref.js";
import { operationsOf } from "../target.js";
import { listText } from "../text/lines.js";
import { lastCopyRefusals } from "./last-copies.js";

/** Lists the volumes of a stack whose state is current. */
export async function readVolumes(stackRef: StackRef, plan: Plan) {
  const state = await readCurrentState(stackRef, plan);
  return { state, network: networkOf(state), ...(await operationsOf(plan).findVolumes(stackRef, state)) };
}

/** Deletes unused volumes. An unfinished operation may need them for its rollback. */
export const deleteVolumesOperation = operation("volumes delete", {
  async observe(request: OperationRequest, names: readonly string[]) {
    const { stackRef, context } = request;
    const { plan, connections } = context;
    const found = await readVolumes(stackRef, plan);
    const { selected, refused } = selectUnused(names, found.volumes, found.network);
    const stateful = plan.services.filter((service) => service.volumes.length > 0);
    const [observed, status, lastCopies] = await Promise.all([
      operationsOf(plan).inspect(connections, stateful, []),
      collectStatus(stackRef, plan, stateful),
      lastCopyRefusals(selected, statusIn(found.state), request),
    ]);
    return {
      selected,
      remove: found.remove,
      lastCopies,
      reasons: [...refused, ...reasonsToKeepVolumes(stateful, observed, status)],
    };
  },
  refusals: ({ reasons, lastCopies }) => [...reasons, ...lastCopies],
  procedure({ selected, remove, reasons }, { stackRef }) {
    if (reasons.length > 0) return { report: { removed: [] } };
    const removed = selected.map(qualifiedName);
    return {
      report: { removed },
      intent: [listText(`stack ${stackRef.stack}: permanently delete these volumes:`, removed)],
      confirm: { question: "Type the stack's name to confirm the deletion:", answer: stackRef.label },
      audit: { removed },
      lease: reachableQuorums,
      phases: [{ name: "delete", run: () => remove(selected) }],
      finish: async () => ({ text: `Deleted ${removed.join(", ")}\n` }),
    };
  },
});
