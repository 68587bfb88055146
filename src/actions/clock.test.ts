import { expect, test } from "vitest";
import { clockRefusal } from "./clock.js";

test.each([
  { ahead: [-3600, -3599], refusal: "3598 s ahead of" },
  { ahead: [60, 90, Number.NaN], refusal: "59 s behind" },
  { ahead: [-3600, 0] },
  { ahead: [-3600, 3600] },
  { ahead: [5.5, 5.5] },
  { ahead: [] },
])("with servers that are $ahead s ahead, the refusal is $refusal", ({ ahead, refusal }) => {
  const skews = ahead.map(
    (aheadSeconds, index) => [`s${index}`, { aheadSeconds, uncertainSeconds: 1 }] as const,
  );
  expect(clockRefusal(new Map(skews))).toEqual(refusal && expect.stringContaining(refusal));
});
