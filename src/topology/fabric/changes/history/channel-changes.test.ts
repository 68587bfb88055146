import { expect, test } from "vitest";
import { raftChannel } from "../../../../../test/support/protocols/blocks/network.js";
import {
  channelRoot,
  type Genesis,
  settingsOf,
  unknownCertificate,
} from "../../../../protocols/fabric/blocks/index.js";
import { nextRevisions } from "../managed.js";
import { previewUpdate } from "./channel-changes.js";
import type { ChannelFacts } from "./records.js";
import { channelRefusals } from "./refusals.js";

const before: ChannelFacts = {
  organizations: ["Org1MSP", "Org5MSP"],
  ordering: ["OrdererMSP"],
  brokers: [],
  version: "2.4",
  consensus: "etcdraft",
};

const revisions = nextRevisions({}, settingsOf(channelRoot(raftChannel)));
const history = { desired: raftChannel, applied: { revisions }, revisions };
const admins = ["OrdererMSP", "Org1MSP", "Org5MSP", "Org7MSP"];
const { ordering, organizations } = raftChannel;
const faster = { ordering: { ...ordering, batch: { ...ordering.batch, timeoutMs: 500 } } };
const org7 = { mspId: "Org7MSP", caCertificate: unknownCertificate, tlsCaCertificate: unknownCertificate };

test.each<{ edit: Partial<Genesis>; lines: string[]; signers?: string[] }>([
  { edit: {}, lines: [] },
  {
    edit: faster,
    lines: ["Orderer/BatchTimeout/timeout: 2s → 500ms"],
    signers: ["OrdererMSP", "Org1MSP"],
  },
  {
    edit: { organizations: [...organizations, org7] },
    lines: ["Application/Org7MSP: none → member"],
    signers: ["Org1MSP", "Org5MSP"],
  },
  {
    edit: { version: "3.1" },
    lines: ["Capabilities: V2_0 → V3_0"],
    signers: ["OrdererMSP", "Org1MSP", "Org5MSP"],
  },
  {
    edit: { agreement: { policies: { Endorsement: "ANY Endorsement" } } },
    lines: ["Application/Policies/Endorsement: MAJORITY Endorsement → ANY Endorsement"],
    signers: ["Org1MSP", "Org5MSP"],
  },
])("a preview prints $lines", ({ edit, lines, signers = [] }) => {
  expect(previewUpdate(history, { ...raftChannel, ...edit }, "application", admins)).toEqual({
    lines,
    signers,
  });
});

test("a preview shows the revert of a failed change", () => {
  const failed = nextRevisions(revisions, settingsOf(channelRoot({ ...raftChannel, ...faster })));
  expect(previewUpdate({ ...history, revisions: failed }, raftChannel, "application", admins).lines).toEqual([
    "Orderer/BatchTimeout/timeout: reset to 2s (an interrupted update may have changed it)",
  ]);
});

test.each([
  { title: "it is still in the stack", signers: ["Org1MSP", "Org5MSP", "OrdererMSP"], refused: false },
  { title: "its keys are deleted", signers: ["Org1MSP", "OrdererMSP"], refused: true },
])("one of two organisations leaves a channel and $title (refused: $refused)", ({ signers, refused }) => {
  const now = { ...before, organizations: ["Org1MSP"] };
  expect(channelRefusals("a", before, now, signers).length > 0).toBe(refused);
});

test("one of three organisations may leave the channel and the stack at once, because two admins are a majority", () => {
  const three = { ...before, organizations: ["Org1MSP", "Org5MSP", "Org7MSP"] };
  expect(channelRefusals("a", three, before, ["Org1MSP", "Org5MSP", "OrdererMSP"])).toEqual([]);
});

test.each([
  { from: "2.4", to: "2.5", consensus: "kafka", refused: undefined },
  { from: "2.4", to: "3.1", consensus: "etcdraft", refused: undefined },
  { from: "2.5", to: "3.1", consensus: "kafka", refused: "uses Kafka ordering" },
])(
  "a change from Fabric $from to $to on $consensus is validated (refused: $refused)",
  ({ from, to, consensus, refused }) => {
    const output = channelRefusals(
      "a",
      { ...before, version: from, consensus },
      { ...before, version: to },
      admins,
    )[0]?.message;
    if (refused === undefined) expect(output).toBeUndefined();
    else expect(output).toContain(refused);
  },
);

test.each([
  { brokers: ["k1:9092", "k2:9092", "k3:9092"], consensus: "kafka", refused: false },
  { brokers: ["k1:9092", "k2:9093"], consensus: "kafka", refused: false },
  { brokers: ["k0:9092", "k1:9092", "k2:9092"], consensus: "kafka", refused: true },
  { brokers: ["k1:9092"], consensus: "kafka", refused: true },
  { brokers: [], consensus: "etcdraft", refused: false },
])(
  "a change of the brokers from k1 and k2 to $brokers on $consensus is validated (refused: $refused)",
  ({ refused, ...now }) => {
    const onKafka = { ...before, consensus: "kafka", brokers: ["k1:9092", "k2:9092"] };
    expect(channelRefusals("a", onKafka, { ...onKafka, ...now }, admins).length > 0).toBe(refused);
  },
);
