import { common } from "@hyperledger/fabric-protos";
import { expect, test } from "vitest";
import {
  extended,
  newChain,
  type Stored,
  storedNetwork,
} from "../../../../test/support/actions/fabric/stored-network.js";
import { startRefusal } from "../../../actions/fabric/ledger/start-check.js";
import { readAllNodes } from "../../../actions/fabric/ledger/stored-configs.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { stagingDirectory } from "../../../runtime/volume-directory.js";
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

test("a recovery is refused while a consenter that the stack file lacks could still vote", async () => {
  const { spec, open } = storedNetwork([current, "lost", "lost"], [old]);
  const { o2: _, ...endpoints } = spec.endpoints;
  const { refused } = await assess({ ...spec, endpoints, from: "o0", channels: ["mychannel"] }, open);
  expect(refused).toEqual([expect.stringContaining("the consenter at 10.0.1.41:7050 cannot be fenced")]);
});

test("an interrupted copy blocks the start of the orderers", async () => {
  const { spec, open, shellOf } = storedNetwork([current, current, old], [current]);
  await shellOf("o1")(`mkdir ${stagingDirectory}`);
  expect(await startRefusal(spec, open)).toContain("the ledger copy into o1 is incomplete");
});

test.each<[string, Stored[], Stored, string[]]>([
  ["a lag", [current, old], old, []],
  ["a fork at a lower height", [fork, current], current, ["o0 ledger-fork"]],
  ["a peer ahead of all orderers", [old, old], current, ["p0 ledger-fork"]],
])("status raises the expected alarms for %s", async (_, orderers, peer, alarms) => {
  const { spec, open } = storedNetwork(orderers, [peer]);
  const found = await examineLedgers(spec, await readAllNodes(spec, open), {} as Runtime);
  expect(found.map(({ subject, alarm }) => `${subject} ${alarm}`)).toEqual(alarms);
});

const long = extended(old, 40);

/** Returns the blocks as a peer stores them. From block `differing` on, its commit hashes are other ones. */
function validated(height: number, differing = Number.POSITIVE_INFINITY, code = 0) {
  return long.slice(0, height).map((block, number) => {
    const copy = common.Block.deserializeBinary(block.serializeBinary());
    const none = new Uint8Array();
    const codes = Uint8Array.of(number === differing ? code : 0);
    const hash = Uint8Array.of(number, Number(number >= differing));
    if (number > 0) for (const entry of [none, codes, none, hash]) copy.getMetadata()?.addMetadata(entry);
    return copy;
  });
}

test.each([
  { peer: validated(30), found: [] },
  { peer: validated(1), found: [] },
  { peer: validated(43, 42, 24), found: ["in block 42 is INVALID_WRITESET at p1, but VALID at p0"] },
  { peer: validated(30, 17, 11), found: ["in block 17 is MVCC_READ_CONFLICT at p1, but VALID at p0"] },
  { peer: validated(43, 1, 24), found: ["in block 1 is INVALID_WRITESET at p1, but VALID at p0"] },
  { peer: validated(43, 9), found: ["block 9 has written other values at p1 than at p0"] },
])("of two peers with the same blocks, status reports $found", async ({ peer, found }) => {
  const { spec, open } = storedNetwork([long], [validated(43), peer]);
  expect(await examineLedgers(spec, await readAllNodes(spec, open), {} as Runtime)).toMatchObject(
    found.map((text) => ({ level: "bad", alarm: "ledger-fork", message: expect.stringContaining(text) })),
  );
});
