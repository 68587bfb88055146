import { mkdtemp, open, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { clientOf } from "../../../test/support/actions/images/client.js";
import { type RegistryDouble, registryDouble } from "../../../test/support/actions/images/registry-double.js";
import {
  type SampleImage,
  sampleConfig,
  sha256,
  writeLegacyArchive,
  writeManyImages,
  writeOciArchive,
} from "../../../test/support/artifacts/archives.js";
import { readArchive, readImages } from "../../artifacts/images/archive.js";
import { push } from "./push.js";

const shared = Buffer.alloc(300_000, "shared");
const kafkaTop = Buffer.alloc(5000, "kafka");
const zookeeperTop = Buffer.alloc(4000, "zookeeper");
const kafka = { layers: [shared, kafkaTop], note: "kafka" };
const zookeeper = { layers: [shared, zookeeperTop], note: "zookeeper" };

let directory: string;
let double: RegistryDouble;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "push-"));
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
});
afterAll(async () => {
  vi.restoreAllMocks();
  await rm(directory, { recursive: true });
});
beforeEach(async () => {
  double = await registryDouble();
});
afterEach(() => double.close());

async function planned(name: string, image: SampleImage, write = writeLegacyArchive) {
  const archive = join(directory, `${name}.tar`);
  await write(archive, image);
  const { id, manifestDigest } = await readArchive(archive);
  return { name, archive, id, manifestDigest };
}

const configBytes = sampleConfig(kafka).length + sampleConfig(zookeeper).length;

describe.each([
  { layout: "before Docker Engine 25", write: writeLegacyArchive },
  { layout: "by Docker Engine 25 or later", write: writeOciArchive },
])("with archives written $layout", ({ write }) => {
  test("every blob is sent once, shared blobs are mounted, and manifests are sent last", async () => {
    const images = [await planned("Kafka", kafka, write), await planned("zookeeper", zookeeper, write)];
    expect(await push(clientOf(double), images)).toEqual({
      pushed: ["Kafka", "zookeeper"],
      skipped: [],
      bytes: 300_000 + 5000 + 4000 + configBytes,
    });
    expect(
      double.requests.filter((request) => request.startsWith("PUT") && request.includes("/uploads/")),
    ).toHaveLength(5);
    expect([...double.blobs].sort()).toEqual(
      [
        `kafka/${sha256(sampleConfig(kafka))}`,
        `kafka/${sha256(shared)}`,
        `kafka/${sha256(kafkaTop)}`,
        `zookeeper/${sha256(sampleConfig(zookeeper))}`,
        `zookeeper/${sha256(shared)}`,
        `zookeeper/${sha256(zookeeperTop)}`,
      ].sort(),
    );
    expect([...double.manifests.keys()]).toEqual(
      images.map((i) => `${i.name.toLowerCase()}/${i.manifestDigest}`),
    );
    const manifestsFrom = double.requests.findIndex((request) =>
      request.startsWith("PUT /v2/kafka/manifests/"),
    );
    expect(double.requests.slice(manifestsFrom)).toHaveLength(2);
  });
});

test("the connection of an upload is not reused, because the next response on it could be lost", async () => {
  await push(clientOf(double), [await planned("kafka", kafka), await planned("zookeeper", zookeeper)]);
  expect(double.afterUpload).toBe(0);
});

test("an existing image needs only one request", async () => {
  const images = [await planned("kafka", kafka)];
  await push(clientOf(double), images);
  double.requests.length = 0;
  expect(await push(clientOf(double), images)).toEqual({ pushed: [], skipped: ["kafka"], bytes: 0 });
  expect(double.requests).toEqual([`HEAD /v2/kafka/manifests/${images[0]?.manifestDigest}`]);
});

test("an interrupted push resumes with the missing blobs", async () => {
  double.blobs.add(`kafka/${sha256(shared)}`);
  const result = await push(clientOf(double), [await planned("kafka", kafka)]);
  expect(result.bytes).toBe(5000 + sampleConfig(kafka).length);
});

test("layers of an existing image are mounted into the next image", async () => {
  await push(clientOf(double), [await planned("kafka", kafka)]);
  const result = await push(clientOf(double), [
    await planned("kafka", kafka),
    await planned("zookeeper", zookeeper),
  ]);
  expect(result).toEqual({
    pushed: ["zookeeper"],
    skipped: ["kafka"],
    bytes: 4000 + sampleConfig(zookeeper).length,
  });
});

test("a blob is uploaded again if the registry does not support cross-repository mounts", async () => {
  double.mounts = false;
  const result = await push(clientOf(double), [
    await planned("kafka", kafka),
    await planned("zookeeper", zookeeper),
  ]);
  expect(result.bytes).toBe(2 * 300_000 + 5000 + 4000 + configBytes);
});

test("an upload that loses its connection is sent again", async () => {
  double.breakUploads = 2;
  const result = await push(clientOf(double), [await planned("kafka", kafka)], [10, 20]);
  expect(result).toMatchObject({ pushed: ["kafka"], bytes: 300_000 + 5000 + sampleConfig(kafka).length });
});

