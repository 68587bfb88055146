import { join } from "node:path";
import { attempt } from "../../hosts/process.js";
import { ensureCondaPackages } from "../../tools/conda.js";
import { debianFolder } from "../images/debian.js";

/** Folders with the programs that machines of the cluster run. */
export interface Programs {
  readonly PROGRAMS: string;
  readonly PACKAGES: string;
}

/** What a node takes from this machine: the Docker engine brings the first three. */
const installed = ["containerd", "ctr", "runc", "iptables", "openssl"] as const;
const packages = [
  ...["server", "node", "client"].map((part) => `kubernetes-${part}=1.34.3`),
  "coredns=1.8.4",
];

/** Finds or makes everything a cluster runs. */
export async function ensurePrograms(say: (line: string) => void): Promise<Programs> {
  for (const name of installed) {
    if ((await attempt(["sh", "-c", 'command -v "$0"', name])).code !== 0)
      throw new Error(`no program ${name} on this machine. Run: npm run setup`);
  }
  const PROGRAMS = join(await ensureCondaPackages("kubernetes", packages, say), "bin");
  const PACKAGES = await debianFolder(["etcd-server", "containernetworking-plugins"], say);
  return { PROGRAMS, PACKAGES };
}
