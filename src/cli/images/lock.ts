import { renameSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { readRelease } from "../../actions/images/release.js";
import { readMirrorCa } from "../../artifacts/ca-files.js";
import { imageLockText, type LockedImage } from "../../config/image-lock.js";
import { type LoadedSettings, loadStack, throwOnErrors } from "../../config/load.js";
import { UsageError } from "../../operations/errors.js";
import { programFolderOf, readSettings } from "../../operations/stack/project.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { sha256 } from "../../protocols/formats/sha256.js";
import type { ReleaseArchive } from "../../topology/plan/images/build.js";
import {
  type ImageSource,
  pullReference,
  registrySources,
  releaseArchives,
} from "../../topology/plan/images/sources.js";
import { checkStack } from "../../topology/rules/check.js";
import { loginsOf } from "./logins.js";
import type { RemoteImage } from "./remote-image.js";

/** A stack's images and lock file, with access to their registries. */
export interface StackImages {
  readonly settings: LoadedSettings;
  /** Absolute path of the lock file. */
  readonly lockFile: string;
  /** The project directory. */
  readonly directory: string;
  open(source: ImageSource): RemoteImage;
}

/**
 * Loads a stack's image settings. Errors in other settings are ignored, so that images can be pinned and exported before
 * the servers exist.
 * @throws ConfigurationError
 */
export async function loadStackImages(stackRef: StackRef): Promise<StackImages> {
  const { raw, findings } = readSettings(stackRef);
  throwOnErrors(stackRef.label, findings);
  const directory = programFolderOf(stackRef.folder);
  const loaded = loadStack(raw, { stack: stackRef.label, directory });
  const { settings } = loaded;
  const relevant = checkStack(loaded).findings.filter(
    ({ path, rule }) =>
      !settings ||
      (/^images|\.(version|image)$|\.releaseArchive|^\w+$/.test(path) &&
        !/^(image-(source|platform)|servers?-)/.test(rule)) ||
      rule === "image-lock",
  );
  throwOnErrors(stackRef.label, relevant);
  if (!settings?.imageLock) throw new UsageError(`${stackRef.file}: cannot be loaded`);
  const ca = readMirrorCa(settings.images, directory);
  throwOnErrors(stackRef.label, ca.findings);
  const access = { login: loginsOf(settings.images, stackRef), ...ca.packages };
  // Other commands do not need the registry client, which takes time to load.
  const { RemoteImage } = await import("./remote-image.js");
  return {
    settings,
    directory,
    lockFile: resolve(directory, settings.imageLock.file),
    open: (source) => new RemoteImage(pullReference(source, settings.images.mirror), access),
  };
}

/** An image with its digest. */
export interface PinnedImage {
  /** Includes the new entry of the lock file, unless the stack file states the digest. */
  readonly source: ImageSource;
  /** Digests of the manifests by architecture. */
  readonly manifests: ReadonlyMap<string, string>;
}

/**
 * Resolves the tags that have no entry, and checks that the registries have the other digests.
 * @throws UsageError with every image that failed
 */
export async function pinImages(stack: StackImages, sources: readonly ImageSource[]): Promise<PinnedImage[]> {
  const results = await Promise.allSettled(
    sources.map(async (source) => {
      const { digest, manifests } = await stack.open(source).resolve();
      const { requested, image } = source;
      const locked = { requested, image, digest, architectures: [...manifests.keys()].sort() };
      return { source: image.includes("@") ? source : { ...source, locked }, manifests };
    }),
  );
  const failures = results.flatMap((one) =>
    one.status === "rejected" ? [(one.reason as Error).message] : [],
  );
  if (failures.length > 0) throw new UsageError([...new Set(failures), "Nothing was written"].join("\n"));
  return results.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
}

/** Reads release archives, and verifies those that are pinned. @throws UsageError */
export function pinReleases({ directory }: StackImages, archives: ReturnType<typeof releaseArchives>) {
  return Promise.all(
    archives.map(async (archive) => {
      const content = await readRelease(archive, directory).catch((error: Error) =>
        Promise.reject(new UsageError(error.message)),
      );
      return { ...archive, content, sha256: sha256(content) };
    }),
  );
}

/** Writes the lock file atomically. Entries of images that the stack no longer uses are dropped. */
export function writeLock(
  { settings, lockFile }: StackImages,
  pinned: readonly PinnedImage[],
  releases: readonly ReleaseArchive[],
): void {
  const checksums = [...releaseArchives(settings), ...releases].flatMap(({ key, sha256 }) =>
    sha256 ? [[key, sha256]] : [],
  );
  const entries = new Map<string, LockedImage>();
  for (const { name, locked } of [...registrySources(settings), ...pinned.map(({ source }) => source)])
    if (locked) entries.set(name, locked);
  if (entries.size + checksums.length === 0 && settings.imageLock?.images.size === 0) return;
  writeFileSync(`${lockFile}.tmp`, imageLockText(entries, Object.fromEntries(checksums)));
  renameSync(`${lockFile}.tmp`, lockFile);
}
