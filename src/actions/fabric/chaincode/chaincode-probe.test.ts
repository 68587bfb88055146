import { expect, test } from "vitest";
import { classify } from "../failures.js";
import { lacksRelease, problemOf } from "./chaincode-probe.js";

const called = { peer: "peer0.org1", channel: "mychannel" };
const check = { function: "query", args: ["A"] };
const undefinedHere =
  "make sure the chaincode mycc has been successfully defined on channel mychannel and try again: ";

test.each([
  { reason: "channel 'mychannel' not found", message: "peer0.org1 has not joined mychannel" },
  { reason: `${undefinedHere}chaincode mycc not found`, message: "is not committed in mychannel" },
  {
    reason: `${undefinedHere}chaincode definition for 'mycc' exists, but chaincode is not installed`,
    message: "is not installed at peer0.org1",
  },
  {
    reason:
      "could not launch chaincode mycc_1.0:d9: connection to mycc_1.0:d9 failed: context deadline exceeded",
    message: "does not respond to peer0.org1",
  },
  {
    reason:
      "invalid invocation: chaincode 'mycc' has not been initialized for this version, must call as init first",
    message: "is not initialised: its init was never called",
  },
  { reason: "no account A", message: "fails its check query: no account A" },
  // Without a check, an error from the chaincode itself proves that it is running.
  { check: undefined, reason: "unknown function", message: undefined },
  {
    check: undefined,
    reason: `${undefinedHere}it has not yet been approved by this org`,
    message: `cannot be called at peer0.org1: ${undefinedHere}it has not yet been approved by this org`,
  },
])("for the error $reason, the reported problem is $message", ({ reason, message, ...own }) => {
  const refused = { failure: classify(reason), reason };
  expect(problemOf({ ...called, ...("check" in own ? {} : { check }) }, refused)).toBe(message);
});

test("an unreachable peer is reported with the reason", () => {
  expect(problemOf(called, { failure: "unreachable", reason: "connection refused" })).toBe(
    "peer0.org1 does not respond (connection refused)",
  );
});

test.each([
  { packageId: "mycc_1.0:d9", lacks: false },
  { packageId: "mycc_1.0:e0", lacks: true },
])(
  "a peer that cannot launch mycc_1.0:d9 lacks the release of $packageId: $lacks",
  ({ packageId, lacks }) => {
    const reason = "could not launch chaincode mycc_1.0:d9: connection to mycc_1.0:d9 failed";
    expect(lacksRelease({ packageId }, { failure: "chaincode-unreachable", reason })).toBe(lacks);
  },
);
