import { hasCluster, type Plan } from "../topology/plan/model/plan.js";
import { clusterOperations } from "./kubernetes/operations.js";
import { serverOperations } from "./servers/operations.js";
import type { TargetOperations } from "./target-operations.js";

/** Returns the operations for a plan's deployment target. */
export function operationsOf(plan: Plan): TargetOperations {
  return hasCluster(plan) ? clusterOperations(plan) : serverOperations(plan);
}
