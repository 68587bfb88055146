import { link, mkdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { z } from "zod";
import { cachePath, checkoutPath, root } from "../../../src/cli/checkout.js";
import { readCacheKey, writeCacheKey } from "../../tools/cache-key.js";
import { computeChecksum } from "../../tools/checksum.js";
import { archOf } from "../inventory.js";
import { imageArchive } from "./archive.js";
import { type ImageGroup, imageGroups, images } from "./catalog.js";
import type { LabImage } from "./image.js";
import { layerTar } from "./layer.js";
import { readSavedImage, type SavedImage } from "./saved.js";

const indexed = z.strictObject({
  name: z.string(),
  /** Tag after loading into an engine, e.g. `fabric-peer:2.5`. */
  tag: z.string(),
  /** Image id (`sha256:…`), as `docker image inspect` reports it on every engine. */
  id: z.string(),
  /** Archive size in bytes. */
  size: z.int(),
  /** Archive path, relative to the index. */
  file: z.string(),
});
/** One entry of `.cache/images/index.json`. */
export type IndexedImage = z.infer<typeof indexed>;

const indexFile = cachePath("images", "index.json");

/** Lists the images built so far. */
export async function imageIndex(): Promise<IndexedImage[]> {
  const text = await readFile(indexFile, "utf8").catch(() => undefined);
  return text === undefined ? [] : z.array(indexed).parse(JSON.parse(text));
}

/**
 * Builds the images of a group whose inputs changed, and returns their names. Does not require a Docker engine.
 */
export async function ensureImages(group: ImageGroup, onLine: (line: string) => void): Promise<string[]> {
  await mkdir(cachePath("images"), { recursive: true });
  const before = new Map((await imageIndex()).map((image) => [image.name, image]));
  const built: string[] = [];
  for (const image of imageGroups[group]) {
    const inputs = await computeInputChecksum(image);
    const there =
      before.has(image.name) && (await stat(cachePath("images", `${image.name}.tar`)).catch(() => undefined));
    if (there && (await readCacheKey(`image-${image.name}`)) === inputs) continue;
    onLine(`${image.name}:${image.version}`);
    before.set(image.name, await writeImage(cachePath("images"), image, onLine));
    await writeIndex(images.flatMap((known) => before.get(known.name) ?? []));
    await writeCacheKey(`image-${image.name}`, inputs);
    built.push(image.name);
  }
  return built;
}

/**
 * Builds images into a separate directory and links the lab's other Fabric images into it, because a stack loads all
 * archives from one directory.
 * @returns the directory relative to the checkout, for use as `images.archives`
 */
export async function buildFabricImageSet(
  folderName: string,
  own: readonly LabImage[],
  onLine: (line: string) => void,
): Promise<string> {
  await ensureImages("fabric", onLine);
  const folder = cachePath("images", folderName);
  await mkdir(folder, { recursive: true });
  for (const image of own) {
    onLine(`${image.name}:${image.version}`);
    await writeImage(folder, image, onLine);
  }
  for (const { name } of imageGroups.fabric.filter((image) => !own.some((one) => one.name === image.name))) {
    await rm(join(folder, `${name}.tar`), { force: true });
    await link(cachePath("images", `${name}.tar`), join(folder, `${name}.tar`));
  }
  return relative(root, folder);
}

async function computeInputChecksum(image: LabImage | SavedImage): Promise<string> {
  const common = ["archive.ts", "image.ts", "layer.ts"].map((file) =>
    checkoutPath("dev", "lab", "images", file),
  );
  return computeChecksum([...image.inputs, ...common], [image.version, process.arch]);
}

/** Writes an image archive into a directory atomically. */
async function writeImage(
  folder: string,
  image: LabImage | SavedImage,
  onLine: (line: string) => void,
): Promise<IndexedImage> {
  const { config, layers } =
    "archive" in image ? await readSavedImage(image.archive) : await image.content(onLine);
  const tag = `${image.name}:${image.version}`;
  const file = `${image.name}.tar`;
  const archive = await imageArchive(
    tag,
    archOf(process.arch),
    config,
    await Promise.all(layers.map((layer) => (Buffer.isBuffer(layer) ? layer : layerTar(layer)))),
  );
  await writeFile(join(folder, `${file}.partial`), archive.tar);
  await rename(join(folder, `${file}.partial`), join(folder, file));
  return { name: image.name, tag, id: archive.id, size: archive.tar.length, file };
}

async function writeIndex(index: readonly IndexedImage[]): Promise<void> {
  await writeFile(indexFile, `${JSON.stringify(index, undefined, 2)}\n`);
}
