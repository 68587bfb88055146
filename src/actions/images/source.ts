import { createReadStream } from "node:fs";
import { Readable } from "node:stream";
import { readArchive, readImageById } from "../../artifacts/images/archive.js";
import { blockBytes, fileHeader } from "../../protocols/formats/tar-header.js";
import type { ArchiveImage, Range } from "../../topology/plan/images/archive-image.js";

/** Read size for archives, which bounds the memory of an upload. */
const pieceBytes = 256 * 1024;

/** Reads the archive again and checks that it still holds the planned image, alone or with others. */
export async function readPlannedImage(image: {
  archive: string;
  name: string;
  id: string;
}): Promise<ArchiveImage> {
  const planned = await readImageById(image.archive, image.id);
  if (planned) return planned;
  const found = await readArchive(image.archive).then(
    ({ id }) => `image ${id}`,
    () => "other images",
  );
  throw new Error(
    `${image.archive}: holds ${found}, expected ${image.id}. The archive changed after planning. Run pulumi up again`,
  );
}

/** Streams a byte range of an archive. */
export function readPart(path: string, { offset, size }: Range): Readable {
  if (size === 0) return Readable.from([]);
  return createReadStream(path, { start: offset, end: offset + size - 1, highWaterMark: pieceBytes });
}

/**
 * Streams the image in `docker load` format, with only the given tag. The stream is assembled from parts of the
 * archive, regardless of its layout. The engine checks every layer against its diff ID.
 */
export function loadStream(path: string, image: ArchiveImage, tag: string): Readable {
  const hex = (digest: string) => digest.replace("sha256:", "");
  const configPath = `${hex(image.id)}.json`;
  const layerPath = (diffId: string) => `${hex(diffId)}/layer.tar`;
  const manifest = JSON.stringify([
    { Config: configPath, RepoTags: [tag], Layers: image.layers.map(({ diffId }) => layerPath(diffId)) },
  ]);
  async function* file(name: string, size: number, content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    yield fileHeader(name, size);
    yield* content;
    yield Buffer.alloc((blockBytes - (size % blockBytes)) % blockBytes);
  }
  async function* archive(): AsyncGenerator<Buffer> {
    yield* file("manifest.json", Buffer.byteLength(manifest), Readable.from([Buffer.from(manifest)]));
    yield* file(configPath, image.config.size, readPart(path, image.config));
    const layers = new Map(image.layers.map((layer) => [layer.diffId, layer]));
    for (const [diffId, layer] of layers) yield* file(layerPath(diffId), layer.size, readPart(path, layer));
    yield Buffer.alloc(2 * blockBytes);
  }
  return Readable.from(archive(), { objectMode: false });
}
