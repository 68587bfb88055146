import { expect, test } from "vitest";
import { facts, spec } from "../../../test/support/actions/preflight.js";
import { checkAddress } from "./check-address.js";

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
