import { describe, expect, test } from "vitest";
import { planWith } from "../../../../test/support/topology/rules/plan.js";
import { fabricWith, pathsOf, settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { runRules } from "../../rules/rule.js";
import { bftQuorum, consensusVersion, consenterSurplus, ordererCount, ordererNames } from "./orderers.js";
import type { FabricStack } from "./stack.js";

describe("orderer count", () => {
  test.each([
    { tier: "production", count: 2, ok: false },
    { tier: "production", count: 3, ok: true },
    { tier: "economy", count: 1, ok: false },
    { tier: "trial", count: 1, ok: true },
    { tier: "trial", count: 0, ok: false },
  ])(
    "the orderer count rule evaluates $count orderers in tier $tier (accepted: $ok)",
    ({ tier, count, ok }) => {
      const orderers = Object.fromEntries(
        Array.from({ length: count }, (_, index) => [`orderer${index}`, "o1"]),
      );
      const stack = settingsWith({ tier, "fabric.ordering.orderers": orderers }) as FabricStack;
      expect(pathsOf(ordererCount, stack)).toEqual(ok ? [] : ["fabric.ordering.orderers"]);
    },
  );
});

describe("orderer names", () => {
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
});

describe("consenters", () => {
  const stackOf = (type: string, count: number, tier = "production") =>
    settingsWith({
      tier,
      "fabric.ordering.type": type,
      "fabric.ordering.orderers": Object.fromEntries(
        Array.from({ length: count }, (_, index) => [`orderer${index}`, `o${(index % 3) + 1}`]),
      ),
    }) as FabricStack;

  test.each([
    { type: "BFT", count: 4, tier: "production", refused: false },
    { type: "BFT", count: 3, tier: "production", refused: true },
    { type: "BFT", count: 2, tier: "trial", refused: true },
    { type: "BFT", count: 1, tier: "trial", refused: false },
    { type: "etcdraft", count: 3, tier: "production", refused: false },
    { type: "kafka", count: 3, tier: "production", refused: false },
  ])(
    "$count $type orderers in tier $tier are validated (refused: $refused)",
    ({ type, count, tier, refused }) => {
      const paths = runRules([bftQuorum], stackOf(type, count, tier)).map(({ path }) => path);
      expect(paths).toEqual(refused ? ["fabric.ordering.orderers"] : []);
    },
  );

  test.each([
    { type: "etcdraft", count: 3, allowed: [] },
    { type: "etcdraft", count: 4, allowed: ["3, or 5 to tolerate one more failure"] },
    { type: "etcdraft", count: 5, allowed: [] },
    { type: "BFT", count: 4, allowed: [] },
    { type: "BFT", count: 5, allowed: ["4, or 7 to tolerate one more failure"] },
    { type: "BFT", count: 6, allowed: ["4, or 7 to tolerate one more failure"] },
    { type: "BFT", count: 7, allowed: [] },
    { type: "kafka", count: 4, allowed: [] },
  ])("recommends $allowed for $count orderers on $type", ({ type, count, allowed }) => {
    expect(runRules([consenterSurplus], stackOf(type, count)).map((one) => one.allowed)).toEqual(allowed);
  });
});

describe("consensus version", () => {
  test.each([
    { version: "2.4", type: "kafka", ok: true },
    { version: "2.5", type: "kafka", ok: true },
    { version: "3.1", type: "kafka", ok: false },
    { version: "3.1", type: "etcdraft", ok: true },
    { version: "2.5", type: "BFT", ok: false },
    { version: "3.1", type: "BFT", ok: true },
  ])(
    "the version rule evaluates $type ordering on Fabric $version (supported: $ok)",
    ({ version, type, ok }) => {
      const fabric = fabricWith({ "fabric.version": version, "fabric.ordering.type": type });
      expect(pathsOf(consensusVersion, fabric)).toEqual(ok ? [] : ["ordering.type"]);
    },
  );
});
