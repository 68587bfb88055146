import { expect, test } from "vitest";
import { controlMachine, node, nodeCount } from "./machines.js";

test("a node's number determines its address, pod range and zone", () => {
  expect(node("10.231.4.0/24", 2)).toEqual({
    name: "n2",
    address: "10.231.4.13",
    environment: { ROLE: "node", ADDRESS: "10.231.4.13", PODS: "10.244.2.0/24", ZONE: "b" },
  });
  expect(controlMachine("10.231.4.0/24").address).toBe("10.231.4.11");
});

test("the first three nodes are in different zones", () => {
  expect([1, 2, 3].map((number) => node("10.231.4.0/24", number).environment.ZONE)).toEqual(["a", "b", "c"]);
});

test.each(["0", "21", "1.5", "three", ""])("the node count %j is rejected", (text) => {
  expect(() => nodeCount(text)).toThrow(`--nodes ${text}: must be an integer from 1 to 20`);
});
