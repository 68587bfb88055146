import { existsSync } from "node:fs";
import { mkdir, readdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cachePath } from "../../src/cli/checkout.js";
import { run } from "../../src/runtime/process.js";
import { withLock } from "../tools/lock.js";
import { machineRelease } from "./host-image.js";

/**
 * Debian 14 has Docker 28, containerd 2, Prometheus 3 and Alertmanager 0.33, and they run on Debian 12. The pin is a
 * release, not a version, because mirrors delete a version as soon as it is superseded.
 */
const debianSuite = "forky";
/** These packages share the directory `engine`. */
const engine = ["docker.io", "docker-cli", "containerd"];
const monitoring = ["prometheus", "promtool", "prometheus-alertmanager", "prometheus-node-exporter"] as const;

export type CurrentPackage = "engine" | (typeof monitoring)[number];

/**
 * Unpacks a current program from this machine's package mirror, unless it is cached. Installs nothing. apt verifies the
 * downloads. Ubuntu's mirrors lack Debian's packages, so there the versions are those of the release's updates.
 * @returns the directory that contains `usr` and, except for the engine, `DEBIAN/control`
 */
export async function ensureCurrentPackage(
  name: CurrentPackage,
  onLine: (line: string) => void,
): Promise<string> {
  const folder = cachePath("tools", `current-${debianSuite}`);
  await withLock("current-packages", onLine, async () => existsSync(folder) || unpackAll(folder, onLine));
  return join(folder, name);
}

/** Fetches all packages at once, because the package list takes longer than they do. */
async function unpackAll(folder: string, onLine: (line: string) => void): Promise<void> {
  const { codename, mirror, components } = await machineRelease();
  const suites = components.includes("universe") ? [codename, `${codename}-updates`] : [debianSuite];
  onLine(`fetching Docker and the monitoring programs from ${suites[0]} (first run only)`);
  const work = `${folder}.partial`;
  await rm(work, { recursive: true, force: true });
  await mkdir(join(work, "lists", "partial"), { recursive: true });
  const sources = suites.map(
    (suite) => `deb [target=Packages] ${mirror} ${suite} ${components.replace(",", " ")}\n`,
  );
  await writeFile(join(work, "sources.list"), sources.join(""));
  const options = [
    `Dir::Etc::SourceList=${work}/sources.list`,
    "Dir::Etc::SourceParts=-",
    `Dir::State::Lists=${work}/lists`,
    "Dir::State::status=/dev/null",
    `Dir::Cache=${work}`,
    "APT::Sandbox::User=root",
    "APT::Update::Error-Mode=any",
  ].flatMap((option) => ["--option", option]);
  await run(["apt-get", ...options, "update"], { timeoutSeconds: 300 });
  // Unlike a name, a pattern may match nothing: Ubuntu's docker.io includes the client.
  const packages = [...engine, ...monitoring].map((name) => `?exact-name(${name})`);
  await run(["apt-get", ...options, "download", ...packages], { cwd: work, timeoutSeconds: 600 });
  await mkdir(join(work, "root"));
  for (const archive of (await readdir(work)).filter((name) => name.endsWith(".deb"))) {
    const [name = ""] = archive.split("_");
    const [action, target] = engine.includes(name) ? ["--extract", "engine"] : ["--raw-extract", name];
    await run(["dpkg-deb", action, archive, join("root", target)], { cwd: work });
  }
  await rename(join(work, "root"), folder);
  await rm(work, { recursive: true });
}
