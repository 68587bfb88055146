import { describe, expect, test } from "vitest";
import { planWithoutFabric } from "../../../test/support/topology/bridged.js";
import { fourNodes } from "../../../test/support/topology/fisco/chain.js";
import { referenceStack, settingsOf, thirteenServers } from "../../../test/support/topology/stack.js";
import { networkTypes } from "../networks.js";
import { planNetwork } from "../plan/plan.js";
import { currentGenesisSettings, type Transition } from "./genesis-settings.js";

interface Values {
  readonly ordering: string;
  readonly brokers: Readonly<Record<string, string>>;
  readonly consenters?: Readonly<Record<string, string>>;
}

const initialValues: Values = { ordering: "kafka", brokers: { kafka1: "on k1" } };

const toRaft: Transition<Values> = {
  version: 1,
  kind: "kafka-to-raft",
  at: "2027-03-01T09:00:00Z",
  from: { ordering: "kafka", brokers: { kafka1: "on k1" } },
  to: { ordering: "raft", brokers: {}, consenters: { orderer0: "on o1" } },
};

const toBft: Transition<Values> = {
  version: 1,
  kind: "raft-to-bft",
  at: "2028-03-01T09:00:00Z",
  from: { ordering: "raft" },
  to: { ordering: "bft" },
};

describe("the current genesis settings", () => {
  test.each<{ after: string; transitions: Transition<Values>[]; hold: Values }>([
    { after: "bootstrap", transitions: [], hold: initialValues },
    {
      after: "one transition",
      transitions: [toRaft],
      hold: { ordering: "raft", brokers: {}, consenters: { orderer0: "on o1" } },
    },
    {
      after: "two consecutive transitions",
      transitions: [toRaft, toBft],
      hold: { ordering: "bft", brokers: {}, consenters: { orderer0: "on o1" } },
    },
  ])("have the expected values after $after", ({ transitions, hold }) => {
    expect(currentGenesisSettings({ initialValues, transitions })).toEqual(hold);
  });

  test.each<{ what: string; transitions: Transition<Values>[] }>([
    { what: "a transition without its predecessor", transitions: [toBft] },
    { what: "the same transition twice", transitions: [toRaft, toRaft] },
  ])("cannot be computed from $what", ({ transitions }) => {
    expect(() => currentGenesisSettings({ initialValues, transitions })).toThrow(
      /^transition \S+ of \S+ does not match the preceding state: it starts from a different ordering$/,
    );
  });
});

describe("genesis settings", () => {
  const servers = { ...thirteenServers(), ...serversLike("u1", "u2", "b1", "b2") };
  const both = planNetwork(settingsOf({ ...referenceStack(), servers, fisco: fourNodes }), { stack: "prod" });
  const atGenesis = networkTypes.flatMap(({ key, history }) =>
    history?.genesis ? [{ key, genesis: history.genesis }] : [],
  );

  test("exist for Fabric and FISCO BCOS", () => {
    expect(atGenesis.map(({ key }) => key)).toEqual(["fabric", "fisco"]);
  });

  test.each(atGenesis)("of $key are undefined if the stack has no such network", ({ genesis }) => {
    expect(genesis.of(planWithoutFabric())).toBeUndefined();
  });

  test.each(atGenesis)("of $key survive a round trip through the state", ({ genesis }) => {
    const values = genesis.of(both);
    expect(values).toBeDefined();
    expect(JSON.parse(JSON.stringify(values))).toEqual(values);
  });
});

function serversLike(...names: readonly string[]) {
  const { zk1 } = thirteenServers();
  if (!zk1) throw new Error("the reference stack has no server zk1");
  return Object.fromEntries(names.map((name, index) => [name, { ...zk1, address: `10.0.1.${index + 1}` }]));
}
