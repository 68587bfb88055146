import { existsSync } from "node:fs";
import { link, mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { z } from "zod";
import { cachePath, checkoutPath, root } from "../../../src/runtime/checkout.js";
import { readCacheKey, writeCacheKey } from "../../tools/cache-key.js";
import { computeChecksum } from "../../tools/checksum.js";
import { pullImage } from "../../tools/download.js";
import { ensureGoTools, fabricTools, type GoTools, registryTool } from "../../tools/go-tools.js";
import { withLock } from "../../tools/lock.js";
import type { Source } from "../../tools/source.js";
import { docker } from "../docker.js";
import { archOf } from "../inventory.js";
import { imageArchive } from "./archive.js";
import { type ImageGroup, imageGroups, images } from "./catalog.js";
import type { LabImage } from "./image.js";
import { layerTar } from "./layer.js";
import { mycc, myccFromDocker } from "./mycc/image.js";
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

/** Builds the images of a group whose inputs changed, and returns their names. */
export async function ensureImages(group: ImageGroup, onLine: (line: string) => void): Promise<string[]> {
  return buildImages(imageGroups[group], onLine);
}

/** The compiled programs that each image contains. */
const programsOf: Readonly<Record<string, readonly [GoTools, programs?: readonly string[]]>> = {
  registry: [registryTool],
  "fabric-orderer": [fabricTools, ["orderer"]],
  "fabric-peer": [fabricTools, ["peer"]],
  "fabric-tools": [fabricTools],
};

async function buildImages(
  desired: readonly (LabImage | SavedImage)[],
  onLine: (line: string) => void,
): Promise<string[]> {
  const built: string[] = [];
  for (const image of desired) {
    const inputs = await computeInputChecksum(image);
    if (await isCached(image.name, inputs)) continue;
    onLine(`${image.name}:${image.version}`);
    const [tools, programs] = programsOf[image.name] ?? [];
    if (tools) await ensureGoTools(tools, onLine, programs);
    await withLock("images", onLine, async () => {
      if (!(await isCached(image.name, inputs))) await store(image, inputs, onLine);
    });
    built.push(image.name);
  }
  return built;
}

/** An image of a demo: its name in the catalogue, and the reference of its published image if it has one. */
export interface DemoImage {
  readonly name: string;
  readonly published?: string | undefined;
}

/** Provides a demo's images. @returns whether any has changed, and each one's origin */
export async function ensureDemoImages(
  desired: readonly DemoImage[],
  source: Source,
  onLine: (line: string) => void,
): Promise<{ readonly changed: boolean; readonly origins: readonly string[] }> {
  const before = JSON.stringify(await imageIndex());
  const origins: string[] = [];
  for (const { name, published } of desired) {
    const image = images.find((one) => one.name === name);
    if (!image) throw new Error(`the lab has no image ${name}`);
    if (published !== undefined && (await isCached(name, published))) origins.push(`${published} (pulled)`);
    else if (published !== undefined && source === "download") {
      await storePublished(image, published, onLine);
      origins.push(`${published} (pulled)`);
    } else {
      await buildImages([image === mycc && source === "download" ? myccFromDocker : image], onLine);
      origins.push(`${name} (built)`);
    }
  }
  return { changed: JSON.stringify(await imageIndex()) !== before, origins };
}

async function storePublished(
  { name, version }: LabImage | SavedImage,
  reference: string,
  onLine: (line: string) => void,
): Promise<void> {
  await pullImage(reference, onLine);
  const archive = cachePath("images", `${name}.pulled`);
  await mkdir(cachePath("images"), { recursive: true });
  await docker(["save", "--output", archive, reference]);
  await withLock("images", onLine, () => store({ name, version, inputs: [], archive }, reference, onLine));
  await rm(archive);
}

async function isCached(name: string, key: string): Promise<boolean> {
  return (
    (await imageIndex()).some((one) => one.name === name) &&
    existsSync(cachePath("images", `${name}.tar`)) &&
    (await readCacheKey(`image-${name}`)) === key
  );
}

/** Writes an image to the cache and its index. */
async function store(
  image: LabImage | SavedImage,
  key: string,
  onLine: (line: string) => void,
): Promise<void> {
  await mkdir(cachePath("images"), { recursive: true });
  const index = [await writeImage(cachePath("images"), image, onLine), ...(await imageIndex())];
  const ordered = images.flatMap(({ name }) => index.find((one) => one.name === name) ?? []);
  await writeFile(`${indexFile}.partial`, `${JSON.stringify(ordered, undefined, 2)}\n`);
  await rename(`${indexFile}.partial`, indexFile);
  await writeCacheKey(`image-${image.name}`, key);
}

/**
 * Builds images into a separate directory and links the lab's other Fabric and cluster images into it, because a stack loads all
 * archives from one directory.
 * @returns the directory relative to the checkout, for use as `images.archives`
 */
export async function buildFabricImageSet(
  folderName: string,
  own: readonly LabImage[],
  onLine: (line: string) => void,
): Promise<string> {
  const shared = [...imageGroups.fabric, ...imageGroups.cluster];
  await buildImages(shared, onLine);
  const folder = cachePath("images", folderName);
  await mkdir(folder, { recursive: true });
  for (const image of own) {
    onLine(`${image.name}:${image.version}`);
    await writeImage(folder, image, onLine);
  }
  for (const { name } of shared.filter((image) => !own.some((one) => one.name === image.name))) {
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
