import { expect, test } from "vitest";
import { sharedServices, wefeHardware, wefeLimits, wefeNeeds } from "./tiers.js";

const GiB = 1024;
const tiers = ["trial", "economy", "production"] as const;
const sides = ["union", "member"] as const;

test.each([
  ["trial", "union", 4, 16, 300],
  ["trial", "member", 8, 32, 300],
  ["economy", "union", 8, 16, 500],
  ["economy", "member", 32, 64, 500],
  ["production", "union", 16, 32, 500],
  ["production", "member", 64, 128, 500],
] as const)(
  "the %s %s matches WeFe's hardware table: %i CPUs, %i GiB of memory and %i GiB of disk",
  (tier, side, cpus, memory, disk) => {
    expect(wefeHardware(tier, side)).toMatchObject({ cpus, memoryMiB: memory * GiB, diskMiB: disk * GiB });
  },
);

test.each([
  ["economy", 10],
  ["production", 100],
] as const)(
  "the %s tier requires %i Mbit/s, and the trial tier has no bandwidth requirement",
  (tier, bandwidthMbit) => {
    expect(wefeHardware(tier, "union").bandwidthMbit).toBe(bandwidthMbit);
    expect(wefeHardware("trial", "union").bandwidthMbit).toBeUndefined();
  },
);

test("a server with only the union requires the union's hardware for that tier", () => {
  expect(wefeNeeds([{ side: "union", tier: "trial" }])).toEqual({
    cpus: 4,
    memoryMiB: 16 * GiB,
    diskMiB: 300 * GiB,
  });
});

test("a server with the union and a member needs the larger requirement (at least 32 GiB), not the sum", () => {
  const both = [
    { side: "union", tier: "trial" },
    { side: "member", tier: "trial" },
  ] as const;
  expect(wefeNeeds(both)).toEqual({ cpus: 8, memoryMiB: 32 * GiB, diskMiB: 300 * GiB });
});

test.each(tiers.flatMap((tier) => sides.map((side) => [tier, side] as const)))(
  "the %s %s reserves 1/16 of the memory for the system",
  (tier, side) => {
    const given = sharedServices(side)
      .map((service) => wefeLimits(tier, side, service))
      .reduce((sum, { memoryMiB, reservedMiB = memoryMiB }) => sum + reservedMiB, 0);
    const { memoryMiB } = wefeHardware(tier, side);
    // The union's chain nodes are sized separately, but their memory also comes out of the union's total.
    expect(given).toBeLessThanOrEqual((memoryMiB * 15) / 16);
  },
);

test.each(sides)(
  "the CPU weights of a %s's services add up to at most the weight of the whole server",
  (side) => {
    const weights = sharedServices(side).map((service) => wefeLimits("trial", side, service).cpuWeight);
    expect(weights.reduce((sum, weight) => sum + weight, 0)).toBeLessThanOrEqual(1024);
  },
);

test("wefe-flow gets the largest share of a member's resources", () => {
  expect(wefeLimits("economy", "member", "wefe-flow")).toMatchObject({
    memoryMiB: 40960,
    reservedMiB: 12288,
    cpus: 10,
    cpuWeight: 320,
  });
});

test("an optional service gets a sixteenth of its member's resources", () => {
  expect(wefeLimits("trial", "member", "wefe-serving-service")).toMatchObject({ memoryMiB: 2048, cpus: 0.5 });
});
