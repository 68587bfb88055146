import { expect, test } from "vitest";
import { type PresentHost, planHosts } from "./plan.js";

const host = (name: string, address: string, more: Partial<PresentHost> = {}): PresentHost => ({
  name,
  address,
  firstAddress: address,
  running: true,
  spec: "now",
  disk: undefined,
  promise: "",
  settings: {},
  ...more,
});
const plan = (desired: string[], present: PresentHost[], promise?: string, settings = {}) =>
  planHosts(desired, present, "10.231.0.0/24", "now", promise, settings).map(
    ({ name, address, action }) => `${name} ${address} ${action}`,
  );

test("addresses in an empty lab start at .11", () => {
  expect(plan(["a", "b"], [])).toEqual(["a 10.231.0.11 create", "b 10.231.0.12 create"]);
});

test("running hosts are kept, stopped ones are started, and outdated ones are replaced in place", () => {
  const present = [
    host("a", "10.231.0.11"),
    host("b", "10.231.0.12", { running: false }),
    host("c", "10.231.0.13", { spec: "before" }),
  ];
  expect(plan(["a", "b", "c"], present)).toEqual([
    "a 10.231.0.11 keep",
    "b 10.231.0.12 start",
    "c 10.231.0.13 replace",
  ]);
});

test("hosts that were not requested are unchanged and keep their addresses", () => {
  expect(plan(["new", "newer"], [host("old", "10.231.0.12")])).toEqual([
    "new 10.231.0.11 create",
    "newer 10.231.0.13 create",
  ]);
});

test("a host keeps its simulated capacity unless a different one is requested", () => {
  const present = [host("a", "10.231.0.11", { promise: "cpus=8" })];
  expect(plan(["a"], present)).toEqual(["a 10.231.0.11 keep"]);
  expect(plan(["a"], present, "cpus=8")).toEqual(["a 10.231.0.11 keep"]);
  expect(plan(["a"], present, "cpus=9")).toEqual(["a 10.231.0.11 replace"]);
});

test.each([
  { settings: {}, action: "keep" },
  { settings: { a: { user: "deploy", nat: "plain" } }, action: "keep" },
  { settings: { a: { nat: "plain" } }, action: "replace" },
  { settings: { a: {} }, action: "replace" },
])(
  "a host keeps its settings unless others are requested: $settings gives $action",
  ({ settings, action }) => {
    const present = [host("a", "10.231.0.11", { settings: { nat: "plain", user: "deploy" } })];
    expect(plan(["a"], present, undefined, settings)).toEqual([`a 10.231.0.11 ${action}`]);
  },
);

test("a new host does not get the address that another host had before it was changed", () => {
  const moved = host("a", "10.231.0.12", { firstAddress: "10.231.0.11" });
  expect(plan(["b"], [moved])).toEqual(["b 10.231.0.13 create"]);
});
