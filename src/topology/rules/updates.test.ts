import { expect, test } from "vitest";
import { storedStatus } from "../../../test/support/state/stored.js";
import { settingsWith, stackWith } from "../../../test/support/topology/rules/stack.js";
import { loadStack } from "../../config/load.js";
import { withoutSecrets } from "../../config/secrets.js";
import { comparableSettings } from "../changes/summary/settings.js";
import { planNetwork } from "../plan/plan.js";
import { checkSettings } from "./index.js";
import { updateRefusals } from "./updates.js";

const plain = { overrides: { peer: { env: { API_KEY: "hunter2" } } } };

test.each([
  { update: "an ordinary update", forgotten: [], deployed: plain, isRefused: true },
  { update: "the update after recover server", forgotten: ["p1"], deployed: plain, isRefused: false },
  { update: "that update, if it adds the secret", forgotten: ["p1"], deployed: {}, isRefused: true },
])("a plain secret refuses $update: $isRefused", ({ forgotten, deployed, isRefused }) => {
  const applied = withoutSecrets(comparableSettings(settingsWith(deployed), stackWith(deployed)));
  const status = Object.defineProperties(storedStatus([]), {
    forgottenServers: { value: forgotten },
    settings: { value: { settings: applied } },
  });
  const settings = settingsWith(plain);
  const plan = planNetwork(settings, { stack: "prod" });
  const refusals = updateRefusals({ settings, written: stackWith(plain), plan, status });
  expect(refusals.some(({ rule }) => rule === "plain-secret")).toBe(isRefused);
});

test.each([
  { sourceRanges: ["0.0.0.0/0"], isReported: true },
  { sourceRanges: ["10.0.0.0/8"], isReported: false },
  { sourceRanges: undefined, isReported: false },
])(
  "load balancers with the ranges $sourceRanges get a warning: $isReported",
  ({ sourceRanges, isReported }) => {
    const cluster = { context: "bank", namespace: "ledger", outside: { type: "LoadBalancer", sourceRanges } };
    const { settings } = loadStack(stackWith({ servers: undefined, cluster }), {
      stack: "prod",
      directory: "/",
    });
    const rules = checkSettings(settings ?? expect.unreachable()).map(({ rule }) => rule);
    expect(rules.includes("load-balancer-open")).toBe(isReported);
  },
);
