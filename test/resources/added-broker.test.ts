import { expect, test } from "vitest";
import { genesisSettingsOf } from "../../src/topology/fabric/changes/history/genesis-record.js";
import { fabricPlanOf } from "../support/topology/stack.js";
import { runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

test("a broker added after bootstrap is assigned partitions only after the orderers can resolve its name", async () => {
  const stack = referencedStack();
  const today = genesisSettingsOf(fabricPlanOf(stack, "test"));
  const { kafka4: _later, ...kafka } = today.kafka;

  const all = await runProgram("test", stack, {
    "fabric-genesis": { applied: JSON.stringify({ genesisSettings: { ...today, kafka } }) },
  });

  expect(all.find(({ name }) => name === "kafka-partitions")?.dependsOn).toEqual(["orderers-healthy"]);
}, 120_000);
