/** The situations in which several kinds of restore are refused. */

import { vi } from "vitest";
import { fiscoCommandHooks } from "../../../src/operations/fisco/command-hooks.js";
import * as localSettings from "../../../src/operations/stack/local-settings.js";
import type { FakeStack, Situation } from "./stack.js";

export const oldServer = { name: "o1", host: "old", machine: "old", planned: false, reason: "timeout" };

export const shareTrade = (stack: FakeStack) =>
  stack.store("trade-sharing-status", "pulumi:index:Stash", { input: { started: true } });

export const ofAnyRestore: Situation[] = [
  [
    "a snapshot lacks the blocks of the manifest",
    "lacks block 4 of audit",
    ({ storage }) => storage.junk.add("peer0"),
  ],
  [
    "the stack file has a pending change",
    "--accept pending-changes",
    () => vi.spyOn(localSettings, "pendingSettings").mockReturnValue(["tier: trial → economy"]),
  ],
  [
    "the state has another network",
    "the state has network beef",
    (stack) => stack.store("network-id", "random:index/randomId:RandomId", { hex: "beef" }),
  ],
  ["an image archive is missing", "fabric-peer", ({ images }) => images.mockRestore()],
  ["a snapshot is missing", "lacks the data of", ({ storage }) => storage.snapshots.splice(0, 4)],
  [
    "a repository is damaged",
    "a pack is damaged",
    ({ storage }) => Object.assign(storage, { damage: "structure" }),
  ],
  [
    "other owners have the chain",
    "shared chain",
    () => vi.spyOn(fiscoCommandHooks.partners, "restoreRefusals").mockReturnValue(["shared chain"]),
  ],
];

export const ofNetworkRestore: Situation[] = [
  ...ofAnyRestore,
  [
    "a former server is not fenced",
    "--accept unreachable-servers",
    ({ storage }) => storage.formerServers.push({ ...oldServer, found: "unreachable" }),
  ],
  [
    "a former server has data",
    "shut its machines down",
    ({ storage }) => storage.formerServers.push({ ...oldServer, found: "data" }),
  ],
  ["the heights of partners are unknown", "--partner-height trade=HEIGHT", shareTrade],
  [
    "it would undo a key rotation",
    "rotated key",
    () => vi.spyOn(fiscoCommandHooks.backup, "undoneByRestore").mockReturnValue(["rotated key"]),
  ],
];

export const staleState: Situation = [
  "the state is stale",
  "is stale",
  ({ records }) => records.set("p1 revision", { serial: 7, timeMs: 1 }),
];
