/** Equal heights prove no copy: a peer commits a block without the private data that no running peer can give it. */

import { asUser } from "../../actions/fabric/as-user.js";
import { targetsIn } from "../../actions/fabric/targets.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { missingPrivateData } from "../../topology/fabric/blocks/private-data.js";
import { type Gaps, isComplete, type StoredData } from "../../topology/fabric/quorums/unreplicated.js";
import type { DeletionRequest } from "../command-hooks.js";
import type { StackRef } from "../stack/stack-ref.js";
import { readOperations } from "./operations.js";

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

/** Number of blocks between two lines of progress. */
const progressBlocks = 10_000;

/** Reads a peer's whole chain with its private data, which takes less time than a rebuilt peer needs to commit it. */
async function readGaps(stackRef: StackRef, peer: string, { channel, height }: StoredData): Promise<Gaps> {
  const operations = await readOperations(stackRef);
  const owner = operations.organizations.find(({ peers }) => peers.some(({ name }) => name === peer));
  const organization = owner && { ...owner, peers: owner.peers.filter(({ name }) => name === peer) };
  const [target] = organization ? targetsIn(organization) : [];
  if (!organization || !target) throw new Error("the stack's outputs do not have that peer");
  const gaps = new Map<string, number>();
  await asUser({ operations, deadlineSeconds: 60 }, organization, (client) =>
    client.deliverWithPrivateData(target, channel, height - 1, (number, delivered) => {
      if (number % progressBlocks === 0)
        logProgress(`checking the private data of ${peer} in ${channel}: block ${number} of ${height}`);
      for (const collection of missingPrivateData(delivered)) gaps.set(collection, number);
    }),
  );
  return gaps;
}
