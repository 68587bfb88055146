import * as fc from "fast-check";
import { expect, test } from "vitest";
import { storedAction, storedStatus } from "../../../../test/support/state/stored.js";
import { fabricPlanOf, referenceStack } from "../../../../test/support/topology/stack.js";
import { summaryText } from "../../changes/summary/text.js";
import { channelsOf } from "../../health/availability/channels.js";
import {
  availabilityOf,
  outagesOfStopping,
  outageText,
  quorumBatches,
} from "../../health/availability/evaluate.js";
import { neighboursOf } from "../../health/availability/paths.js";
import type { Channel } from "../../plan/model/channel.js";
import { runRules } from "../../rules/rule.js";
import { unpublishedIn } from "../changes/pki/publication.js";
import { spareOrganization } from "../plan/chaincode/release.js";
import type { Partner } from "../plan/types.js";
import { channelRedundancy } from "../rules/availability.js";
import { issuedIn } from "../state/pki.js";
import { type PeerResponse, peerRules } from "./quorums/ledgers.js";
import { raftRules } from "./quorums/raft.js";

const letters = ["a", "b", "c"];
const peer = (letter: string) => `p.${letter}.io`;

/** Plans three organisations with one peer each, and the chaincode cc in the channel ch. */
function planOf(chaincode: object = {}, channel: object = {}) {
  const stack = referenceStack();
  const organizations = Object.fromEntries(
    letters.map((one, index) => [
      one,
      { mspId: one, domain: `${one}.io`, peers: { p: `p${index + 1}` }, anchors: ["p"] },
    ]),
  );
  const ch = {
    organizations: letters,
    chaincodes: { cc: { image: "mycc", port: 9999, ...chaincode } },
    ...channel,
  };
  return fabricPlanOf({ ...stack, fabric: { ...stack.fabric, organizations, channels: { ch } } }, "dev");
}

const up: PeerResponse = {
  container: { status: "running", restarts: 0 },
  serves: true,
  heights: { ch: 100 },
  peersKnown: { ch: 2 },
  chaincodes: [{ packageId: "cc_1:0", ready: true }],
};
const states: Readonly<Record<string, PeerResponse>> = {
  up,
  "cut-off": up,
  frozen: { ...up, writeFailure: "a write did not finish within 10 s" },
  down: { container: { status: "exited", restarts: 0 }, serves: false, heights: {} },
  hung: { container: up.container, serves: false, heights: {} },
  unknown: { container: { status: "unknown", restarts: 0 }, serves: false, heights: {} },
  "no-chaincode": { ...up, chaincodes: [{ packageId: "cc_1:0", ready: false }] },
  "not-joined": { ...up, heights: {}, peersKnown: {} },
  lagging: { ...up, heights: { ch: 10 } },
  isolated: { ...up, peersKnown: { ch: 0 } },
  "sees-1": { ...up, peersKnown: { ch: 1 } },
  "sees-3": { ...up, peersKnown: { ch: 3 } },
};

/** @param peers the states of the three peers, e.g. `up down up` */
const observe = (peers: string) => ({
  cutOff: new Map(
    letters.map((one, index) => [peer(one), peers.split(" ")[index] === "cut-off" ? ["ch"] : []]),
  ),
  quorums: letters.map((one, index) => ({
    name: `peers-${one}`,
    quorum: { members: [{ name: peer(one) }] },
    health: {
      rules: peerRules,
      members: { [peer(one)]: states[peers.split(" ")[index] ?? ""] as PeerResponse },
    },
  })),
});

