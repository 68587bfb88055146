import { expect, test } from "vitest";
import { type PeerResponse, peerRules } from "../fabric/quorums/ledgers.js";
import { inRolloutOrder, mayRollOut } from "./rollout.js";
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
  "replacing the only running peer while adding $joining is allowed: $permission.ok",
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
