import { expect, test } from "vitest";
import { awaitedFile } from "../../../topology/fabric/plan/peer-start.js";
import { withAccepted } from "../../risks.js";
import { extended, newChain, storedNetwork } from "../testing/stored-network.js";
import { holdPeers } from "./hold-peers.js";

const before = extended(newChain("etcdraft"), 2);
const revoked = extended(before, 1, { lastConfig: 3 });
const latest = extended(revoked, 2, { lastConfig: 3 });

function network(...peers: Parameters<typeof storedNetwork>[1]) {
  const stored = storedNetwork([before, latest, "unreachable"], peers);
  return {
    ...stored,
    hold: () => holdPeers(stored.spec, (_, work) => work(stored.open)),
    awaited: async (peer: string) =>
      String(await stored.shellOf(peer)(`cat ${awaitedFile} 2>/dev/null || :`)),
  };
}

test("only a peer that lacks the latest configuration awaits it, and a lost peer blocks nothing", async () => {
  const { hold, awaited } = network(before, revoked, latest, "lost", "unreachable");
  await hold();
  expect(await Promise.all(["p0", "p1", "p2"].map(awaited))).toEqual(["mychannel 4\n", "", ""]);
});

test("a height from before a restore is withdrawn, because the channel may never reach it", async () => {
  const { hold, awaited, write } = network(revoked);
  write(`p0/${awaitedFile}`, "mychannel 90\n");
  await hold();
  expect(await awaited("p0")).toBe("");
});

test("accepting the risk releases a waiting peer", async () => {
  const { hold, awaited } = network(before);
  await hold();
  await withAccepted("prod", ["revoked-keys"], hold);
  expect(await awaited("p0")).toBe("");
});
