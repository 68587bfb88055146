import type { V1Pod } from "@kubernetes/client-node";
import { afterEach, expect, test, vi } from "vitest";
import { clusterPlan, images } from "../../../test/support/topology/cluster.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import * as client from "../../runtime/kubernetes/api.js";
import { ClusterError } from "../../runtime/kubernetes/errors.js";
import * as logs from "../../runtime/kubernetes/logs.js";
import { openClaim } from "../../runtime/kubernetes/volume.js";
import { podOf } from "../../topology/plan/kubernetes/pods.js";
import { deploymentSpec } from "../../topology/plan/kubernetes/workloads.js";
import { clusterOperations } from "./operations.js";

const plan = clusterPlan({ "cluster.labels": { team: "ledger" } });
const pod = podOf(plan, "bar-org5-example-com");
afterEach(() => vi.restoreAllMocks());

/**
 * Simulates a stopped peer in a namespace where a webhook puts a container first and that container keeps running.
 * @returns the pods that were admitted
 */
function useCluster(peerState: object, admits: (pod: V1Pod) => boolean = () => true): V1Pod[] {
  const { template } = deploymentSpec(plan, pod, images, "hash");
  const containers = [{ name: "proxy", image: "proxy" }, ...template.spec.containers];
  const containerStatuses = [
    { name: "proxy", state: { running: {} } },
    { name: "peer", state: peerState },
  ];
  const created: V1Pod[] = [];
  const api = {
    list: async () => [],
    remove: async () => {},
    get: async (path: string) =>
      path.includes("/pods/")
        ? { status: { phase: "Running", containerStatuses } }
        : { spec: { volumeName: "pv", template: { ...template, spec: { ...template.spec, containers } } } },
    async send(_method: string, _path: string, body: V1Pod) {
      if (!admits(body)) throw new ClusterError("forbidden", 403);
      created.push(body);
    },
  };
  vi.spyOn(client, "connectApi").mockResolvedValue(api as unknown as client.Api);
  vi.spyOn(logs, "podLogText").mockResolvedValue("the ledger is locked");
  return created;
}

const dropState = () =>
  clusterOperations(plan).dropState(pod.main, { command: ["rebuild"], script: "" }, new ConnectionPool());

test("a one-off pod has the user's labels, and is done when its own container has ended", async () => {
  const created = useCluster({ terminated: { exitCode: 0 } });
  await dropState();
  expect(created).toMatchObject([
    { metadata: { labels: { team: "ledger" } }, spec: { containers: [{ name: "peer", args: ["rebuild"] }] } },
  ]);
});

test("a one-off pod fails with its log although the injected container still runs", async () => {
  useCluster({ terminated: { exitCode: 1 } });
  await expect(dropState()).rejects.toThrow("the ledger is locked");
});

test("a helper pod that is rejected as too small gets the service's size and image", async () => {
  const created = useCluster(
    { running: {} },
    ({ spec }) => spec?.containers[0]?.resources?.limits?.memory !== "128Mi",
  );
  await openClaim({ server: pod, container: "peer", volume: "ledger", path: "/data" }, "read", () => {});
  expect(created).toMatchObject([
    {
      metadata: { labels: { team: "ledger" } },
      spec: { containers: [{ image: expect.stringContaining("fabric-peer") }] },
    },
  ]);
});
