import { expect, test } from "vitest";
import {
  blockFile,
  extended,
  newChain,
  type Stored,
  storedNetwork,
} from "../../../../test/support/actions/fabric/stored-network.js";
import { partnerRefusal, startRefusal } from "./start-check.js";
import { StoredLedger } from "./stored-ledger.js";

const old = extended(newChain("etcdraft"), 2);
const current = extended(old, 3);
const fork = extended(old, 5);
const forged = extended(old, 9, { signer: "peer" });
const bftOld = newChain("BFT");
const bft = extended(bftOld, 2);

test.each<[string, Stored[], Stored[], string]>([
  ["a new network", ["lost", "lost", "lost"], ["lost"], "allowed"],
  ["all orderers lost", ["lost", "lost", "lost"], [current], "p0 has block 5, and no orderer has a ledger"],
  ["a lost minority of another owner's consenters", ["lost"], [current], "allowed"],
  ["a lagging peer", [current, current, current], [old], "allowed"],
  ["one lagging orderer", [current, old, current], [current], "allowed"],
  ["one lagging and one unreachable", [current, old, "unreachable"], [current], "allowed"],
  ["everything restored", [old, old, old], [old, "unreachable"], "allowed"],
  ["blocks that a peer signed itself", [old, old, old], [forged], "allowed"],
  ["all orderers restored", [old, old, old], [old, forged, current], "p2 has blocks 3 to 5, which o0 lacks"],
  [
    "a majority restored",
    [old, current, old],
    [current],
    "npx consortium recover quorum --from o1 --stack prod",
  ],
  ["a longer fork", [fork, fork, fork], [current], "block 5 of p0 differs from that of o0"],
  ["an unreadable majority", [old, "unreachable", "unreachable"], [current], "cannot be compared"],
  ["a restored majority and an unreadable peer", [old, old, current], ["unreachable"], "--from o2"],
  ["one restored, one unreadable and one lost", [old, "unreachable", "lost"], [current], "o1 cannot be read"],
  ["an unreadable one that may be current", [old, old, "unreachable"], [current], "Next: restore access"],
  ["two of four restored on BFT", [bftOld, bftOld, bft, bft], [bft], "allowed"],
  ["three of four restored on BFT", [bftOld, bftOld, bftOld, bft], [bft], "restore a newer backup"],
])("the start check decides correctly with %s", async (_, orderers, peers, outcome) => {
  const { spec, open } = storedNetwork(orderers, peers);
  expect((await startRefusal(spec, open)) ?? "allowed").toContain(outcome);
});

test.each<[string, Stored[], string]>([
  ["all three consenters", [old, current, old], "channel mychannel: their height is 6"],
  ["two of three consenters", [old, old], "CONSORTIUM_ACCEPT=prod:partner-fork"],
  ["one of three consenters", [old], "allowed"],
  ["new orderers", ["lost", "lost", "lost"], "allowed"],
  ["an orderer on Kafka", [newChain("kafka")], "their height is 1"],
])("with partners, a start of %s is answered with: %s", async (_, orderers, outcome) => {
  const { spec, open } = storedNetwork(orderers, []);
  expect((await partnerRefusal(spec, open)) ?? "allowed").toContain(outcome);
});

test("after a crash, blocks in a follower's write-ahead log count as present", async () => {
  const { spec, open, write } = storedNetwork([current, old, old], [current]);
  write("o1/etcdraft/wal/mychannel/1.wal", blockFile(current));
  expect(await startRefusal(spec, open)).toBeUndefined();
});

test("a majority of stale orderers cannot be started even one at a time, but the up-to-date orderer can", async () => {
  const { spec, open } = storedNetwork([current, old, old], [current]);
  expect(await startRefusal({ ...spec, starting: ["o1"] }, open)).toContain("would fork");
  expect(await startRefusal({ ...spec, starting: ["o0"] }, open)).toBeUndefined();
});

test.each(["old", "empty"])(
  "an %s orderer on Kafka starts only while the topic has the peers' transactions",
  async (data) => {
    const before = extended(newChain("kafka"), 1);
    const after = extended(before, 1);
    const { spec, open, write } = storedNetwork([data === "old" ? before : "lost"], [before, after], [[]]);
    write("k0/mychannel-0/0.log", Buffer.concat([Buffer.alloc(23), blockFile(before)]));
    expect(await startRefusal(spec, open)).toContain("would fork");
    write("k0/mychannel-0/0.log", blockFile(after));
    expect(await startRefusal(spec, open)).toBeUndefined();
  },
);

test.each([
  { restored: 1, outcome: "allowed" },
  { restored: 2, outcome: "would fork" },
])(
  "if $restored of 3 Kafka replicas were restored, the result for stale orderers is $outcome",
  async ({ restored, outcome }) => {
    const before = extended(newChain("kafka"), 1);
    const after = extended(before, 1);
    const { spec, open, write } = storedNetwork([before], [after], [[], [], []]);
    for (const broker of [0, 1, 2])
      write(
        `k${broker}/mychannel-0/0.log`,
        Buffer.concat([Buffer.alloc(23), blockFile(broker < restored ? before : after)]),
      );
    expect((await startRefusal(spec, open)) ?? "allowed").toContain(outcome);
  },
);

test("wake requires --accept lower-heights if the data predates the hibernation", async () => {
  const { spec, open } = storedNetwork([old, old, old], [old]);
  expect(await startRefusal({ ...spec, recorded: { o0: { mychannel: 6 } } }, open)).toMatch(
    /height is 3, but the height at hibernation was 6.*wake --accept lower-heights/s,
  );
});

test("every block is found across several block files, even if blocks are large or the last is incomplete", async () => {
  const chain = extended(extended(current, 2, { bytes: 100_000 }), 8, { bytes: 20_000 });
  const { write, shellOf } = storedNetwork([old], []);
  write("o0/chains/mychannel/blockfile_000001", blockFile(chain.slice(3, 8)));
  write("o0/chains/mychannel/blockfile_000002", blockFile(chain.slice(8)).subarray(0, -9));
  const ledger = (await StoredLedger.openAll("o0", shellOf("o0"), "chains")).get("mychannel");
  expect(ledger?.height).toBe(15);
  for (const [number, block] of chain.slice(0, 15).entries())
    expect(Buffer.from((await ledger?.block(number))?.bytes() ?? []).equals(block.serializeBinary())).toBe(
      true,
    );
});
