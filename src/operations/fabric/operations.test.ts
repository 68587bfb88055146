import { expect, test } from "vitest";
import type { Operations } from "../../actions/fabric/specs.js";
import { requireFabricOperations } from "./operations.js";

const operations: Operations = {
  stack: "dev",
  orderers: { tlsCaCertificate: "", nodes: [] },
  organizations: [],
  ordering: [],
  administrators: {} as Operations["administrators"],
  channels: [],
};

test("the output of a stack with a Fabric network is returned unchanged", () => {
  expect(requireFabricOperations(operations)).toBe(operations);
});

test("a stack without a Fabric network is rejected", () => {
  expect(() => requireFabricOperations({ stack: "wefe" })).toThrow(
    "stack wefe has no Fabric network, which this command requires",
  );
});
