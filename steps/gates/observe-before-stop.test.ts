import { expect, test } from "vitest";
import { obstaclesToStopping } from "../../topology/quorum/may-restart.js";
import { ensemble, quorumOf } from "../../topology/quorum/testing.js";
import { observeBeforeStop } from "./observe.js";

test.each([
  { title: "the quorum needs is probed again", answers: ["xsL", "xFL"], probes: 2, stops: false },
  { title: "the quorum can spare is not", answers: ["FsL", "FFL"], probes: 1, stops: true },
])("after one failed probe, a member that $title", async ({ answers, probes, stops }) => {
  let count = 0;
  const health = await observeBeforeStop(quorumOf(3), ["2"], async () => ensemble(answers[count++] ?? ""));
  expect([count, obstaclesToStopping(quorumOf(3), health, "2").length === 0]).toEqual([probes, stops]);
});
