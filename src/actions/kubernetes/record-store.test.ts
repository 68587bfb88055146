import { describe, expect, test } from "vitest";
import { planAcquire, planRelease } from "./record-store.js";

describe("lease", () => {
  const by = (user: string, now: number) => ({
    holder: { id: user, command: "restart", user, host: "pc", time: "noon" },
    seconds: 180,
    now,
  });
  const ann = by("ann", 0);
  const { set: held } = planAcquire({}, ["orderers"], ann);

  test("another operator acquires none of the requested leases if one of them is held", () => {
    expect(planAcquire(held, ["kafka", "orderers"], by("bob", 60_000))).toEqual({
      taken: { held: { seconds: 120, holder: ann.holder }, left: [] },
      set: {},
    });
  });

  test("an expired lease is taken over, and both holders are in the event log", () => {
    const { taken, set } = planAcquire(held, ["orderers"], by("bob", 180_000));
    expect(taken).toEqual({ left: [ann.holder] });
    expect(set.events?.split("\n").map((line) => JSON.parse(line).user)).toEqual(["ann", "bob"]);
  });

  test("a renewal extends the expiry and logs no event", () => {
    expect(planAcquire(held, ["orderers"], by("ann", 30_000)).set).toEqual({
      "lease.orderers": expect.stringContaining('"until":210000'),
    });
  });

  test("only the holder can release a lease", () => {
    expect(planRelease(held, ["orderers"], by("bob", 0).holder)).toStrictEqual({});
    expect(planRelease(held, ["orderers"], ann.holder)).toStrictEqual({ "lease.orderers": undefined });
  });

  test.each(["", "{", "null"])("a corrupt record %j is replaced", (damaged) => {
    expect(planAcquire({ "lease.orderers": damaged }, ["orderers"], ann).set).toEqual(held);
  });

  test("an expiry in the far future is reduced to one lease duration", () => {
    const { taken, set } = planAcquire(
      planAcquire({}, ["orderers"], by("ann", 1e15)).set,
      ["orderers"],
      by("bob", 0),
    );
    expect(taken.held?.seconds).toBe(180);
    expect(planAcquire(set, ["orderers"], by("bob", 180_000)).taken).toEqual({ left: [ann.holder] });
  });
});
