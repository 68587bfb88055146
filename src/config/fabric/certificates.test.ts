import { expect, test } from "vitest";
import { revocation } from "./certificates.js";

test.each([
  { date: "2026-12-01T09:30:00Z", read: "2026-12-01T09:30:00Z" },
  { date: "2026-12-01 09:30:00 +0000 UTC", read: "2026-12-01T09:30:00Z" },
  { date: "2026-12-01", read: undefined },
])("the revocation date $date is parsed as $read", ({ date, read }) => {
  const entry = { identity: "Eve@org1.example.com", key: `sha256:${"a".repeat(64)}`, serials: ["1f"], date };
  expect(revocation.safeParse(entry).data?.date).toBe(read);
});
