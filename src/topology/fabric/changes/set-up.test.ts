import { expect, test } from "vitest";
import { raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import { storedAction, storedStatus } from "../../../../test/support/state/stored.js";
import { fabricPlanOf, referenceStack } from "../../../../test/support/topology/stack.js";
import { withBatchTimeout } from "../../../protocols/fabric/blocks/batch.js";
import { anchorUpdate, channelRoot, genesisBlock } from "../../../protocols/fabric/blocks/index.js";
import { setUpSteps, unfinishedSetUps } from "./set-up.js";

const { fabric } = fabricPlanOf(referenceStack(), "dev").networks;
const withTimeout = (timeoutMs: number) => ({
  ...fabric,
  ordering: { ...fabric.ordering, batch: { ...fabric.ordering.batch, timeoutMs } },
});
const withChannel = (changed: object) => ({
  ...fabric,
  channels: fabric.channels.map((one) => ({ ...one, ...changed })),
});
const created = storedAction(
  "fabric:ChannelCreation",
  { channel: "mychannel" },
  { hash: "ab" },
  "mychannel-channel",
);
const tested = storedAction("gate:SmokeTest", { channel: "mychannel" }, {}, "mychannel-smoke");

test.each([
  ["is new", fabric, [], true, true],
  ["has a short timeout", withTimeout(100), [], false, false],
  ["has no chaincode", withChannel({ chaincodes: [] }), [], false, false],
  ["has partners", withChannel({ partners: ["other"] }), [], false, false],
  ["an interrupted update has created", withTimeout(100), [created], false, true],
  ["is complete", fabric, [created, tested], false, false],
])("the set-up of a channel that %s", (_, plan, stored, begins, ends) => {
  expect(setUpSteps(plan, storedStatus(stored), "mychannel")).toEqual({ begins, ends });
});

test("status reports the short timeout until the set-up ends, and a manual timeout is never replaced", () => {
  const root = channelRoot(raftChannel);
  const { timeoutMs } = raftChannel.ordering.batch;
  const short = withBatchTimeout(root, timeoutMs, 17) ?? root;
  const findings = (config: typeof root) =>
    unfinishedSetUps(fabric, storedStatus([created]), new Map([["mychannel", config]]));
  expect(findings(short)).toMatchObject([{ level: "warn", next: "pulumi up" }]);
  expect(findings(root)).toEqual([]);
  expect(unfinishedSetUps(fabric, storedStatus([]), new Map([["removed", short]]))).toEqual([]);
  expect(withBatchTimeout(short, 17, timeoutMs)?.toObject()).toEqual(root.toObject());
  expect(withBatchTimeout(root, 17, 5000)).toBeUndefined();
});

test("anchor peers in block 0 need no update", () => {
  const mspId = raftChannel.organizations[0]?.mspId ?? "";
  const anchors = [{ host: "peer0", port: 7051 }];
  const origin = { timestamp: new Date(0), nonce: Buffer.alloc(24) };
  expect(anchorUpdate(genesisBlock(raftChannel, origin), mspId, anchors)).toBeDefined();
  expect(
    anchorUpdate(genesisBlock(raftChannel, origin, { [mspId]: anchors }), mspId, anchors),
  ).toBeUndefined();
});
