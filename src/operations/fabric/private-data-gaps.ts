import { asUser } from "../../actions/fabric/as-user.js";
import { ledgerVolumes } from "../../actions/fabric/ledger/ledger-volumes.js";
import { longestLedger, readAllNodes } from "../../actions/fabric/ledger/stored-configs.js";
import type { Operations } from "../../actions/fabric/specs.js";
import { targetsIn } from "../../actions/fabric/targets.js";
import { missingPrivateData } from "../../protocols/fabric/blocks/private-data.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import { logProgress } from "../../runtime/scope.js";
import { withVolumes } from "../../runtime/volume.js";
import { statusIn } from "../../state/status.js";
import {
  lackedByAll,
  type MissingWrite,
  type StoredData,
  storedCollections,
} from "../../topology/fabric/health/quorums/unreplicated.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState } from "../stack/state.js";
import { readOperations } from "./operations.js";

/** Number of blocks between two lines of progress. */
const progressBlocks = 10_000;

/** Reads a peer's whole chain with its private data, which takes less time than a rebuilt peer needs to commit it. */
export async function readGaps(
  stackRef: StackRef,
  peer: string,
  { channel, height }: StoredData,
): Promise<MissingWrite[]> {
  const gaps: MissingWrite[] = [];
  await readMissing(await readOperations(stackRef), { peer, channel, first: 0, height }, (write) =>
    gaps.push(write),
  );
  return gaps;
}

/** Names the valid transactions after these blocks whose private data no peer has, although one should. */
export async function lostPrivateData(
  stackRef: StackRef,
  plan: PlanWithFabric,
  blocks: readonly { readonly ledger: string; readonly number: number }[],
): Promise<string[]> {
  const { fabric } = plan.networks;
  const [operations, state, { orderers, peers }] = await Promise.all([
    readOperations(stackRef),
    exportState(stackRef),
    ConnectionPool.during((connections) =>
      withVolumes(connections, "inspect", (open) => readAllNodes(ledgerVolumes(plan), open)),
    ),
  ]);
  const status = statusIn(state);
  const lines: string[] = [];
  for (const { name: channel, peers: members } of fabric.channels) {
    const saved = blocks.find(({ ledger }) => ledger === channel);
    if (!saved) continue;
    const height = longestLedger(channel, [...orderers, ...peers])?.height;
    if (height === undefined) throw new Error(`no ledger of channel ${channel} can be read`);
    const copies = members.map(async (peer) => {
      const missing: MissingWrite[] = [];
      const range = { peer, channel, first: saved.number + 1, height };
      await readMissing(operations, range, (write) => missing.push(write));
      return { missing, stored: storedCollections(fabric, status, range, { [peer]: { [channel]: height } }) };
    });
    for (const write of lackedByAll(await Promise.all(copies))) lines.push(writeText(channel, write));
  }
  return lines;
}

/** Names a private write. */
export const writeText = (channel: string, { block, id, collection }: MissingWrite) =>
  `channel ${channel}, block ${block}: transaction ${id} (${collection})`;

interface BlockRange {
  readonly peer: string;
  readonly channel: string;
  readonly first: number;
  readonly height: number;
  /** Connects to a copy of the peer instead. */
  readonly dial?: ServiceHandle["dial"];
}

/** Waits for the blocks that the peer lacks. @throws Error */
export async function readMissing(
  operations: Operations,
  { peer, channel, first, height, dial }: BlockRange,
  onMissing: (write: MissingWrite) => void,
): Promise<void> {
  if (first >= height) return;
  const owner = operations.organizations.find(({ peers }) => peers.some(({ name }) => name === peer));
  const organization = owner && { ...owner, peers: owner.peers.filter(({ name }) => name === peer) };
  const [target] = organization ? targetsIn(organization) : [];
  if (!organization || !target) throw new Error("the stack's outputs do not have that peer");
  await asUser({ operations, deadlineSeconds: 60 }, organization, (client) =>
    client.deliverWithPrivateData(target, channel, { first, last: height - 1, dial }, (block, delivered) => {
      if (block % progressBlocks === 0)
        logProgress(`checking the private data of ${peer} in ${channel}: block ${block} of ${height}`);
      for (const write of missingPrivateData(delivered)) onMissing({ ...write, block });
      return "continue";
    }),
  );
}
