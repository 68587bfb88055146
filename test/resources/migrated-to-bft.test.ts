import { expect, test } from "vitest";
import { genesisSettingsOf } from "../../src/topology/fabric/changes/history/genesis-record.js";
import { raftToBft } from "../../src/topology/fabric/changes/migration/transition.js";
import { fabricPlanOf } from "../support/topology/stack.js";
import { runProgram } from "./program.js";
import { collectRejections } from "./rejections.js";
import { referencedStack } from "./stack.js";

const rejections = collectRejections();

test("a network migrated from Raft accepts a BFT stack file, without a system channel step", async () => {
  const { fabric, ...stack } = referencedStack();
  if (!fabric) throw new Error("the reference stack must have a Fabric network");
  const { organization } = fabric.ordering;
  const orderers = { orderer0: "o1", orderer1: "o2", orderer2: "o3", orderer3: "p1" };
  const on = (type: "etcdraft" | "BFT") => ({
    ...stack,
    accept: [],
    fabric: { ...fabric, version: "3.1" as const, ordering: { type, organization, orderers } },
  });
  const atGenesis = genesisSettingsOf(fabricPlanOf(on("etcdraft"), "test"));
  const transition = raftToBft(atGenesis, { consensus: "BFT" }, "2027-03-01T09:00:00.000Z");

  const registered = await runProgram("test", on("BFT"), {
    "fabric-genesis": { applied: JSON.stringify({ genesisSettings: atGenesis }) },
    "fabric-transition-1": { result: transition },
  });

  expect(rejections()).toEqual([]);
  const names = registered.map(({ name }) => name);
  expect(names).toContain("fabric-transition-1");
  expect(names).not.toContain("fabric-no-system-channel");
  const firstBlock = registered.find(({ name }) => name === "mychannel-genesis");
  expect(firstBlock?.type).toBe("consortium:fabric:GenesisBlock");
}, 120_000);
