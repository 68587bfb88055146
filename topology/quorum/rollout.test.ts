import { expect, test } from "vitest";
import { type PeerAnswer, peerRules } from "../fabric/quorums/ledgers.js";
import { inTurn, mayRollOut } from "./rollout.js";
import type { Health } from "./rules.js";

const members = [{ name: "peer0" }, { name: "peer1" }];

test("members take their turns as planned unless an order was chosen", () => {
  expect(inTurn(members)).toEqual(["peer0", "peer1"]);
  expect(inTurn(members, ["peer1", "peer0"])).toEqual(["peer1", "peer0"]);
});

test.each([
  {
    joining: ["peer1"],
    permission: { ok: false, remedy: "take two runs: first add peer1, then make the other change" },
  },
  // The broken one goes first.
  { joining: [], permission: { ok: true } },
])(
  "the only peer that runs is to be replaced, and $joining is new: $permission.ok",
  ({ joining, permission }) => {
    const health: Health<PeerAnswer> = {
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
