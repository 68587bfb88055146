import { expect, test } from "vitest";
import { loadStack, readStackFile } from "../../src/config/load.js";
import { checkoutPath, root } from "../../src/runtime/checkout.js";
import { checkStack } from "../../src/topology/rules/check.js";
import { bigServer } from "../../test/support/topology/rules/stack.js";
import { hostNames } from "../lab/names.js";
import { findOtherStack, imagesByServer, stackOf } from "./environment.js";
import { type Size, serverCount } from "./schedule.js";

/** Validates the stack file for a number of servers against hosts like those that the benchmark creates. */
function evaluate(servers: Size, capacity: { readonly cpus: number; readonly memory: string }) {
  const { raw, findings } = readStackFile(checkoutPath("dev", "bench", `stack-${servers}.yaml`));
  const { inventory: _inventory, ...rest } = raw;
  const hosts = hostNames(serverCount(servers)).map((name, index) => [
    name,
    bigServer(`10.231.0.${11 + index}`, { disk: "20GiB", ...capacity }),
  ]);
  const own = { ...rest, servers: Object.fromEntries(hosts) };
  const loaded = loadStack(own, { stack: stackOf(servers), directory: root });
  return checkStack({ ...loaded, findings: [...findings, ...loaded.findings] });
}

const small = { cpus: 2, memory: "4GiB" };

test.each([
  { servers: 1, capacity: { cpus: 5, memory: "6GiB" }, services: 8 },
  { servers: 4, capacity: small, services: 16 },
  { servers: 6, capacity: small, services: 9 },
  { servers: 13, capacity: small, services: 16 },
  { servers: "4-fisco", capacity: { ...small, disk: "60GiB" }, services: 4 },
] as const)(
  "the stack file for $servers servers is valid on the hosts that the benchmark creates",
  ({ servers, capacity, services }) => {
    const { findings, valid } = evaluate(servers, capacity);
    expect(findings.map(({ rule }) => rule)).toEqual([]);
    expect(valid?.plan.services).toHaveLength(services);
  },
);

test("the stacks for 4 and 13 servers run the same services", () => {
  const names = (servers: Size) => evaluate(servers, small).valid?.plan.services.map(({ name }) => name);
  expect(names(4)).toEqual(names(13));
});

test("each of a server's images is listed once", () => {
  const plan = evaluate(1, { cpus: 5, memory: "6GiB" }).valid?.plan;
  expect(plan && Object.fromEntries(imagesByServer(plan))).toEqual({
    s1: ["fabric-zookeeper", "fabric-kafka", "fabric-orderer", "fabric-peer", "mycc"],
  });
});

test("containers of another stack are detected, but benchmark and unlabelled containers are ignored", () => {
  expect(findOtherStack({ zk1: "bench13\n", k1: "\nbench\n" })).toBeUndefined();
  expect(findOtherStack({ zk1: "bench13\n", k1: "bench13\ne2e\n" })).toEqual({ host: "k1", stack: "e2e" });
});
