import { expect, test } from "vitest";
import { runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

test("Raft orderers are updated in the order that the ready gate stored in the state", async () => {
  const stack = referencedStack();
  if (!stack.fabric) throw new Error("the reference stack must have a Fabric network");
  const { organization, orderers } = stack.fabric.ordering;
  const fabric = { ...stack.fabric, ordering: { type: "etcdraft", organization, orderers } };
  const order = ["orderer1.example.com", "orderer2.example.com", "orderer0.example.com"];

  const all = await runProgram(
    "test",
    { ...stack, accept: [], fabric },
    { "orderers-ready": { result: { order } } },
  );

  const gatesBefore = (resource: string) =>
    all
      .filter(({ name }) => name === resource)
      .flatMap(({ dependsOn }) => dependsOn.filter((name) => name.endsWith("-in-sync")));
  expect([...order.map((name) => `test-${name}`), "orderers-healthy"].map(gatesBefore)).toEqual([
    [],
    ["orderer1.example.com-in-sync"],
    ["orderer2.example.com-in-sync"],
    ["orderer0.example.com-in-sync"],
  ]);
}, 120_000);
