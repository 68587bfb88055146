import { expect, test } from "vitest";
import { settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { planNetwork } from "../../plan/plan.js";

const variable = "CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE";
const peer = "peer0.org1.example.com";
const env = { [variable]: "700" };
const count = "fabric.ordering.batch";

test.each([
  { changes: { tier: "trial" }, limit: "20000" },
  { changes: { tier: "economy" }, limit: "20000" },
  { changes: { tier: "production", [count]: { maxMessageCount: 500 } }, limit: "20000" },
  { changes: { [count]: { maxMessageCount: 5000 } }, limit: "20000" },
  { changes: { [count]: { maxMessageCount: 8000 } }, limit: "32000" },
  { changes: { overrides: { peer: { env } } }, limit: "700" },
  { changes: { overrides: { [peer]: { env } } }, limit: "700" },
  { changes: { "fabric.organizations.Org1.peers.peer0": { server: "p1", env } }, limit: "700" },
])("with $changes, a gateway accepts $limit calls", ({ changes, limit }) => {
  const { services } = planNetwork(settingsWith(changes), { stack: "test" });
  expect(services.find(({ name }) => name === peer)?.env[variable]).toBe(limit);
});
