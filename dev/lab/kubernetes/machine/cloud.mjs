/** Cloud provider stub: provisions a node directory for each claim and a local address for each load balancer. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

const provisioner = "consortium.lab/volumes";
const [token] = readFileSync("/run/cluster/tokens.csv", "utf8").split(",");
/** The last 55 addresses of the cluster's /24. */
const addresses = Array.from({ length: 55 }, (_, i) => process.env.ADDRESS.replace(/\d+$/, 200 + i));

async function api(method, path, body) {
  const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
  const response = await fetch(`https://${process.env.ADDRESS}:6443/api/v1/${path}`, {
    method,
    headers: { authorization: `Bearer ${token}`, "content-type": type },
    body: JSON.stringify(body),
  });
  // Already deleted, or already exists.
  if (response.ok || [404, 409].includes(response.status)) return response.json();
  throw new Error(`${method} ${path}: ${await response.text()}`);
}

const folderOf = (node, volume) => `/run/cluster/${node}/lib/volumes/${volume}`;

/** Provisions a `local` volume. Unlike hostPath, it honours fsGroup, so non-root pods can write to it. */
async function provision({ metadata: { name, namespace, uid, annotations = {} }, spec }) {
  const node = annotations["volume.kubernetes.io/selected-node"];
  if (spec.volumeName || !node || annotations["volume.kubernetes.io/storage-provisioner"] !== provisioner)
    return;
  const volume = `pvc-${uid}`;
  const onNode = { key: "kubernetes.io/hostname", operator: "In", values: [node] };
  mkdirSync(folderOf(node, volume), { recursive: true });
  await api("POST", "persistentvolumes", {
    metadata: {
      name: volume,
      labels: { node },
      annotations: { "pv.kubernetes.io/provisioned-by": provisioner },
    },
    spec: {
      capacity: spec.resources.requests,
      accessModes: spec.accessModes,
      storageClassName: spec.storageClassName,
      persistentVolumeReclaimPolicy: "Delete",
      claimRef: { name, namespace, uid },
      local: { path: `/var/lib/volumes/${volume}` },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [onNode] }] } },
    },
  });
}

async function reclaim({ metadata: { name, labels }, spec, status }) {
  if (status.phase !== "Released" || spec.persistentVolumeReclaimPolicy !== "Delete") return;
  rmSync(folderOf(labels.node, name), { recursive: true, force: true });
  await api("DELETE", `persistentvolumes/${name}`);
}

async function balance(services) {
  const taken = services.map(({ status }) => status.loadBalancer.ingress?.[0].ip);
  const free = addresses.filter((address) => !taken.includes(address));
  for (const { metadata } of services.filter((_, index) => !taken[index]))
    await api("PATCH", `namespaces/${metadata.namespace}/services/${metadata.name}/status`, {
      status: { loadBalancer: { ingress: [{ ip: free.shift() }] } },
    });
}

execFileSync("ip", ["-batch", "-"], {
  input: addresses.map((one) => `address replace ${one}/32 dev lo\n`).join(""),
});
for (;;) {
  for (const claim of (await api("GET", "persistentvolumeclaims")).items) await provision(claim);
  for (const volume of (await api("GET", "persistentvolumes?labelSelector=node")).items)
    await reclaim(volume);
  await balance((await api("GET", "services?fieldSelector=spec.type=LoadBalancer")).items);
  await sleep(1000);
}
