import { existsSync } from "node:fs";
import { mkdir, readdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cachePath } from "../../src/cli/checkout.js";
import { run } from "../../src/runtime/process.js";
import { machineRelease } from "./host-image.js";

/**
 * Debian 14 has Docker 28 and containerd 2, and they run on Debian 12 with its runc. The pin is a release, not a
 * version, because mirrors delete a version as soon as it is superseded.
 */
const debian = { suite: "forky", packages: ["docker.io", "docker-cli", "containerd"] };

/**
 * Unpacks a current Docker from this machine's package mirror, unless it is cached. Installs nothing. apt verifies the
 * downloads.
 * @returns the directory that contains `usr`
 */
export async function ensureCurrentEngine(onLine: (line: string) => void): Promise<string> {
  const { codename, mirror, components } = await machineRelease();
  const { suite, packages } = components.includes("universe")
    ? { suite: `${codename}-updates`, packages: ["docker.io", "containerd"] }
    : debian;
  const folder = cachePath("tools", `docker-${suite}`);
  if (existsSync(folder)) return folder;
  onLine(`fetching Docker from ${suite} (first run only)`);
  const work = `${folder}.partial`;
  await rm(work, { recursive: true, force: true });
  await mkdir(join(work, "lists", "partial"), { recursive: true });
  await writeFile(join(work, "sources.list"), `deb ${mirror} ${suite} ${components.replace(",", " ")}\n`);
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
  await run(["apt-get", ...options, "download", ...packages], { cwd: work, timeoutSeconds: 600 });
  for (const archive of (await readdir(work)).filter((name) => name.endsWith(".deb")))
    await run(["dpkg-deb", "--extract", join(work, archive), join(work, "root")]);
  await rename(join(work, "root"), folder);
  await rm(work, { recursive: true });
  return folder;
}
