import { expect, test } from "vitest";
import { facts, spec } from "../../../test/support/actions/preflight.js";
import { checkAddress, checkSource } from "./check-address.js";

const check = (server: object, own?: string) =>
  checkAddress(
    { ...spec, server: { ...spec.server, ...server } },
    { ...facts, addresses: ["10.0.1.21", "127.0.0.1"], reachability: own ? { k1: own } : {} },
  );
const elastic = { address: "203.0.113.7" };

test.each([
  { server: {}, result: "pass" },
  { server: elastic, result: "fail" },
  { server: { ...elastic, listenAddress: "10.0.1.22" }, own: "open", result: "fail" },
  { server: { ...elastic, listenAddress: "10.0.1.21" }, own: "open", result: "pass" },
  { server: { ...elastic, listenAddress: "0.0.0.0" }, own: "refused", result: "pass" },
  { server: { ...elastic, listenAddress: "10.0.1.21" }, own: "timeout", result: "warn" },
])("the listen address must be on an interface: $server, $own: $result", ({ server, own, result }) => {
  expect(check(server, own)).toMatchObject([{ verdict: result }]);
});

test("the failure lists the server's addresses and names the setting", () => {
  expect(check(elastic)).toMatchObject([
    { found: "the server has 10.0.1.21", remedy: expect.stringContaining("set servers.k1.listenAddress") },
  ]);
});

const running = [{ id: "1", name: "prod-kafka1", state: "running", stack: "prod", network: "3f9a" }];

test.each([
  { server: {}, source: "10.0.1.21", verdicts: ["pass"] },
  { server: {}, source: "10.0.1.20", verdicts: ["fail"] },
  { server: {}, source: "10.0.1.20", containers: running, verdicts: ["warn"] },
  { server: { listenAddress: "0.0.0.0" }, source: "10.0.1.20", verdicts: ["fail"] },
  { server: { ...elastic, listenAddress: "10.0.1.21" }, source: "10.0.1.21", verdicts: [] },
  { server: { address: "2001:DB8:0::21" }, source: "2001:db8::21", verdicts: ["pass"] },
])("connections of $server that come from $source give $verdicts", (row) => {
  const { server, source, containers = [], verdicts } = row;
  const rows = checkSource(
    { ...spec, server: { ...spec.server, ...server } },
    { ...facts, containers, addresses: ["10.0.1.21"], sources: { "10.0.1.12": source } },
  );
  expect(rows.map(({ verdict }) => verdict)).toEqual(verdicts);
});
