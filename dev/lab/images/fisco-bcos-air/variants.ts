import { execFileSync } from "node:child_process";
import { link, mkdir, rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { cachePath, root } from "../../../../src/runtime/checkout.js";
import { archOf } from "../../inventory.js";
import { imageArchive } from "../archive.js";
import { ensureImages } from "../build.js";
import { layerTar } from "../layer.js";
import { readSavedImage } from "../saved.js";
import { fiscoBcosAir, program } from "./image.js";

/** The file that each variant adds or replaces. */
const variants = {
  /** Only the image id differs. */
  rebuilt: () => ({ path: "/rebuilt", content: "" }),
  /** `-v` is correct, but a node exits at start. */
  broken: (version: string) => ({
    path: program,
    content: `#!/bin/sh
[ "$1" != -v ] || { echo "FISCO BCOS Version : ${version}"; exit; }
echo "start fisco-bcos failed, error: broken test image"
exit 255
`,
  }),
  /** The stub reports another version, such as the default of `init`. */
  renumbered: (version: string) => ({
    path: program,
    content: `#!/bin/sh\nSTUB_VERSION=${version} exec node ${program}.mjs "$@"\n`,
  }),
  /** `-v` prints version 3.1.0. */
  "other-version": () => ({ path: program, content: '#!/bin/sh\necho "FISCO BCOS Version : 3.1.0"\n' }),
};

/**
 * Derives a variant from the lab's `fisco-bcos-air` image, which is the stub or a real node. The variant has the same
 * name and, unless it is renumbered, the same tag, and its directory also holds the registry's archive.
 * @param nodeVersion the version of the node in that image, or the one that `renumbered` reports
 * @returns the directory relative to the checkout, for use as `images.archives`
 */
export async function buildAirVariant(variant: keyof typeof variants, nodeVersion: string): Promise<string> {
  await ensureImages("fisco3", () => undefined);
  const { name, version } = fiscoBcosAir;
  const { config, layers } = await readSavedImage(cachePath("images", `${name}.tar`));
  const tag = variant === "renumbered" ? nodeVersion : version;
  const { tar } = await imageArchive(`${name}:${tag}`, archOf(process.arch), config, [
    ...layers,
    await layerTar([{ kind: "file", mode: 0o755, ...variants[variant](nodeVersion) }]),
  ]);
  const folder = cachePath("images", `${name}-${variant}`);
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder);
  await writeFile(join(folder, `${name}.tar`), tar);
  await link(cachePath("images", "registry.tar"), join(folder, "registry.tar"));
  return relative(root, folder);
}

/**
 * Splits a node image into a release archive, with the `/usr/local/bin` of its last layer, and a base image.
 * @param archives the directory that receives both
 * @returns the value of `fisco.releaseArchive`
 */
export async function splitAirImage(image: string, archives: string): Promise<Record<string, string>> {
  const { config, layers } = await readSavedImage(image);
  const arch = archOf(process.arch);
  const { tar } = await imageArchive("base-ubuntu:lab", arch, config, layers.slice(0, -1));
  await writeFile(join(archives, "base-ubuntu.tar"), tar);
  const release = join(archives, "fisco-bcos.tar.gz");
  const repack =
    'd=$(mktemp -d) && tar -xC "$d" && tar -cC "$d/usr/local/bin" . | gzip -1 >"$0" && rm -r "$d"';
  execFileSync("sh", ["-c", repack, release], { input: layers.at(-1) });
  return { [arch]: relative(root, release) };
}
