import { down } from "../lab/kubernetes/down.js";
import { importArchive } from "../lab/kubernetes/images.js";
import { kubectl, tryKubectl } from "../lab/kubernetes/kubectl.js";
import { controlPlane } from "../lab/kubernetes/machines.js";
import { status } from "../lab/kubernetes/status.js";
import { up } from "../lab/kubernetes/up.js";
import { source } from "../ops/checkout.js";
import type { FabricNode, Operations } from "../steps/fabric/specs.js";
import { Deadline, until } from "../steps/fabric/wait.js";
import { objectName } from "../topology/placement/kubernetes.js";

/** Runs `kubectl` in the test namespace. @param line space-separated arguments */
export const inNamespace = (line: string): Promise<string> =>
  kubectl(["--namespace=fabric", ...line.split(" ")]);

/** Returns the pod of a quorum member. */
export const podNamed = (member: string): string => `pod/${objectName(member)}-0`;

/** Returns the node that a member runs on. */
export const nodeOf = (member: string): Promise<string> =>
  inNamespace(`get ${podNamed(member)} --output=jsonpath={.spec.nodeName}`);

/** Returns the node directory that backs a member's last volume. */
export async function volumeOf(member: string): Promise<string> {
  const claim = await inNamespace(
    `get ${podNamed(member)} --output=jsonpath={.spec.volumes[-1].persistentVolumeClaim.claimName}`,
  );
  return `/var/lib/volumes/${await inNamespace(`get pvc/${claim} --output=jsonpath={.spec.volumeName}`)}`;
}

/** Recreates the lab cluster. @throws Error if another stack runs on it */
export async function newCluster(nodes: number, stack: string, say: (line: string) => void): Promise<void> {
  if ((await status()).length > 0) {
    const { stdout } = await tryKubectl([
      "get",
      "pvc",
      "--all-namespaces",
      `--selector=consortium.stack!=${stack}`,
      "--output=name",
    ]);
    if (stdout !== "") throw new Error("another stack has data on the lab's cluster: destroy it first");
  }
  await down(say);
  await up(nodes, say);
}

/** Starts powered-off machines and uncordons all nodes. */
export async function healCluster(): Promise<void> {
  await up(1, () => {});
  await kubectl(["uncordon", "--selector=kubernetes.io/hostname"]);
}

/** Imports an image on every running node. @param folder the archive's directory, relative to the checkout */
export async function importEverywhere(folder: string, image: string): Promise<void> {
  for (const { name, state } of await status())
    if (name !== controlPlane && state !== "off") await importArchive(name, source(folder, `${image}.tar`));
}

/** Waits until all volumes and non-system namespaces are deleted. @throws Error that lists the remaining ones */
export async function untilClusterEmpty(): Promise<void> {
  await until(new Deadline(60), "destroy to delete all resources", async () => {
    const left = (await kubectl(["get", "pv,namespaces", "--output=name"])).replaceAll(
      /^namespace\/(default|kube-.*)\n/gm,
      "",
    );
    return left === "" ? { done: undefined } : { instead: left };
  });
}

/** Replaces the peers' addresses with their external addresses. @param outside `host:port` by node */
export function dialledFromOutside(
  operations: Operations,
  outside: Readonly<Record<string, string>>,
): Operations {
  const moved = (node: FabricNode): FabricNode => {
    const { hostname, port } = new URL(`tcp://${outside[node.name]}`);
    return { ...node, address: hostname, port: Number(port) };
  };
  return {
    ...operations,
    organizations: operations.organizations.map((one) => ({ ...one, peers: one.peers.map(moved) })),
  };
}
