import * as fc from "fast-check";
import { expect, test } from "vitest";
import { leveldbFiles } from "../../../../test/support/actions/fabric/leveldb.js";
import { damagedPrivateData } from "./saved-private-data.js";

const store = "/0/ledgersData/pvtdataStore";
const [table, unused, journal, manifest] = ["000009.ldb", "000005.ldb", "000008.log", "MANIFEST-000007"];
const saved = (name: string) => Buffer.from(leveldbFiles[name] ?? "", "base64");

function check(changes: Record<string, Buffer | undefined>, ...verified: string[]) {
  const content = (name: string) => (name in changes ? changes[name] : saved(name));
  const volume = {
    paths: Object.keys(leveldbFiles).flatMap((name) => (content(name) ? `${store}/${name}` : [])),
    async *readEach(_: string, paths: readonly string[]) {
      for (const path of paths) yield [path, content(path.slice(store.length + 1)) as Buffer] as const;
    },
  };
  return damagedPrivateData(volume, new Set(verified.map((name) => `${store}/${name}`)));
}

const overwritten = (name: string, offset: number) => ({ [name]: saved(name).fill("X", offset, offset + 8) });

test.each([
  { given: "is as it was written", changes: {} },
  { given: "was killed while it wrote its journal", changes: { [journal]: saved(journal).subarray(0, -9) } },
  {
    given: "has an incomplete table that it does not use",
    changes: { [unused]: saved(unused).subarray(0, 99) },
  },
])("a store that $given is sound", async ({ changes }) => {
  expect(await check(changes)).toBeUndefined();
});

test.each([
  { changes: overwritten(journal, 80), damage: `${journal}: wrong checksum at byte 67` },
  { changes: overwritten(table, 10), damage: `${table}: wrong checksum at byte 0` },
  { changes: overwritten(manifest, 10), damage: `${manifest}: wrong checksum at byte 0` },
  { changes: { [table]: saved(table).subarray(0, 99) }, damage: `${table}: its end is missing` },
  { changes: { [table]: undefined }, damage: `${table}: the file is missing` },
  { changes: { [manifest]: undefined }, damage: `${manifest}: the file is missing` },
  { changes: { CURRENT: undefined }, damage: "CURRENT: the file is missing" },
])("finds $damage", async ({ changes, damage }) => {
  expect(await check(changes)).toBe(`pvtdataStore/${damage}`);
});

test("finds any changed byte in the blocks of a table", async () => {
  const offset = fc.nat(saved(table).length - 49);
  await fc.assert(
    fc.asyncProperty(offset, fc.integer({ min: 1, max: 255 }), async (at, bits) => {
      const file = saved(table);
      file.writeUInt8(file.readUInt8(at) ^ bits, at);
      expect(await check({ [table]: file })).toContain(table);
    }),
    { seed: 1, numRuns: 300 },
  );
});

test("does not read a table that an earlier backup has verified", async () => {
  expect(await check(overwritten(table, 10), table)).toBeUndefined();
});
