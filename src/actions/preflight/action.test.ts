import { describe, expect, test } from "vitest";
import { referenceStack, settingsOf } from "../../../test/support/topology/stack.js";
import { planNetwork } from "../../topology/plan/plan.js";
import { digestOf, dueServers } from "./action.js";
import { preflightSpec } from "./specs.js";

const plan = planNetwork(settingsOf(referenceStack()), { stack: "prod" });
const specs = plan.servers.map((server) => preflightSpec(plan, server, "00112233"));
const passed = Object.fromEntries(specs.map((spec) => [spec.server.name, digestOf(spec)]));

describe("preflight checks", () => {
  test("run on all servers if none has passed before", () => {
    expect(dueServers(specs, undefined)).toHaveLength(13);
  });

  test("are skipped if every spec has already passed", () => {
    expect(dueServers(specs, { passed })).toEqual([]);
  });

  test("run only on the server whose spec changed", () => {
    const changed = specs.map((spec) => (spec.server.name === "p2" ? { ...spec, cpus: 16 } : spec));
    expect(dueServers(changed, { passed }).map((spec) => spec.server.name)).toEqual(["p2"]);
  });

  test("run only on a newly added server", () => {
    const { zk1: _new, ...others } = passed;
    expect(dueServers(specs, { passed: others }).map((spec) => spec.server.name)).toEqual(["zk1"]);
  });
});
