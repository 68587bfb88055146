import { expect, test } from "vitest";
import { settingsOutput, settingsType } from "../../state/settings.js";
import { storedJournal } from "../../state/testing.js";
import { refuseUnfinishedDestroy } from "./unfinished.js";

const settings = { type: settingsType, outputs: { gzip: settingsOutput({ settings: {}, plan: {} }) } };

test.each([
  { title: "a new stack", state: [] },
  { title: "a stack whose first preflight failed", state: [{ type: settingsType }] },
  { title: "a stack on servers", state: [settings, { type: "consortium:gate:Preflight" }] },
  { title: "a stack on a cluster", state: [settings, { type: "consortium:gate:ClusterPreflight" }] },
  {
    title: "a stack that is restored to another cluster",
    state: [settings, storedJournal("restore", "start")],
  },
])("$title can be updated", ({ state }) => {
  expect(() => refuseUnfinishedDestroy(state, "dev", "dev")).not.toThrow();
});

test("a stack that has its settings but no preflight must be destroyed first", () => {
  expect(() => refuseUnfinishedDestroy([settings], "dev", "dev")).toThrow("pulumi destroy --stack dev");
});
