import { expect, test } from "vitest";
import {
  desiredOf,
  membersOf,
  type Observed,
  observedChain,
} from "../../../../../test/support/topology/fisco/health.js";
import { textOf } from "../../../../runtime/condition.js";
import { mayRestart } from "../../../health/quorum/may-restart.js";
import { changeText } from "../../changes/membership.js";
import { nextChange, simulateChanges } from "../../health/quorum/next-change.js";
import { sealerRules } from "../../health/quorum/sealer.js";
import { partnerFindings } from "../../health/status.js";
import type { FiscoPartner } from "../types.js";

/**
 * Probes only the nodes of one owner, in the words of `observedChain`. Each reports its peers' true heights.
 * @param own the IDs of that owner's nodes
 */
function seenBy(own: string, words: string, { but = {}, ...options }: Observed = {}) {
  const readings = Object.entries(observedChain(words, options).members).flatMap(([id, one]) =>
    one.readings ? [[id, one.readings.last] as const] : [],
  );
  const peerHeights = Object.fromEntries(readings.map(([id, { height }]) => [id, height]));
  const reported = readings.map(([id, { peers }]) => [id, { peerHeights, gatewayPeers: peers, ...but[id] }]);
  const { rules, members } = observedChain(words, { ...options, but: Object.fromEntries(reported) });
  return { rules, members: Object.fromEntries(Object.entries(members).filter(([id]) => own.includes(id))) };
}

/** Node 5 belongs to shop, and node 6 to mall. */
const desired = (words: string) =>
  desiredOf(words).map((node) => ({
    ...node,
    ...{ 5: { partner: "shop" }, 6: { partner: "mall" } }[node.id],
  }));

test.each([
  ["1 1 1 1 fx", "1 1 1 1 1", undefined, "5 is not connected to all sealers of this stack"],
  ["1 1 1 1 f", "1 1 1 1 1", "5: free → observer", undefined],
  ["1 1 1 1 ob", "1 1 1 1 1", undefined, "5 is catching up: height 9 of 20"],
  ["1 1 1 1 ox", "1 1 1 1 1", undefined, "5 is not connected to all sealers of this stack"],
  ["1 1 1 1 o", "1 1 1 1 1", "5: observer → sealer", undefined],
  [
    "1 1 1 1x o",
    "1 1 1 1 1",
    undefined,
    "5 would let shop halt the chain, until more sealers of other agencies are active",
  ],
  ["1 1 1 1 fx o", "1 1 1 1 1 1", "6: observer → sealer", undefined],
  ["1 1 1 1 1x", "1 1 1 1 f", "5: sealer → free", undefined],
  ["1 1 1 1 1", "1 1 1 1 o", "5: sealer → observer", undefined],
  ["1 1 1 1 1", "1 1 1 1 1", undefined, undefined],
])("the founder sees %s and wants %s: it sends %s, and waits because %s", (words, wanted, sent, reason) => {
  const health = seenBy("1234", words);
  const { change, unmet, waiting = [] } = nextChange(membersOf(health), health, desired(wanted), 0);
  expect([change && changeText(change), unmet]).toEqual([sent, []]);
  expect(waiting.map((one) => `${one.name} ${textOf(one.reason)}`)).toEqual(reason ? [reason] : []);
});

test("one sealer's report does not promote a partner's node", () => {
  const health = seenBy("1234", "1 1 1 1 ob", { but: { 1: { peerHeights: { 5: 20 } } } });
  expect(nextChange(membersOf(health), health, desired("1 1 1 1 1"), 0).change).toBeUndefined();
});

test("the founder keeps a sealer that the quorum needs because a partner's is down", () => {
  const health = seenBy("1234", "1 1 1 1 1x 1x");
  const { change, unmet } = nextChange(membersOf(health), health, desired("1 1 1 o 1 1"), 0);
  expect([change, unmet.length > 0]).toEqual([undefined, true]);
});

