import type { V1Pod } from "@kubernetes/client-node";
import { afterEach, expect, test, vi } from "vitest";
import { clusterPlan, images } from "../../../test/support/topology/cluster.js";
import * as client from "../../runtime/kubernetes/api.js";
import { ClusterError } from "../../runtime/kubernetes/errors.js";
import * as status from "../../state/status.js";
import { podOf } from "../../topology/plan/kubernetes/pods.js";
import { deploymentSpec } from "../../topology/plan/kubernetes/workloads.js";
import type { Sandbox } from "../target-operations.js";
import { clusterBackup } from "./backup.js";
import { withPodSandbox } from "./sandbox.js";

const plan = clusterPlan({
  "cluster.priorityClass": "critical",
  "fabric.organizations.Org5.stateDatabase": "couchdb",
  "fabric.organizations.Org1.stateDatabase": "couchdb",
});
const deployed = podOf(plan, "bar-org5-example-com");
const services = [...deployed.sidecars, deployed.main];
const copy = "bar-org5-example-com-rehearsal";
afterEach(() => vi.restoreAllMocks());

/** Returns the objects of a stub API server, by their plural and name. It runs every pod that it admits. */
function useCluster(admits: (plural: string) => boolean = () => true) {
  const objects = new Map<string, V1Pod>();
  const keyOf = (path: string) => path.split("/").slice(-2).join("/");
  const api = {
    get: async (path: string) =>
      keyOf(path) === `statefulsets/${deployed.name}`
        ? { spec: deploymentSpec(plan, deployed, images, "hash") }
        : objects.get(keyOf(path)),
    list: async (_path: string, labels: object) =>
      Object.values(labels).flatMap((name) => objects.get(`pods/${name}-0`) ?? []),
    remove: async (path: string) => void objects.delete(keyOf(path)),
    async send(_method: string, path: string, body: V1Pod) {
      const plural = path.split("/").at(-1) ?? "";
      if (!admits(plural)) throw new ClusterError("exceeded quota", 403);
      const status = {
        containerStatuses: body.spec?.containers?.map(({ name }) => ({ name, state: { running: {} } })),
      };
      const object = { ...body, metadata: { ...body.metadata, uid: "uid" }, status } as V1Pod;
      objects.set(`${plural}/${body.metadata?.name}`, object);
      return object;
    },
  };
  vi.spyOn(client, "connectApi").mockResolvedValue(api as unknown as client.Api);
  return objects;
}

const inSandbox = <T>(work: (sandbox: Sandbox) => Promise<T>) =>
  withPodSandbox(plan, { stack: "prod", network: "id", services }, work);

test("a copy reaches nothing, uses no claim of its node, and belongs to a Job that expires", async () => {
  const objects = useCluster();
  const created = await inSandbox(async ({ start }) => {
    await start(deployed.main);
    return new Map(objects);
  });
  expect(objects.size).toBe(0);
  const { metadata, spec } = created.get(`pods/${copy}-0`) ?? {};
  expect(metadata?.labels).toEqual({ "consortium.pod": copy });
  expect(spec).toMatchObject({ dnsPolicy: "None", dnsConfig: { nameservers: ["127.0.0.1"] } });
  expect(spec).not.toHaveProperty("priorityClassName");
  expect(spec).not.toHaveProperty("affinity");
  expect(JSON.stringify(spec)).not.toContain("0.0.0.0");
  expect(spec?.containers[0]?.env).toContainEqual({ name: "HTTPS_PROXY", value: "http://127.0.0.1:1" });
  expect(spec?.volumes?.flatMap((one) => one.persistentVolumeClaim?.claimName ?? [])).toEqual(
    Array(2).fill(expect.stringMatching(/-rehearsal$/)),
  );
  expect(created.get(`jobs/${copy}`)?.spec).toMatchObject({ parallelism: 0, ttlSecondsAfterFinished: 0 });
  created.delete(`jobs/${copy}`);
  expect([...created.values()].map((one) => one.metadata?.ownerReferences?.[0]?.kind)).toEqual(
    Array(4).fill("Job"),
  );
});

test("restic's pod writes to the copy's claims, with its SELinux level, and is no member of a quorum", async () => {
  const objects = useCluster();
  const preflight = { restic: { image: images.of(deployed.main), login: false } };
  vi.spyOn(status, "statusIn").mockReturnValue({ preflight } as never);
  const [own, job] = await inSandbox(async ({ copies, locations }) => {
    const scratch = { ...plan, services: copies, ...locations } as typeof plan;
    await clusterBackup(scratch).openJob(copies.at(-1) ?? deployed.main, "restore", {}, {} as never);
    return [objects.get(`pods/${copy}-0`), objects.get(`pods/${copy}-restic-0`)];
  });
  expect(job?.metadata?.ownerReferences).toMatchObject([{ kind: "Job" }]);
  expect(job?.metadata?.labels?.["consortium.quorum"]).toBeUndefined();
  expect(job?.spec?.containers[0]?.volumeMounts?.at(-1)).toMatchObject({ name: "data-0", readOnly: false });
  expect(job?.spec?.securityContext?.seLinuxOptions).toEqual({
    level: own?.spec?.securityContext?.seLinuxOptions?.level ?? expect.unreachable(),
  });
});

test("a cluster without room for the copy gets no download, and keeps nothing", async () => {
  const objects = useCluster((plural) => plural !== "pods");
  const work = vi.fn();
  await expect(inSandbox(work)).rejects.toThrow("exceeded quota");
  expect(work).not.toHaveBeenCalled();
  expect(objects.size).toBe(0);
});

test.each([
  [`pods/${copy}-0`, "is not running: it was deleted"],
  [`jobs/${copy}`, "the sandbox was removed"],
])("the loss of %s is an error, and no verdict on the backup", async (object, message) => {
  const objects = useCluster();
  const lose = async ({ to, copies }: Sandbox) => {
    objects.delete(object);
    return (await to(copies.at(-1) ?? deployed.main)).state();
  };
  await expect(inSandbox(lose)).rejects.toThrow(message);
});
