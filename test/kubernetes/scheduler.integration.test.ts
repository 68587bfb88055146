/** Where the real scheduler puts chaincodes. The nodes are only objects, so no pod runs. */
import { spawn } from "node:child_process";
import { join } from "node:path";
import type { V1Pod } from "@kubernetes/client-node";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { ensurePrograms } from "../../dev/lab/kubernetes/programs.js";
import { hasMicromamba } from "../../dev/tools/conda.js";
import { type Api, connectApi } from "../../src/runtime/kubernetes/api.js";
import { pathOf } from "../../src/runtime/kubernetes/paths.js";
import { waitingReasonOf } from "../../src/runtime/kubernetes/pod-state.js";
import { podOf } from "../../src/topology/plan/kubernetes/pods.js";
import { podSpec } from "../../src/topology/plan/kubernetes/workloads.js";
import { clusterPlan, images } from "../support/topology/cluster.js";
import { startApiServer } from "./api-server.js";

describe.runIf(process.env.CI || hasMicromamba())("a real scheduler", { tags: "full" }, () => {
  let server: Awaited<ReturnType<typeof startApiServer>>;
  let scheduler: ReturnType<typeof spawn>;
  let api: Api;
  beforeAll(async () => {
    server = await startApiServer();
    const flags = [`--kubeconfig=${server.file("kubeconfig")}`, "--leader-elect=false", "--secure-port=0"];
    const { PROGRAMS } = await ensurePrograms(() => {});
    scheduler = spawn(join(PROGRAMS, "kube-scheduler"), flags, { stdio: "ignore" });
    vi.stubEnv("KUBECONFIG", server.file("kubeconfig"));
    api = await connectApi({ context: "bare" });
  }, 900_000);
  afterAll(() => {
    scheduler?.kill("SIGKILL");
    server?.stop();
  });

  /** Creates a namespace with nodes of its own, and returns a function that schedules a planned pod there. */
  async function createPool(pool: string, cpusByNode: Record<string, string>, cluster: object = {}) {
    await api.send("POST", "/api/v1/namespaces", { metadata: { name: pool } });
    await api.send("POST", `/api/v1/namespaces/${pool}/serviceaccounts`, { metadata: { name: "default" } });
    for (const [node, cpu] of Object.entries(cpusByNode)) {
      const name = `${pool}-${node}`;
      await api.send("POST", "/api/v1/nodes", {
        metadata: { name, labels: { pool, "kubernetes.io/hostname": name } },
        status: { allocatable: { cpu, memory: "64Gi", pods: "110" } },
      });
      await api.send("PATCH", `/api/v1/nodes/${name}`, { spec: { taints: [] } });
    }
    const plan = clusterPlan({ cluster: { context: "bare", namespace: pool, nodes: { pool }, ...cluster } });
    return async (name: string, node?: string): Promise<string | undefined> => {
      const pod = podOf(plan, name);
      const { affinity, nodeSelector, containers } = podSpec(plan, pod, images);
      const sized = containers.map(({ name, image, resources }) => ({ name, image, resources }));
      await api.send("POST", pathOf(pool, "Pod"), {
        metadata: { name, labels: pod.labels },
        spec: { affinity, nodeSelector, containers: sized, nodeName: node && `${pool}-${node}` },
      });
      return vi.waitUntil(async () => {
        const found = (await api.get<V1Pod>(pathOf(pool, "Pod", name))) ?? {};
        return found.spec?.nodeName?.slice(pool.length + 1) ?? waitingReasonOf(found)?.message;
      }, 50_000);
    };
  }

  const [bar, foo27] = ["bar-org5-example-com", "foo27-org5-example-com"];
  /** What a peer of the production tier requests. */
  const peerCpus = "1500m";

  test("a chaincode whose peer's node is full stays pending, and names the remedy", async () => {
    const schedule = await createPool("required", { full: peerCpus, empty: "8" });
    await schedule(bar, "full");
    expect(await schedule(`${bar}-9999`)).toMatch(/Insufficient cpu.* set cluster\.colocate: preferred$/);
  });

  test("with that remedy, the chaincodes of two full nodes start on two other nodes", async () => {
    const nodes = { a: peerCpus, b: peerCpus, large: "64", small: "1" };
    const schedule = await createPool("remedied", nodes, { colocate: "preferred" });
    await schedule(bar, "a");
    await schedule(foo27, "b");
    expect([await schedule(`${bar}-9999`), await schedule(`${foo27}-9999`)]).toEqual(["large", "small"]);
  });

  test("with that remedy, a chaincode still takes the last room beside its peer", async () => {
    const schedule = await createPool("beside", { own: "1750m", empty: "64" }, { colocate: "preferred" });
    await schedule(bar, "own");
    expect(await schedule(`${bar}-9999`)).toBe("own");
  });
});
