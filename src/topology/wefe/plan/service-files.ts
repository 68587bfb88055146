import { posix } from "node:path";
import type { Finding } from "../../../config/findings.js";
import { sha256 } from "../../../protocols/formats/sha256.js";
import type { PlannedBind, PlannedService } from "../../plan/model/service.js";
import { byName } from "../../plan/names.js";
import { addressesFor, type FederationAddresses } from "./addresses.js";
import { serviceFinding } from "./findings.js";
import { entriesBelow, entryAt } from "./package/entries.js";
import { packageRoot } from "./package/root.js";
import { notUtf8, undecodedLine } from "./package/text.js";
import type { PackageFiles, VendorMount, VendorService } from "./package/types.js";
import { chainProperties, type SdkFiles, sdkFiles } from "./sdk-files.js";
import { mountedAt, type ServicePlan } from "./service.js";
import { overlayService } from "./settings.js";
import type { SideService } from "./sides.js";
import type { GeneratedConfig, WefeChange, WefePlacement } from "./types.js";

/** A service, and the files that are uploaded to its server for it. */
export interface ServiceWithFiles extends ServicePlan {
  /** Paths in the package that the service mounts. */
  readonly sources: readonly string[];
  readonly texts: readonly GeneratedConfig[];
}

/**
 * Adds the package's files that each service mounts, with address values filled in. If a file is changed for one
 * service, every other service on that server that mounts it gets the changed file too.
 */
export function withFiles(
  files: PackageFiles,
  plans: readonly ServicePlan[],
  where: FederationAddresses,
): ServiceWithFiles[] {
  const all = plans.map((plan) => ({ plan, configs: configsOf(files, plan.origin, where) }));
  const byServer = Map.groupBy(all, ({ plan }) => plan.service.server);
  return all.map(({ plan, configs }) => {
    const beside = byServer.get(plan.service.server) ?? [];
    const changed = byPath(beside.flatMap((other) => other.configs.texts));
    return attachFiles(files, plan, configs, changed);
  });
}

function attachFiles(
  files: PackageFiles,
  plan: ServicePlan,
  configs: Configs,
  changed: readonly GeneratedConfig[],
): ServiceWithFiles {
  const { origin } = plan;
  const { vendor } = origin;
  const mounts = vendor.mounts.filter((mount) => mount.kind === "package");
  const sources = [...new Set(mounts.map(({ source }) => source))].sort(byName);
  const isMounted = ({ path }: GeneratedConfig) => sources.some((source) => isBelow(path, source));
  const texts = changed.filter(isMounted);
  const material = texts.flatMap(({ source }) => (source.kind === "material" ? [source.name] : []));
  const binds = vendor.mounts.flatMap(bindOf);
  const volumes = plan.service.volumes.flatMap(({ name, frozen, alsoAt = [], ...first }) =>
    mountedAt(
      { name, frozen },
      [first, ...alsoAt].filter(({ path }) => !configs.omittedMounts.includes(path)),
    ),
  );
  const service: PlannedService = {
    ...plan.service,
    volumes,
    files: configs.uploaded,
    ...(binds.length === 0 ? {} : { binds }),
    ...(sources.length === 0 ? {} : { placed: digestOf(files, sources, texts) }),
    ...(material.length === 0 ? {} : { placedMaterial: material }),
  };
  const unmounted = configs.texts
    .filter((text) => !isMounted(text))
    .map(({ path }) => notMounted(vendor, path));
  const findings = [...plan.findings, ...configs.findings, ...unmounted];
  return { origin, service, sources, texts, changes: [...plan.changes, ...configs.changes], findings };
}

/** Combines the files that all services of one server need. */
export function placementOf(
  files: PackageFiles,
  server: string,
  services: readonly ServiceWithFiles[],
): WefePlacement | undefined {
  const all = [...new Set(services.flatMap(({ sources }) => sources))].sort(byName);
  const sources = all.filter((source) => !all.some((other) => other !== source && isBelow(source, other)));
  if (sources.length === 0) return undefined;
  const texts = byPath(services.flatMap((service) => service.texts)).sort((a, b) => byName(a.path, b.path));
  return { server, root: packageRoot, sources, texts, digest: digestOf(files, sources, texts) };
}

