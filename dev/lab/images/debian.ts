import { mkdir, readdir, rename, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { cachePath } from "../../../src/cli/checkout.js";
import { run, tryRun } from "../../../src/runtime/process.js";
import { sha256 } from "../../../src/topology/formats/sha256.js";
import { type Entry, folderEntries } from "./layer.js";

/** A package available from apt. */
export interface Package {
  readonly name: string;
  readonly version: string;
  /** Required packages; the first of each set of alternatives. */
  readonly depends: readonly string[];
}

/**
 * Packages omitted from images: system administration tools (users, debconf, init) and utilities that busybox provides.
 */
const unneeded = new Set([
  "adduser",
  "base-files",
  "coreutils",
  "debconf",
  "dpkg",
  "init-system-helpers",
  "install-info",
  "iproute2",
  "lsb-base",
  "passwd",
  "perl",
  "perl-base",
  "sysvinit-utils",
  "tar",
]);

/** Paths in packages that are not needed at run time. */
const dropped =
  /^\/(usr\/share\/(doc|doc-base|man|locale|lintian|bug|info|perl5|apport|readline|ufw)|etc\/(init\.d|logrotate\.d|logcheck|ufw|default|apparmor\.d)|(usr\/)?lib\/systemd|(usr\/)?lib\/[^/]+\/(gconv|audit))(\/|$)/;

/** Parses the output of `apt-cache show --no-all-versions`. */
export function parsePackages(text: string): Package[] {
  return text
    .split(/\n\n+/)
    .map((stanza) => {
      const field = (name: string) => new RegExp(`^${name}: (.*)$`, "m").exec(stanza)?.[1] ?? "";
      const depends = [field("Pre-Depends"), field("Depends")]
        .flatMap((list) => list.split(","))
        .map((wish) => wish.split("|")[0]?.trim().split(/[ :(]/)[0] ?? "")
        .filter((name) => name !== "");
      return { name: field("Package"), version: field("Version"), depends };
    })
    .filter(({ name }) => name !== "");
}

/** Returns the packages and their transitive dependencies, except `unneeded` ones, sorted by name. */
export async function resolveDependencies(
  desired: readonly string[],
  show: (names: readonly string[]) => Promise<readonly Package[]>,
): Promise<Package[]> {
  const found = new Map<string, Package>();
  for (let next = [...desired]; next.length > 0; ) {
    const packages = await show(next);
    for (const entry of packages) found.set(entry.name, entry);
    const missing = next.find((name) => !found.has(name));
    if (missing !== undefined) throw new Error(`apt has no package ${missing}`);
    next = [...new Set(packages.flatMap(({ depends }) => depends))].filter(
      (name) => !found.has(name) && !unneeded.has(name),
    );
  }
  return [...found.values()].sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Files of Debian packages, and the packages' versions. */
export interface DebianParts {
  readonly entries: readonly Entry[];
  /** Package name → version. */
  readonly versions: ReadonlyMap<string, string>;
}

/**
 * Unpacks packages of this machine's release with their dependencies. Installs nothing and runs no package scripts.
 * @param alone packages to unpack without their dependencies
 */
export async function debianParts(
  desired: readonly string[],
  onLine: (line: string) => void,
  alone: readonly string[] = [],
): Promise<DebianParts> {
  return withAptUpdateRetry(onLine, async () => {
    const packages = [...(await resolveDependencies(desired, show)), ...(await requirePackages(alone))];
    const folder = await ensureUnpacked(packages, onLine);
    const entries = (await folderEntries("", folder)).filter(({ path }) => !dropped.test(path));
    // Since Debian 13, libraries are only in /usr, but programs still name their loader in /lib or /lib64.
    const has = (directory: string) => entries.some(({ path }) => path.startsWith(`${directory}/`));
    const links = ["/lib", "/lib64"]
      .filter((path) => !has(path) && has(`/usr${path}`))
      .map((path): Entry => ({ kind: "link", path, target: `usr${path}` }));
    return {
      entries: [...entries, ...links],
      versions: new Map(packages.map(({ name, version }) => [name, version])),
    };
  });
}

/** Unpacks packages into a directory, so that their programs can run on this machine without installation. */
export async function debianFolder(
  names: readonly string[],
  onLine: (line: string) => void,
): Promise<string> {
  return withAptUpdateRetry(onLine, async () => ensureUnpacked(await requirePackages(names), onLine));
}

/** Retries once after `apt-get update`, in case the package lists are stale or missing. */
async function withAptUpdateRetry<T>(onLine: (line: string) => void, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    onLine(`${error instanceof Error ? error.message : String(error)}; retrying after apt-get update`);
    await run(["apt-get", "update"], { onLine, timeoutSeconds: 300 });
    return await work();
  }
}

/** Container images disable apt's cache, and each call then parses all package lists. */
const aptCache = ["--option", `Dir::Cache::pkgcache=${cachePath("apt-packages.bin")}`];

async function show(names: readonly string[]): Promise<Package[]> {
  const response = await tryRun(["apt-cache", ...aptCache, "show", "--no-all-versions", ...names]);
  return parsePackages(response.stdout);
}

async function requirePackages(names: readonly string[]): Promise<Package[]> {
  const packages = names.length === 0 ? [] : await show(names);
  const missing = names.find((name) => !packages.some((one) => one.name === name));
  if (missing !== undefined) throw new Error(`apt has no package ${missing}`);
  return packages;
}

/** Returns the directory with the unpacked packages. apt verifies the downloads. */
async function ensureUnpacked(packages: readonly Package[], onLine: (line: string) => void): Promise<string> {
  const ids = packages.map(({ name, version }) => `${name}=${version}`);
  const folder = cachePath("images", "parts", `debian-${sha256(ids.join("\n")).slice(0, 12)}`);
  if (!(await stat(folder).catch(() => undefined))) await unpack(ids, folder, onLine);
  return folder;
}

async function unpack(ids: readonly string[], folder: string, onLine: (line: string) => void): Promise<void> {
  const archives = `${folder}.debs`;
  const partial = `${folder}.partial`;
  for (const path of [archives, partial]) {
    await rm(path, { recursive: true, force: true });
    await mkdir(path, { recursive: true });
  }
  // apt's sandbox user cannot write here, which would cause a warning.
  await run(["apt-get", ...aptCache, "--option", "APT::Sandbox::User=root", "download", ...ids], {
    cwd: archives,
    onLine,
    timeoutSeconds: 600,
  });
  for (const name of (await readdir(archives)).sort())
    await run(["dpkg-deb", "--extract", join(archives, name), partial]);
  await rename(partial, folder);
  await rm(archives, { recursive: true, force: true });
}
