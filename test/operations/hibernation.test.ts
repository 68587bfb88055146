import { beforeEach, expect, test, vi } from "vitest";
import * as startChecks from "../../src/actions/fabric/ledger/start-check.js";
import type { Situation } from "./support/stack.js";
import { FakeStack } from "./support/stack.js";

// The fake volumes have no block files.
beforeEach(() => void vi.spyOn(startChecks, "checkStart").mockResolvedValue());

test("a ledger that cannot be read must be accepted by name", async () => {
  const stack = new FakeStack();
  stack.nodes.get("peer1").status = "exited";
  await stack.expectRefusal(
    "network hibernate --accept unread-ledger:peer0.org1.example.com",
    "--accept unread-ledger:peer1.org1.example.com",
  );
  await stack.expectSuccess("network hibernate --accept unread-ledger:peer1.org1.example.com");
  expect(await stack.expectSuccess("network wake")).toContain("all 8 heights are verified");
});

test("a failed hibernation reports what it has stopped, and keeps their heights", async () => {
  const stack = new FakeStack();
  stack.effects.fail("stop orderer0");
  const { report } = await stack.run("network hibernate --json");
  expect(report).toMatchObject({
    stopped: { length: 4 },
    next: ["npx consortium network hibernate --stack dev"],
  });
  await stack.expectSuccess("network hibernate");
  expect(await stack.expectSuccess("network wake")).toContain("all 10 heights are verified");
});

test.each<Situation>([
  [
    "a ledger is lower",
    "trade: height 3 of 10",
    ({ nodes }) => Object.assign(nodes.get("peer0").heights, { trade: 3 }),
  ],
  [
    "a container is missing",
    "cannot start missing containers",
    ({ nodes }) => Object.assign(nodes.get("peer0"), { status: "absent" }),
  ],
  [
    "a server is down",
    "p1 cannot be queried",
    ({ nodes }) => Object.assign(nodes.get("peer0"), { isUnreachable: true }),
  ],
  [
    "a node does not start",
    "connection refused",
    ({ nodes }) => Object.assign(nodes.get("peer0"), { isBroken: true }),
  ],
])("if %s, the hibernation ends only with --accept lower-heights", async (_, reason, arrange) => {
  const stack = new FakeStack();
  await stack.expectSuccess("network hibernate");
  arrange(stack);
  await stack.expectFailure("network wake", reason);
  expect(stack.journal).toEqual(["hibernate:hibernated"]);
  await stack.run("network wake --accept lower-heights");
  expect(stack.journal).toEqual([]);
  await stack.expectRefusal("network wake", "is not hibernated");
});

test("service start skips an unreachable server, and fails after it has started the other services", async () => {
  const stack = new FakeStack();
  stack.nodes.get("orderer0").status = "exited";
  stack.nodes.get("peer0").isUnreachable = true;
  const { status, report } = await stack.run("service start --json");
  expect(report).toMatchObject({ unreachable: ["p1"], started: [{ service: "orderer0.example.com" }] });
  expect(status).toBe(1);
  await stack.expectFailure("service start", "not every server could be queried");
});
