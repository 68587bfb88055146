import { asUser } from "../../actions/fabric/as-user.js";
import { targetsIn } from "../../actions/fabric/targets.js";
import { missingPrivateData } from "../../protocols/fabric/blocks/private-data.js";
import { logProgress } from "../../runtime/scope.js";
import type { Gaps, StoredData } from "../../topology/fabric/health/quorums/unreplicated.js";
import type { StackRef } from "../stack/stack-ref.js";
import { readOperations } from "./operations.js";

/** Number of blocks between two lines of progress. */
const progressBlocks = 10_000;

/** Reads a peer's whole chain with its private data, which takes less time than a rebuilt peer needs to commit it. */
export async function readGaps(
  stackRef: StackRef,
  peer: string,
  { channel, height }: StoredData,
): Promise<Gaps> {
  const operations = await readOperations(stackRef);
  const owner = operations.organizations.find(({ peers }) => peers.some(({ name }) => name === peer));
  const organization = owner && { ...owner, peers: owner.peers.filter(({ name }) => name === peer) };
  const [target] = organization ? targetsIn(organization) : [];
  if (!organization || !target) throw new Error("the stack's outputs do not have that peer");
  const gaps = new Map<string, number>();
  await asUser({ operations, deadlineSeconds: 60 }, organization, (client) =>
    client.deliverWithPrivateData(target, channel, { first: 0, last: height - 1 }, (number, delivered) => {
      if (number % progressBlocks === 0)
        logProgress(`checking the private data of ${peer} in ${channel}: block ${number} of ${height}`);
      for (const collection of missingPrivateData(delivered)) gaps.set(collection, number);
      return "continue";
    }),
  );
  return gaps;
}
