import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { referenceStack, settingsOf } from "../../../../test/support/topology/stack.js";
import { emptyStatus } from "../../../state/status.js";
import { planNetwork } from "../../plan/plan.js";
import type { ChannelPeers } from "../changes/history/records.js";
import { fabricRefusals, plannedFacts } from "../changes/history/refusals.js";
import { deployedFabric } from "../state/status.js";
import { withPaused } from "./peer-start.js";

test("a start pauses each channel once, resumes it when it is listed again, and fails if it cannot pause", () => {
  const data = mkdtempSync(join(tmpdir(), "paused-"));
  onTestFinished(() => rmSync(data, { recursive: true }));
  for (const channel of ["trade", "trade2", "locked"])
    mkdirSync(join(data, "chains/chains", channel), { recursive: true });
  writeFileSync(join(data, "peer"), '#!/bin/sh\necho $2 $4; [ "$4" != locked ]', { mode: 0o755 });
  const start = (...paused: string[]) =>
    spawnSync(
      "env",
      [`PATH=${data}:${process.env.PATH}`, ...withPaused(["peer", "node", "start"], paused, data)],
      { encoding: "utf8" },
    )
      .stdout.trim()
      .split("\n");
  expect(start()).toEqual(["start"]);
  expect(start("trade", "unjoined")).toEqual(["pause trade", "start"]);
  expect(start("trade")).toEqual(["start"]);
  expect(start("trade2")).toEqual(["resume trade", "pause trade2", "start"]);
  expect(start("locked", "trade2")).toEqual(["pause locked"]);
});

describe("a channel that has only bar of Org5", () => {
  const bar = "bar.org5.example.com";
  const foo = "foo27.org5.example.com";
  const stack = referenceStack();
  Object.assign(stack.fabric.channels?.mychannel ?? {}, {
    organizations: ["Org5"],
    peers: { Org5: ["bar"] },
    chaincodes: {},
  });
  const planAfter = (before: ChannelPeers) =>
    planNetwork(settingsOf(stack), {
      stack: "dev",
      packages: { channelPeers: new Map([["mychannel", before]]) },
    });

  test.each([
    { peers: [bar], pausing: [] },
    { peers: [bar, foo], pausing: [foo] },
    { peers: [bar, "peer0.org1.example.com"], pausing: [] },
  ])("pauses $pausing after it had $peers", ({ peers, pausing }) => {
    const { services } = planAfter({ peers });
    expect(
      services
        .filter(({ command }) => command.join().includes("paused=' mychannel '"))
        .map(({ name }) => name),
    ).toEqual(pausing);
  });

  test.each([
    { peers: [foo], refused: ["fabric.channels.mychannel.peers.Org5"] },
    { peers: [foo, bar], refused: [] },
  ])("after $peers, $refused is refused", ({ peers, refused }) => {
    const fabric = planAfter({ peers }).networks.fabric ?? expect.unreachable();
    const applied = {
      ...plannedFacts(fabric, "mychannel"),
      kind: "application",
      members: {},
      peers,
    } as const;
    const status = { ...deployedFabric(emptyStatus), channels: new Map([["mychannel", { applied }]]) };
    expect(fabricRefusals(fabric, status).map(({ path }) => path)).toEqual(refused);
  });
});

test("every peer pauses a deleted channel, which a backup may bring back", () => {
  const { services } = planNetwork(settingsOf(referenceStack()), {
    stack: "prod",
    packages: { deletedChannels: ["old"] },
  });
  const pauses = services
    .filter(({ role }) => role === "peer")
    .map(({ command }) => command.join().includes("paused=' old '"));
  expect(new Set(pauses)).toEqual(new Set([true]));
});
