import { expect, test } from "vitest";
import { genesisSettingsOf } from "../../src/topology/fabric/changes/history/genesis-record.js";
import { kafkaToRaft } from "../../src/topology/fabric/changes/migration/transition.js";
import { fabricPlanOf } from "../support/topology/stack.js";
import { runProgram } from "./program.js";
import { collectRejections } from "./rejections.js";
import { referencedStack } from "./stack.js";

const rejections = collectRejections();

test("a network migrated from Kafka accepts a Raft stack file and retains the transition record", async () => {
  const kafka = referencedStack();
  if (!kafka.fabric) throw new Error("the reference stack must have a Fabric network");
  const { organization, orderers } = kafka.fabric.ordering;
  const ordering = { type: "etcdraft", organization, orderers } as const;
  const raft = { ...kafka, data: "keep" as const, accept: [], fabric: { ...kafka.fabric, ordering } };
  const atGenesis = genesisSettingsOf(fabricPlanOf(kafka, "test"));
  const transition = kafkaToRaft(
    atGenesis,
    genesisSettingsOf(fabricPlanOf(raft, "test")),
    "2027-03-01T09:00:00.000Z",
  );

  const registered = await runProgram("test", raft, {
    "fabric-genesis": { applied: JSON.stringify({ genesisSettings: atGenesis }) },
    "fabric-transition-1": { result: transition },
  });

  expect(rejections()).toEqual([]);
  const names = registered.map(({ name }) => name);
  expect(names).toContain("fabric-transition-1");
  expect(names).toContain("fabric-no-system-channel");
  expect(names).toContain("mychannel-config");
  const firstBlock = registered.find(({ name }) => name === "mychannel-genesis");
  expect(firstBlock?.type).toBe("consortium:fabric:FetchedGenesisBlock");
  // A protected resource would prevent all of its dependencies from being destroyed.
  expect(firstBlock).toMatchObject({
    protect: false,
    dependsOn: expect.arrayContaining(["orderers-healthy"]),
  });
  expect(names.filter((name) => /^(zookeeper|kafka)\d/.test(name))).toEqual([]);
}, 120_000);
