import { mkdtemp, open, readFile, rm, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import {
  sampleConfig,
  sha256,
  writeLegacyArchive,
  writeManyImages,
  writeOciArchive,
  writeTar,
} from "../../../test/support/artifacts/archives.js";
import { readArchive, readImageById, readImages } from "./archive.js";

const base = Buffer.alloc(3000, "base");
const top = Buffer.alloc(1024, "top");
const sample = { layers: [base, top] };
const id = sha256(sampleConfig(sample));

let directory: string;
const at = (file: string) => join(directory, file);

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "archives-"));
});
afterAll(() => rm(directory, { recursive: true }));

async function readContent(
  path: string,
  { offset, size }: { offset: number; size: number },
): Promise<Buffer> {
  return (await readFile(path)).subarray(offset, offset + size);
}

describe.each([
  { layout: "docker save before engine 25", write: writeLegacyArchive },
  { layout: "docker save since engine 25", write: writeOciArchive },
  {
    layout: "an OCI layout without manifest.json",
    write: (path: string, image: typeof sample) =>
      writeOciArchive(path, image, { withDockerManifest: false }),
  },
])("$layout", ({ write }) => {
  test("the ID is the configuration's checksum, and every blob is found at its offset", async () => {
    await write(at("peer.tar"), sample);
    const image = await readArchive(at("peer.tar"));
    expect(image).toMatchObject({ name: "peer", id, architecture: "amd64" });
    expect((await readContent(at("peer.tar"), image.config)).toString()).toBe(sampleConfig(sample));
    expect(image.layers.map(({ diffId, digest, size }) => ({ diffId, digest, size }))).toEqual([
      { diffId: sha256(base), digest: sha256(base), size: 3000 },
      { diffId: sha256(top), digest: sha256(top), size: 1024 },
    ]);
    for (const layer of image.layers)
      expect(sha256(await readContent(at("peer.tar"), layer))).toBe(layer.digest);
    expect(image.bytes).toBe(3000 + 1024 + sampleConfig(sample).length);
  });

  test("a repeated layer is listed twice", async () => {
    await write(at("twice.tar"), { layers: [base, top, base] });
    const { layers } = await readArchive(at("twice.tar"));
    expect(layers.map(({ digest }) => digest)).toEqual([sha256(base), sha256(top), sha256(base)]);
    expect(layers[2]?.offset).toBe(layers[0]?.offset);
  });
});

test("both archive layouts of an image produce the same deterministic manifest", async () => {
  await writeLegacyArchive(at("old.tar"), sample);
  await writeOciArchive(at("new.tar"), sample);
  const old = await readArchive(at("old.tar"));
  const since = await readArchive(at("new.tar"));
  expect(old.manifest).toBe(since.manifest);
  expect(JSON.parse(old.manifest)).toEqual({
    schemaVersion: 2,
    mediaType: "application/vnd.docker.distribution.manifest.v2+json",
    config: {
      mediaType: "application/vnd.docker.container.image.v1+json",
      size: sampleConfig(sample).length,
      digest: id,
    },
    layers: [
      {
        mediaType: "application/vnd.docker.image.rootfs.diff.tar",
        size: 3000,
        digest: sha256(base),
      },
      { mediaType: "application/vnd.docker.image.rootfs.diff.tar", size: 1024, digest: sha256(top) },
    ],
  });
  expect(old.manifestDigest).toBe(sha256(old.manifest));
});

test("a gzip layer is reported with both its compressed digest and its diff ID", async () => {
  await writeOciArchive(at("gz-layer.tar"), { layers: [base] }, { compress: (layer) => gzipSync(layer) });
  const { layers } = await readArchive(at("gz-layer.tar"));
  expect(layers).toMatchObject([
    {
      diffId: sha256(base),
      digest: sha256(gzipSync(base)),
      mediaType: "application/vnd.docker.image.rootfs.diff.tar.gzip",
    },
  ]);
});

test("reading an archive does not read the content of its layers", async () => {
  const path = at("large.tar");
  await writeLegacyArchive(path, sample);
  const { layers } = await readArchive(path);
  const file = await open(path, "r+");
  // Layer content is not hashed here: it is read only on push or load.
  await file.write(Buffer.from("damaged"), 0, 7, layers[0]?.offset);
  await file.close();
  expect((await readArchive(path)).id).toBe(id);
});

