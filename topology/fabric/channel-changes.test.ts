import { expect, test } from "vitest";
import {
  type ChannelFacts,
  cannotChangeBrokers,
  cannotClimb,
  cannotSign,
  channelChanges,
  signaturesNeeded,
} from "./channel-changes.js";

const before: ChannelFacts = {
  organizations: ["Org1MSP", "Org5MSP"],
  ordering: ["OrdererMSP"],
  orderers: ["orderer0.example.com", "orderer1.example.com"],
  brokers: [],
  batch: { timeoutMs: 2000, maxMessageCount: 10, absoluteMaxBytes: 1000, preferredMaxBytes: 100 },
  version: "2.4",
  consensus: "etcdraft",
};

test("a preview says what happens to a channel", () => {
  expect(channelChanges(before, before)).toEqual([]);
  const now = {
    ...before,
    organizations: ["Org1MSP", "Org7MSP"],
    orderers: ["orderer1.example.com", "orderer2.example.com"],
    batch: { ...before.batch, timeoutMs: 500 },
    version: "2.5",
  };
  expect(channelChanges(before, now)).toEqual([
    "Org7MSP joins the channel",
    "Org5MSP leaves the channel",
    "orderer2.example.com orders for the channel",
    "orderer0.example.com orders for it no longer",
    "timeoutMs: 2000 → 500",
    "capabilities of Fabric 2.4 → 2.5",
  ]);
});

test("a preview says which rules of a channel change", () => {
  const agreement = { policies: { Endorsement: "ANY Endorsement" }, acls: { "event/Block": "Admins" } };
  expect(channelChanges(before, { ...before, agreement })).toEqual([
    "policy Endorsement: as by default → ANY Endorsement",
    "access to event/Block: as by default → Admins",
  ]);
});

test.each([
  { title: "it is still in the stack", signers: ["Org1MSP", "Org5MSP", "OrdererMSP"], refused: false },
  { title: "its keys are gone", signers: ["Org1MSP", "OrdererMSP"], refused: true },
])("one of two organisations leaves, and $title: refused $refused", ({ signers, refused }) => {
  const now = { ...before, organizations: ["Org1MSP"] };
  expect(cannotSign(before, now, signers) !== undefined).toBe(refused);
});

test("one of three may leave with its keys: the other two are a majority", () => {
  const three = { ...before, organizations: ["Org1MSP", "Org5MSP", "Org7MSP"] };
  expect(cannotSign(three, before, ["Org1MSP", "Org5MSP", "OrdererMSP"])).toBeUndefined();
});

test.each([
  { from: "2.4", to: "2.5", consensus: "kafka", refused: undefined },
  { from: "2.4", to: "3.1", consensus: "etcdraft", refused: undefined },
  { from: "2.5", to: "3.1", consensus: "kafka", refused: "through Kafka" },
  { from: "2.5", to: "2.4", consensus: "etcdraft", refused: 'Put back: version: "2.5"' },
  { from: "3.1", to: "2.5", consensus: "etcdraft", refused: 'Put back: version: "3.1"' },
])("Fabric $from to $to, before on $consensus: refused $refused", ({ from, to, consensus, refused }) => {
  const said = cannotClimb({ ...before, version: from, consensus }, { ...before, version: to });
  if (refused === undefined) expect(said).toBeUndefined();
  else expect(said).toContain(refused);
});

test.each([
  { brokers: ["k1:9092", "k2:9092", "k3:9092"], consensus: "kafka", refused: false },
  { brokers: ["k1:9092", "k2:9093"], consensus: "kafka", refused: false },
  { brokers: ["k0:9092", "k1:9092", "k2:9092"], consensus: "kafka", refused: true },
  { brokers: ["k1:9092"], consensus: "kafka", refused: true },
  { brokers: [], consensus: "etcdraft", refused: false },
])("brokers k1 and k2 become $brokers on $consensus: refused $refused", ({ refused, ...now }) => {
  const onKafka = { ...before, consensus: "kafka", brokers: ["k1:9092", "k2:9092"] };
  expect(cannotChangeBrokers(onKafka, { ...onKafka, ...now }) !== undefined).toBe(refused);
});

test.each([
  { change: {}, who: [] },
  { change: { organizations: ["Org1MSP"] }, who: ["2 of Org1MSP, Org5MSP"] },
  { change: { orderers: ["orderer0.example.com"] }, who: ["1 of OrdererMSP"] },
  { change: { version: "2.5" }, who: ["2 of Org1MSP, Org5MSP", "1 of OrdererMSP"] },
])("a preview says who signs for $change", ({ change, who }) => {
  expect(signaturesNeeded(before, { ...before, ...change })).toEqual(
    who.map((one) => `administrators who must sign: ${one}`),
  );
});
