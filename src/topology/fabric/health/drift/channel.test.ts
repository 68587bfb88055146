import { expect, test } from "vitest";
import { channelDrift, type DesiredChannel, type ObservedChannel, type ObservedPeer } from "./channel.js";

const channel: DesiredChannel = {
  name: "mychannel",
  madeBy: "mychannel-channel",
  server: "p1",
  anchors: { Org1: { mspId: "Org1MSP", anchors: ["10.0.0.21:7051"] } },
  members: {
    Org1: { server: "p1", peers: ["peer0.org1.example.com"] },
    Org5: { server: "p2", peers: ["bar.org5.example.com"] },
  },
  chaincodes: [{ name: "mycc", packageId: "mycc_1.0:abc", sequence: 1, content: "{}" }],
};

const peer: ObservedPeer = {
  joined: true,
  packages: ["mycc_1.0:abc"],
  definitions: { mycc: { sequence: 1, content: "{}" } },
};
const config: NonNullable<ObservedChannel["config"]> = {
  organizations: [
    { mspId: "Org5MSP", anchors: [] },
    { mspId: "Org1MSP", anchors: ["10.0.0.21:7051"] },
  ],
};
const org1 = (changed: Partial<ObservedPeer>): Record<string, ObservedChannel> => ({
  Org1: { config, peers: { "peer0.org1.example.com": { ...peer, ...changed } } },
  Org5: { config, peers: { "bar.org5.example.com": peer } },
});
const configured = (organizations: NonNullable<ObservedChannel["config"]>["organizations"]) => ({
  Org1: { config: { organizations }, peers: {} },
});

test.each<{ title: string; seen: Record<string, ObservedChannel>; drift: unknown[] }>([
  { title: "an unchanged channel has no drift", seen: org1({}), drift: [] },
  { title: "organisations that could not be queried report no drift", seen: {}, drift: [] },
  {
    title: "a channel that is missing on the orderers is reported",
    seen: { Org1: { peers: {} } },
    drift: [["p1", "channel", "mychannel", "on the orderers", "missing"]],
  },
  {
    title: "a different anchor peer is reported",
    seen: configured([
      { mspId: "Org1MSP", anchors: ["10.0.0.99:7051"] },
      { mspId: "Org5MSP", anchors: [] },
    ]),
    drift: [["p1", "anchors", "mychannel Org1", "10.0.0.21:7051", "10.0.0.99:7051"]],
  },
  {
    title: "a peer that left the channel is reported once, not for each chaincode",
    seen: org1({ joined: false, packages: [], definitions: {} }),
    drift: [["p1", "channel", "peer0.org1.example.com mychannel", "joined", "not joined"]],
  },
  {
    title: "a package that is not installed is reported",
    seen: org1({ packages: [] }),
    drift: [
      [
        "p1",
        "chaincode",
        "peer0.org1.example.com mychannel/mycc",
        "installed mycc_1.0:abc",
        "installed none",
      ],
    ],
  },
  {
    title: "a chaincode that is not committed is reported",
    seen: org1({ definitions: {} }),
    drift: [
      ["p1", "chaincode", "peer0.org1.example.com mychannel/mycc", "committed sequence 1", "not committed"],
    ],
  },
  {
    title: "a definition committed outside the stack is reported",
    seen: org1({ definitions: { mycc: { sequence: 2, content: "{}" } } }),
    drift: [["p1", "chaincode", "peer0.org1.example.com mychannel/mycc", "sequence 1", "sequence 2"]],
  },
  {
    title: "a definition with different content at the same sequence is reported",
    seen: org1({ definitions: { mycc: { sequence: 1, content: '{"version":"2"}' } } }),
    drift: [["p1", "chaincode", "peer0.org1.example.com mychannel/mycc", "{}", '{"version":"2"}']],
  },
])("$title", ({ seen, drift }) => {
  expect(
    channelDrift(channel, seen).map(({ server, kind, name, expected, found }) => [
      ...[server, kind, name],
      ...[expected, found],
    ]),
  ).toEqual(drift);
});

test("the remedy for a Raft channel that no orderer has never recreates it from its genesis block", () => {
  const { madeBy: _, ...onRaft } = channel;
  const remedies = [channel, onRaft].map((one) => channelDrift(one, { Org1: { peers: {} } })[0]?.remedy);
  expect(remedies).toEqual([
    "pulumi up --replace '**::mychannel-channel' --replace '**::mychannel-genesis-hash' --replace '**::mychannel-config'",
    "no orderer has its blocks: follow docs/guides/recovery.md. Restoring only the orderers can fork the chain",
  ]);
});

test("the remedy for a peer that left a channel reruns its organisation's join step", () => {
  expect(channelDrift(channel, org1({ joined: false }))[0]?.remedy).toBe(
    "pulumi up --replace '**::mychannel-join-Org1'",
  );
});
