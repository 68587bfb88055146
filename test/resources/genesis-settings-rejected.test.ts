import { expect, test, vi } from "vitest";
import { loadStack } from "../../src/config/load.js";
import { genesisSettingsOf } from "../../src/topology/fabric/changes/history/genesis-record.js";
import { hasFabric } from "../../src/topology/fabric/plan/types.js";
import { checkStack } from "../../src/topology/rules/check.js";
import { type Registration, runProgram } from "./program.js";
import { collectRejections } from "./rejections.js";
import { referencedStack } from "./stack.js";

const rejections = collectRejections();

test("a system channel that differs from the genesis settings is rejected before any server is changed", async () => {
  const stack = referencedStack();
  const { valid } = checkStack(loadStack({ ...stack }, { stack: "test", directory: "." }));
  if (!valid || !hasFabric(valid.plan)) throw new Error("the stack must be valid");
  const atGenesis = genesisSettingsOf(valid.plan);
  const other = { ...atGenesis, systemChannel: "other-channel" };
  const old = { "fabric-genesis": { applied: JSON.stringify({ genesisSettings: other }) } };

  // Under mocks, a program that fails never exits, because dependents of the rejected promise wait forever.
  const registered: Registration[] = [];
  void runProgram("test", stack, old, registered);
  const changes = () =>
    registered.filter(({ type, name }) => /^docker:/.test(type) || /-prepare$/.test(name));
  await vi.waitUntil(() => rejections().length + changes().length > 0, { timeout: 60_000, interval: 100 });

  expect(rejections().join("\n")).toMatch(/fabric\.ordering\.systemChannel/);
  expect(changes()).toEqual([]);
}, 120_000);
