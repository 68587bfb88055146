/** Equal heights prove no copy: a peer commits a block without the private data that no running peer can give it. */

import { logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import {
  isComplete,
  type MissingWrite,
  type StoredData,
} from "../../topology/fabric/health/quorums/unreplicated.js";
import type { DeletionRequest } from "../command-hooks.js";
import { readGaps } from "./private-data-gaps.js";

/**
 * Describes the data of which no replica has a complete copy. With `--accept data-loss`, no replica is read.
 * @param holder the running peer whose data is deleted. What it lacks too is lost already
 */
export async function withoutCopy(
  { stackRef, accepted, once }: DeletionRequest,
  stored: readonly StoredData[],
  holder?: string,
): Promise<string[]> {
  const gapsOf = (peer: string, data: StoredData) =>
    once(`gaps ${peer} ${data.channel}`, () =>
      readGaps(stackRef, peer, data).catch((error: unknown) => {
        logWarning(`the private data of ${peer} in ${data.channel} cannot be read: ${messageOf(error)}`);
        return undefined;
      }),
    );
  const keyOf = ({ id, collection }: MissingWrite) => `${id} ${collection}`;
  const hasCopy = async (data: StoredData) => {
    if (accepted.includes("data-loss")) return data.replicas.length > 0;
    const isEnough = (gaps: readonly MissingWrite[]) =>
      isComplete(data, new Map(gaps.map(({ collection, block }) => [collection, block])));
    for (const peer of data.replicas) {
      const gaps = await gapsOf(peer, data);
      if (!gaps) continue;
      if (isEnough(gaps)) return true;
      const lost = new Set((holder === undefined ? [] : await gapsOf(holder, data))?.map(keyOf));
      if (isEnough(gaps.filter((write) => !lost.has(keyOf(write))))) return true;
    }
    return false;
  };
  const uncopied = new Set<string>();
  for (const data of stored) if (!(await hasCopy(data))) uncopied.add(data.description);
  return [...uncopied];
}
