/** Equal heights prove no copy: a peer commits a block without the private data that no running peer can give it. */

import { logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { isComplete, type StoredData } from "../../topology/fabric/health/quorums/unreplicated.js";
import type { DeletionRequest } from "../command-hooks.js";
import { readGaps } from "./private-data-gaps.js";

/** Describes the data of which no replica has a complete copy. With `--accept data-loss`, no replica is read. */
export async function withoutCopy(
  { stackRef, accepted, once }: DeletionRequest,
  stored: readonly StoredData[],
): Promise<string[]> {
  const hasCopy = async (data: StoredData) => {
    if (accepted.includes("data-loss")) return data.replicas.length > 0;
    for (const peer of data.replicas) {
      const gaps = await once(`gaps ${peer} ${data.channel}`, () =>
        readGaps(stackRef, peer, data).catch((error: unknown) => {
          logWarning(`the private data of ${peer} in ${data.channel} cannot be read: ${messageOf(error)}`);
          return undefined;
        }),
      );
      if (gaps && isComplete(data, gaps)) return true;
    }
    return false;
  };
  const uncopied = new Set<string>();
  for (const data of stored) if (!(await hasCopy(data))) uncopied.add(data.description);
  return [...uncopied];
}
