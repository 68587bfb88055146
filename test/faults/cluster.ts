import { down } from "../../dev/lab/kubernetes/down.js";
import { importArchive } from "../../dev/lab/kubernetes/images.js";
import { kubectl, tryKubectl } from "../../dev/lab/kubernetes/kubectl.js";
import { controlPlane } from "../../dev/lab/kubernetes/machines.js";
import { readSubnet, writeSubnet } from "../../dev/lab/kubernetes/network.js";
import { status } from "../../dev/lab/kubernetes/status.js";
import { up } from "../../dev/lab/kubernetes/up.js";
import type { Operations } from "../../src/actions/fabric/specs.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { objectName } from "../../src/runtime/kubernetes/names.js";
import { Deadline, pollUntil } from "../../src/runtime/poll.js";
import type { FabricNode } from "../../src/topology/fabric/state/specs.js";

/** Runs `kubectl` in the test namespace. @param line space-separated arguments */
export const kubectlInNamespace = (line: string): Promise<string> =>
  kubectl(["--namespace=fabric", ...line.split(" ")]);

/** Returns the pod of a quorum member. */
export const podNamed = (member: string): string => `pod/${objectName(member)}-0`;

/** Returns the node that a member runs on. */
export const findNode = (member: string): Promise<string> =>
  kubectlInNamespace(`get ${podNamed(member)} --output=jsonpath={.spec.nodeName}`);

/** Returns the host path of the last PersistentVolume in a quorum member's volume list. */
export async function findVolumePath(member: string): Promise<string> {
  const claim = await kubectlInNamespace(
    `get ${podNamed(member)} --output=jsonpath={.spec.volumes[-1].persistentVolumeClaim.claimName}`,
  );
  return `/var/lib/volumes/${await kubectlInNamespace(`get pvc/${claim} --output=jsonpath={.spec.volumeName}`)}`;
}

/** Recreates the lab cluster. @throws Error if another stack runs on it */
export async function recreateCluster(
  nodes: number,
  stack: string,
  logProgress: (line: string) => void,
): Promise<void> {
  if ((await status()).length > 0) {
    const { stdout } = await tryKubectl([
      "get",
      "pvc",
      "--all-namespaces",
      `--selector=consortium.stack!=${stack}`,
      "--output=name",
    ]);
    if (stdout !== "")
      throw new Error("another stack has data on the lab's cluster; destroy that stack first");
  }
  // A scenario's backup repository listens on this machine's address in the subnet.
  const subnet = await readSubnet();
  await down(logProgress);
  if (subnet) await writeSubnet(subnet);
  await up(nodes, logProgress);
}

/** Starts powered-off machines and uncordons all nodes. */
export async function healCluster(): Promise<void> {
  await up(1, () => {});
  await kubectl(["uncordon", "--selector=kubernetes.io/hostname"]);
}

/** Imports an image on every running node. @param folder the archive's directory, relative to the checkout */
export async function importOnAllNodes(folder: string, image: string): Promise<void> {
  for (const { name, state } of await status())
    if (name !== controlPlane && state !== "off")
      await importArchive(name, checkoutPath(folder, `${image}.tar`));
}

/** Waits until all volumes and non-system namespaces are deleted. @throws Error that lists the remaining ones */
export async function waitUntilClusterEmpty(): Promise<void> {
  await pollUntil(new Deadline(60), "destroy to delete all resources", async () => {
    const left = (await kubectl(["get", "pv,namespaces", "--output=name"])).replaceAll(
      /^namespace\/(default|kube-.*)\n/gm,
      "",
    );
    return left === "" ? { done: undefined } : { observed: left };
  });
}

/** Replaces the peers' addresses with their external addresses. @param outside `host:port` by node */
export function withExternalAddresses(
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
