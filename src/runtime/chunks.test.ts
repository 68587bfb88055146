import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ByteQueue } from "./bytes.js";
import { Lines } from "./lines.js";

test("the lines do not depend on how the text is split into chunks", async () => {
  const pieces = fc.array(fc.string({ unit: fc.constantFrom("a", "b", "\n") }));
  await fc.assert(
    fc.property(pieces, (all) => {
      const lines = new Lines();
      expect([...all.flatMap((piece) => lines.push(piece)), lines.rest()]).toEqual(all.join("").split("\n"));
    }),
  );
});

test("an unterminated line is emitted in parts", () => {
  const lines = new Lines();
  const parts = Array.from({ length: 40 }, () => lines.push("x".repeat(64 * 1024))).flat();
  expect(parts.map((part) => part.length)).toEqual([17 * 64 * 1024, 17 * 64 * 1024]);
});

test("the bytes do not depend on how the input is split into chunks", async () => {
  const pieces = fc.array(fc.uint8Array({ maxLength: 9 }));
  await fc.assert(
    fc.property(pieces, fc.array(fc.nat(12)), (all, counts) => {
      const bytes = new ByteQueue();
      for (const piece of all) bytes.push(Buffer.from(piece));
      let rest = Buffer.concat(all);
      for (const count of counts) {
        expect(bytes.first(count)).toEqual(rest.subarray(0, count));
        expect(bytes.take(count)).toEqual(count > rest.length ? undefined : rest.subarray(0, count));
        if (count <= rest.length) rest = rest.subarray(count);
        expect(bytes.length).toBe(rest.length);
      }
    }),
  );
});
