import { expect, test } from "vitest";
import { blockFile, extended, newChain } from "../testing/stored-network.js";
import { verifySavedChains } from "./saved-ledger.js";

const chain = extended(newChain("etcdraft"), 5);
const fork = extended(chain.slice(0, 2), 4);
const older = blockFile(chain.slice(0, 3));
const newer = blockFile(chain.slice(3));
const corrupt = Buffer.from(older);
const transaction = older.indexOf(chain[1]?.getData()?.getDataList_asU8()[0] ?? "");
corrupt.writeUInt8(corrupt.readUInt8(transaction + 50) ^ 1, transaction + 50);

test.each([
  { given: "is intact", files: [older, newer], problems: [] },
  {
    given: "has a corrupt transaction in an older file",
    files: [corrupt, newer],
    problems: ["a block file is corrupt"],
  },
  {
    given: "continues with another chain",
    files: [older, blockFile(fork.slice(3))],
    problems: ["block 3 does not follow block 2"],
  },
  { given: "lacks a file", files: [undefined, newer], problems: ["a block file is missing"] },
])("a saved ledger that $given has the problems $problems", async ({ files, problems }) => {
  const saved = new Map(
    files.flatMap((file, index) => (file ? [[`/0/chains/ch/blockfile_00000${index}`, file]] : [])),
  );
  const volume = { paths: [...saved.keys()], read: async (path: string) => saved.get(path) as Buffer };
  expect(await verifySavedChains(volume)).toEqual(
    problems.map((one) => expect.stringContaining(`channel ch: ${one}`)),
  );
});
