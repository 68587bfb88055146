import { expect, test } from "vitest";
import { runRules } from "../../rules/rule.js";
import { planWith } from "../../rules/testing/plan.js";
import { ordererNames } from "./orderer-names.js";

const peer = "peer0.org1.example.com";
const withoutEntries = (changes: Readonly<Record<string, unknown>>) =>
  runRules(
    [ordererNames],
    planWith(peer, () => ({ hosts: {} }), changes),
  ).map(({ message }) => message);

test("peers of a Kafka network need host entries, because channels list orderers by name", () => {
  expect(withoutEntries({})).toEqual(
    [0, 1, 2].map((number) => `${peer} cannot resolve orderer${number}.example.com`),
  );
});

test("Raft channels list orderers by address, so a new orderer changes no peer", () => {
  expect(withoutEntries({ "fabric.ordering.type": "etcdraft" })).toEqual([]);
});