const collection = (members: string, rest: object = {}) => ({
  collections: [
    {
      name: "secret",
      policy: `OR(${[...members].map((one) => `'${one}.member'`)})`,
      maxPeerCount: 2,
      ...rest,
    },
  ],
});
const any = "OR('a.peer','b.peer','c.peer')";
const majority = planOf();
const { fabric } = majority.networks;
const partners = [{ name: "d", mspId: "d", peers: ["p.d.io:7051"] } as unknown as Partner];
const plans = {
  majority,
  "a and b": planOf({ policy: "AND('a.peer','b.peer')" }),
  "channel's ANY": planOf({}, { policies: { Endorsement: "ANY Endorsement" } }),
  "two copies": planOf({ policy: any, ...collection("abc", { requiredPeerCount: 1 }) }),
  "collection of a and b": planOf(collection("ab")),
  "collection signed by c": planOf(
    collection("abc", { endorsementPolicy: { signaturePolicy: "OR('c.peer')" } }),
  ),
  "c's own": planOf({ policy: "/Channel/Application/c/Endorsement" }),
  "no chaincode": planOf({}, { chaincodes: {} }),
  partner: {
    ...majority,
    networks: {
      fabric: { ...fabric, partners, channels: fabric.channels.map((one) => ({ ...one, partners: ["d"] })) },
    },
  },
};
const channelOf = (name: keyof typeof plans) => channelsOf(plans[name])[0] as Channel;

test.each([
  ["majority", "up up down", "available"],
  ["majority", "up down down", "unavailable"],
  ["majority", "up no-chaincode not-joined", "unavailable"],
  ["majority", "up up cut-off", "available"],
  ["majority", "cut-off cut-off cut-off", "unavailable"],
  ["majority", "up frozen cut-off", "unavailable"],
  ["majority", "up unknown down", "unknown"],
  ["majority", "unknown down down", "unavailable"],
  ["majority", "isolated sees-1 sees-1", "available"],
  ["majority", "isolated isolated isolated", "unavailable"],
  ["channel's ANY", "isolated isolated isolated", "available"],
  ["a and b", "up up down", "available"],
  ["a and b", "up down up", "unavailable"],
  ["channel's ANY", "down down up", "available"],
  ["c's own", "down down up", "available"],
  ["c's own", "up up down", "unavailable"],
  ["two copies", "up no-chaincode down", "available"],
  ["two copies", "up down down", "unavailable"],
  ["collection of a and b", "up down up", "unavailable"],
  ["collection signed by c", "up up down", "unavailable"],
  ["no chaincode", "down down up", "available"],
  ["no chaincode", "down down down", "unavailable"],
  ["partner", "up up down", "available"],
  ["partner", "sees-1 sees-1 down", "unavailable"],
] as const)("%s, peers %s: %s", (plan, peers, state) => {
  expect(availabilityOf(channelOf(plan), observe(peers)).state).toBe(state);
});

test("only the channel without a leader is unavailable", () => {
  const view = { hasSeenLeader: true, size: 1 };
  const consents = { ch: { ...view, leads: true, active: 1 }, other: { ...view, leads: false, active: 0 } };
  const health = { rules: raftRules, members: { o: { ...up, consents } } };
  const quorums = [{ name: "orderers", quorum: { members: [{ name: "o" }] }, health }];
  const reasons = ["ch", "other"].map(
    (name) => availabilityOf({ ...channelOf("majority"), name }, { quorums }).reasons,
  );
  expect(reasons).toEqual([[], ["the quorum of orderers is lost"]]);
});

function verdict(channel: Channel, peers: string, stopping = "p.a.io") {
  const [outage] = outagesOfStopping([channel], [stopping], observe(peers));
  return outage
    ? outage.repairFirst.map(({ service }) => `repair ${service}`).join() || "warning"
    : "allowed";
}

test.each([
  ["majority", "up up up", "allowed"],
  ["majority", "up up down", "repair p.c.io"],
  ["majority", "up up unknown", "repair p.c.io"],
  ["majority", "up up lagging", "repair p.c.io"],
  ["majority", "up up cut-off", "repair p.c.io"],
  ["majority", "up up frozen", "repair p.c.io"],
  ["majority", "cut-off cut-off cut-off", "allowed"],
  ["majority", "up up isolated", "repair p.c.io"],
  ["majority", "isolated isolated isolated", "allowed"],
  ["majority", "up no-chaincode up", "repair cc-ch-p.b.io"],
  ["majority", "up up not-joined", "warning"],
  ["majority", "isolated sees-1 down", "warning"],
  ["majority", "down up up", "allowed"],
  ["majority", "no-chaincode up down", "allowed"],
  ["a and b", "up up down", "warning"],
  ["two copies", "up up down", "repair p.c.io"],
  ["partner", "sees-3 sees-3 sees-3", "allowed"],
  ["partner", "up up up", "warning"],
] as const)("%s, peers %s, stopping the first: %s", (plan, peers, expected) => {
  expect(verdict(channelOf(plan), peers)).toBe(expected);
});

