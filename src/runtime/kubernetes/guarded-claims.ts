/** The volumes of a pod that is no quorum member. Once they are marked, its init container refuses them if they are empty. */

import type { Pod } from "../pod.js";
import type { GuardedStart } from "../runtime.js";
import { filledKey, objectName } from "./names.js";
import { waitingReasonOf } from "./pod-state.js";
import { deletePodAndWait, livePod } from "./pods.js";
import { changeRecords } from "./records.js";

/** Waits for the pod, and then marks its volumes as holding data. */
export async function startGuarded(
  pod: Pod,
  { volumes, mayBeEmpty, wait, lost }: GuardedStart,
): Promise<void> {
  const mark = (value: "yes" | undefined) =>
    changeRecords(pod.cluster, () =>
      Object.fromEntries(volumes.map((volume) => [filledKey(objectName(volume)), value])),
    );
  if (mayBeEmpty) {
    await mark(undefined);
    // An init container reads the record only when it starts.
    const waiting = await livePod(pod);
    if (waiting?.status?.phase === "Pending") await deletePodAndWait(pod, waiting);
  }
  await wait().catch(async (error: unknown) => {
    const found = await livePod(pod);
    throw found && waitingReasonOf(found)?.kind === "volume-emptied" ? new Error(lost) : error;
  });
  await mark("yes");
}
