import { expect, test } from "vitest";
import { availabilityOf } from "../../../health/availability/evaluate.js";
import { notInSync } from "../../../health/quorum/in-sync.js";
import { mayRestart } from "../../../health/quorum/may-restart.js";
import { restartOrder } from "../../../health/quorum/restart-order.js";
import type { Health } from "../../../health/quorum/rules.js";
import { type BftResponse, bftRules } from "./bft.js";

const names = ["orderer0", "orderer1", "orderer2", "orderer3"];
const quorum = { members: names.map((name) => ({ name })) };

/** An orderer of `mychannel`. */
const orderer = ({ height = 9, leads = false, view = 0, requestsViewChange = false } = {}): BftResponse => ({
  container: { status: "running", restarts: 0 },
  serves: true,
  heights: { mychannel: height },
  consents: { mychannel: { leads, view, requestsViewChange } },
});
const down: BftResponse = { container: { status: "exited", restarts: 0 }, serves: false, heights: {} };

const health = (...responses: readonly BftResponse[]): Health =>
  ({
    rules: bftRules,
    members: Object.fromEntries(responses.map((response, index) => [`orderer${index}`, response])),
  }) as Health;

test("the leader restarts last", () => {
  const observed = health(orderer({ leads: true }), orderer(), orderer(), orderer());
  expect(restartOrder(quorum, observed, names).map(({ member }) => member)).toEqual([
    ...["orderer1", "orderer2", "orderer3", "orderer0"],
  ]);
});

test.each([
  { title: "while the other three are up", last: orderer(), ok: true },
  { title: "while another one is down", last: down, ok: false },
])("one of four orderers is to stop $title (allowed: $ok)", ({ last, ok }) => {
  expect(mayRestart(quorum, health(orderer(), orderer(), orderer(), last), ["orderer0"]).ok).toBe(ok);
});

test.each([
  { title: "in sync at the same height and view as the others", back: orderer({ view: 1 }), unmet: [] },
  {
    title: "not in sync while blocks are missing",
    back: orderer({ view: 1, height: 7 }),
    unmet: ["channel mychannel: height 7 of 9"],
  },
  {
    title: "not in sync while it follows the leader of an old view",
    back: orderer(),
    unmet: ["channel mychannel: it is in view 0, other orderers are in view 1"],
  },
])("an orderer is $title", ({ back, unmet }) => {
  const others = orderer({ view: 1 });
  const observed = health(orderer({ view: 1, leads: true }), others, others, back);
  expect(notInSync(quorum, "orderer3", observed, { mychannel: 9 }).map(({ condition }) => condition)).toEqual(
    unmet,
  );
});

test.each([
  { title: "is far behind", last: orderer({ height: 2 }), may: ["orderer3"] },
  { title: "reports a false height and view", last: orderer({ height: 999, view: 7 }), may: names },
])("while orderer3 $title, the orderers that may stop are $may", ({ last, may }) => {
  const observed = health(orderer({ leads: true }), orderer(), orderer(), last);
  expect(names.filter((name) => mayRestart(quorum, observed, [name]).ok)).toEqual(may);
});

test.each([
  { size: 4, requesting: 1, failures: 1 },
  { size: 4, requesting: 2, failures: -1 },
  { size: 7, requesting: 3, failures: 2 },
  { size: 7, requesting: 4, failures: -1 },
])("$size orderers of which $requesting request a view change tolerate $failures failures", (row) => {
  const members = Array.from({ length: row.size }, (_, index) => ({ name: `orderer${index}` }));
  const observed = health(
    ...members.map((_, index) => orderer({ requestsViewChange: index < row.requesting })),
  );
  expect(observed.rules.tolerance?.({ members }, observed)?.failures).toBe(row.failures);
});

const frozen = (response: BftResponse) => ({ ...response, writeFailure: "a write did not finish" });

test.each([
  { title: "leads", leads: true, views: [0, 0, 0], stalls: true },
  { title: "leads, and one orderer reports a later view", leads: true, views: [0, 0, 7], stalls: true },
  { title: "still claims to lead after a view change", leads: true, views: [1, 1, 1], stalls: false },
  { title: "follows", leads: false, views: [0, 0, 0], stalls: false },
])("an orderer that cannot write $title: no other may stop, the channel stalls: $stalls", (row) => {
  const observed = health(
    frozen(orderer({ leads: row.leads })),
    ...row.views.map((view) => orderer({ view })),
  );
  const channel = { name: "mychannel", title: "", nodes: [], external: [], quorums: ["o"], requirements: [] };
  expect(availabilityOf(channel, { quorums: [{ name: "o", quorum, health: observed }] }).reasons).toEqual(
    row.stalls ? [expect.stringContaining("orderer0 is its leader and cannot write")] : [],
  );
  expect(mayRestart(quorum, observed, ["orderer1"]).ok).toBe(false);
});
