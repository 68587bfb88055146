import { expect, test } from "vitest";
import { planNetwork } from "../../topology/plan.js";
import { referenceStack, settingsOf } from "../../topology/testing/stack.js";
import { chaincodesToCall, probeChaincodes } from "./call-chaincodes.js";

const plan = planNetwork(settingsOf(referenceStack()), { stack: "test" });
const place = { stack: "test", label: "test", folder: "/nowhere", file: "/nowhere/Pulumi.test.yaml" };

test("each chaincode's health check is called on each peer of its channel", () => {
  const check = { function: "query", args: ["A"] };
  expect(chaincodesToCall(plan)).toEqual(
    ["bar.org5.example.com", "foo27.org5.example.com", "peer0.org1.example.com"].map((peer) => ({
      ...{ service: `mycc-mychannel-${peer}`, peer, channel: "mychannel", name: "mycc", check },
    })),
  );
});

test.each([
  {
    running: plan.services,
    notShown: ["chaincode health: the stack's secret outputs could not be read"],
  },
  { running: [], notShown: [] },
])(
  "without the stack outputs the report lists the skipped checks: $notShown",
  async ({ running, notShown }) => {
    const called = await probeChaincodes(plan, place, chaincodesToCall(plan), Promise.resolve(running));
    expect(called).toEqual({ answered: [], unanswered: {}, notShown });
  },
);
