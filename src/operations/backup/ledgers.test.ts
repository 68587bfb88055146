import { expect, test } from "vitest";
import { describeLoss } from "./ledgers.js";

test.each([
  { surviving: {}, loss: "which later blocks and configuration changes are lost is unknown" },
  {
    surviving: { trade: { latest: 7, configs: [], continuesBackup: true } },
    loss: "the node that responds has no later block",
  },
  {
    surviving: { trade: { latest: 9, configs: [], continuesBackup: true } },
    loss: "at most blocks 8 to 9 would be lost",
  },
  {
    surviving: { trade: { latest: 20, configs: [9, 15], continuesBackup: true } },
    loss: "at most blocks 8 to 20 would be lost, with the configuration changes in blocks 9, 15",
  },
  {
    surviving: { trade: { latest: 5, configs: [], continuesBackup: false } },
    loss: "the node that responds is behind or has another history, so any of its blocks up to 5 may be lost",
  },
])("a restore reports: $loss", ({ surviving, loss }) => {
  expect(describeLoss([{ ledger: "trade", number: 7 }], surviving)).toEqual([
    `trade: the backup has at least blocks 0 to 7; ${loss}`,
  ]);
});
