import { beforeEach, expect, test, vi } from "vitest";
import { clusterPlan, images } from "../../../../test/support/topology/cluster.js";
import { ClusterError } from "../../../runtime/kubernetes/errors.js";
import { logWarning } from "../../../runtime/scope.js";
import type { Status } from "../../../state/status.js";
import { enforcesPolicies } from "./probe-policies.js";
import { clusterPreflight } from "./run.js";
import { clusterCheckSpec } from "./spec.js";

vi.mock("./probe-policies.js");
vi.mock("../../../runtime/scope.js");
vi.mock("./facts.js", () => ({
  clusterFacts: async () => ({
    version: "v1.34.1",
    namespace: {},
    nodes: Array(4).fill({}),
    classes: "hidden",
    ...{ denied: [], quotas: [], claims: [], existing: [], dryRuns: [] },
  }),
}));
beforeEach(() => void vi.resetAllMocks());

type Known = Pick<Status, "isNew" | "preflight">;
const isNew: Known = { isNew: true, preflight: undefined };
const destroyed: Known = { isNew: false, preflight: undefined };
const deployed = (policies?: "required"): Known => ({
  isNew: false,
  preflight: { servers: [], restic: undefined, policies },
});
const ranBefore = { context: "test" };

test.each<[string, string, Known, boolean | Error, string, Parameters<typeof clusterPreflight.run>[2]?]>([
  ["a new stack", "production", isNew, true, "passes"],
  ["a new stack", "production", isNew, false, "is refused"],
  ["a new stack", "economy", isNew, false, "is refused"],
  ["a new stack", "production", isNew, new ClusterError("the pod did not start"), "is refused"],
  ["a new stack", "trial", isNew, false, "is not probed"],
  ["a running stack", "production", deployed(), false, "is warned", ranBefore],
  ["a running stack", "production", deployed(), new ClusterError("exceeded quota"), "is warned", ranBefore],
  ["a stack that is restored to another cluster", "production", destroyed, false, "is warned"],
  ["a stack that once passed", "production", deployed("required"), false, "is warned", ranBefore],
  [
    "a stack that passed here",
    "production",
    deployed(),
    false,
    "is not probed",
    { ...ranBefore, enforcesPolicies: true },
  ],
])("%s in the tier %s (case %#)", async (...[, tier, status, probed, expected, previous]) => {
  vi.mocked(enforcesPolicies).mockImplementation(async () => {
    if (probed instanceof Error) throw probed;
    return probed;
  });
  const { objects, ...spec } = clusterCheckSpec(clusterPlan({ tier }), images, "3f9a", status);
  const error = await clusterPreflight.run(spec, { objects }, previous).then(() => "", String);
  const outcomes = {
    "is refused": /fail +network policies/.test(error),
    "is warned": /warn +network policies/.test(String(vi.mocked(logWarning).mock.calls)),
    "is not probed": vi.mocked(enforcesPolicies).mock.calls.length === 0,
    passes: error === "",
  };
  expect(Object.entries(outcomes).find(([, holds]) => holds)?.[0]).toBe(expected);
});

test("the second update of a new stack has the same preflight as the first", () => {
  const specWith = (status: Known) => clusterCheckSpec(clusterPlan(), images, "3f9a", status);
  expect(specWith(deployed("required"))).toEqual(specWith(isNew));
});
