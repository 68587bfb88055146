import { expect, test } from "vitest";
import { settingsWith, stackWith } from "../../../test/support/topology/rules/stack.js";
import { planOf, wefeStack } from "../../../test/support/topology/wefe/stack.js";
import { loadStack } from "../../config/load.js";
import { checkStack } from "../rules/check.js";
import type { Plan } from "./model/plan.js";
import { planNetwork } from "./plan.js";

const limitsIn = ({ services }: Plan) => [...new Set(services.map(({ limits }) => limits.openFiles))];
const forEachRole = ({ services }: Plan) =>
  Object.fromEntries(services.map(({ role }) => [role, { openFiles: 20_000 }]));

test("overrides change the limit of open files of every role of Fabric", () => {
  const plan = planNetwork(settingsWith({}), { stack: "prod" });
  expect(limitsIn(plan)).toEqual([100_000]);
  const overrides = forEachRole(plan);
  expect(limitsIn(planNetwork(settingsWith({ overrides }), { stack: "prod" }))).toEqual([20_000]);
});

test("they also replace the limits in a vendor's package", async () => {
  const overrides = forEachRole((await planOf(wefeStack())).plan);
  expect(limitsIn((await planOf({ ...wefeStack(), overrides })).plan)).toEqual([20_000]);
});

test("a cluster cannot apply the limit", () => {
  const cluster = { context: "bank", namespace: "ledger" };
  const stack = stackWith({ servers: undefined, cluster, overrides: { peer: { openFiles: 20_000 } } });
  const { findings } = checkStack(loadStack(stack, { stack: "prod", directory: "/" }));
  expect(findings.filter(({ rule }) => rule === "override-open-files")).toMatchObject([
    { path: "overrides.peer.openFiles", severity: "error" },
  ]);
});
