import type { V1Pod } from "@kubernetes/client-node";
import { expect, test } from "vitest";
import { volumesOf } from "./stored-state.js";

const bound = { spec: { volumeName: "pv" } };

test.each([
  { title: "a stopped member's claim", claim: bound, is: "data" },
  {
    title: "a claim from a snapshot",
    claim: { spec: { dataSourceRef: { kind: "VolumeSnapshot", name: "monday" } } },
    is: "data",
  },
  { title: "a recreated claim", claim: {}, is: "empty" },
  { title: "a claim that the init container found empty", claim: bound, exitCode: 3, is: "empty" },
  { title: "a claim whose loss is accepted", claim: bound, accepted: true, is: "empty" },
  {
    title: "a claim rebuilt after an accepted loss",
    claim: bound,
    accepted: true,
    exitCode: 0,
    is: "data",
  },
  { title: "a claim without its volume", claim: { ...bound, status: { phase: "Lost" } }, is: "absent" },
  { title: "a missing claim", is: "absent" },
])("$title is reported as $is", ({ claim, accepted, exitCode, is }) => {
  const pod = {
    status: { initContainerStatuses: [{ name: "prepare-peer", state: { terminated: { exitCode } } }] },
  } as V1Pod;
  const claims = claim ? [{ metadata: { name: "a-b" }, ...claim }] : [];
  expect(
    volumesOf({ volumes: ["a.b"], container: "peer" }, accepted ? {} : { "volume.a-b": "yes" }, claims, pod),
  ).toEqual({ "a.b": is });
});