test("uploads that all lose their connection at once are retried concurrently", async () => {
  double.breakUploads = 3;
  const layers = ["a", "b", "c", "d"].map((letter) => Buffer.alloc(1_000_000, letter));
  const result = await push(clientOf(double), [await planned("kafka", { layers })], [10, 20]);
  expect(result).toMatchObject({ pushed: ["kafka"] });
  expect(
    double.requests.filter((request) => request.startsWith("PUT") && request.includes("/uploads/")),
  ).toHaveLength(8);
});

test("a push fails and stores no manifest when an upload keeps losing its connection", async () => {
  double.breakUploads = 99;
  await expect(push(clientOf(double), [await planned("kafka", kafka)], [10, 20])).rejects.toThrow(
    /^image kafka from .*kafka\.tar: registry 127\.0\.0\.1:\d+: /,
  );
  expect(double.manifests.size).toBe(0);
});

test("a corrupt layer is reported and not stored", async () => {
  const image = await planned("kafka", kafka);
  const { layers } = await readArchive(image.archive);
  const file = await open(image.archive, "r+");
  await file.write(Buffer.from("X"), 0, 1, (layers[1]?.offset ?? 0) + 100);
  await file.close();
  await expect(push(clientOf(double), [image])).rejects.toThrow(
    new RegExp(
      `^image kafka from .*kafka\\.tar: the content has digest sha256:[0-9a-f]{64} instead of ${sha256(kafkaTop)}$`,
    ),
  );
  expect(double.blobs.has(`kafka/${sha256(kafkaTop)}`)).toBe(false);
  expect(double.manifests.size).toBe(0);
});

test("an archive that changed since the plan is rejected", async () => {
  const image = await planned("kafka", kafka);
  await writeLegacyArchive(image.archive, zookeeper);
  await expect(push(clientOf(double), [image])).rejects.toThrow(
    `holds image ${sha256(sampleConfig(zookeeper))}, expected ${sha256(sampleConfig(kafka))}. The archive changed after planning`,
  );
});

test("only the planned images are sent from an archive with several images", async () => {
  const archive = join(directory, "all.tar");
  await writeManyImages(archive, [
    { ...kafka, tags: ["kafka:1"] },
    { ...zookeeper, tags: ["zookeeper:1"] },
  ]);
  const [, planned] = await readImages(archive);
  if (!planned) throw new Error("the archive holds no second image");
  const { id, manifestDigest } = planned;
  const result = await push(clientOf(double), [{ name: "zookeeper", archive, id, manifestDigest }]);
  expect(result).toEqual({
    pushed: ["zookeeper"],
    skipped: [],
    bytes: 300_000 + 4000 + sampleConfig(zookeeper).length,
  });
  expect([...double.manifests.keys()]).toEqual([`zookeeper/${manifestDigest}`]);
});

test("two images with the same name and different architectures are stored separately", async () => {
  const images = ["amd64", "arm64"].map((architecture) => ({
    ...kafka,
    architecture,
    tags: ["wefe/mysql:5.7"],
  }));
  const archives = await Promise.all(
    images.map(async (image) => {
      const archive = join(directory, `${image.architecture}.tar`);
      await writeManyImages(archive, [image]);
      const [{ id, manifestDigest } = { id: "", manifestDigest: "" }] = await readImages(archive);
      return { name: "wefe/mysql:5.7", archive, id, manifestDigest };
    }),
  );
  const result = await push(clientOf(double), archives);
  // Shared layers are sent once.
  expect(result.bytes).toBe(
    300_000 + 5000 + images.reduce((sum, image) => sum + sampleConfig(image).length, 0),
  );
  expect([...double.manifests.keys()]).toEqual(
    archives.map(({ manifestDigest }) => `wefe/mysql-5.7/${manifestDigest}`),
  );
  expect(new Set(archives.map(({ manifestDigest }) => manifestDigest)).size).toBe(2);
  expect(await push(clientOf(double), archives)).toMatchObject({ pushed: [], bytes: 0 });
});

test("a multi-image archive is rejected if a planned image was removed from it", async () => {
  const archive = join(directory, "lost.tar");
  await writeManyImages(archive, [
    { ...kafka, tags: [] },
    { ...kafka, note: "2", tags: [] },
  ]);
  const image = { name: "zookeeper", archive, id: sha256(sampleConfig(zookeeper)), manifestDigest: "" };
  await expect(push(clientOf(double), [image])).rejects.toThrow(
    `lost.tar: holds other images, expected ${image.id}. The archive changed after planning`,
  );
});

describe("authentication", () => {
  test("a wrong password is reported without being printed", async () => {
    const client = clientOf({ ...double, password: "wrong-canary" });
    const failure = await client.check().catch((error: Error) => error.message);
    expect(failure).toContain("rejects the login of consortium");
    expect(failure).not.toContain("wrong-canary");
  });

  test("a certificate from another CA is rejected", async () => {
    const other = await registryDouble();
    const client = clientOf({ ...double, caCertificate: other.caCertificate });
    await expect(client.check()).rejects.toThrow(/its certificate is not valid for this stack/);
    expect(double.requests).toEqual([]);
    await other.close();
  });

  test("a certificate for another address is rejected", async () => {
    await expect(clientOf(double, "10.0.0.9").check()).rejects.toThrow(
      /its certificate is not valid for this stack \(.*10\.0\.0\.9/,
    );
    expect(double.requests).toEqual([]);
  });
});
