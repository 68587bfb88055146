import { expect, test } from "vitest";
import { brokers, quorumOf } from "../../../../test/support/topology/quorums.js";
import { type PeerResponse, peerRules } from "../../fabric/health/quorums/ledgers.js";
import { inRolloutOrder, mayRollOut, rolloutOrder } from "./rollout.js";
import type { Health } from "./rules.js";

const members = [{ name: "peer0" }, { name: "peer1" }];

test("members are updated in planned order unless an order is given", () => {
  expect(inRolloutOrder(members)).toEqual(["peer0", "peer1"]);
  expect(inRolloutOrder(members, ["peer1", "peer0"])).toEqual(["peer1", "peer0"]);
});

test.each([
  {
    joining: ["peer1"],
    permission: { ok: false, remedy: "use two updates: first add peer1, then make the other change" },
  },
  // The broken member is updated first.
  { joining: [], permission: { ok: true } },
])(
  "replacing the only running peer while adding $joining returns ok=$permission.ok",
  ({ joining, permission }) => {
    const health: Health<PeerResponse> = {
      rules: peerRules,
      members: {
        peer0: { container: { status: "running", restarts: 0 }, serves: true, heights: {} },
        peer1: { container: { status: "absent", restarts: 0 }, serves: false, heights: {} },
      },
    };
    expect(mayRollOut({ members }, health, { changing: ["peer0", "peer1"], joining })).toMatchObject(
      permission,
    );
  },
);

test.each([
  { up: "1234", joining: ["5"], order: ["1", "2", "3", "4", "5"] },
  { up: "124", joining: ["5"], order: ["3", "2", "4", "1", "5"] },
  { up: "1234", joining: [], order: ["5", "2", "3", "4", "1"] },
])(
  "with brokers $up up and $joining joining, a broken broker is updated first and a new one last",
  ({ up, joining, order }) => {
    const quorum = quorumOf(5);
    expect(inRolloutOrder(quorum.members, rolloutOrder(quorum, brokers(5, up), joining))).toEqual(order);
  },
);
