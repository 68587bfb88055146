import { expect, test } from "vitest";
import { startRefusal } from "../../../actions/fabric/ledger/start-check.js";
import {
  extended,
  newChain,
  type Stored,
  storedNetwork,
} from "../../../actions/fabric/testing/stored-network.js";
import type { Runtime } from "../../../runtime/runtime.js";
import type { VolumeShell } from "../../../runtime/volume.js";
import { examineLedgers } from "../examine-ledgers.js";
import { assess } from "./assess.js";

const old = extended(newChain("etcdraft"), 2);
const current = extended(old, 3);
const fork = extended(old, 1);

test.each<[string, Stored[], Stored[], string]>([
  ["two lost disks", [current, "lost", "lost"], [current, old], "rebuilds o1,o2"],
  ["a fork that no peer has", [current, fork, fork], [current], "rebuilds o1,o2"],
  ["a peer ahead", [old, "lost", "lost"], [old, current], "p1 has blocks 3 to 5, which o0 lacks"],
  ["a peer on a fork", [current, "lost", "lost"], [fork], "block 3 of p0 differs"],
  ["an orderer ahead", [old, current, "lost"], [old], "Use --from o1"],
  ["an unreachable orderer", [current, "unreachable", "lost"], [old], "o1 cannot be fenced"],
  ["an unreachable peer", [current, "lost", "lost"], ["unreachable"], "--accept unread-ledger:p0"],
  ["an empty survivor", ["lost", current, "lost"], [old], "o0 has no complete ledger"],
  ["a channel on BFT", [newChain("BFT"), "lost", "lost"], [], "not a Raft consenter"],
])("a recovery with %s is assessed correctly", async (_, orderers, peers, outcome) => {
  const { spec, open } = storedNetwork(orderers, peers);
  const { refused, rebuilt } = await assess({ ...spec, from: "o0", channels: ["mychannel"] }, open);
  expect(refused.join() || `rebuilds ${rebuilt}`).toContain(outcome);
});

test.each([2, 3, 4, 5, 6])(
  "a copy interrupted after %i commands blocks startup and can be resumed",
  async (commands) => {
    const { spec, open, shellOf } = storedNetwork([current, old, old], [current]);
    const clone = (target: VolumeShell) => cloneVolume(shellOf("o0"), new Map([["o1", target]]), () => {});
    let left = commands;
    await expect(
      clone((...args) => (left-- > 0 ? shellOf("o1")(...args) : Promise.reject(new Error("cut")))),
    ).rejects.toThrow("cut");
    expect(await startRefusal(spec, open)).toContain("the ledger copy into o1 is incomplete");
    await clone(shellOf("o1"));
    expect(await startRefusal(spec, open)).toBeUndefined();
    await shellOf("o1")("diff -r chains ../o0/chains; diff -r .replaced-* ../o2");
  },
);

test.each(["./../etc/passwd", "./a;reboot", "/etc/passwd"])(
  "the path %s in the survivor's listing is rejected",
  async (path) => {
    await expect(
      cloneVolume(
        async () => Buffer.from(`1 0:0 ${path}\n`),
        new Map(),
        () => {},
      ),
    ).rejects.toThrow("unexpected file");
  },
);

test.each<[string, Stored[], Stored, string[]]>([
  ["a lag", [current, old], old, []],
  ["a fork at a lower height", [fork, current], current, ["o0 ledger-fork"]],
  ["a peer ahead of all orderers", [old, old], current, ["p0 ledger-fork"]],
])("status raises the expected alarms for %s", async (_, orderers, peer, alarms) => {
  const { spec, open } = storedNetwork(orderers, [peer]);
  const found = await examineLedgers(spec, ["o0", "o1", "p0"], {
    runtime: {} as Runtime,
    open,
  });
  expect(found.map(({ subject, alarm }) => `${subject} ${alarm}`)).toEqual(alarms);
});
