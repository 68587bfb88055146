import { expect, test } from "vitest";
import { origin, raftChannel } from "../../../../../test/support/protocols/blocks/network.js";
import { genesisBlock, readChannelConfig } from "../../../../protocols/fabric/blocks/index.js";
import { bftMigrationBlockers } from "./bft-blockers.js";

const orderers = ["10.0.1.31:7050", "10.0.1.32:7050", "10.0.1.41:7050"];
const on = (version: "2.5" | "3.1") => readChannelConfig(genesisBlock({ ...raftChannel, version }, origin));

test.each([
  {
    title: "a channel with Fabric 3 capabilities and the stack's own orderers can migrate",
    version: "3.1",
    orderers,
    message: [],
  },
  {
    title: "older capabilities must be raised first",
    version: "2.5",
    orderers,
    message: ['its capabilities are older than V3_0: set version: "3.1" and run pulumi up first'],
  },
  {
    title: "the consenters must match the stack's orderers",
    version: "3.1",
    orderers: [...orderers.slice(1), "10.0.1.42:7050"],
    message: [
      "it has consenters that are not in this stack: 10.0.1.31:7050",
      "these orderers are not its consenters: 10.0.1.42:7050; run pulumi up first",
    ],
  },
] as const)("$title", ({ version, orderers: known, message }) => {
  expect(bftMigrationBlockers(on(version), known)).toEqual(message);
});