test.each([
  [
    "2 1 1 1 2 fx",
    "shop could halt the chain on its own until 6 has joined; wait, or lower its weight in fisco.partners.shop.nodes",
  ],
  ["2 1 1 1 2 1", undefined],
])("the founder lowers its own weight in %s: %s", (words, obstacle) => {
  const health = seenBy("1234", words);
  const wanted = desired("1 1 1 1 2 1");
  expect(simulateChanges(membersOf(health), health, wanted, undefined)?.obstacle).toBe(obstacle);
  expect(nextChange(membersOf(health), health, wanted, 0).unmet[0]?.condition).toBe(obstacle);
});

test.each([
  ["1 1 1 1 2 f 1", /^shop could halt the chain/],
  ["1 1 1 1 1 f 1", /^none$/],
])("mall replaces its sealer with one that never connects, and the founder wants %s", (words, obstacle) => {
  const health = seenBy("1234", "1 1 1 1 2 1 fx");
  const wanted = desired(words).map((node) => (node.id === "7" ? { ...node, partner: "mall" } : node));
  expect(simulateChanges(membersOf(health), health, wanted, undefined)?.obstacle ?? "none").toMatch(obstacle);
  expect(nextChange(membersOf(health), health, wanted, 0).unmet[0]?.condition ?? "none").toMatch(obstacle);
});

test("a preview lists the changes that wait for a partner separately", () => {
  const health = seenBy("1234", "1 1 1 1 f fx");
  const simulated = simulateChanges(membersOf(health), health, desired("1 1 1 1 1 o"), undefined);
  expect([
    simulated?.obstacle,
    simulated?.changes.map(changeText),
    simulated?.postponed?.map(changeText),
  ]).toEqual([undefined, ["5: free → observer"], ["5: observer → sealer", "6: free → observer"]]);
});

test.each<[string, string, boolean, Observed["but"]?]>([
  ["1234", "1 1 1 1 1", true],
  ["1234", "1 1 1 1 1x", false],
  ["1234", "1 1 1 1 1b", false],
  ["1234", "1 1 1 1 1", false, { 2: { peers: ["1", "3", "4"] } }],
  // A partner that announces a false height does not make the others count as broken, which could always restart.
  ["1234", "1 1 1 1x 1", false, Object.fromEntries([1, 2, 3].map((id) => [id, { peerHeights: { 5: 999 } }]))],
  ["1", "1 1 1 1 1", true],
  ["1", "1 1 1 1 1x", false],
  ["1", "1 1 1 1 1b", false],
  ["12", "1 1b 1 1 1 1 1x", false],
])("the owner of %s may restart node 1 of %s: %s", (own, words, ok, but = {}) => {
  const health = seenBy(own, words, { but });
  expect(mayRestart(membersOf(health), health, ["1"]).ok).toBe(ok);
});

test.each([
  ["1 1 1 1 1", 0, []],
  ["1b 1 1 1 1", 60, ["is catching up: height 9 of 20"]],
  ["1 1 1 1 1x", 5, ["is not connected to all sealers of other owners"]],
  ["1 1 1 1 1x", 60, []],
])("an agency's restarted node 1 of %s, after %i s: %j", (words, seconds, conditions) => {
  const health = seenBy("1", words, { seconds });
  const unmet = sealerRules.unmetMemberConditions(membersOf(health), { name: "1" }, health, {});
  expect(unmet.map(({ condition }) => condition)).toEqual(conditions);
});

test.each([
  [
    "1 1 1 1 fx",
    "waiting for shop: the node is not connected to all sealers of this stack. Then run pulumi up",
  ],
  [
    "1 1 1 1 f",
    "has the role free, and is ready to become sealer; run pulumi up, or else npx consortium drift",
  ],
  ["1 1 1 1 ob", "waiting for shop: the node is catching up: height 9 of 20. Then run pulumi up"],
  ["1 1 1 1 1x", "is disconnected or behind; contact shop"],
  ["1 1 1 1 1", undefined],
])("the founder's status of %s: %s", (words, message) => {
  const node = {
    name: "shop/n1",
    agency: "shop",
    id: "5",
    role: "sealer",
    weight: 1,
    address: "",
    p2pPort: 1,
  } as const;
  const partners = [{ name: "shop", nodes: [node], request: {} as FiscoPartner["request"] }];
  expect(partnerFindings({ partners }, seenBy("1234", words))).toEqual(
    message ? [{ level: "warn", subject: "shop/n1", message }] : [],
  );
});
