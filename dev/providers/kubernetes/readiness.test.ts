import { expect, test } from "vitest";
import { pendingCondition } from "./readiness.js";

const workload = (kind: string, status: object, spec: object = {}) => ({
  kind,
  metadata: { generation: 2 },
  spec: { replicas: 1, ...spec },
  status: { observedGeneration: 2, replicas: 1, readyReplicas: 1, updatedReplicas: 1, ...status },
});
const annotated = (key: string, value: string, status: object = {}) => ({
  kind: "Job",
  metadata: { annotations: { [`pulumi.com/${key}`]: value } },
  status,
});

test.each<[object, string | undefined]>([
  [workload("Deployment", {}), undefined],
  [workload("Deployment", { observedGeneration: 1 }), "the controller to observe the change"],
  [workload("Deployment", { replicas: 2 }), "the pods to be updated and ready"],
  [workload("StatefulSet", { updatedReplicas: undefined }), "the pods to be updated and ready"],
  [
    workload("StatefulSet", { updatedReplicas: undefined }, { updateStrategy: { type: "OnDelete" } }),
    undefined,
  ],
  [{ kind: "Job" }, "the job to complete"],
  [{ kind: "Job", status: { completionTime: "now" } }, undefined],
  [{ kind: "PersistentVolumeClaim" }, "a volume to be bound"],
  [{ kind: "PersistentVolumeClaim", status: { phase: "Bound" } }, undefined],
  [annotated("skipAwait", "true"), undefined],
  [annotated("waitFor", "jsonpath={.status.a.b}"), "status.a.b"],
  [annotated("waitFor", "jsonpath={.status.a.b}", { a: { b: 0 } }), undefined],
])("the pending condition of %j is %j", (object, open) => {
  expect(pendingCondition(object)).toBe(open);
});

test("a WaitForFirstConsumer claim is not awaited", () => {
  expect(pendingCondition({ kind: "PersistentVolumeClaim" }, "WaitForFirstConsumer")).toBeUndefined();
});

test.each<[object, string]>([
  [
    { kind: "Job", status: { conditions: [{ type: "Failed", status: "True", message: "backoff limit" }] } },
    "backoff limit",
  ],
  [annotated("waitFor", "condition=Ready"), "not supported by the fallback provider"],
])("waiting for %j fails", (object, output) => {
  expect(() => pendingCondition(object)).toThrow(output);
});
