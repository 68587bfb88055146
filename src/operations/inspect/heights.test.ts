import { expect, test } from "vitest";

const record = (since: string, network = "3f9a") => ({
  network,
  since,
  by: "anna@desk",
  heights: { p1: { ch: 8 } },
});

test("uses the latest hibernation record and ignores records with another network ID", () => {
  const found = [
    { network: "3f9a", record: record("2026-01-02T00:00:00.000Z") },
    { network: "3f9a", record: record("2026-03-02T00:00:00.000Z") },
    { network: "3f9a", record: record("2026-04-02T00:00:00.000Z", "old") },
    { network: "3f9a" },
  ];
  expect(mergeHibernationRecords("prod", found)).toEqual({
    network: "3f9a",
    record: record("2026-03-02T00:00:00.000Z"),
  });
  expect(mergeHibernationRecords("prod", [{ network: "3f9a" }, {}])).toEqual({ network: "3f9a" });
});

test("servers that belong to no network, or to several, are rejected", () => {
  expect(() => mergeHibernationRecords("prod", [{}, {}])).toThrow(
    "stack prod is not deployed on any server; run pulumi up",
  );
  expect(() => mergeHibernationRecords("prod", [{ network: "a" }, { network: "b" }])).toThrow(
    "contain several network IDs (a, b)",
  );
});

test("the hibernation plan lists the heights, and unreadable ledgers with a remedy", () => {
  expect(intentText("prod", { p1: { ch: 8 } }, 3, ["p2"]).split("\n")).toEqual([
    "stack prod: record these heights and stop 3 containers",
    "  LEDGER  CHANNEL  HEIGHT",
    "  p1      ch       8",
    "cannot read the heights of p2. Restore these services first, or pass --force to hibernate without verifying them on wake",
    "",
  ]);
});

test("hibernate reports that there are no heights to record if the network has no ledgers", () => {
  expect(intentText("wefe", {}, 3, []).split("\n")).toEqual([
    "stack wefe: stop 3 containers; there are no heights to record",
    "",
  ]);
  const report = { stack: "wefe", since: "2026-01-02T00:00:00.000Z", started: [], heights: [], awake: true };
  expect(wakeText(report)).toBe("stack wefe is awake: no heights were recorded, so none were verified\n");
});

test("wake does not report a height mismatch when a service failed to start", () => {
  expect(wakeText({ stack: "prod", started: [], heights: [], awake: false, failed: "p1 exited" })).toBe(
    "p1 exited\nstack prod is not awake because of the error above\n",
  );
});

test("wake reports a ledger that is below its recorded height", () => {
  const text = wakeText({
    stack: "prod",
    since: "2026-01-02T00:00:00.000Z",
    started: [],
    heights: [
      { service: "p1", channel: "ch", before: 8, now: 9, kept: true },
      { service: "p2", channel: "ch", before: 8, now: 3, kept: false },
      { service: "p3", channel: "ch", before: 8, kept: false },
    ],
    awake: false,
  });
  expect(text.split("\n")).toEqual([
    "LEDGER  CHANNEL  BEFORE  NOW",
    "p1      ch       8       9         ok",
    "p2      ch       8       3         LOWER",
    "p3      ch       8       not read  LOWER",
    "stack prod failed verification: 2 of 3 heights are lower or unknown",
    "",
  ]);
});
