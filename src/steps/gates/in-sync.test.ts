import { expect, test } from "vitest";
import { isAlreadyVerified } from "./in-sync.js";

test.each([
  { last: '{"member":"kafka1","state":"in sync","container":"c1"}', verified: true },
  { last: '{"member":"kafka1","state":"kept","container":"c1"}', verified: true },
  { last: '{"member":"kafka1","state":"in sync","container":"c0"}', verified: false },
  { last: '{"member":"kafka1","state":"being born"}', verified: false },
  { last: '{"member":"kafka1","state":"being born","container":"c1"}', verified: true },
  { last: undefined, verified: false },
  { last: "", verified: false },
])("isAlreadyVerified returns $verified for container c1 after the result $last", ({ last, verified }) =>
  expect(isAlreadyVerified("c1", last)).toBe(verified),
);
