/** The volumes of a pod that is no quorum member. Once they are marked, its init container refuses them if they are empty. */

import { filledKey, objectName } from "../../runtime/kubernetes/names.js";
import { waitingReasonOf } from "../../runtime/kubernetes/pod-state.js";
import { deletePodAndWait, livePod } from "../../runtime/kubernetes/pods.js";
import { changeRecords } from "../../runtime/kubernetes/records.js";
import type { Pod } from "../../runtime/pod.js";
import { emptyStartId, emptyStartRemedies } from "../gates/empty-start.js";
import type { GuardedVolumes } from "../specs.js";

/**
 * Runs `wait`, and then marks the volumes as holding data.
 * @param accepted the IDs of the risks that the operator has accepted
 * @throws Error with the remedies if the volumes have lost their data
 */
export async function withGuardedClaims(
  { name, pod, data }: { readonly name: string; readonly pod: Pod; readonly data: GuardedVolumes },
  accepted: readonly string[],
  wait: () => Promise<void>,
): Promise<void> {
  const mark = (value: "yes" | undefined) =>
    changeRecords(pod.cluster, () =>
      Object.fromEntries(data.volumes.map((volume) => [filledKey(objectName(volume)), value])),
    );
  if (accepted.includes(emptyStartId(name))) {
    await mark(undefined);
    // An init container reads the record only when it starts.
    const waiting = await livePod(pod);
    if (waiting?.status?.phase === "Pending") await deletePodAndWait(pod, waiting);
  }
  await wait().catch(async (error: unknown) => {
    const found = await livePod(pod);
    if (!found || waitingReasonOf(found)?.kind !== "volume-emptied") throw error;
    const lines = [`${name} has lost its data, and was not started.`];
    throw new Error([...lines, ...emptyStartRemedies(data.stack, [name], accepted)].join("\n"));
  });
  await mark("yes");
}
