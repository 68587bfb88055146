import { expect, test } from "vitest";
import { statusIn } from "../../../state/status.js";
import { peersToJoin, restartWarnings } from "./late-joins.js";

const first = "2026-05-05T00:00:00.000Z";
const second = "2026-06-06T00:00:00.000Z";

function statusWith(name: string, result: object) {
  const applied = JSON.stringify({
    channel: "trade",
    adminContext: { organization: { name: "Org1", mspId: "Org1MSP" } },
    peers: [{ name: "p0" }, { name: "p1" }],
    rebuiltAt: { p1: first },
  });
  const type = "consortium:fabric:ChannelMembership";
  const resources = [
    { urn: `urn:pulumi:prod::consortium::${type}::${name}`, type, outputs: { applied, result } },
  ];
  return statusIn({ deployment: { resources } });
}

test.each([
  { when: "nothing has changed", found: [] },
  { when: "a peer is added", peers: ["p0", "p1", "p2"], found: ["p2"] },
  { when: "a peer is rebuilt", rebuiltAt: { p0: second, p1: first }, found: ["p0"] },
  { when: "a peer is rebuilt again", rebuiltAt: { p1: second }, found: ["p1"] },
  { when: "the organisation was not admitted", result: { isAbsent: true }, found: ["p0", "p1"] },
  { when: "the organisation is new to the channel", action: "other-join-Org1", found: ["p0", "p1"] },
])("if $when, $found may have to join", (row) => {
  const { peers = ["p0", "p1"], rebuiltAt = { p1: first }, result = {}, action = "trade-join-Org1" } = row;
  const membership = {
    channel: "trade",
    organization: "Org1",
    peers: peers.map((name) => ({ name })),
    rebuiltAt,
  };
  expect(peersToJoin(membership as never, statusWith(action, result))).toEqual(row.found);
});

test("a preview names the serving peers that may restart for another owner's channel", () => {
  const channels = [
    { name: "trade", peers: ["p0", "p1"] },
    { name: "new", peers: ["p0"] },
    { name: "foreign", peers: ["p1", "p2"], invitation: {} },
  ];
  const fabric = { channels, revoked: [], organizations: [], ordering: { organizations: [] } };
  expect(restartWarnings(fabric as never, statusWith("trade-join-Org1", {}))).toEqual([
    "if foreign has a revocation after block 0, p1 restarts, and serves no client in trade until it has replayed the blocks up to there",
  ]);
});
