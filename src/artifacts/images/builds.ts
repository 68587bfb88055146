import { join, resolve } from "node:path";
import { type Finding, formatPath } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { unreadableSource } from "../../config/source-files.js";
import { sha256 } from "../../protocols/formats/sha256.js";
import type { Digests } from "../../state/settings.js";
import type { BaseImage, ResolvedBuild } from "../../topology/plan/images/build.js";
import { loadedTag, notFound, shortId } from "../../topology/plan/images/catalogue.js";
import { requiredImages, withResolvedImages } from "../../topology/plan/images/sources.js";
import { sortedEntries } from "../../topology/plan/names.js";
import { hostOf } from "../../topology/plan/plan.js";
import { contextChecksum, fileChecksums, readBuildContext } from "./build-context.js";
import { findArchives } from "./find.js";

/** The builds of a stack by image name, and findings for those whose inputs cannot be read. */
export interface ReadBuilds {
  readonly builds: Readonly<Record<string, ResolvedBuild>>;
  /** The checksums of the sources, including those whose base image is missing. */
  readonly checksums: Readonly<Record<string, string>>;
  /** The checksums of each source's files. */
  readonly sourceFiles: Readonly<Record<string, Digests>>;
  readonly findings: readonly Finding[];
}

/** Reads and identifies the source of each image that the stack builds. @param project the project directory */
export async function readBuilds(settings: LoadedSettings, project: string): Promise<ReadBuilds> {
  const checksums: Record<string, string> = {};
  const sourceFiles: Record<string, Digests> = {};
  const builds: Record<string, ResolvedBuild> = {};
  const findings = new Map<string, Finding>();
  for (const { name, path, build } of requiredImages(settings)) {
    if (!build) continue;
    const { server, ...rest } = build;
    const bases: Record<string, BaseImage> = {};
    for (const [argument, base] of sortedEntries(build.bases)) {
      const found = await findBaseImage(base, settings, project);
      if ("rule" in found) findings.set(base, found);
      else bases[argument] = found;
    }
    const files = await readBuildContext(project, build.context).catch((error: Error) => {
      findings.set(name, {
        path: formatPath(path),
        rule: "image-build",
        severity: "error",
        ...unreadableSource(build.context.directory ?? "", error),
      });
    });
    if (!files) continue;
    const checksum = contextChecksum(files);
    if (!build.releases) {
      checksums[name] = checksum;
      sourceFiles[name] = fileChecksums(files);
    }
    if (Object.keys(bases).length < Object.keys(build.bases).length) continue;
    const inputs = [
      checksum,
      Object.values(bases).map(({ reference }) => reference),
      sortedEntries(build.args),
    ];
    const builder = server !== undefined && server in settings.servers ? hostOf(settings, server) : undefined;
    builds[name] = { ...rest, checksum, id: shortId(sha256(JSON.stringify(inputs))), bases, builder };
  }
  return { builds, checksums, sourceFiles, findings: [...findings.values()] };
}

async function findBaseImage(
  name: string,
  settings: LoadedSettings,
  project: string,
): Promise<BaseImage | Finding> {
  const reference = withResolvedImages(settings).images.references[name];
  if (reference !== undefined) return { name, reference };
  const { archives = "" } = settings.images;
  const archive = join(archives, `${name}.tar`);
  const { [name]: lookup } = await findArchives(resolve(project, archives), [name]);
  if (lookup?.kind !== "image")
    return notFound(settings.images, name, lookup && { ...lookup, path: archive });
  const { id } = lookup.image;
  return { name, reference: loadedTag(name, id), archived: { archive, id } };
}
