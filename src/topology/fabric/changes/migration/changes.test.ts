import type { common } from "@hyperledger/fabric-protos";
import { expect, test } from "vitest";
import { bftChannel, genesis, raftChannel } from "../../../../../test/support/protocols/blocks/network.js";
import {
  type ChannelChange,
  channelRoot,
  configUpdate,
  nextChange,
  signersOf,
} from "../../../../protocols/fabric/blocks/index.js";
import { observedConsensus, raftCertificates, stateChange, typeChange } from "./changes.js";

const { consensus } = raftChannel.ordering;
if (consensus.type !== "etcdraft") throw new Error("the channel is on Raft");
const endpoints = { OrdererMSP: ["10.0.1.31:7050", "10.0.1.32:7050", "10.0.1.41:7050"] };
const members = { consensus, batch: raftChannel.ordering.batch, endpoints };

/** Returns a system or application channel on Kafka. */
const onKafka = (kind: "system" | "application") => channelRoot(genesis, kind);

function applyChange(change: ChannelChange | undefined): common.ConfigGroup {
  if (!change) throw new Error("nothing was left to do");
  return change.to;
}

/** Returns the paths of the values that an update writes. */
function written(from: common.ConfigGroup, to: common.ConfigGroup): string[] {
  const within = (group: common.ConfigGroup | undefined, path: string): string[] => [
    ...[...(group?.getValuesMap().keys() ?? [])].map((name) => `${path}${name}`),
    ...[...(group?.getGroupsMap().entries() ?? [])].flatMap(([name, child]) =>
      within(child, `${path}${name}/`),
    ),
  ];
  return within(configUpdate("mychannel", from, to)?.getWriteSet(), "").sort();
}

test.each(["system", "application"] as const)("the %s channel migrates step by step", (kind) => {
  const kafka = onKafka(kind);
  const closed = applyChange(stateChange(kafka, "maintenance"));
  const raft = applyChange(typeChange(closed, members));
  const open = applyChange(stateChange(raft, "normal"));

  expect([kafka, closed, raft, open].map(observedConsensus)).toEqual([
    { type: "kafka", state: "normal" },
    { type: "kafka", state: "maintenance" },
    { type: "etcdraft", state: "maintenance" },
    { type: "etcdraft", state: "normal" },
  ]);
  // Fabric rejects a state change that is combined with any other change.
  expect(written(kafka, closed)).toEqual(["Orderer/ConsensusType"]);
  expect(written(closed, raft)).toEqual(["Orderer/ConsensusType", "Orderer/OrdererMSP/Endpoints"]);
  expect(written(raft, open)).toEqual(["Orderer/ConsensusType"]);
});

test("only the ordering organisation's administrator has to sign", () => {
  const kafka = onKafka("application");
  const closed = applyChange(stateChange(kafka, "maintenance"));
  for (const [from, to] of [
    [kafka, closed],
    [closed, applyChange(typeChange(closed, members))],
  ] as const) {
    const update = configUpdate("mychannel", from, to);
    if (!update) throw new Error("nothing differs");
    expect([...new Set(Object.values(signersOf(update, from)))]).toEqual(["OrdererMSP.admin"]);
  }
});

test("the changes are idempotent", () => {
  const closed = applyChange(stateChange(onKafka("system"), "maintenance"));
  const raft = applyChange(typeChange(closed, members));
  expect(stateChange(closed, "maintenance")).toBeUndefined();
  expect(typeChange(raft, members)).toBeUndefined();
  expect(stateChange(onKafka("system"), "normal")).toBeUndefined();
});

test("a migrated channel has the same consenters as one created on Raft", () => {
  const closed = applyChange(stateChange(onKafka("application"), "maintenance"));
  const open = applyChange(stateChange(applyChange(typeChange(closed, members)), "normal"));
  const bytes = (root: common.ConfigGroup) =>
    root.getGroupsMap().get("Orderer")?.getValuesMap().get("ConsensusType")?.getValue_asB64();
  expect(bytes(open)).toBe(bytes(channelRoot(raftChannel)));
});

test("a channel outside maintenance mode cannot migrate", () => {
  expect(() => typeChange(onKafka("application"), members)).toThrow("is not in maintenance mode");
});

test("migration to BFT changes the consenters, block validation policy and type at once, to those of a new BFT channel", () => {
  const { ordering } = bftChannel;
  if (ordering.consensus.type !== "BFT") throw new Error("the channel is on BFT");
  const endpoints = Object.fromEntries(ordering.organizations.map((one) => [one.mspId, one.endpoints]));
  const raft = channelRoot({ ...raftChannel, version: "3.1" });
  const closed = applyChange(stateChange(raft, "maintenance"));
  const bft = applyChange(
    typeChange(closed, { consensus: ordering.consensus, batch: ordering.batch, endpoints }),
  );

  expect(observedConsensus(bft)).toEqual({ type: "BFT", state: "maintenance" });
  expect(written(closed, bft)).toEqual(expect.arrayContaining(["Orderer/ConsensusType", "Orderer/Orderers"]));
  const blockValidation = (root: common.ConfigGroup) =>
    root
      .getGroupsMap()
      .get("Orderer")
      ?.getPoliciesMap()
      .get("BlockValidation")
      ?.getPolicy()
      ?.serializeBinary();
  const atGenesis = channelRoot(bftChannel);
  expect(blockValidation(bft)).toEqual(blockValidation(atGenesis));
  const open = applyChange(stateChange(bft, "normal"));
  expect(nextChange(open, atGenesis, () => true)).toBeUndefined();
});

test("Raft consenter certificates are read back unchanged", () => {
  const [first] = consensus.consenters;
  expect(raftCertificates(channelRoot(raftChannel)).get("10.0.1.31:7050")).toBe(first?.certificate);
});
