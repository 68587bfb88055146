import { expect, test } from "vitest";
import {
  blockFile,
  damagedFile,
  extended,
  newChain,
} from "../../../../test/support/actions/fabric/stored-network.js";
import { savedBlockHash, verifySavedChains } from "./saved-ledger.js";

const chain = extended(newChain("etcdraft"), 17);
const fork = extended(chain.slice(0, 2), 4);
/** Returns six files with three blocks each. */
const filesOf = (...damaged: number[]) =>
  [0, 3, 6, 9, 12, 15].map((first) => damagedFile(chain.slice(first, first + 3), ...damaged));

function volumeOf(files: (Buffer | undefined)[], directory = "/0/chains") {
  const saved = new Map(
    files.flatMap((file, index) => (file ? [[`${directory}/ch/blockfile_00000${index}`, file]] : [])),
  );
  const reads: number[] = [];
  const read = async (path: string) => {
    reads.push(Number(path.at(-1)));
    return saved.get(path) as Buffer;
  };
  return { paths: [...saved.keys()], read, reads };
}

test.each([
  { given: "is intact", files: filesOf(), problems: [] },
  ...[0, 1, 2, 3, 16].map((number) => ({
    given: `has damage in block ${number}`,
    files: filesOf(number),
    problems: [`block ${number} is missing or damaged`],
  })),
  {
    given: "continues with another chain",
    files: [filesOf()[0], blockFile(fork.slice(3))],
    problems: ["block 3 does not follow block 2"],
  },
  { given: "lacks a file", files: [undefined, filesOf()[1]], problems: ["a block file is missing"] },
])("a saved ledger that $given has the problems $problems", async ({ files, problems }) => {
  expect(await verifySavedChains(volumeOf(files), new Set())).toEqual(
    problems.map((one) => `channel ch: ${one}`),
  );
});

test.each([
  { damaged: [], problems: [], reads: [1, 2, 3] },
  { damaged: [6], problems: ["channel ch: block 6 is missing or damaged"], reads: [1, 2] },
  { damaged: [8], problems: ["channel ch: block 8 is missing or damaged"], reads: [1, 2, 3] },
])("only a changed file and its neighbours are read again, with damage in $damaged", async (row) => {
  const volume = volumeOf(filesOf(...row.damaged));
  const verified = new Set(volume.paths.filter((path) => !path.endsWith("2")));
  expect(await verifySavedChains(volume, verified)).toEqual(row.problems);
  expect(volume.reads).toEqual(row.reads);
});

test.each([
  { node: "orderer", damaged: [1, 15], number: 16, result: "found" },
  { node: "orderer", damaged: [], number: 7, result: "found" },
  { node: "orderer", damaged: [7], number: 7, result: "missing" },
  { node: "orderer", damaged: [], number: 18, result: "missing" },
  { node: "orderer", damaged: [0], number: 16, result: "its configuration block 0 is damaged" },
  { node: "peer", damaged: [0], number: 16, result: "found" },
  { node: "peer", damaged: [16, 17], number: 15, result: "its last blocks are damaged" },
])("with damage in $damaged, block $number of a saved $node: $result", async (row) => {
  const directory = row.node === "peer" ? "/0/ledgersData/chains/chains" : undefined;
  const found = await savedBlockHash(volumeOf(filesOf(...row.damaged), directory), "ch", row.number).catch(
    (error) => error.message,
  );
  const hash = Buffer.from(chain[row.number + 1]?.getHeader()?.getPreviousHash_asU8() ?? []).toString("hex");
  expect(found === hash ? "found" : (found ?? "missing")).toBe(row.result);
});
