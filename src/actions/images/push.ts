import { inParallel } from "../../runtime/in-parallel.js";
import { sleep } from "../../runtime/poll.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { ArchiveImage, Range } from "../../topology/plan/images/archive-image.js";
import { repository } from "../../topology/plan/images/catalogue.js";
import type { Action } from "../action.js";
import { uploads, withRegistry } from "./connect.js";
import { formatTransfer } from "./progress.js";
import { type RegistryClient, RegistryError } from "./registry-client.js";
import { readPart, readPlannedImage } from "./source.js";
import type { DeliveryResult, PushImagesSpec, RegistrySecrets } from "./specs.js";

/** Sends the stack's images to its registry. */
export const pushImages: Action<PushImagesSpec, RegistrySecrets> = {
  run: (spec, secrets) => withRegistry(spec.registry, secrets, (client) => push(client, spec.images)),
};

interface Source {
  readonly name: string;
  readonly repository: string;
  readonly archive: string;
  readonly image: ArchiveImage;
}

interface Blob extends Range {
  readonly digest: string;
}

/**
 * Uploads the missing layers directly from the archives. A blob that several images share is uploaded for the first
 * image and mounted into the others. Manifests come last, so that a partial image is never visible.
 * @throws Error that names the image and the archive.
 */
export async function push(
  client: RegistryClient,
  planned: PushImagesSpec["images"],
  pausesMs: readonly number[] = retryDelaysMs,
): Promise<DeliveryResult> {
  const sources: Source[] = [];
  const skipped: Source[] = [];
  for (const image of planned) {
    const source = {
      name: image.name,
      repository: repository(image.name),
      archive: image.archive,
      image: await readPlannedImage(image),
    };
    const exists = await client.hasManifest(source.repository, source.image.manifestDigest);
    (exists ? skipped : sources).push(source);
  }

  const repositoryByDigest = new Map(
    skipped.flatMap((s) => blobsOf(s.image).map(({ digest }) => [digest, s.repository])),
  );
  const firstUploads: { source: Source; blob: Blob }[] = [];
  const others: { source: Source; blob: Blob }[] = [];
  for (const source of sources)
    for (const blob of blobsOf(source.image)) {
      (repositoryByDigest.has(blob.digest) ? others : firstUploads).push({ source, blob });
      if (!repositoryByDigest.has(blob.digest)) repositoryByDigest.set(blob.digest, source.repository);
    }

  let bytes = 0;
  const started = Date.now();
  const send = async (source: Source, blob: Blob) => {
    if (await client.hasBlob(source.repository, blob.digest)) return;
    await sendBlob(client, source, blob, pausesMs);
    bytes += blob.size;
  };
  // Upload the largest blobs first, so that the push does not end with a single long upload.
  firstUploads.sort((a, b) => b.blob.size - a.blob.size);
  await inParallel(uploads, firstUploads, ({ source, blob }) => send(source, blob));
  await inParallel(uploads, others, async ({ source, blob }) => {
    const home = repositoryByDigest.get(blob.digest) ?? source.repository;
    if (home === source.repository || !(await client.mountBlob(source.repository, blob.digest, home)))
      await send(source, blob);
  });
  for (const { name, repository, image } of sources) {
    await client.putManifest(repository, image.id.slice(7, 19), image.manifest, image.manifestDigest);
    logProgress(`${name}: pushed`);
  }
  for (const { name } of skipped) logProgress(`${name}: already in the registry`);
  logProgress(`sent ${formatTransfer(bytes, started)}`);
  return {
    pushed: sources.map(({ name }) => name),
    skipped: skipped.map(({ name }) => name),
    bytes,
  };
}

/** Returns an image's configuration and layer blobs, without duplicates. */
function blobsOf(image: ArchiveImage): Blob[] {
  const blobs = [{ digest: image.id, ...image.config }, ...image.layers];
  return [...new Map(blobs.map(({ digest, offset, size }) => [digest, { digest, offset, size }])).values()];
}

/** Retry delays for a blob upload, long enough for the registry to restart. */
const retryDelaysMs = [1000, 2000, 4000];

async function sendBlob(
  client: RegistryClient,
  source: Source,
  blob: Blob,
  pausesMs: readonly number[],
): Promise<void> {
  const what = `${source.name}: ${blob.digest.slice(0, 19)}`;
  for (let attempt = 0; ; attempt++) {
    const started = Date.now();
    try {
      await client.putBlob(source.repository, blob.digest, blob.size, () => readPart(source.archive, blob));
      logProgress(`${what} sent, ${formatTransfer(blob.size, started)}`);
      return;
    } catch (error) {
      const message = messageOf(error);
      if (!(error instanceof RegistryError && error.passing) || attempt === pausesMs.length)
        throw new Error(`image ${source.name} from ${source.archive}: ${message}`, { cause: error });
      logProgress(`${what} retrying: ${message}`);
      await sleep(pausesMs[attempt] ?? 0);
    }
  }
}
