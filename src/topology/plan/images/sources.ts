import defaultImages from "../../../config/default-images.json" with { type: "json" };
import type { Path } from "../../../config/findings.js";
import type { LockedImage } from "../../../config/image-lock.js";
import type { LoadedSettings } from "../../../config/load.js";
import { networkTypes } from "../../networks.js";
import { type RequiredImage, referenced } from "../../rules/rule.js";
import { resticImage } from "../backup.js";
import { monitoringImages } from "../monitoring/roles.js";
import { byName } from "../names.js";
import type { ResolvedImage } from "./catalogue.js";

/** An image that is pulled from a registry. */
export interface ImageSource {
  /** Name in the catalogue. */
  readonly name: string;
  /** The setting that selects the image. */
  readonly path: Path;
  /** What the stack file asks for: a reference, a version, or `default`. */
  readonly requested: string;
  /** The image's name and tag or digest, without the mirror. */
  readonly image: string;
  /** Whether the image is a default, which the mirror replaces. */
  readonly published: boolean;
  /** The Linux architectures that the image supports, if they are known. */
  readonly architectures?: readonly string[] | undefined;
  /** The entry of the lock file, if it matches `requested` and the repository. */
  readonly locked?: LockedImage;
}

/** Returns the required images, excluding those of vendor services, which are listed with the package. */
export function requiredImages(settings: LoadedSettings): RequiredImage[] {
  return [
    ...(settings.images.registry ? [referenced("registry", { image: defaultImages.registry })] : []),
    ...(settings.backup ? [referenced(resticImage.name, resticImage.published)] : []),
    ...monitoringImages(settings),
    ...networkTypes.flatMap((network) => network.images(settings)),
  ];
}

/** Returns the release archives from which the stack builds images. */
export function releaseArchives(settings: LoadedSettings) {
  return requiredImages(settings).flatMap(({ name, path, build }) =>
    Object.entries(build?.releases ?? {}).map(([architecture, archive]) => ({
      name,
      path,
      architecture,
      ...archive,
    })),
  );
}

/** Returns every image that has a reference or is published, even if the stack takes it from an archive. */
export function registrySources(settings: LoadedSettings): ImageSource[] {
  const written = (name: string, path: Path, image: string): ImageSource => ({
    name,
    path,
    image,
    requested: image,
    published: false,
  });
  const sources = [
    ...requiredImages(settings).flatMap(({ name, path, published }): ImageSource[] => {
      if (name.includes("/")) return [written(name, path, name)];
      if (!published) return [];
      const { image, version = "default", architectures } = published;
      // A mirror may hold a build for other architectures.
      const known = settings.images.mirror === undefined ? architectures : undefined;
      return [
        {
          name,
          path,
          image: `docker.io/${image}`,
          requested: version,
          published: true,
          architectures: known,
        },
      ];
    }),
    ...Object.entries(settings.images.references).map(([name, image]) =>
      written(name, ["images", "references", name], image),
    ),
  ];
  return [...new Map(sources.map((source) => [source.name, source])).values()]
    .sort((a, b) => byName(a.name, b.name))
    .map((source) => {
      const locked = settings.imageLock?.images.get(source.name);
      // The entry also holds the tag, so that a release with other defaults does not change a running network.
      return locked?.requested === source.requested && mayPin(locked, source)
        ? { ...source, image: locked.image, architectures: locked.architectures, locked }
        : source;
    });
}

/** A lock file is rarely reviewed, so it must not select another repository than the stack file does. */
function mayPin(locked: LockedImage, { image, published }: ImageSource): boolean {
  const repositoryOf = (tagged: string) => tagged.replace(/:[^:/]+$/, "");
  return published ? repositoryOf(locked.image) === repositoryOf(image) : locked.image === image;
}

/**
 * Returns the images that the stack pulls. With `archives`, published images are pulled only if a mirror is set. A
 * missing archive never selects a published image, because the plan would then depend on the operator's machine.
 */
export function pulledSources(settings: LoadedSettings): ImageSource[] {
  const { archives, mirror } = settings.images;
  return registrySources(settings).filter(
    ({ published }) => !published || archives === undefined || mirror !== undefined,
  );
}

/** Returns the reference by which an image is pulled: from the mirror if it applies, and by digest if it is locked. */
export function pullReference(
  { image, published, locked }: Pick<ImageSource, "image" | "published" | "locked">,
  mirror: string | undefined,
): string {
  const name = published && mirror !== undefined ? image.replace(/^[^/]+/, mirror) : image;
  return locked ? `${name}@${locked.digest}` : name;
}

/** Returns the settings with an entry in `images.references` for every image that the stack pulls. */
export function withResolvedImages(settings: LoadedSettings): LoadedSettings {
  const entries = pulledSources(settings).map((one) => [
    one.name,
    pullReference(one, settings.images.mirror),
  ]);
  const references = Object.setPrototypeOf(Object.fromEntries(entries), null);
  return { ...settings, images: { ...settings.images, references } };
}

/**
 * Removes the tags from locked references. Two tags of one digest are the same image to Docker, which would refuse to
 * remove the old one while containers use the new one.
 */
export function withoutLockedTags(
  images: readonly ResolvedImage[],
  written: LoadedSettings,
): ResolvedImage[] {
  const locked = pulledSources(written).flatMap((source) => (source.locked ? [source.name] : []));
  return images.map((image) =>
    locked.includes(image.name) ? { ...image, reference: image.reference.replace(/:[^:/@]+@/, "@") } : image,
  );
}
