import { expect, test } from "vitest";
import { ChainKeys } from "../../components/fisco/chain-keys.js";
import { emptyStatus } from "../../src/state/status.js";
import { fourNodes, planOf, settingsOf } from "../support/topology/fisco/chain.js";
import { underMocks } from "./program.js";

test("with `data: keep`, a chain's identities are protected, but its SDK channel keys can be regenerated", async () => {
  const { fisco } = planOf(settingsOf(fourNodes));
  const all = await underMocks("test", async () => {
    new ChainKeys("fisco-keys", { plan: fisco, protect: true, previous: emptyStatus });
  });
  const keys = all.filter(({ type }) => /RandomBytes|PrivateKey/.test(type));
  const named = (desired: boolean) =>
    keys
      .flatMap(({ name, protect }) => (protect === desired ? [name.replace("fisco-keys-", "")] : []))
      .sort();
  expect(named(true)).toEqual([
    "agency-bank",
    "agency-union",
    "chain",
    "node-node0",
    "node-node1",
    "node-node2",
    "node-node3",
  ]);
  expect(named(false)).toEqual([
    "channel-bank",
    "channel-node-node0",
    "channel-node-node1",
    "channel-node-node2",
    "channel-node-node3",
    "channel-union",
    "sdk-bank",
    "sdk-union",
  ]);
});
