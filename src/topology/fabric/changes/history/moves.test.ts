import { expect, test } from "vitest";
import { storedAction, storedStatus } from "../../../../../test/support/state/stored.js";
import { referenceStack, settingsOf } from "../../../../../test/support/topology/stack.js";
import { planNetwork } from "../../../plan/plan.js";
import { movingLedgers, unsupportedMoves } from "./moves.js";

const plan = planNetwork(settingsOf(referenceStack()), { stack: "dev" });
const orderers = plan.services.filter(({ role }) => role === "orderer");
const volume = "dev-orderer0.example.com-ledger";

/** A gate at which the first orderers had their ledgers on another disk. */
const gate = (type: string, elsewhere: number) =>
  storedAction(type, {
    quorum: {
      name: "orderers",
      members: orderers.map(({ name, server, volumes }, index) => ({
        name,
        server: { name: server },
        volumes: [`${volumes[0]?.name}${index < elsewhere ? "-old" : ""}`],
      })),
    },
  });

test.each([
  { moment: "without a change", ready: 0, healthy: 0, from: [] },
  { moment: "before the copy", ready: 1, healthy: 1, from: [`${volume}-old`] },
  { moment: "after the copy", ready: 0, healthy: 1, from: [volume] },
  { moment: "when an unfinished move is reverted", ready: 1, healthy: 0, from: [`${volume}-old`] },
])("$moment, the ledger moves from $from", ({ ready, healthy, from }) => {
  const state = [gate("gate:Ready", ready), gate("gate:Healthy", healthy)];
  expect(movingLedgers(plan, storedStatus(state)).map((one) => one.from)).toEqual(from);
  expect(unsupportedMoves(plan, storedStatus(state))).toEqual([]);
});

test.each([
  { resource: gate("gate:Ready", 2), reason: "only one ledger" },
  {
    resource: {
      urn: `::${volume}`,
      type: "docker:index/volume:Volume",
      outputs: { name: `${volume}-old` },
    },
    reason: "not deployed",
  },
])("a move is refused: $reason", ({ resource, reason }) =>
  expect(unsupportedMoves(plan, storedStatus([resource]))).toMatchObject([
    { message: expect.stringContaining(reason) },
  ]),
);
