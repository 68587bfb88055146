import { readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { deployTar } from "../../dev/lab/wefe-package/build.js";
import { packageTags } from "../../dev/lab/wefe-package/tags.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { writeManyImages } from "./artifacts/archives.js";

/** Writes the WeFe package fixture with tiny images. Returns its stack file entry. */
export async function writeWefeFixture(folder: string, project: string) {
  const tar = join(folder, "wefe.tar");
  const images = join(folder, "allImages.tar");
  writeFileSync(tar, await deployTar());
  const tags = Object.values(packageTags).flat();
  await writeManyImages(
    images,
    tags.map((tag) => ({ tags: [tag], layers: [Buffer.from("layer")], note: tag })),
  );
  const pinned = (file: string) => ({ path: relative(project, file), sha256: sha256(readFileSync(file)) });
  return { ...pinned(tar), images: { amd64: [pinned(images)] } };
}
