import { expect, test } from "vitest";
import { pathsOf, settingsWith } from "../../../../../test/support/topology/rules/stack.js";
import { runRules } from "../../../rules/rule.js";
import type { FabricStack } from "../stack.js";
import { singleZone, zoneMajority, zonePartial } from "./zones.js";

const names = ["zk1", "zk2", "zk3", "k1", "k2", "k3", "k4"];

test.each([
  { tier: "production", zones: ["a", "b", "c"], warned: false },
  { tier: "production", zones: ["a", "b"], warned: true },
  { tier: "production", zones: [undefined], warned: true },
  { tier: "economy", zones: ["a"], warned: true },
  { tier: "trial", zones: ["a"], warned: false },
])(
  "the single-zone rule evaluates zones $zones in tier $tier (warning: $warned)",
  ({ tier, zones, warned }) => {
    const written = names.map((name, index) => [`servers.${name}.zone`, zones[index % zones.length]]);
    const stack = settingsWith({ tier, ...Object.fromEntries(written) }) as FabricStack;
    expect(pathsOf(singleZone, stack)).toEqual(warned ? ["servers"] : []);
  },
);

test("ZooKeeper in a single zone is reported even if the brokers span 3 zones", () => {
  const stack = settingsWith({
    "servers.zk1.zone": "a",
    "servers.zk2.zone": "a",
    "servers.zk3.zone": "a",
    "servers.k1.zone": "a",
    "servers.k2.zone": "b",
    "servers.k3.zone": "c",
    "servers.k4.zone": "a",
  }) as FabricStack;
  expect(runRules([singleZone], stack).map(({ found }) => found)).toEqual(["ZooKeeper in a"]);
});

/** Five ZooKeeper servers, on zk1 to zk3, k1 and k2, in these zones. */
const fiveIn = (zones: readonly string[]) =>
  Object.fromEntries(
    ["zk1", "zk2", "zk3", "k1", "k2"].flatMap((server, index) => [
      [`servers.${server}.zone`, zones[index]],
      [`fabric.ordering.zookeeper.zookeeper${index + 1}`, { server, id: index + 1 }],
    ]),
  );

test.each([
  { tier: "production", zones: ["a", "b", "c", "a", "b"], warned: false },
  { tier: "production", zones: ["a", "a", "a", "b", "c"], warned: true },
  { tier: "trial", zones: ["a", "a", "a", "b", "c"], warned: false },
  { tier: "production", zones: ["a", "a", "a", "b", "b"], warned: false },
])(
  "the zone-majority rule evaluates five ZooKeeper servers in zones $zones in tier $tier (warning: $warned)",
  (one) => {
    const stack = settingsWith({ tier: one.tier, ...fiveIn(one.zones) }) as FabricStack;
    expect(pathsOf(zoneMajority, stack)).toEqual(one.warned ? ["fabric.ordering.zookeeper"] : []);
  },
);

test.each([
  { zones: ["a", "b", "c", "a"], paths: [] },
  { zones: [undefined, undefined, undefined, undefined], paths: [] },
  { zones: ["a", undefined, "c", "a"], paths: ["servers.k2.zone"] },
])("reports $paths for brokers in the zones $zones", ({ zones, paths }) => {
  const written = zones.map((zone, index) => [`servers.k${index + 1}.zone`, zone]);
  expect(pathsOf(zonePartial, settingsWith(Object.fromEntries(written)) as FabricStack)).toEqual(paths);
});
