import { loadStack } from "../../config/load.js";
import { type CheckedStack, checkStack } from "../check.js";
import { type ClusterPlan, hasCluster } from "../model/plan.js";
import { stackWith } from "../rules/testing/stack.js";
import { writtenImages } from "./images.js";

type Changes = Readonly<Record<string, unknown>>;

/** The manual's network on a cluster, with values set by path, after all checks. */
export function checkedOnCluster(changes: Changes = {}): CheckedStack {
  const raw = stackWith({
    servers: undefined,
    images: { archives: "images" },
    cluster: { context: "test", namespace: "ledger" },
    ...changes,
  });
  return checkStack(loadStack(raw, { stack: "prod", directory: "/" }));
}

/** Its plan. @throws Error with the findings when there is none */
export function clusterPlan(changes: Changes = {}): ClusterPlan {
  const { good, findings } = checkedOnCluster(changes);
  if (good && hasCluster(good.plan)) return good.plan;
  throw new Error(JSON.stringify(findings));
}

/** Its images. */
export const images = writtenImages({ archives: "images", references: {} });
