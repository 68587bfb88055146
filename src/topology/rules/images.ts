import { parseCpuType } from "../../config/cpu-type.js";
import defaultImages from "../../config/default-images.json" with { type: "json" };
import { type Finding, suggestion } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { networkTypes } from "../networks.js";
import { imageName } from "../plan/images/reference.js";
import { pulledSources, pullReference, releaseArchives, requiredImages } from "../plan/images/sources.js";
import type { Plan } from "../plan/model/plan.js";
import { type Rule, runRules, type UpdateRule } from "./rule.js";
import { serverReferences } from "./servers.js";

export const imageSource: Rule<LoadedSettings> = {
  id: "image-source",
  severity: "error",
  holds: "an image that is not published must have a reference or an archive",
  source: "project rule",
  check(stack, at) {
    if (stack.images.archives !== undefined) return [];
    const pulled = pulledSources(stack).map(({ name }) => name);
    const mirror = stack.images.mirror === undefined ? " and images.mirror to docker.io" : "";
    return requiredImages(stack)
      .filter(({ name, build }) => !build && !pulled.includes(name))
      .map(({ name, path }) =>
        at(path, {
          message: `no image is published for ${name}`,
          found: `neither images.archives nor images.references.${name}`,
          allowed: "a reference, or a directory of archives",
          remedy: `build the image (docs/guides/images.md) and set images.references.${name} to REGISTRY/${name}:TAG. Without a registry, save it as archives/${name}.tar, and set images.archives to archives${mirror}`,
        }),
      );
  },
};

/** Without this rule, a misspelt name would silently select the published image. */
export const referenceUnused: Rule<LoadedSettings> = {
  id: "reference-unused",
  severity: "warning",
  holds: "if a stack pulls published images, each name in `images.references` should be one of its images",
  source: "project rule",
  check(stack, at) {
    const defaults = [
      ...releaseArchives(stack),
      ...pulledSources(stack).filter(({ published }) => published),
    ].map(({ name }) => name);
    // The names of a vendor's images are known only to its package.
    if (defaults.length === 0 || hasOwnArchives(stack)) return [];
    const used = [...new Set(requiredImages(stack).map(({ name }) => name))];
    return Object.keys(stack.images.references)
      .filter((name) => !used.includes(name))
      .map((name) =>
        at(["images", "references", name], {
          message: `no service uses this image, and the published image is used for ${defaults.join(", ")}`,
          found: name,
          allowed: used.filter((one) => !one.includes("/")).join(", "),
          remedy: suggestion(name, defaults) ?? "rename or remove the entry",
        }),
      );
  },
};

/** A deployed entry, or one with the name of a default image, may be for a former service or for another stack. */
export const referenceUnknown: UpdateRule = {
  id: "reference-unknown",
  severity: "error",
  sparesDeployed: true,
  holds:
    "if a stack pulls published images, a new name in `images.references` must be one of its images, or of the default images",
  source: "project rule: a misspelt name would deploy the published image instead of yours",
  check({ settings, written, status }, at) {
    if (settings.accept.includes(referenceUnused.id)) return [];
    const deployed = Object(status.settings?.settings).images?.references ?? {};
    // The checked settings have a reference for each published image too.
    const images = { ...settings.images, references: Object(written.images).references ?? {} };
    return [referenceUnused.check({ ...settings, images }, at)]
      .flat()
      .filter(({ found = "" }) => !Object.hasOwn({ ...defaultImages, ...deployed }, found));
  },
};

/** Domains that are reserved for documentation (RFC 2606). */
const exampleHost = /^([^/]*\.)?(example\.(com|net|org)|example|invalid)(:\d+)?(\/|$)/;

/** A repeated pattern, or one of the digests in the example stacks. */
const exampleDigest =
  /@sha256:((.{1,16})\2+$|6db33b18a34c1fe9|e62fe32b9339e359|08c102a2e47473de|c75063072e25beed|aa63125eaa43205e)/;

