import { expect, test } from "vitest";
import type { Definition } from "../../../protocols/fabric/definition.js";
import { desiredDefinition } from "../../../protocols/fabric/definition.js";
import { approveAction, commitAction, joinAction, releaseAction, sharedStage } from "./actions.js";

test.each([
  { ledger: undefined, action: "join" },
  { ledger: "aa", action: "nothing" },
  { ledger: "bb", action: "refuse" },
])(
  "if a peer's genesis hash is $ledger and the channel's is aa, the action is $action",
  ({ ledger, action }) => {
    expect(joinAction({ ledger, orderers: "aa" }).action).toBe(action);
  },
);

const definition = (sequence: number, version = "1.0"): Definition => ({
  sequence,
  content: JSON.stringify({ version, initRequired: false }),
});
const approval = (sequence: number, packageId = "p", version = "1.0") => ({
  ...definition(sequence, version),
  packageId,
});

test.each([
  { now: "nothing", committed: undefined, approved: undefined, desired: approval(1), action: "approve" },
  { now: "identical", committed: undefined, approved: approval(1), desired: approval(1), action: "nothing" },
  {
    now: "another package",
    committed: undefined,
    approved: approval(1, "q"),
    desired: approval(1),
    action: "approve",
  },
  {
    now: "another version",
    committed: undefined,
    approved: approval(1, "p", "0.9"),
    desired: approval(1),
    action: "approve",
  },
  {
    now: "identical, committed",
    committed: definition(1),
    approved: approval(1),
    desired: approval(1),
    action: "nothing",
  },
  {
    now: "nothing, committed",
    committed: definition(1),
    approved: undefined,
    desired: approval(1),
    action: "approve",
  },
  {
    now: "the previous sequence",
    committed: definition(1),
    approved: undefined,
    desired: approval(2, "q", "2.0"),
    action: "approve",
  },
])("if the existing approval is $now, the action is $action", ({ committed, approved, desired, action }) => {
  expect(approveAction(desired, { committed, approved })).toEqual({ action });
});

test.each([
  {
    committed: definition(3),
    desired: definition(2),
    reason: "sequence 2 is lower than the committed sequence 3; raise sequence to 4, or remove it",
  },
  {
    committed: definition(3),
    desired: definition(3, "2.0"),
    reason: "sequence 3 is committed with different content (version); raise sequence to 4, or remove it",
  },
  {
    committed: definition(3),
    desired: definition(5),
    reason: "sequence 5 leaves a gap: the committed sequence is 3; set sequence to 4, or remove it",
  },
  {
    committed: undefined,
    desired: definition(2),
    reason: "sequence 2 leaves a gap: the committed sequence is none; set sequence to 1, or remove it",
  },
])("approval and commit are both rejected with the reason $reason", ({ committed, desired, reason }) => {
  const refusal = { action: "refuse", reason };
  expect(approveAction({ ...desired, packageId: "p" }, { committed, approved: undefined })).toEqual(refusal);
  expect(commitAction(desired, committed, { Org1MSP: true })).toEqual(refusal);
});

test.each([
  { committed: undefined, approvals: { Org1MSP: true, Org5MSP: true }, result: { action: "commit" } },
  {
    committed: undefined,
    approvals: { Org1MSP: true, Org5MSP: false },
    result: { action: "wait", waiting: ["Org5MSP"] },
  },
  { committed: definition(1), approvals: {}, result: { action: "nothing" } },
])(
  "with the approvals $approvals, the commit step's action is $result.action",
  ({ committed, approvals, result }) => {
    expect(commitAction(definition(1), committed, approvals)).toEqual(result);
  },
);

test("in a channel with other owners, a conflict names the committed settings instead of a higher sequence", () => {
  const withPolicy = (policy: string) =>
    desiredDefinition({ name: "mycc", version: "1.0", sequence: 1, policy, collections: [] });
  const desired = { ...withPolicy("OR('BMSP.peer')"), packageId: "p" };
  expect(
    approveAction(desired, { committed: withPolicy("OR('AMSP.peer')"), approved: undefined }, "only"),
  ).toEqual({
    action: "refuse",
    reason: expect.stringMatching(/differs in policy .* policy OutOf\(1, 'AMSP.peer'\)\. Use those settings/),
  });
});

test.each([
  { role: "only", sequence: 1, committed: undefined, is: "proceed" },
  { role: "only", sequence: 2, committed: 2, is: "proceed" },
  { role: "only", sequence: 1, committed: 2, is: "differs from the stack file in version" },
  { role: "current", sequence: 1, committed: 2, is: "nothing" },
  { role: "next", sequence: 2, committed: 1, is: "proceed" },
  { role: "next", sequence: 2, committed: undefined, is: "waits until sequence 1 is committed" },
  { role: "next", sequence: 2, committed: 2, is: "differs from the stack file in version" },
] as const)(
  "the $role definition at $sequence, when others committed $committed: $is",
  ({ role, sequence, committed, is }) => {
    const theirs = committed && { sequence: committed, content: '{"version":"theirs"}' };
    const stage = sharedStage({ sequence, content: '{"version":"ours"}' }, theirs, role);
    expect(stage.action === "wait" ? stage.reason : stage.action).toContain(is);
  },
);

test.each([
  { given: "a new definition", isUnchanged: false, approved: undefined, served: "old", action: "register" },
  {
    given: "a new definition, approved",
    isUnchanged: false,
    approved: "new",
    served: "old",
    action: "nothing",
  },
  {
    given: "a rebuilt peer without approvals",
    isUnchanged: true,
    approved: undefined,
    served: "old",
    action: "register",
  },
  { given: "a new build", isUnchanged: true, approved: "old", served: "old", action: "switch", from: "old" },
  {
    given: "a new build after an upgrade from 0.2.0",
    isUnchanged: true,
    approved: "old",
    served: undefined,
    action: "switch",
    from: "old",
  },
  {
    given: "an interrupted switch",
    isUnchanged: true,
    approved: "new",
    served: "old",
    action: "switch",
    from: "old",
  },
  { given: "the build that serves", isUnchanged: true, approved: "new", served: "new", action: "nothing" },
])("a release with $given does: $action", ({ given: _, action, from, ...observed }) => {
  expect(releaseAction({ ...observed, packageId: "new" })).toEqual({ action, from });
});
