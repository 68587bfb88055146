import { loadStack } from "../../../config/load.js";
import { type CheckedStack, checkStack } from "../../rules/check.js";
import { stackWith } from "../../rules/testing/stack.js";
import { type ClusterPlan, hasCluster } from "../model/plan.js";
import { configuredPodImages } from "./images.js";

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
