import { expect, test } from "vitest";
import { storedAction, storedRecord, storedStatus } from "../../../../../test/support/state/stored.js";
import { stored, testCa } from "../../../../../test/support/test-ca.js";
import { fabricPlanOf, referenceStack } from "../../../../../test/support/topology/stack.js";
import {
  channelIdentityErrors,
  checkFormerChannels,
  formerChannels,
  recordedGenesisHash,
} from "./known-channels.js";
import { plannedFacts } from "./refusals.js";

const ca = await testCa();
const org9 = { mspId: "Org9MSP", caCertificate: (await ca.issue("ca.org9.example.com")).certificate };
const keys = (await ca.issue("Admin@org9.example.com")).state;
/** A plan that contains `mychannel` but not Org9. */
const plan = fabricPlanOf(referenceStack(), "prod");

const updated = (channel: string, organizations: object[], managed: string[], genesisHash?: string) =>
  storedAction(
    "fabric:ChannelConfig",
    {
      channel,
      genesisHash,
      kind: "application",
      orderers: [],
      desired: { organizations, ordering: { organizations: [] } },
      managed: { organizations: managed },
    },
    {},
    `${channel}-config`,
  );
const withOrg9 = { genesisHash: "aa", members: { Org9MSP: "org9.example.com" } };
const record = (channel: string) => storedRecord("fabric-former-channels", { [channel]: withOrg9 });
const created = storedAction("fabric:GenesisBlock", {}, { hash: "bb" }, "old-genesis");

test("a channel is recorded in the update that removes it, and the next update leaves the record unchanged", () => {
  expect(formerChannels(plan, storedStatus([updated("old", [org9], ["Org9MSP"], "aa")]))).toEqual({
    old: withOrg9,
  });
  expect(formerChannels(plan, storedStatus([record("old")]))).toEqual({ old: withOrg9 });
  expect(formerChannels(plan, storedStatus([updated("mychannel", [org9], ["Org9MSP"], "aa")]))).toEqual({});
});

test("a re-added channel keeps its recorded genesis hash, not the hash of a newly generated block", () => {
  expect(recordedGenesisHash(storedStatus([created, updated("old", [], [])]), "old")).toBe("bb");
  expect(recordedGenesisHash(storedStatus([created, record("old")]), "old")).toBe("aa");
});

test.each([
  { channel: "is removed in the same update", state: [updated("old", [org9], ["Org9MSP"])], refused: true },
  { channel: "was removed earlier", state: [record("old")], refused: true },
  {
    channel: "was re-added without listing it",
    state: [record("mychannel"), updated("mychannel", [], [])],
    refused: true,
  },
  {
    channel: "was re-added without listing it and is removed again",
    state: [record("old"), updated("old", [], [])],
    refused: true,
  },
  {
    channel: "was re-added and lists it",
    state: [record("mychannel"), updated("mychannel", [org9], ["Org9MSP"])],
    refused: false,
  },
  {
    channel: "has already dropped it and is removed",
    state: [record("old"), updated("old", [], ["Org9MSP"])],
    refused: false,
  },
])(
  "an organisation is removed from the stack, and its channel $channel (refused: $refused)",
  ({ state, refused }) => {
    const rules = checkFormerChannels(plan, storedStatus([...keys, ...state])).map(({ rule }) => rule);
    expect(rules).toEqual(refused ? ["organization-in-channel"] : []);
  },
);

test.each([
  { members: { Org1MSP: "org1.example.com" }, rules: ["client-ca-in-channel"] },
  { members: { Org5MSP: "org5.example.com" }, rules: [] },
])("removing Org1's client CA while a former channel has $members reports $rules", ({ members, rules }) => {
  const state = [
    storedRecord("fabric-ca-database", {
      certificates: [],
      revoked: [],
      clientCas: { Org1MSP: [ca.certificate] },
    }),
    storedRecord("fabric-former-channels", { old: { members } }),
  ];
  expect(checkFormerChannels(plan, storedStatus(state)).map(({ rule }) => rule)).toEqual(rules);
});

test("a channel cannot be removed while a failed update has left a removed client CA in it", () => {
  const clientCas = { roots: [ca.certificate], intermediates: [], crls: [] };
  const state = [updated("old", [{ ...org9, mspId: "Org1MSP", clientCas }], ["Org1MSP"])];
  expect(checkFormerChannels(plan, storedStatus(state)).map(({ rule }) => rule)).toEqual([
    "client-ca-in-channel",
  ]);
});

test("the name of a deleted channel cannot be used again", () => {
  const input = { removed: true, deleted: true };
  const state = [{ ...stored("mychannel-channel-status", { input }), type: "pulumi:index:Stash" }];
  expect(channelIdentityErrors(plan, storedStatus(state))).toMatchObject([
    { path: "fabric.channels.mychannel", severity: "error" },
  ]);
});

test.each([
  { channel: "old", name: "gone.example.com", errors: 1 },
  { channel: "old", name: "orderer0.example.com", errors: 0 },
  { channel: "mychannel", name: "gone.example.com", errors: 0 },
])("the consenter $name of channel $channel gives $errors errors", ({ channel, name, errors }) => {
  const participants = { partners: [], orderers: [{ name, address: "", listed: name }] };
  const applied = {
    ...plannedFacts(plan.networks.fabric, channel),
    kind: "application",
    members: {},
    participants,
  };
  const state = [
    { ...stored(`${channel}-channel-status`, { input: { applied } }), type: "pulumi:index:Stash" },
  ];
  expect(checkFormerChannels(plan, storedStatus(state))).toHaveLength(errors);
});
