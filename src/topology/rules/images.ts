import { parseCpuType } from "../../config/cpu-type.js";
import type { LoadedSettings } from "../../config/load.js";
import { networkTypes } from "../networks.js";
import { type RequiredImage, type Rule, referenced } from "./rule.js";
import { serverReferences } from "./servers.js";

export const imageSource: Rule<LoadedSettings> = {
  id: "image-source",
  severity: "error",
  holds: "every image must come from an archive or be pinned by digest",
  source: "project rule: `latest` and other mutable tags can run unreviewed images",
  check(stack, at) {
    const { images } = stack;
    if (images.archives !== undefined) return [];
    return neededBy(stack)
      .filter(({ name }) => images.references[name] === undefined)
      .map(({ name, path }) =>
        at(path, {
          message: `no image for ${name}`,
          found: `neither images.archives nor images.references.${name}`,
          allowed: "a directory of archives, or a reference by digest",
          remedy: `add images.references.${name}: REGISTRY/${name}@sha256:…, or images.archives with ${name}.tar in it`,
        }),
      );
  },
};

/** The stack's registry serves only archived images. Without archives it would be empty. */
export const registryUnused: Rule<LoadedSettings> = {
  id: "registry-unused",
  needsServers: true,
  severity: "warning",
  holds: "`images.registry` must be used together with image archives",
  source: "project rule",
  check(stack, at) {
    const { images } = stack;
    if (!images.registry || images.archives !== undefined || hasOwnArchives(stack)) return [];
    return [
      at(["images", "registry"], {
        message: "the registry is unused",
        found: `registry on ${images.registry.server}, no archives`,
        allowed: "a registry together with archives",
        remedy: "set images.archives, or remove the registry",
      }),
    ];
  },
};

export const archiveArchitecture: Rule<LoadedSettings> = {
  id: "archive-architecture",
  severity: "error",
  holds: "all servers that receive archived images must have the same architecture",
  source: "project rule",
  check(stack, at) {
    const { images, servers } = stack;
    if (images.archives === undefined) return [];
    // Vendor services have their own archives.
    const names = hasOwnArchives(stack)
      ? serverReferences(stack).map(({ server }) => server)
      : Object.keys(servers);
    const served = names.flatMap((name) => servers[name] ?? []);
    const architectures = [...new Set(served.map(({ arch }) => parseCpuType(arch).arch))].sort();
    if (architectures.length < 2) return [];
    return [
      at(["images", "archives"], {
        message: "images.archives can hold only one architecture, but the servers use two architectures",
        found: architectures.join(" and "),
        allowed: "servers of one architecture, or images by reference",
        remedy: "use multi-platform images in images.references instead",
      }),
    ];
  },
};

function hasOwnArchives(stack: LoadedSettings): boolean {
  return networkTypes.some((kind) => kind.hasOwnArchives?.(stack));
}

/** Returns the required images, excluding those of vendor services, which are listed with the package. */
function neededBy(stack: LoadedSettings): RequiredImage[] {
  return [
    ...(stack.images.registry ? [referenced("registry")] : []),
    ...networkTypes.flatMap((kind) => kind.images(stack)),
  ];
}
