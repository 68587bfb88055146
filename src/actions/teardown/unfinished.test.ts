import { expect, test } from "vitest";
import {
  storedAction,
  storedCommand,
  storedJournal,
  storedResource,
  storedStatus,
} from "../../../test/support/state/stored.js";
import { settingsOutput, settingsType } from "../../state/settings.js";
import { refuseUnfinishedDestroy } from "./unfinished.js";

const settings = storedResource(settingsType, "settings", {
  gzip: settingsOutput({ settings: {}, written: {}, plan: {} }),
});
const preflight = storedAction("gate:Preflight", { servers: [] });
const teardown = storedCommand("teardown", { servers: [], data: "delete" });

test.each([
  { title: "a new stack", state: [] },
  { title: "a stack whose first preflight failed", state: [storedResource(settingsType, "settings")] },
  { title: "a stack on servers", state: [settings, preflight, teardown] },
  {
    title: "a stack whose data was kept",
    state: [preflight, storedCommand("teardown", { servers: [], data: "keep" })],
  },
  { title: "a stack on a cluster", state: [settings, storedAction("gate:ClusterPreflight", {})] },
  {
    title: "a stack that is restored to another cluster",
    state: [settings, storedJournal("restore", "start")],
  },
])("$title can be updated", ({ state }) => {
  expect(() => refuseUnfinishedDestroy(storedStatus(state), "dev", "dev", [])).not.toThrow();
});

test.each([
  { title: "its settings but no preflight", state: [settings] },
  { title: "a teardown but no settings", state: [preflight, teardown] },
  {
    title: "only a namespace's teardown",
    state: [storedCommand("leave-namespace", { cluster: {}, data: "delete" })],
  },
])("a stack that has $title must be destroyed first", ({ state }) => {
  expect(() => refuseUnfinishedDestroy(storedStatus(state), "dev", "dev", [])).toThrow(
    "pulumi destroy --stack dev",
  );
});
