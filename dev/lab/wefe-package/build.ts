import { mkdir, rename, stat, writeFile } from "node:fs/promises";
import { dirname, relative } from "node:path";
import { cachePath, checkoutPath } from "../../../src/runtime/checkout.js";
import { readCacheKey, writeCacheKey } from "../../tools/cache-key.js";
import { computeChecksum, sha256OfFile } from "../../tools/checksum.js";
import { ensureImages, imageIndex } from "../images/build.js";
import { folderEntries, layerTar } from "../images/layer.js";
import { archOf } from "../inventory.js";
import { writeImages } from "./archive.js";
import { contractEntries } from "./contracts.js";
import { packageTags } from "./tags.js";

/** One file of the fixture. */
interface PackageFile {
  readonly path: string;
  readonly sha256: string;
}

/** The fixture's files, for `package` in `consortium:wefe`. */
export interface WefePackage {
  /** The deployment tar. */
  readonly deploy: string;
  readonly arch: "amd64" | "arm64";
  /** The image archive. */
  readonly images: string;
  /** The file with the checksums of the deployment tar and the image archive, in `sha256sum` format. */
  readonly checksums: string;
}

/** Packs the deployment tar. The vendor's equivalent is unpacked into /opt/wefe. */
export async function deployTar(): Promise<Buffer> {
  const files = await folderEntries("", checkoutPath("dev", "lab", "wefe-package", "files"));
  return layerTar([...files, ...contractEntries()]);
}

const deploy = cachePath("wefe-package", "wefe-deploy-v3.8.6-fixture.tar");
const checksums = cachePath("wefe-package", "SHA256SUMS");

async function replaceFile(file: string, content: string | Buffer): Promise<void> {
  // Several processes may write this file concurrently.
  const partial = `${file}.${process.pid}.partial`;
  await writeFile(partial, content);
  await rename(partial, file);
}

/** Builds the fixture's images and the fixture, unless they are up to date. */
export async function ensureWefePackage(onLine: (line: string) => void): Promise<WefePackage> {
  await ensureImages("wefe", onLine);
  return packWefePackage(onLine);
}

/** Packs the cached images and the fixture's files into `.cache/wefe-package`, unless that is up to date. */
export async function packWefePackage(onLine: (line: string) => void): Promise<WefePackage> {
  const arch = archOf(process.arch);
  const images = cachePath("wefe-package", arch === "amd64" ? "x86_64" : "aarch64", "allImages.tar");
  const ids = (await imageIndex())
    .filter(({ name }) => name in packageTags)
    .map(({ name, id }) => `${name} ${id}`);
  const inputs = await computeChecksum(
    [
      checkoutPath("dev", "lab", "wefe-package"),
      checkoutPath("dev", "lab", "stubs", "wefe"),
      checkoutPath("dev", "lab", "images", "layer.ts"),
    ],
    ids,
  );
  const existing = await Promise.all([deploy, images].map((file) => stat(file).catch(() => undefined)));
  if (existing.some((file) => !file) || (await readCacheKey("wefe-package")) !== inputs) {
    onLine("wefe-package");
    await mkdir(dirname(images), { recursive: true });
    await replaceFile(deploy, await deployTar());
    const parts = Object.entries(packageTags).map(([name, tags]) => ({
      file: cachePath("images", `${name}.tar`),
      tags,
    }));
    await writeImages(`${images}.partial`, parts);
    await rename(`${images}.partial`, images);
    await writeCacheKey("wefe-package", inputs);
  }
  const files = await Promise.all(
    [deploy, images].map(async (path): Promise<PackageFile> => ({ path, sha256: await sha256OfFile(path) })),
  );
  await replaceFile(checksums, checksumLines(dirname(checksums), files));
  return { deploy, arch, images, checksums };
}

/** Renders `sha256sum` lines, with paths relative to `folder`. */
export function checksumLines(folder: string, files: readonly PackageFile[]): string {
  return files.map(({ path, sha256 }) => `${sha256}  ${relative(folder, path)}\n`).join("");
}
