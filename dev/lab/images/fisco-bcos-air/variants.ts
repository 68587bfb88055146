import { link, mkdir, rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { cachePath, root } from "../../../../src/cli/checkout.js";
import { archOf } from "../../inventory.js";
import { imageArchive } from "../archive.js";
import { ensureImages } from "../build.js";
import { searchPath } from "../image.js";
import { layerTar } from "../layer.js";
import { readSavedImage } from "../saved.js";
import { fiscoBcosAir, program } from "./image.js";

const onVersion = (command: string) => `case "$1" in -v | --version) ${command}; exit ;; esac\n`;

/** What each variant does before it runs the unchanged program. */
const variants = {
  /** Only the image id differs. */
  rebuilt: "",
  /** `-v` is correct, but a node exits at start. */
  broken: `${onVersion(`${program} -v`)}echo "start fisco-bcos failed, error: broken test image"\nexit 255\n`,
  /** `-v` prints version 3.1.0. */
  "other-version": onVersion('echo "FISCO BCOS Version : 3.1.0"'),
};

/**
 * Derives a variant from the lab's `fisco-bcos-air` image, which is the stub or a real node. The variant has the same
 * name and tag, and its directory also holds the registry's archive.
 * @returns the directory relative to the checkout, for use as `images.archives`
 */
export async function buildAirVariant(variant: keyof typeof variants): Promise<string> {
  await ensureImages("fisco3", () => undefined);
  const { name, version } = fiscoBcosAir;
  const { config, layers } = await readSavedImage(cachePath("images", `${name}.tar`));
  // This directory precedes the program's in the search path.
  const path = "/usr/local/sbin/fisco-bcos";
  const content = `#!/bin/sh\n${variants[variant]}exec ${program} "$@"\n`;
  const { tar } = await imageArchive(
    `${name}:${version}`,
    archOf(process.arch),
    {
      ...config,
      entrypoint: [path],
      env: [...config.env.filter((line) => !line.startsWith("PATH=")), searchPath],
    },
    [...layers, await layerTar([{ kind: "file", path, mode: 0o755, content }])],
  );
  const folder = cachePath("images", `${name}-${variant}`);
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder);
  await writeFile(join(folder, `${name}.tar`), tar);
  await link(cachePath("images", "registry.tar"), join(folder, "registry.tar"));
  return relative(root, folder);
}
