/** Installs Python, which Ansible needs, on the lab hosts before timing starts. */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cachePath } from "../../src/cli/checkout.js";
import { inParallel } from "../../src/runtime/in-parallel.js";
import { run } from "../../src/runtime/process.js";
import { docker, execInHost, tryDocker } from "../lab/docker.js";
import { containerOf, type Lab } from "../lab/lab.js";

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
  await downloadPackages(
    folder,
    await docker(["exec", containerOf(lab, first), "cat", "/var/lib/dpkg/status"]),
  );
  await inParallel(2, without, async (host) => {
    const container = containerOf(lab, host);
    await execInHost(container, "mkdir -p /tmp/python");
    await docker(["cp", `${folder}/archives/.`, `${container}:/tmp/python`]);
    await execInHost(container, installScript, { timeoutSeconds: 300 });
  });
}

/** Downloads python3 into `<folder>/archives`, with all dependencies that `dpkgStatus` does not list as installed. */
async function downloadPackages(folder: string, dpkgStatus: string): Promise<void> {
  await mkdir(join(folder, "archives", "partial"), { recursive: true });
  await writeFile(join(folder, "status"), dpkgStatus);
  await run(
    [
      "apt-get",
      "install",
      "--download-only",
      "--yes",
      "--no-install-recommends",
      "--option",
      `Dir::State::status=${join(folder, "status")}`,
      "--option",
      `Dir::Cache::archives=${join(folder, "archives")}/`,
      "--option",
      "Debug::NoLocking=1",
      "python3",
    ],
    { timeoutSeconds: 300 },
  ).catch((error: unknown) => {
    throw new Error(
      `${String(error)}\nAnsible needs python3 on the hosts. Run apt-get update, or skip Ansible with --contenders consortium,shell,pyinfra`,
    );
  });
  await rm(join(folder, "archives", "partial"), { recursive: true });
}