/** @param broken e.g. `a>bc` if the first peer reaches neither of the others */
const apart = (peers: string, broken: string) => ({
  ...observe(peers),
  unreached: new Map(broken.split(" ").map(([from = "", , ...to]) => [peer(from), to.map(peer)])),
});

test.each([
  ["majority", "up up up", "a>bc b>ac c>ab", "unavailable", "allowed"],
  ["majority", "up up up", "a>bc", "available", "allowed"],
  ["majority", "up up up", "b>c c>ab", "available", "repair p.b.io p.c.io"],
  ["majority", "up up down", "a>b b>a", "unavailable", "allowed"],
  ["a and b", "up up up", "a>b", "available", "warning"],
  ["a and b", "up up up", "a>bc c>a", "unavailable", "allowed"],
  ["channel's ANY", "up up up", "a>bc b>ac c>ab", "available", "allowed"],
  ["two copies", "up up up", "a>bc b>ac c>ab", "unavailable", "allowed"],
] as const)(
  "%s, peers %s, broken paths %s: %s; stopping the first: %s",
  (plan, peers, broken, state, stop) => {
    const observed = apart(peers, broken);
    expect(availabilityOf(channelOf(plan), observed).state).toBe(state);
    const [outage] = outagesOfStopping([channelOf(plan)], [peer("a")], observed);
    const repairs = outage?.repairFirst.map(({ service }) => service).join(" ");
    expect(outage ? (repairs && `repair ${repairs}`) || "warning" : "allowed").toBe(stop);
  },
);

test("each peer tests its successor first, so that the ring covers every peer in both directions", () => {
  const rings = letters.map((one) =>
    neighboursOf([channelOf("majority")], peer(one)).map(({ name }) => name),
  );
  expect(rings).toEqual([
    ["p.b.io", "p.c.io"],
    ["p.c.io", "p.a.io"],
    ["p.a.io", "p.b.io"],
  ]);
  expect(neighboursOf([{ ...channelOf("majority"), usesDiscovery: false }], peer("a"))).toEqual([]);
});

test("a refusal names the policy, the repair and the override", () => {
  const outages = outagesOfStopping([channelOf("majority")], ["cc-ch-p.a.io"], observe("up up down"));
  expect(outages.map((one) => outageText(one, "cc-ch-p.a.io"))).toEqual([
    "channel ch would be unavailable without cc-ch-p.a.io: the endorsement policy of cc cannot be met; repair first: p.c.io (if stopped: npx consortium service start p.c.io). To accept the outage instead, first run: npx consortium service stop cc-ch-p.a.io --accept outage",
  ]);
});

test("a stop is reported exactly if it ends the availability, and an unavailable channel never blocks a repair", async () => {
  const names = (Object.keys(plans) as (keyof typeof plans)[]).filter((name) => name !== "partner");
  const state = fc.constantFrom("up", "down", "no-chaincode", "not-joined");
  await fc.assert(
    fc.property(fc.constantFrom(...names), state, state, state, (name, a, b, c) => {
      const channel = channelOf(name);
      const [before, after] = [a, "down"].map(
        (first) => availabilityOf(channel, observe(`${first} ${b} ${c}`)).state,
      );
      const found = verdict(channel, `${a} ${b} ${c}`);
      if (before === "available") expect(found === "allowed").toBe(after === "available");
      else if (a !== "up") expect(found).not.toContain("repair");
    }),
    { numRuns: 1000 },
  );
});

