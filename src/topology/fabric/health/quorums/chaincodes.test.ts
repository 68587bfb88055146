import { expect, test } from "vitest";
import { quorumOf, running } from "../../../../../test/support/topology/quorums.js";
import { mayRestart, obstaclesToStopping } from "../../../health/quorum/may-restart.js";
import type { PlannedService } from "../../../plan/model/service.js";
import { type PeerResponse, peerRules } from "./ledgers.js";

/** @param packages ids; a leading `-` marks a container that is down */
const peer = (packages: string[], channel = "mychannel"): PeerResponse => ({
  container: running,
  serves: true,
  heights: { [channel]: 5 },
  chaincodes: packages.map((id) => ({ packageId: id.replace("-", ""), ready: !id.startsWith("-") })),
});

test.each([
  ["both serve it", peer(["cc_1:a"]), peer(["cc_1:a"]), true],
  ["the other peer's container is stopped", peer(["cc_1:a"]), peer(["-cc_1:a"]), false],
  ["the other peer's container is removed", peer(["cc_1:a"]), peer(["other_1:c"]), false],
  [
    "the other peer is far behind",
    { ...peer(["cc_1:a"]), heights: { mychannel: 9000 } },
    peer(["cc_1:a"]),
    false,
  ],
  ["only its own container is stopped", peer(["-cc_1:a"]), peer(["cc_1:a"]), true],
  ["a new version exists only on this peer", peer(["cc_1:a", "cc_2:b"]), peer(["cc_1:a"]), true],
  ["a new version crashes everywhere", peer(["cc_1:a", "-cc_2:b"]), peer(["cc_1:a", "-cc_2:b"]), true],
  [
    "the other peer runs only the new version",
    peer(["cc_1:a", "cc_2:b"]),
    peer(["-cc_1:a", "cc_2:b"]),
    false,
  ],
  ["the other peer is not in the channel", peer(["cc_1:a"]), peer([], "second"), true],
])("checks whether a peer with a chaincode may stop when %s", (_, own, other, ok) => {
  expect(mayRestart(quorumOf(2), { rules: peerRules, members: { 1: own, 2: other } }, ["1"]).ok).toBe(ok);
});

test("a peer without channels does not count as serving a chaincode, and may itself be stopped", () => {
  const members = { 1: peer(["cc_1:a"]), 2: peer(["-cc_1:a"]), 3: { ...peer(["cc_1:a"]), heights: {} } };
  const allowed = (name: string) => mayRestart(quorumOf(3), { rules: peerRules, members }, [name]).ok;
  expect([allowed("1"), allowed("3")]).toEqual([false, true]);
});

test.each([
  ["one of two chaincode containers", ["cc-1"], "cc_1:a", []],
  ["both chaincode containers", ["cc-1", "cc-2"], "cc_1:a", ["no other peer serves chaincode cc"]],
  [
    "one chaincode container and the peer of the other",
    ["cc-1", "2"],
    "cc_1:a",
    ["no other peer serves chaincode cc"],
  ],
  ["the last working chaincode container", ["cc-1"], "-cc_1:a", ["no other peer serves chaincode cc"]],
  ["a broken chaincode container", ["cc-2"], "-cc_1:a", []],
])("the outage check evaluates stopping %s", (_, names, second, losses) => {
  const stopping = names.map((name) => ({
    name,
    belongsTo: name.split("-")[1],
    env: { CHAINCODE_ID: "cc_1:a" },
  }));
  const health = { rules: peerRules, members: { 1: peer(["cc_1:a"]), 2: peer([second]) } };
  expect(
    peerRules.lossWithoutDependants?.(stopping as unknown as PlannedService[], quorumOf(2), health),
  ).toEqual(losses);
});

const stopped: PeerResponse = { container: { status: "exited", restarts: 0 }, serves: false, heights: {} };
const unreachable: PeerResponse = { ...stopped, container: { status: "unknown", restarts: 0 } };
const lagging: PeerResponse = { ...peer(["cc_1:a"]), heights: { mychannel: 4 } };

test.each([
  ["another peer has its blocks", peer([]), [lagging, peer(["cc_1:a"])], undefined],
  [
    "the other peers lag",
    peer([]),
    [lagging, lagging],
    "lags at height 4 of 5, so old may hold the only copy of private data",
  ],
  [
    "the other peer of its channel may be the stopped one",
    peer([]),
    [peer([], "second"), stopped],
    "only copy",
  ],
  [
    "the organisation has left its channel",
    peer(["cc_1:a"]),
    [peer([], "second"), peer([], "second")],
    undefined,
  ],
  ["no other peer serves the chaincode", peer([]), [peer(["-cc_1:a"]), stopped], "must serve chaincode cc"],
  ["it is unreachable", unreachable, [lagging, lagging], "npx consortium recover server"],
  [
    "it runs and fails a probe",
    { ...stopped, container: running },
    [lagging, lagging],
    "does not report its heights",
  ],
  ["it was stopped", stopped, [lagging, lagging], undefined],
])("checks whether a peer may be removed when %s", (_, old, [first = stopped, second = stopped], refusal) => {
  const health = { rules: peerRules, members: { old, 1: first, 2: second } };
  const [obstacle] = obstaclesToStopping(quorumOf(2), health, "old");
  expect(obstacle?.condition).toEqual(refusal && expect.stringContaining(refusal));
});