describe.each(["before engine 25", "since engine 25"] as const)("a multi-image archive, %s", (layout) => {
  const mysql = { layers: [base, top], note: "mysql", tags: ["mysql:5.7.24", "wefe/mysql:5.7"] };
  const redis = { layers: [base], note: "redis", architecture: "arm64", tags: [] };
  const idOf = (image: typeof mysql | typeof redis) => sha256(sampleConfig(image));

  test("every image is listed with its tags, and a shared layer is stored once", async () => {
    await writeManyImages(at("all.tar"), [mysql, redis], layout);
    const images = await readImages(at("all.tar"));
    expect(images).toMatchObject([
      { name: "mysql:5.7.24", tags: mysql.tags, id: idOf(mysql), architecture: "amd64" },
      { name: "all", tags: [], id: idOf(redis), architecture: "arm64" },
    ]);
    expect(images[1]?.layers[0]?.offset).toBe(images[0]?.layers[0]?.offset);
  });

  test("an image has the same manifest as in a single-image archive", async () => {
    await writeManyImages(at("all.tar"), [mysql, redis], layout);
    await writeLegacyArchive(at("redis.tar"), redis);
    const alone = await readArchive(at("redis.tar"));
    expect((await readImageById(at("all.tar"), idOf(redis)))?.manifestDigest).toBe(alone.manifestDigest);
    expect(await readImageById(at("all.tar"), sha256("another"))).toBeUndefined();
  });

  test("readArchive rejects the archive", async () => {
    await writeManyImages(at("all.tar"), [mysql, redis], layout);
    await expect(readArchive(at("all.tar"))).rejects.toThrow("holds 2 images; expected exactly one");
  });
});

test("image names come from index.json if an OCI layout has no manifest.json", async () => {
  const name = "io.containerd.image.name";
  const blob = (content: string) => ({ name: `blobs/sha256/${sha256(content).slice(7)}`, content });
  const config = sampleConfig({ layers: [] });
  const manifest = JSON.stringify({ config: { digest: sha256(config) }, layers: [] });
  const entry = { digest: sha256(manifest), annotations: { [name]: "hub.example.com/library/redis:6" } };
  await writeTar(at("oci.tar"), [
    blob(config),
    blob(manifest),
    { name: "index.json", content: JSON.stringify({ manifests: [entry] }) },
  ]);
  expect(await readImages(at("oci.tar"))).toMatchObject([{ tags: ["hub.example.com/library/redis:6"] }]);
});

describe("readArchive gives a remedy when it rejects", () => {
  test("a missing file", async () => {
    await expect(readArchive(at("none.tar"))).rejects.toThrow(
      /none\.tar: there is no such file\. Create it: docker save -o none\.tar IMAGE/,
    );
  });

  test("a compressed archive", async () => {
    await writeLegacyArchive(at("plain.tar"), sample);
    await writeFile(at("zipped.tar"), gzipSync(await readFile(at("plain.tar"))));
    await expect(readArchive(at("zipped.tar"))).rejects.toThrow(
      "is compressed with gzip. Run: gunzip < zipped.tar > image.tmp && mv image.tmp zipped.tar",
    );
  });

  test("a truncated archive", async () => {
    await writeLegacyArchive(at("cut.tar"), sample);
    await truncate(at("cut.tar"), 4000);
    await expect(readArchive(at("cut.tar"))).rejects.toThrow(/the file ends/);
  });

  test("a file that is not a tar", async () => {
    await writeFile(at("text.tar"), Buffer.alloc(2048, "no tar "));
    await expect(readArchive(at("text.tar"))).rejects.toThrow("no tar header at byte 0");
  });

  test("a tar that is not an image archive", async () => {
    await writeTar(at("files.tar"), [{ name: "readme", content: "hello" }]);
    await expect(readArchive(at("files.tar"))).rejects.toThrow("is not an image archive");
  });

  test("two images in one archive", async () => {
    const image = { Config: "a.json", Layers: [] };
    await writeTar(at("two.tar"), [{ name: "manifest.json", content: JSON.stringify([image, image]) }]);
    await expect(readArchive(at("two.tar"))).rejects.toThrow("holds 2 images; expected exactly one");
  });

  test("a configuration whose checksum does not match its file name", async () => {
    const config = `${"0".repeat(64)}.json`;
    await writeTar(at("damaged.tar"), [
      { name: config, content: sampleConfig({ layers: [] }) },
      { name: "manifest.json", content: JSON.stringify([{ Config: config, Layers: [] }]) },
    ]);
    await expect(readArchive(at("damaged.tar"))).rejects.toThrow("configuration is damaged");
  });

  test("a missing layer", async () => {
    const config = sampleConfig({ layers: [base] });
    const name = `${sha256(config).slice(7)}.json`;
    await writeTar(at("lacks.tar"), [
      { name, content: config },
      { name: "manifest.json", content: JSON.stringify([{ Config: name, Layers: ["x/layer.tar"] }]) },
    ]);
    await expect(readArchive(at("lacks.tar"))).rejects.toThrow("is missing the entry x/layer.tar");
  });

  test("a zstd layer, which Docker Engine before version 23 cannot load", async () => {
    const compress = (layer: Buffer) => Buffer.concat([Buffer.from("28b52ffd", "hex"), layer]);
    await writeOciArchive(at("zst.tar"), { layers: [base] }, { compress });
    await expect(readArchive(at("zst.tar"))).rejects.toThrow("layer 1 is compressed with zstd");
  });

  test("a non-Linux image", async () => {
    await writeLegacyArchive(at("windows.tar"), { layers: [base], os: "windows" });
    await expect(readArchive(at("windows.tar"))).rejects.toThrow("holds an image for windows, not for linux");
  });
});
