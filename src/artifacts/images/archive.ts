import { type FileHandle, open } from "node:fs/promises";
import { basename } from "node:path";
import { formatLimit, inputLimits } from "../../files/limits.js";
import type { ArchiveLayer, TaggedImage } from "../../topology/plan/images/archive-image.js";
import { imageConfig } from "../../topology/plan/images/image-config.js";
import { digestOf, imageManifest, mediaTypes } from "../../topology/plan/images/manifest.js";
import { listNamedImages, type NamedImage } from "./layout.js";
import { readRange } from "./tar.js";

/** An archive that cannot be delivered. The message contains the path, the problem and the remedy. */
export class ArchiveError extends Error {
  readonly problem: string;
  readonly remedy: string;
  constructor(path: string, problem: string, remedy: string) {
    super(`${path}: ${problem}. ${remedy}`);
    this.name = "ArchiveError";
    this.problem = problem;
    this.remedy = remedy;
  }
}

/** Magic bytes and decompression command of each compression format. */
const compressions = [
  { name: "gzip", magic: Buffer.from([0x1f, 0x8b]), undo: "gunzip" },
  { name: "zstd", magic: Buffer.from([0x28, 0xb5, 0x2f, 0xfd]), undo: "unzstd" },
  { name: "xz", magic: Buffer.from([0xfd, 0x37, 0x7a, 0x58, 0x5a]), undo: "unxz" },
] as const;

/**
 * Reads an archive's image from its tar headers and configuration. Layers are not read, so this takes milliseconds.
 * Supports both `docker save` layouts (before and since Docker Engine 25) and OCI layouts.
 * @throws ArchiveError when the archive is missing, compressed, damaged, or not exactly one Linux image.
 */
export function readArchive(path: string): Promise<TaggedImage> {
  return withArchive(path, async (file) => {
    const images = await listNamedImages(file);
    const [image] = images;
    if (!image || images.length !== 1)
      throw new Error(`the archive holds ${images.length} images; expected exactly one`);
    return readImage(file, archiveName(path), image);
  });
}

/**
 * Reads all images of a multi-image `docker save` archive. Images may share layers, and therefore byte ranges.
 * @throws ArchiveError when the archive is missing, compressed, damaged, or contains no Linux image.
 */
export function readImages(path: string): Promise<TaggedImage[]> {
  return withArchive(path, async (file) => {
    const named = await listNamedImages(file);
    if (named.length === 0) throw new Error("the archive holds no image");
    const images: TaggedImage[] = [];
    for (const one of named) images.push(await readImage(file, one.tags[0] ?? archiveName(path), one));
    return images;
  });
}

/** Reads one image of an archive by ID. Returns undefined if the archive does not contain it. */
export function readImageById(path: string, id: string): Promise<TaggedImage | undefined> {
  return withArchive(path, async (file) => {
    for (const one of await listNamedImages(file)) {
      const located = await one.locate();
      // Every supported layout names the configuration file after its checksum, so other images need not be read.
      if (located.config.digest !== undefined && located.config.digest !== id) continue;
      const image = await readImage(file, archiveName(path), one);
      if (image.id === id) return image;
    }
    return undefined;
  });
}

const archiveName = (path: string) => basename(path).replace(/\.tar$/, "");

/** Runs `read` on an uncompressed tar archive and closes the file. @throws ArchiveError with a remedy. */
async function withArchive<T>(path: string, read: (file: FileHandle) => Promise<T>): Promise<T> {
  const save = `Recreate it: docker save -o ${basename(path)} IMAGE`;
  const file = await open(path, "r").catch((error: NodeJS.ErrnoException) => {
    const problem =
      error.code === "ENOENT" ? "there is no such file" : `the file cannot be read (${error.code})`;
    throw new ArchiveError(path, problem, `Create it: docker save -o ${basename(path)} IMAGE`);
  });
  try {
    const outer = await detectCompression(file, 0);
    if (outer) {
      const remedy = `Run: ${outer.undo} < ${basename(path)} > image.tmp && mv image.tmp ${basename(path)}`;
      throw new ArchiveError(path, `the file is compressed with ${outer.name}`, remedy);
    }
    return await read(file);
  } catch (error) {
    if (error instanceof ArchiveError) throw error;
    throw new ArchiveError(path, error instanceof Error ? error.message : String(error), save);
  } finally {
    await file.close();
  }
}

async function readImage(file: FileHandle, name: string, { tags, locate }: NamedImage): Promise<TaggedImage> {
  const located = await locate();
  if (located.config.size > inputLimits.imageConfiguration.most)
    throw new Error(
      `the image's configuration is larger than ${formatLimit(inputLimits.imageConfiguration)}`,
    );
  const text = await readRange(file, located.config.offset, located.config.size);
  const id = digestOf(text);
  if (located.config.digest !== undefined && located.config.digest !== id)
    throw new Error(`the image's configuration is damaged (${id} instead of ${located.config.digest})`);
  const { architecture, os, diffIds } = imageConfig(text.toString());
  if (os !== "linux") throw new Error(`the archive holds an image for ${os}, not for linux`);
  if (diffIds.length !== located.layers.length)
    throw new Error(
      `the archive has ${located.layers.length} layers, but the configuration lists ${diffIds.length}`,
    );

  const layers: ArchiveLayer[] = [];
  for (const [at, { offset, size, digest }] of located.layers.entries()) {
    const diffId = diffIds[at] ?? "";
    const compression = await detectCompression(file, offset);
    if (!compression) layers.push({ diffId, digest: diffId, mediaType: mediaTypes.plainLayer, offset, size });
    else if (compression.name === "gzip" && digest !== undefined)
      layers.push({ diffId, digest, mediaType: mediaTypes.gzipLayer, offset, size });
    else
      throw new Error(
        `layer ${at + 1} is compressed with ${compression.name}, which some Docker versions cannot load`,
      );
  }
  const manifest = imageManifest({ digest: id, size: located.config.size }, layers);
  return {
    name,
    tags,
    id,
    config: { offset: located.config.offset, size: located.config.size },
    layers,
    manifest,
    manifestDigest: digestOf(manifest),
    architecture,
    bytes: layers.reduce((sum, layer) => sum + layer.size, located.config.size),
  };
}

async function detectCompression(file: FileHandle, offset: number) {
  const start = Buffer.alloc(6);
  await file.read(start, 0, start.length, offset);
  return compressions.find(({ magic }) => start.subarray(0, magic.length).equals(magic));
}
