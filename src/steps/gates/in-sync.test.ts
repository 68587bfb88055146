import { expect, test } from "vitest";
import { isAlreadyVerified } from "./in-sync.js";

test.each([
  { last: '{"member":"kafka1","state":"in sync","container":"c1"}', proved: true },
  { last: '{"member":"kafka1","state":"kept","container":"c1"}', proved: true },
  { last: '{"member":"kafka1","state":"in sync","container":"c0"}', proved: false },
  { last: '{"member":"kafka1","state":"being born"}', proved: false },
  { last: '{"member":"kafka1","state":"being born","container":"c1"}', proved: true },
  { last: undefined, proved: false },
  { last: "", proved: false },
])("container c1 with previous result $last is already verified: $proved", ({ last, proved }) =>
  expect(isAlreadyVerified("c1", last)).toBe(proved),
);
