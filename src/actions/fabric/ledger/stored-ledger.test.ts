import { expect, test } from "vitest";
import {
  blockFile,
  damagedFile,
  extended,
  newChain,
  storedNetwork,
} from "../../../../test/support/actions/fabric/stored-network.js";
import { partnerRefusal, startRefusal } from "./start-check.js";
import { newestConfig } from "./stored-configs.js";
import { readNodes } from "./stored-nodes.js";

const chain = extended(newChain("etcdraft"), 9);
const fork = extended(chain.slice(0, 2), 8);

/** Returns three orderers with these block files, and a peer with the whole chain. */
function withFiles(...files: Buffer[]) {
  const network = storedNetwork([chain, chain, chain], [chain]);
  for (const [index, file] of files.entries())
    network.write(`o${index}/chains/mychannel/blockfile_000000`, file);
  return { ...network, read: () => readNodes("orderer", network.spec.orderers, network.open) };
}

test.each([
  { given: "a transaction", damaged: [4] },
  { given: "the configuration block", damaged: [0] },
  { given: "several blocks", damaged: [0, 3, 7] },
])("damage in $given of two orderers blocks no guard, and is named", async ({ damaged }) => {
  const file = damagedFile(chain, ...damaged);
  const { spec, open, read } = withFiles(file, file);
  expect(await startRefusal(spec, open)).toBeUndefined();
  expect(await partnerRefusal(spec, open)).toContain("their height is 10");
  const nodes = await read();
  expect(await newestConfig("mychannel", nodes)).toBeDefined();
  const [first] = damaged;
  expect(nodes.map(({ ledgers }) => ledgers.get("mychannel")?.damagedBlock)).toEqual([
    first,
    first,
    undefined,
  ]);
});

test("a reader of all blocks gets the damaged ones from another node", async () => {
  const [node] = await withFiles(damagedFile(chain, 2, 5)).read();
  const blocks = [];
  for await (const block of node?.ledgers.get("mychannel")?.blocksFrom(1) ?? [])
    blocks.push(Buffer.from(block.bytes()));
  expect(blocks).toEqual(chain.slice(1).map((block) => Buffer.from(block.serializeBinary())));
});

test("a block of another chain never replaces a damaged one", async () => {
  const [node] = await withFiles(damagedFile(chain, 4), blockFile(fork), damagedFile(chain, 4)).read();
  await expect(node?.ledgers.get("mychannel")?.block(4)).rejects.toThrow(
    "block 4 of channel mychannel is damaged at o0, and no other node has it",
  );
});

test("a ledger whose last blocks are damaged is unreadable, not shorter", async () => {
  const [node] = await withFiles(damagedFile(chain, 8, 9)).read();
  expect(node?.problem).toBe("the last blocks of channel mychannel are damaged");
});
