import * as pulumi from "@pulumi/pulumi";
import { expect, test, vi } from "vitest";
import { GenesisState } from "../../components/genesis-state.js";
import { Mode } from "../../src/program/mode.js";
import type { Transition } from "../../src/topology/changes/genesis-settings.js";
import {
  type FabricGenesisSettings,
  genesisSettingsOf,
} from "../../src/topology/fabric/changes/history/genesis-record.js";
import { fabricGenesisSettings } from "../../src/topology/fabric/changes/history/genesis-settings.js";
import { fabricPlanOf, referenceStack } from "../support/topology/stack.js";
import { underMocks } from "./program.js";
import { collectRejections } from "./rejections.js";

const rejections = collectRejections();

/** Returns the reference network's plan with the given system channel name. */
function planWith(systemChannel: string) {
  const { fabric, ...stack } = referenceStack();
  if (!fabric) throw new Error("the reference stack must have a Fabric network");
  const ordering = { ...fabric.ordering, systemChannel };
  return fabricPlanOf({ ...stack, fabric: { ...fabric, ordering } }, "prod");
}

const atGenesis = genesisSettingsOf(planWith("first"));
const transition: Transition<FabricGenesisSettings> = {
  version: 1,
  kind: "renamed",
  at: "2027-03-01T09:00:00Z",
  from: { systemChannel: "first" },
  to: { systemChannel: "second" },
};

/** Registers genesis settings whose state records a system channel rename. `systemChannel` is the configured name. */
function network(name: string, systemChannel: string) {
  return new GenesisState("consortium:fabric:Genesis", name, {
    plan: planWith(systemChannel),
    mode: new Mode(),
    rules: fabricGenesisSettings,
    record: (desired) => pulumi.output(desired),
    bootstrap: { name: `${name}-genesis`, action: "fabric:GenesisRecord", spec: {} },
    transitions: [
      { expected: () => transition, verification: () => ({ action: "fabric:GenesisRecord", spec: {} }) },
    ],
  });
}

const stateOf = (name: string) => ({
  [`${name}-genesis`]: { applied: JSON.stringify({ genesisSettings: atGenesis }) },
  [`${name}-transition-1`]: { result: transition },
});

test("a configuration is compared with the genesis settings that result from all transitions, not with the original settings", async () => {
  const passed: string[] = [];
  const pass = (one: GenesisState<FabricGenesisSettings>) => one.checked(pulumi.output("passed"));
  // Under mocks, a program that fails never exits, because dependents of the rejected promise wait forever.
  void underMocks(
    "prod",
    async () => {
      pass(network("followed", "second")).apply(() => passed.push("followed"));
      pass(network("went-back", "first")).apply(() => passed.push("went-back"));
    },
    { ...stateOf("followed"), ...stateOf("went-back") },
  );
  await vi.waitUntil(() => rejections().length > 0 && passed.length > 0, { timeout: 60_000, interval: 100 });

  expect(passed).toEqual(["followed"]);
  expect(rejections()[0]).toBe(
    `the configuration of prod has 1 error, 0 warnings

error fabric.ordering.systemChannel: this value is fixed by the genesis block [genesis-setting]
  found:   first
  allowed: second
  remedy:  restore second
`,
  );
});
