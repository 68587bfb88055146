import { expect, test } from "vitest";
import { fabricPlanOf, referenceStack } from "../../../../../test/support/topology/stack.js";
import { genesisSettingsOf } from "../history/genesis-record.js";
import { fabricGenesisSettings } from "../history/genesis-settings.js";
import { kafkaToRaft, raftToBft } from "./transition.js";

const stack = referenceStack();
const { fabric } = stack;
if (!fabric) throw new Error("the stack has no Fabric network");
const { organization, orderers } = fabric.ordering;

/** Returns the genesis settings of the same stack after it was edited for Raft. */
const onRaft = (changed: typeof orderers = orderers) =>
  genesisSettingsOf(
    fabricPlanOf(
      { ...stack, fabric: { ...fabric, ordering: { type: "etcdraft", organization, orderers: changed } } },
      "prod",
    ),
  );
const initialSettings = genesisSettingsOf(fabricPlanOf(stack, "prod"));
const at = "2027-03-01T09:00:00.000Z";

/** Returns the findings for a stack file. Any transition to Raft is applied to the genesis settings first. */
function refused(initialValues: typeof initialSettings, now: typeof initialSettings) {
  const transition = kafkaToRaft(initialValues, now, at);
  return fabricGenesisSettings
    .compare({ initialValues, transitions: transition ? [transition] : [] }, now)
    .map(({ path, message }) => `${path}: ${message}`);
}

test("after the migration a Raft stack file is compatible with Kafka genesis settings", () => {
  expect(refused(initialSettings, onRaft())).toEqual([]);
});

test("other conflicts with the genesis settings are still refused", () => {
  const moved = onRaft({ ...orderers, orderer0: "p1" });
  expect(refused(initialSettings, moved)).toEqual([
    "fabric.ordering.orderers.orderer0.example.com: orderer orderer0.example.com is immutable in a running network",
  ]);
});

test("a network that was created on Raft, or stays on Kafka, has no transition", () => {
  const raft = onRaft();
  expect(kafkaToRaft(raft, raft, at)).toBeUndefined();
  expect(kafkaToRaft(initialSettings, initialSettings, at)).toBeUndefined();
});

test("editing the stack file cannot revert a network to Kafka", () => {
  const transition = kafkaToRaft(initialSettings, onRaft(), at);
  if (!transition) throw new Error("expected a transition to Raft");
  const [finding] = fabricGenesisSettings.compare(
    { initialValues: initialSettings, transitions: [transition] },
    initialSettings,
  );
  expect(finding?.path).toBe("fabric.ordering.type");
});

test("a Raft network can migrate to BFT, even if it was created on Kafka", () => {
  const raft = onRaft();
  const bft = { ...raft, consensus: "BFT" as const };
  const first = kafkaToRaft(initialSettings, bft, at);
  const second = raftToBft(raft, bft, at);
  if (!first || !second) throw new Error("expected a transition to BFT");
  expect(
    fabricGenesisSettings.compare({ initialValues: initialSettings, transitions: [first, second] }, bft),
  ).toEqual([]);
  expect(fabricGenesisSettings.compare({ initialValues: raft, transitions: [second] }, bft)).toEqual([]);
  expect(kafkaToRaft(raft, bft, at)).toBeUndefined();
  expect(raftToBft(bft, bft, at)).toBeUndefined();
  expect(raftToBft(raft, raft, at)).toBeUndefined();
});
