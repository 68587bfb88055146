import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { storedAction } from "../../../test/support/state/stored.js";
import { clusterPlan } from "../../../test/support/topology/cluster.js";
import { Api } from "../../runtime/kubernetes/api.js";
import type { StateResource } from "../../state/resources.js";
import { volumeUse } from "../inspect/volume-use.js";
import { clusterOperations } from "./operations.js";

const context = "operations-test";
const operations = clusterOperations(clusterPlan({ "cluster.context": context }));
const stackRef = { stack: "prod", label: "prod", file: "", folder: "" };
const namespace = "/api/v1/namespaces/ledger";

const stateOf = (network: string | undefined, ...resources: StateResource[]) => {
  const id = { urn: "::network-id", type: "random:index/randomId:RandomId", outputs: { hex: network } };
  return { deployment: { resources: [id, ...resources] } };
};

/** The API server's objects by path. */
let objects: Readonly<Record<string, unknown>> = {};
let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "cluster-operations-"));
  const kubeconfig = {
    clusters: [{ name: context, cluster: { server: "https://127.0.0.1:1" } }],
    users: [{ name: context, user: {} }],
    contexts: [{ name: context, context: { cluster: context, user: context } }],
  };
  writeFileSync(join(folder, "config"), JSON.stringify(kubeconfig));
  vi.stubEnv("KUBECONFIG", join(folder, "config"));
  vi.spyOn(Api.prototype, "get").mockImplementation(async (path) => objects[path.replace(/\?.*/, "")]);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

test("a claim is unused only if neither the stack file, the state nor a pod refers to it", async () => {
  const claim = (name: string, network = "3f9a") => ({
    metadata: { name, labels: { "consortium.network": network } },
  });
  objects = {
    [`${namespace}/persistentvolumeclaims`]: {
      items: [
        claim("prod-kafka1-data"),
        claim("stored"),
        claim("backed-up"),
        claim("foreign", "beef"),
        claim("old"),
      ],
    },
    [`${namespace}/pods`]: {
      items: [
        { spec: { volumes: [{ persistentVolumeClaim: { claimName: "backed-up" } }, { emptyDir: {} }] } },
      ],
    },
  };
  const stored = { urn: "", type: "kubernetes:core/v1:PersistentVolumeClaim", inputs: claim("stored") };
  const { volumes, remove } = await operations.findVolumes(stackRef, stateOf("3f9a", stored));
  expect(volumes.map((one) => volumeUse(one, "3f9a"))).toEqual([
    "in use",
    "in use",
    "mounted",
    "other network",
    "unused",
  ]);
  const removed = vi.spyOn(Api.prototype, "remove").mockResolvedValue();
  await remove(volumes.slice(-1));
  expect(removed.mock.calls).toEqual([[`${namespace}/persistentvolumeclaims/old`]]);
});

test("a namespace that the state's network did not claim is one difference", async () => {
  objects = {
    [`${namespace}/configmaps/consortium-records`]: { data: { stack: "prod", network: "3f9a" } },
  };
  const { drift } = await operations.detectDrift(stateOf("beef"));
  expect(drift).toMatchObject([
    { name: "ConfigMap consortium-records", expected: "network beef", found: "network 3f9a" },
  ]);
});

test("a namespace of another stack is refused", async () => {
  objects = { [`${namespace}/configmaps/consortium-records`]: { data: { stack: "test", network: "3f9a" } } };
  await expect(operations.requireOwnership()).rejects.toThrow("belongs to stack test, not prod");
});

test("a pod must not stop while its claim is being deleted", async () => {
  const { services } = clusterPlan({ "cluster.context": context });
  const claim = {
    metadata: {
      name: "prod-kafka1-data",
      deletionTimestamp: "2026-01-01T00:00:00Z",
      labels: { "consortium.pod": "kafka1" },
    },
    spec: { volumeName: "pv" },
  };
  objects = { [`${namespace}/persistentvolumeclaims`]: { items: [claim] } };
  await expect(operations.requireDurableVolumes(services)).rejects.toThrow(
    "prod-kafka1-data is being deleted",
  );
});

test("no volume is restored while a StatefulSet could use it", async () => {
  const plan = clusterPlan({ "cluster.context": context });
  const kafka1 = plan.services.find(({ name }) => name === "kafka1") ?? expect.unreachable();
  const restic = { image: { image: "restic" }, login: false };
  objects = { "/apis/apps/v1/namespaces/ledger/statefulsets/kafka1": { metadata: { name: "kafka1" } } };
  vi.spyOn(Api.prototype, "remove").mockResolvedValue(undefined as never);
  const state = stateOf("3f9a", storedAction("gate:ClusterPreflight", { restic }));
  await expect((await operations.backup()).openJob(kafka1, "restore", state)).rejects.toThrow(
    "kafka1 exists, so its volumes cannot be restored",
  );
});
