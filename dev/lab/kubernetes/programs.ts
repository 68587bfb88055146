import { join } from "node:path";
import { tryRun } from "../../../src/runtime/process.js";
import { ensureCondaPackages } from "../../tools/conda.js";
import { debianFolder } from "../images/debian.js";

/** Directories of the binaries that cluster machines run. */
export interface Programs {
  readonly PROGRAMS: string;
  readonly PACKAGES: string;
}

/** Programs required on this machine. The first three are installed with Docker. */
const installed = ["containerd", "ctr", "runc", "iptables", "openssl"] as const;
const packages = [
  ...["server", "node", "client"].map((part) => `kubernetes-${part}=1.34.3`),
  "coredns=1.8.4",
];

/** Finds or downloads all programs that the cluster runs. */
export async function ensurePrograms(logProgress: (line: string) => void): Promise<Programs> {
  for (const name of installed) {
    if ((await tryRun(["sh", "-c", 'command -v "$0"', name])).code !== 0)
      throw new Error(`${name} is not installed on this machine. Run: npm run setup`);
  }
  const PROGRAMS = join(await ensureCondaPackages("kubernetes", packages, logProgress), "bin");
  const PACKAGES = await debianFolder(["etcd-server", "containernetworking-plugins"], logProgress);
  return { PROGRAMS, PACKAGES };
}