export const imagePlaceholder: Rule<LoadedSettings> = {
  id: "image-placeholder",
  severity: "error",
  holds: "image references and the mirror must not be placeholders",
  source: "RFC 2606: `example.com` and similar domains are reserved for documentation",
  check(stack, at) {
    const { mirror } = stack.images;
    const references = pulledSources(stack).filter(({ published }) => !published);
    return [
      ...(mirror !== undefined && exampleHost.test(mirror)
        ? [
            at(["images", "mirror"], {
              message: "the mirror is a placeholder",
              found: mirror,
              allowed: "the address of an existing registry",
              remedy: "set your mirror's address, or docker.io to pull from Docker Hub",
            }),
          ]
        : []),
      ...references
        .filter(({ image }) => exampleHost.test(image) || exampleDigest.test(image))
        .map(({ name, path, image }) =>
          at(path, {
            message: `the ${exampleHost.test(image) ? "registry" : "digest"} is a placeholder`,
            found: image,
            allowed: "an existing image",
            remedy: requiredImages(stack).some((one) => one.name === name && one.published)
              ? "remove the entry to use the published image, or write your own image as REGISTRY/NAME:TAG"
              : "write your own image as REGISTRY/NAME:TAG; npx consortium images pin looks up its digest",
          }),
        ),
    ];
  },
};

/** Only a warning here, so that a stack can be planned and inspected before its registry is reachable. */
export const imageUnpinned: Rule<LoadedSettings> = {
  id: "image-unpinned",
  severity: "warning",
  holds:
    "every release archive, and every image that is pulled by tag, should have an entry in the lock file; outside the trial tier, `pulumi up` requires it",
  source: "project rule: a tag can be moved to an image that nobody has reviewed",
  check(stack, at) {
    const unpinned = pulledSources(stack).filter(
      ({ image, locked }) => !locked && !image.includes("@") && !exampleHost.test(image),
    );
    const releases = releaseArchives(stack).flatMap(({ location, sha256 }) => (sha256 ? [] : location));
    if (unpinned.length + releases.length === 0) return [];
    const { file = "the lock file", images } = stack.imageLock ?? {};
    const stale = unpinned.some(({ name }) => images?.has(name));
    const effect =
      stack.tier === "trial" ? "so their content is not verified" : "so pulumi up refuses the stack";
    return at(["images"], {
      message: `${stale ? `images have changed since they were pinned in ${file}` : "images are not pinned by digest"}, ${effect}`,
      found: unpinned
        .map((source) => pullReference(source, stack.images.mirror))
        .concat(releases)
        .join(", "),
      allowed: `an entry for each image in ${file}`,
      remedy: `run npx consortium images pin, and commit ${file}`,
    });
  },
};

/** Returns the errors that prevent a deployment with unpinned images. `accept` does not suppress them. */
export function lockFindings(stack: LoadedSettings): Finding[] {
  return stack.tier === "trial"
    ? []
    : runRules([{ ...imageUnpinned, id: "image-lock", severity: "error" }], stack);
}

export const mirrorCa: Rule<LoadedSettings> = {
  id: "mirror-ca",
  severity: "error",
  holds: "`images.mirrorCaFile` requires `images.mirror`, and must contain PEM certificates",
  source: "project rule",
  check({ images }, at) {
    if (images.mirrorCaFile === undefined || images.mirror !== undefined) return [];
    return at(["images", "mirrorCaFile"], {
      message: "a CA is set without a mirror",
      found: images.mirrorCaFile,
      allowed: "mirrorCaFile together with mirror",
      remedy: "set images.mirror, or remove images.mirrorCaFile",
    });
  },
};

export const imagePlatform: Rule<{ readonly settings: LoadedSettings; readonly plan: Plan }> = {
  id: "image-platform",
  severity: "error",
  holds: "a published or locked image must support the architecture of each server that runs it",
  source: "the lock file, and the release workflows of the published images",
  check({ settings, plan }, at) {
    return pulledSources(settings).flatMap(({ name, path, image, architectures }) => {
      const unsupported = plan.servers.filter(
        (server) =>
          architectures?.includes(server.arch) === false &&
          plan.services.some((service) => service.image === name && service.server === server.name),
      );
      const [first] = unsupported;
      if (!first) return [];
      return at(path, {
        message: `${imageName(image)?.path} has no ${first.arch} image for ${unsupported.map((one) => one.name).join(", ")}`,
        found: `${image} for ${architectures?.join(", ")}`,
        allowed: `an image for ${first.arch}`,
        remedy: `build an image for ${first.arch} (docs/guides/images.md) and set it here, or use servers of another architecture`,
      });
    });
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
    // With a mirror, only some images are archived. The rule `image-architecture` checks each of them.
    if (images.archives === undefined || images.mirror !== undefined) return [];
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
  return networkTypes.some((network) => network.vendorPackage?.hasOwnArchives(stack));
}
