import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Finding } from "../config/findings.js";
import { type LoadedSettings, type LoadedStack, throwOnErrors } from "../config/load.js";
import type { Status } from "../state/status.js";
import { networkHistory } from "../topology/changes/deployed.js";
import { networkTypes } from "../topology/networks.js";
import type { PackageDepth, Packages } from "../topology/plan/context.js";
import {
  type ArchitectureLookup,
  archivesToRead,
  replacedArchives,
  resolveImages,
} from "../topology/plan/images/catalogue.js";
import { neededImages } from "../topology/plan/images/needed.js";
import { registryAddress } from "../topology/plan/images/registry.js";
import { pulledSources, releaseArchives, withoutLockedTags } from "../topology/plan/images/sources.js";
import { type VendorImage, vendorImages } from "../topology/plan/images/vendor-images.js";
import type { Plan } from "../topology/plan/model/plan.js";
import { checkArchivedImages } from "../topology/rules/archived-images.js";
import { lockFindings } from "../topology/rules/images.js";
import { checkWithPackages } from "./check.js";
import { readImageById } from "./images/archive.js";
import { findArchives } from "./images/find.js";
import { type ImageIds, readImageIds } from "./images/ids.js";

/**
 * Plans an update as `pulumi up` does: with the vendor packages, the image archives and the network's history.
 * @param directory the base of relative paths
 * @param archives with `where present`, an image without its archive counts as the deployed one, and is listed as `missing`
 * @throws ConfigurationError
 */
export async function planUpdate(
  loaded: LoadedStack,
  directory: string,
  previous: Status,
  archives: "required" | "where present" = "required",
) {
  const { stack } = loaded;
  const sources = await readImageIds(loaded, directory);
  const isExcused = ({ rule }: Finding) =>
    archives === "where present" && /^(image|package)-missing$/.test(rule);
  const imageIds = { ...(archives === "where present" && assumedIds(sources, previous)), ...sources.ids };
  const check = (depth: PackageDepth) =>
    checkWithPackages(loaded, directory, depth, { imageIds, ...networkHistory(previous) });
  const complete = await check("package and images");
  const checked = complete.findings.some(isExcused) ? await check("package") : complete;
  const { valid, findings, packages } = checked;
  throwOnErrors(stack, findings);
  if (!valid) throw new Error("validation returned neither a plan nor an error finding");
  const { plan, secrets, settings } = valid;
  const written = loaded.settings ?? settings;
  throwOnErrors(stack, [
    ...sources.findings.filter((one) => !isExcused(one)),
    ...lockFindings(written),
    ...replacedArchives(ignoredArchives(written, directory)),
  ]);
  const { images: resolved, findings: ofCatalogue } = await loadImageCatalogue(
    settings,
    plan,
    packages,
    sources.builds,
    directory,
  );
  const images = withoutLockedTags(resolved, written);
  const imageFindings = ofCatalogue.filter((one) => !isExcused(one));
  throwOnErrors(stack, imageFindings);
  return {
    plan,
    settings,
    written,
    secrets,
    images,
    imageIds,
    sources: sources.checksums,
    sourceFiles: sources.sourceFiles,
    missing: [...new Set(plan.services.map(({ image }) => image))].filter((name) =>
      images.every((one) => one.name !== name),
    ),
    packages,
    warnings: [...findings, ...imageFindings],
  };
}

/** Returns the deployed IDs of the images that cannot be read. An edited source gets another ID, as it would in an update. */
export function assumedIds({ unreadable, checksums }: ImageIds, previous: Status): Record<string, string> {
  const last = previous.revision?.spec;
  const deployed = previous.settings?.fingerprints?.sources;
  return Object.fromEntries(
    unreadable.flatMap((name) => {
      const id = checksums[name] === deployed?.[name] ? last?.imageIds[name] : checksums[name];
      return id === undefined ? [] : [[name, id]];
    }),
  );
}

async function loadImageCatalogue(
  settings: LoadedSettings,
  plan: Plan,
  packages: Packages,
  builds: ImageIds["builds"],
  directory: string,
) {
  // A server that builds for itself receives the base images like any other, with the stack's credentials.
  const needed = neededImages(plan).flatMap((image) => {
    const { releases, bases = {} } = builds[image.name] ?? {};
    return [...(releases ? Object.values(bases).map(({ name }) => ({ ...image, name })) : []), image];
  });
  const { archives } = settings.images;
  const names = archivesToRead(settings.images, needed).filter((name) => !builds[name]);
  const vendor = vendorImages(
    needed.filter(({ name }) => names.includes(name)),
    networkTypes.flatMap((network) => network.vendorPackage?.archives(packages) ?? []),
  );
  const others = archivesToRead(settings.images, vendor.rest);
  const registry = plan.services.find((service) => service.role === "registry");
  const found = archives === undefined ? {} : await findArchives(archives, others, directory);
  const { images, findings } = resolveImages({
    settings: settings.images,
    needed,
    archives: found,
    builds,
    byArchitecture: await Promise.all(vendor.images.map((one) => lookUpVendorImage(one, directory))),
    ...(registry ? { registry: registryAddress(registry) } : {}),
  });
  return { images, findings: [...findings, ...checkArchivedImages(settings, found)] };
}

/** Returns the existing archives of images that are pulled. @param written settings without resolved references */
function ignoredArchives(written: LoadedSettings, directory: string): string[] {
  const { archives, mirror } = written.images;
  return [
    ...pulledSources(written).filter(({ published }) => published),
    ...(mirror ? releaseArchives(written) : []),
  ]
    .flatMap(({ name }) => (archives === undefined ? [] : join(archives, `${name}.tar`)))
    .filter((path) => existsSync(resolve(directory, path)));
}

async function lookUpVendorImage(vendor: VendorImage, directory: string): Promise<ArchitectureLookup> {
  const { name, architecture, archive: path, id } = vendor;
  const image = await readImageById(resolve(directory, path), id);
  return { name, architecture, lookup: image ? { kind: "image", path, image } : { kind: "missing", path } };
}
