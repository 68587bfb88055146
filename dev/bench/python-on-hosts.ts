/** Installs Python, which Ansible needs, on the lab hosts before timing starts. */
import { mkdir, rm } from "node:fs/promises";
import { cachePath } from "../../src/runtime/checkout.js";
import { inParallel } from "../../src/runtime/in-parallel.js";
import { docker, execInHost, tryDocker } from "../lab/docker.js";
import { containerOf, type Lab } from "../lab/lab.js";

const downloadScript = `mkdir -p /tmp/python/partial
apt-get update
apt-get install --download-only --yes --no-install-recommends --option Dir::Cache::archives=/tmp/python python3`;

/** Unpacks all packages before configuring any. This needs `--force-depends`, because some have Pre-Depends. */
const installScript = `export DEBIAN_FRONTEND=noninteractive
dpkg --unpack --force-depends --force-unsafe-io /tmp/python/*.deb
dpkg --configure --pending --force-unsafe-io
rm -r /tmp/python
/usr/bin/python3 --version`;

/**
 * Installs the distribution's python3 on hosts that lack it. This machine's apt downloads the packages from its mirror,
 * since the hosts run the same release.
 * @throws Error with the remedy if apt fails
 */
export async function installPython(
  lab: Lab,
  hosts: readonly string[],
  logProgress: (line: string) => void,
): Promise<void> {
  const without = (
    await inParallel(4, hosts, async (host) => {
      const { code } = await tryDocker(["exec", containerOf(lab, host), "/usr/bin/python3", "--version"]);
      return code === 0 ? [] : [host];
    })
  ).flat();
  const [first] = without;
  if (first === undefined) return;
  logProgress(`python3 for Ansible on ${without.length} hosts`);
  const folder = cachePath("bench", "python");
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  await execInHost(containerOf(lab, first), downloadScript, { timeoutSeconds: 300 }).catch(
    (error: unknown) => {
      throw new Error(
        `${String(error)}\nAnsible needs python3 on the hosts. Skip Ansible with --contenders consortium,shell,pyinfra`,
      );
    },
  );
  await docker(["cp", `${containerOf(lab, first)}:/tmp/python/.`, folder]);
  await inParallel(2, without, async (host) => {
    const container = containerOf(lab, host);
    await execInHost(container, "mkdir -p /tmp/python");
    await docker(["cp", `${folder}/.`, `${container}:/tmp/python`]);
    await execInHost(container, installScript, { timeoutSeconds: 300 });
  });
}
