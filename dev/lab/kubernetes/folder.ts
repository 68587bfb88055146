import { join } from "node:path";
import { sha256 } from "../../../src/protocols/formats/sha256.js";
import { type Lab, labFolder } from "../lab.js";

/** The cluster's directory: credentials, and one subdirectory per machine that serves as its disk. */
export const clusterFolder: string = join(labFolder, "kubernetes");
/** The administrator's kubeconfig. */
export const kubeconfigFile: string = join(clusterFolder, "kubeconfig");

/** The name prefix of the cluster's network interface and cgroups. It is unique per checkout. */
export const cluster: Lab = { name: `k8s-${sha256(clusterFolder).slice(0, 8)}` };

/** Returns a machine's disk directory. The machine's processes are recognised by this path in their command lines. */
export function diskOf(machine: string): string {
  return join(clusterFolder, machine);
}