test.each([
  ["up up up", " | a | b | c"],
  ["up down down", "b c | a"],
  ["up no-chaincode hung", " | c | b | a"],
  ["up unknown unknown", " | a | b | c"],
])("peers %s are updated in the batches %s", (peers, expected) => {
  const batches = quorumBatches([channelOf("majority")], observe(peers));
  expect(batches.map((batch) => batch.join(" ").replaceAll("peers-", "")).join(" | ")).toBe(expected);
});

const stored = (type: string, spec: object) => storedAction(type, { channel: "ch", ...spec });
const deployed = [
  stored("fabric:ChannelConfig", {
    desired: { organizations: letters.map((mspId) => ({ mspId })), ordering: { organizations: [] } },
  }),
  stored("gate:SmokeTest", {
    organizations: letters.map((mspId) => ({ mspId, peers: [{ name: peer(mspId) }] })),
  }),
  stored("fabric:ChaincodeDefinition", {
    chaincode: { name: "cc", sequence: 1, policy: "OR('c.peer')", collections: [] },
  }),
];

test.each([
  ["majority", [], []],
  ["a and b", [], ["channel ch is unavailable during the restart of p.a.io, p.b.io"]],
  ["majority", deployed, ["channel ch is unavailable during the restart of p.c.io"]],
  ["no chaincode", deployed, ["channel ch is unavailable for chaincode cc, which is removed"]],
] as const)(
  "the summary names the outages under the deployed policy: %s, case %#",
  (plan, previous, lines) => {
    const text = summaryText(plans[plan], {
      previous: storedStatus(previous),
      settings: [],
      created: new Set(),
      removed: [],
      deletedKeys: [],
      transactions: [],
      restarted: new Map(letters.map((one) => [peer(one), []])),
    });
    expect(text?.match(/(?<=outage +)channel .*/g) ?? []).toEqual(lines);
  },
);

test.each([
  ["production", "a and b", ["no substitute for p.a.io, p.b.io"]],
  ["production", "majority", []],
  ["economy", "a and b", []],
] as const)("tier %s with %s warns: %j", (tier, plan, found) => {
  expect(runRules([channelRedundancy], { ...plans[plan], tier }).map((one) => one.found)).toEqual(found);
});

test.each([
  [[], true],
  [["01"], true],
  [["01", "02"], false],
])("with the published serials %j, a revocation is pending: %s", (serials, expected) => {
  const revoked = [{ serials: ["01", "02"] }] as unknown as typeof fabric.revoked;
  const issued = issuedIn(storedStatus([stored("fabric:Revocations", { serials })]));
  expect(unpublishedIn({ ...fabric, revoked }, issued).length > 0).toBe(expected);
});

test.each([
  { policy: "OR('a.peer','b.peer')", spare: "a" },
  { policy: "AND('a.peer',OR('b.peer','c.peer'))", spare: "b" },
  { policy: "AND('a.peer','b.peer','c.peer')", spare: undefined },
])("with $policy, the organisation that tries a new build first is $spare", ({ policy, spare }) => {
  const plan = planOf({ policy });
  const chaincodes = plan.networks.fabric.channels.flatMap((one) => one.chaincodes);
  expect(chaincodes.map((one) => spareOrganization(one, channelsOf(plan), plan.services))).toEqual([spare]);
});

test.each([
  { frozen: "o0", state: "unavailable" },
  { frozen: "o1", state: "available" },
])("if o0 leads and the disk of $frozen is frozen, the channel is $state", ({ frozen, state }) => {
  const names = ["o0", "o1", "o2"];
  const responseOf = (name: string) => ({
    ...(name === frozen ? states.frozen : up),
    consents: { ch: { hasSeenLeader: true, size: 3, active: 3, leads: name === "o0" } },
  });
  const health = {
    rules: raftRules,
    members: Object.fromEntries(names.map((one) => [one, responseOf(one)])),
  };
  const quorums = [{ name: "orderers", quorum: { members: names.map((name) => ({ name })) }, health }];
  expect(availabilityOf(channelOf("majority"), { quorums } as never).state).toBe(state);
});
