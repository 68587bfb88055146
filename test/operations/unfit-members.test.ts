import { expect, test, vi } from "vitest";
import * as paths from "../../src/actions/gates/path-probe.js";
import { FakeStack } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

const expired = { expired: "2026-01-01T00:00:00.000Z" };
const renew =
  "would not start again, because its certificate expired at 2026-01-01T00:00:00.000Z; run pulumi up";

test.each([
  { command: "restart", faults: expired, reason: renew },
  { command: "stop", faults: expired, reason: renew },
  {
    command: "restart",
    faults: { validFrom: "2099-01-01T00:00:00.000Z" },
    reason: "correct its server's clock",
  },
])("service $command refuses a node with the certificate $faults", async ({ command, faults, reason }) => {
  const stack = new FakeStack();
  stack.nodes.get("orderer1").faults = faults;
  await stack.expectRefusal(`service ${command} orderer1.example.com`, reason);
});

test("network hibernate refuses a node that would not wake, unless the outage is accepted", async () => {
  const stack = new FakeStack();
  stack.nodes.get("orderer1").faults = expired;
  await stack.expectRefusal("network hibernate", renew);
  await stack.expectSuccess("network hibernate --accept outage");
});

test.each(["", " --accept outage"])(
  "backup create%s leaves the only orderer running if it has expired",
  async (flag) => {
    const { fabric } = stacks.raft;
    const ordering = { ...fabric.ordering, orderers: { orderer0: "o1" } };
    const stack = new FakeStack({ ...stacks.raft, fabric: { ...fabric, ordering } });
    stack.nodes.get("orderer0").faults = expired;
    await stack.expectFailure(`backup create${flag}`, renew);
    expect(stack.effects.matching(/^stop/)).toEqual(["stop peer0", "stop peer1"]);
  },
);

test.each(["restart", "stop"])(
  "service %s does not count on an orderer with a frozen disk",
  async (command) => {
    const stack = new FakeStack();
    stack.nodes.get("orderer2").writeFailure = "a write did not finish";
    await stack.expectRefusal(`service ${command} orderer1.example.com`, "orderers");
  },
);

test("service stop does not count on a peer that reaches no orderer", async () => {
  const stack = new FakeStack();
  vi.spyOn(paths, "channelsCutOff").mockResolvedValueOnce([]).mockResolvedValue(["trade", "audit"]);
  await stack.expectRefusal("service stop peer0.org1.example.com", "channel trade is unavailable without");
});

test("backup create leaves the ordering service on Kafka running if an orderer has expired", async () => {
  const stack = new FakeStack(stacks.kafka);
  stack.nodes.get("orderer0").faults = expired;
  await stack.expectFailure("backup create", renew);
  expect(stack.effects.matching(/^stop (?!peer)/)).toEqual([]);
});
