import { afterEach, expect, test, vi } from "vitest";
import { forged } from "../../../../test/support/protocols/blocks/edits.js";
import { origin, raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import { fabricPlanOf, referenceStack } from "../../../../test/support/topology/stack.js";
import { OrdererClient } from "../../../actions/fabric/orderer-client.js";
import { channelRoot, genesisBlock } from "../../../protocols/fabric/blocks/index.js";
import { stateChange } from "../../../topology/fabric/changes/migration/changes.js";
import { restoreObstacles } from "./channels.js";
import type { Migration } from "./migration.js";

afterEach(() => vi.restoreAllMocks());

test("backups are not restored if a channel accepts transactions, regardless of the recorded phase", async () => {
  const plan = fabricPlanOf(referenceStack(), "prod");
  const migration = { context: { plan }, target: plan, administrators: {} } as unknown as Migration;
  const open = genesisBlock(raftChannel, origin);
  const closed = forged(open, (content) =>
    content.getConfig()?.setChannelGroup(stateChange(channelRoot(raftChannel), "maintenance")?.to),
  );
  const block = vi.spyOn(OrdererClient.prototype, "block").mockRejectedValue(new Error("connection refused"));
  block.mockResolvedValueOnce(closed);
  expect(await restoreObstacles(migration)).toEqual([]);
  block.mockResolvedValueOnce(closed).mockResolvedValueOnce(open);
  expect(await restoreObstacles(migration)).toEqual([
    expect.stringContaining("mychannel accepts transactions at orderer1.example.com"),
  ]);
});
