import type { common } from "@hyperledger/fabric-protos";
import { describe, expect, test } from "vitest";
import { channelBlock, channelConfig } from "../../../../test/support/protocols/blocks/channel-block.js";
import { computeUpdate, decode } from "../../../../test/support/protocols/blocks/fabric-tools.js";
import { type Anchor, anchorUpdate, readChannelConfig } from "./index.js";

const peer0: Anchor = { host: "peer0.org1.example.com", port: 7051 };
const peer1: Anchor = { host: "peer1.org1.example.com", port: 7051 };
const bar: Anchor = { host: "bar.org5.example.com", port: 7051 };

test("readChannelConfig returns organisations with their anchor peers", () => {
  const block = channelBlock(channelConfig({ Org1MSP: [peer0], Org5MSP: [] }));
  expect(readChannelConfig(block)).toMatchObject({
    channel: "mychannel",
    block: 7,
    sequence: 3,
    organizations: [
      { name: "Org1MSP", mspId: "Org1MSP", anchors: [{ host: "peer0.org1.example.com", port: 7051 }] },
      { name: "Org5MSP", mspId: "Org5MSP", anchors: [] },
    ],
    capabilities: { application: ["V2_5"] },
  });
});

test.each([
  { has: [peer0], desired: [peer0], change: false },
  { has: [peer0, peer1], desired: [peer1, peer0], change: false },
  { has: [], desired: [], change: false },
  { has: [], desired: [peer0], change: true },
  { has: [peer0], desired: [peer1], change: true },
  { has: [peer0], desired: [], change: true },
])(
  "changing from $has.length to $desired.length anchor peers results in update=$change",
  ({ has, desired, change }) => {
    const block = channelBlock(channelConfig({ Org1MSP: has, Org5MSP: [] }));
    expect(anchorUpdate(block, "Org1MSP", desired) !== undefined).toBe(change);
  },
);

test("an update for an organisation outside the channel fails with its name", () => {
  const block = channelBlock(channelConfig({ Org1MSP: [] }));
  expect(() => anchorUpdate(block, "Org5MSP", [bar])).toThrow(
    "Org5MSP is not an organisation of channel mychannel",
  );
});

describe("compared with Fabric's tools", () => {
  test.each([
    { rule: "adding the first anchor peers", before: { Org1MSP: [], Org5MSP: [] } },
    { rule: "replacing anchor peers", before: { Org1MSP: [peer1], Org5MSP: [bar] } },
  ])("configtxlator computes the same update for $rule", ({ before }) => {
    const original = channelConfig(before);
    const updated = channelConfig({ ...before, Org1MSP: [peer0] });
    const group = (config: common.Config) =>
      config.getChannelGroup()?.getGroupsMap().get("Application")?.getGroupsMap().get("Org1MSP");
    group(updated)?.setVersion(group(original)?.getVersion() ?? 0);

    const ours =
      anchorUpdate(channelBlock(original), "Org1MSP", [peer0])?.serializeBinary() ?? new Uint8Array();
    const theirs = computeUpdate("mychannel", original.serializeBinary(), updated.serializeBinary());
    expect(decode("common.ConfigUpdate", ours)).toEqual(decode("common.ConfigUpdate", theirs));
  });
});
