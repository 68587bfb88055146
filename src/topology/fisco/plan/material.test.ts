import { expect, test } from "vitest";
import {
  fourNodes,
  genesisRecordOf,
  keySources,
  planOf,
  settingsOf,
} from "../../../../test/support/topology/fisco/chain.js";
import { certificateId } from "./certificates/planned.js";
import { genesisFile, genesisSealers } from "./material.js";

test("two nodes with the same key are rejected, because the genesis block would lack a sealer", () => {
  const { fisco } = planOf(settingsOf(fourNodes));
  const keys = keySources(fisco);
  expect(Object.keys(genesisRecordOf(fisco, keys).nodes)).toEqual(["node0", "node1", "node2", "node3"]);
  const random = {
    ...keys.random,
    [certificateId.node("node3")]: keys.random[certificateId.node("node0")] ?? "",
  };
  expect(() => genesisRecordOf(fisco, { ...keys, random })).toThrow(
    "nodes node0 and node3 have the same key in the state",
  );
});

test.each([
  { version: "2.9.1", weight: undefined },
  { version: "3.7.3", weight: 12 },
])("the genesis file of $version lists only the sealers, with their weights", ({ version, weight }) => {
  const nodes = {
    a: "u1",
    b: { server: "u1", weight },
    c: { server: "u1", role: "observer" },
    d: { server: "u1", role: "free" },
  };
  const record = genesisRecordOf(planOf(settingsOf({ version, agencies: { union: { nodes } } })).fisco);
  const idOf = (name: string) => record.nodes[name]?.id ?? "";
  expect(genesisSealers(genesisFile(record, 0))).toEqual({ [idOf("a")]: 1, [idOf("b")]: weight ?? 1 });
});
