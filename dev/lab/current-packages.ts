import { existsSync } from "node:fs";
import { mkdir, readdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { ensureCondaPackages } from "../tools/conda.js";
import { withLock } from "../tools/lock.js";
import { debianSuite, listSources, mirrorOf } from "./debian-base.js";
import { runInDebian } from "./host-image.js";
import type { HostSettings } from "./host-settings.js";
import { aptOptions, updateApt } from "./images/debian.js";

/**
 * Debian 14 has Docker 28, containerd 2, Prometheus 3 and Alertmanager 0.33, and they run on Debian 12. The pin is a
 * release, not a version, because mirrors delete a version as soon as it is superseded.
 */
const currentSuite = "forky";
/** These packages share the directory `engine`. */
const engine = ["docker.io", "docker-cli", "containerd"];
const monitoring = ["prometheus", "promtool", "prometheus-alertmanager", "prometheus-node-exporter"] as const;

export type CurrentPackage = "engine" | (typeof monitoring)[number];

/**
 * Unpacks a current program from the lab host's package mirror, unless it is cached. apt verifies the downloads.
 * @returns the directory that contains `usr` and, except for the engine, `DEBIAN/control`
 */
export async function ensureCurrentPackage(
  name: CurrentPackage,
  onLine: (line: string) => void,
): Promise<string> {
  const folder = cachePath("tools", `current-${currentSuite}`);
  await withLock("apt", onLine, async () => existsSync(folder) || unpackAll(folder, onLine));
  return join(folder, name);
}

/** Returns the mounts that give a host the current programs that its settings name, as options of `docker create`. */
export async function currentMounts(
  settings: HostSettings,
  onLine: (line: string) => void,
): Promise<string[]> {
  // Debian 14's build needs a newer C library than a host has.
  const openssh = () =>
    withLock("openssh", onLine, () => ensureCondaPackages("openssh", ["openssh=10.5p1"], onLine));
  const mounts = [
    ...(settings.engine ? [`${await ensureCurrentPackage("engine", onLine)}:/opt/lab-engine`] : []),
    ...(settings.sshd
      ? [
          `${await openssh()}:/opt/lab-openssh`,
          `${checkoutPath("dev", "lab", "current-sshd.sh")}:/usr/sbin/sshd`,
        ]
      : []),
  ];
  return mounts.map((mount) => `--volume=${mount}:ro`);
}

/** Fetches all packages at once, because the package list takes longer than they do. */
async function unpackAll(folder: string, onLine: (line: string) => void): Promise<void> {
  onLine(`fetching Docker and the monitoring programs from ${currentSuite} (first run only)`);
  const mirror = mirrorOf(await runInDebian(listSources), debianSuite);
  const work = `${folder}.partial`;
  await rm(work, { recursive: true, force: true });
  await mkdir(work, { recursive: true });
  await writeFile(join(work, "sources.list"), `deb [target=Packages] ${mirror} ${currentSuite} main\n`);
  const sources = [`--option=Dir::Etc::SourceList=${work}/sources.list`, "--option=Dir::Etc::SourceParts=-"];
  await updateApt(work, sources, onLine);
  await runInDebian(["apt-get", ...aptOptions(work), ...sources, "download", ...engine, ...monitoring], {
    cwd: work,
    onLine,
  });
  await mkdir(join(work, "root"));
  for (const archive of (await readdir(work)).filter((name) => name.endsWith(".deb"))) {
    const [name = ""] = archive.split("_");
    const [action, target] = engine.includes(name) ? ["--extract", "engine"] : ["--raw-extract", name];
    await runInDebian(["dpkg-deb", action, archive, join("root", target)], { cwd: work });
  }
  await rename(join(work, "root"), folder);
  await rm(work, { recursive: true });
}
