import { loadStack } from "../../../src/config/load.js";
import { configuredPodImages } from "../../../src/topology/plan/kubernetes/images.js";
import { type ClusterPlan, hasCluster } from "../../../src/topology/plan/model/plan.js";
import { type CheckedStack, checkStack } from "../../../src/topology/rules/check.js";
import { stackWith } from "./rules/stack.js";

type Changes = Readonly<Record<string, unknown>>;

/** Validates the reference network on a cluster, with values overridden by path. */
export function checkedOnCluster(changes: Changes = {}): CheckedStack {
  const raw = stackWith({
    servers: undefined,
    images: { archives: "images" },
    cluster: { context: "test", namespace: "ledger" },
    ...changes,
  });
  return checkStack(loadStack(raw, { stack: "prod", directory: "/" }));
}

/** Plans the reference network on a cluster. @throws Error with the findings if it is invalid */
export function clusterPlan(changes: Changes = {}): ClusterPlan {
  const { valid, findings } = checkedOnCluster(changes);
  if (valid && hasCluster(valid.plan)) return valid.plan;
  throw new Error(JSON.stringify(findings));
}

/** The pod images of the reference network. */
export const images = configuredPodImages({ archives: "images", references: {} });
