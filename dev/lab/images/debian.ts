import { mkdir, rename, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { sha256 } from "../../../src/protocols/formats/sha256.js";
import { cachePath } from "../../../src/runtime/checkout.js";
import { withRetries } from "../../tools/download.js";
import { withLock } from "../../tools/lock.js";
import { ensureHostImage, runInDebian } from "../host-image.js";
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
  for (let next = [...desired]; next.length > 0;) {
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
 * Unpacks packages of the lab host's release with their dependencies. Installs nothing and runs no package scripts.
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

/** Unpacks packages into a directory, without their dependencies. */
export async function debianFolder(
  names: readonly string[],
  onLine: (line: string) => void,
): Promise<string> {
  return withAptUpdateRetry(onLine, async () => ensureUnpacked(await requirePackages(names), onLine));
}

/** Retries once after `apt-get update`, in case the package lists are stale or missing. */
function withAptUpdateRetry<T>(onLine: (line: string) => void, work: () => Promise<T>): Promise<T> {
  return withLock("apt", onLine, async () => {
    await ensureHostImage(onLine);
    try {
      return await work();
    } catch {
      await updateApt(aptFolder, [], onLine);
      return await work();
    }
  });
}

const aptFolder = cachePath("apt");

/** Returns the options with which apt keeps its package lists in a directory, and needs no privileges. */
export function aptOptions(folder: string): string[] {
  return [
    `Dir::State::Lists=${folder}/lists`,
    "Dir::State::status=/dev/null",
    `Dir::Cache=${folder}`,
    // Container images disable this cache, and each call then parses all package lists.
    "Dir::Cache::pkgcache=pkgcache.bin",
    "APT::Sandbox::User=root",
  ].map((option) => `--option=${option}`);
}

/** Downloads the package lists into a directory. @throws Error with the remedy */
export async function updateApt(
  folder: string,
  options: readonly string[],
  onLine: (line: string) => void,
): Promise<void> {
  await mkdir(join(folder, "lists", "partial"), { recursive: true });
  await withRetries(
    () => runInDebian(["apt-get", ...aptOptions(folder), ...options, "--error-on=any", "update"], { onLine }),
    () => "Check http_proxy and the access to Debian's mirror, and run the command again",
    onLine,
  );
}

async function show(names: readonly string[]): Promise<Package[]> {
  return parsePackages(
    await runInDebian(["apt-cache", ...aptOptions(aptFolder), "show", "--no-all-versions", ...names]),
  );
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
  await runInDebian(["apt-get", ...aptOptions(aptFolder), "download", ...ids], { cwd: archives, onLine });
  await runInDebian(["sh", "-ec", 'for deb in *.deb; do dpkg-deb --extract "$deb" "$0"; done', partial], {
    cwd: archives,
  });
  await rename(partial, folder);
  await rm(archives, { recursive: true, force: true });
}
