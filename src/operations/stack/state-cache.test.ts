import { expect, test } from "vitest";
import type { StateExport } from "../../state/export.js";
import { StateCache } from "./state-cache.js";

const first: StateExport = {};
const second: StateExport = { deployment: { resources: [] } };

test.each([
  { secrets: "encrypted", hasEnded: false, expected: first },
  { secrets: "decrypted", hasEnded: false, expected: second },
  { secrets: "encrypted", hasEnded: true, expected: second },
] as const)("only an export of the same kind is reused, until the end: $secrets, $hasEnded", async (row) => {
  const cache = new StateCache();
  await cache.read("encrypted", async () => first);
  if (row.hasEnded) cache.end();
  expect(await cache.read(row.secrets, async () => second)).toBe(row.expected);
});

test("a failed export is repeated", async () => {
  const cache = new StateCache();
  await expect(cache.read("encrypted", () => Promise.reject(new Error("timeout")))).rejects.toThrow(
    "timeout",
  );
  expect(await cache.read("encrypted", async () => second)).toBe(second);
});