/** Deduplicates texts by path: two services may mount the same file. */
function byPath(texts: readonly GeneratedConfig[]): GeneratedConfig[] {
  return [...new Map(texts.map((text) => [text.path, text])).values()];
}

/** A service's changed configuration files and SDK files. */
interface Configs extends SdkFiles {
  readonly changes: WefeChange[];
}

/** Returns a service's changed files, and the certificates that it needs for the chain. */
function configsOf(files: PackageFiles, one: SideService, where: FederationAddresses): Configs {
  const { side, catalogue, vendor, name, part } = one;
  const configs: Configs = { texts: [], uploaded: [], omittedMounts: [], changes: [], findings: [] };
  if (part !== "main") return configs;
  const dialsChain = side.side === "union" && catalogue.needs.includes("chain");
  for (const overlaid of overlayService(catalogue.name, files, addressesFor(side, where))) {
    const { file, original } = overlaid;
    const chain = dialsChain && original !== "" ? where.chain : undefined;
    const onChain = chain && chainProperties(overlaid, chain);
    const { text } = onChain ?? overlaid;
    for (const { key, from = "", to } of [...overlaid.changes, ...(onChain?.changes ?? [])])
      configs.changes.push({ server: side.server, service: name, file, key, from, to });
    configs.findings.push(...overlaid.findings, ...(onChain?.findings ?? []));
    if (text !== original)
      configs.texts.push({ path: file, mode: modeOf(files, file), source: { kind: "text", text } });
    if (chain) {
      const sdk = sdkFiles(vendor, { file, text }, chain);
      configs.texts.push(...sdk.texts);
      configs.uploaded.push(...sdk.uploaded);
      configs.omittedMounts.push(...sdk.omittedMounts);
      configs.findings.push(...sdk.findings);
    }
    // Rewriting the file would corrupt its comments too.
    const undecoded = text === original ? -1 : undecodedLine(original);
    if (undecoded >= 0) configs.findings.push(notUtf8({ file, line: undecoded + 1 }));
  }
  return configs;
}

/** Returns the file's mode in the package. A file that only its owner may read stays private. */
function modeOf(files: PackageFiles, path: string): GeneratedConfig["mode"] {
  const entry = entryAt(files, path);
  const mode = entry?.kind === "file" ? entry.mode : 0o644;
  if ((mode & 0o077) === 0) return "0600";
  return (mode & 0o111) === 0 ? "0644" : "0755";
}

function bindOf(mount: VendorMount): PlannedBind[] {
  if (mount.kind === "data") return [];
  const { path, access } = mount;
  if (mount.kind === "system") return [{ from: mount.source, path, access }];
  return [{ from: posix.join(packageRoot, mount.source), path, access }];
}

function notMounted(vendor: VendorService, path: string): Finding {
  return serviceFinding("wefe-config-unmounted", vendor, "volumes", {
    message: `${vendor.name} does not mount ${path}, so the address that the stack writes to this file has no effect`,
    found: vendor.mounts.map((mount) => `${mount.source}:${mount.path}`).join(", ") || "no mount",
    remedy: "check how this release provides the file to the service; the file may be part of the image",
  });
}

/** Computes a digest of the files to upload below the given paths. Keys and certificates are hashed by name only. */
function digestOf(
  files: Pick<PackageFiles, "entries">,
  sources: readonly string[],
  texts: readonly GeneratedConfig[],
): string {
  const replaced = new Set(texts.map(({ path }) => path));
  const entries = sources
    .flatMap((source) => entriesBelow(files, source))
    .filter(({ path }) => !replaced.has(path));
  return sha256(
    JSON.stringify([
      entries.map((entry) => [
        entry.path,
        entry.kind,
        entry.kind === "file" ? [entry.mode, entry.sha256] : [],
      ]),
      texts.map(({ path, mode, source }) => [path, mode, source]),
    ]),
  ).slice(0, 16);
}

function isBelow(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}
