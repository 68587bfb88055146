import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import {
  sampleConfig,
  sha256,
  writeLegacyArchive,
  writeManyImages,
  writeOciArchive,
} from "../../../test/support/artifacts/archives.js";
import { readArchive } from "../../artifacts/images/archive.js";
import type { Connection, ExecOptions, ExecResult } from "../../runtime/ssh/index.js";
import { loadImages } from "./load.js";

const base = Buffer.alloc(3001, "base");
const top = Buffer.alloc(512, "top");
const sample = { layers: [base, top, base], note: "peer" };
const id = sha256(sampleConfig(sample));
const reference = `consortium/fabric-peer:${id.slice(7, 19)}`;
const server = {
  name: "p1",
  address: "10.0.0.1",
  ssh: { host: "10.0.0.1", port: 22, user: "root", hostKey: "" },
};

let directory: string;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "load-"));
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
});
afterAll(async () => {
  vi.restoreAllMocks();
  await rm(directory, { recursive: true });
});

/** A fake Docker Engine behind a connection. Tracks its images, the commands run and the data loaded. */
class EngineDouble implements Connection {
  /** The engine's images, by reference or ID. */
  readonly images = new Map<string, { id: string; layers: string[] }>();
  readonly commands: string[] = [];
  /** The image ID that the engine reports when it uses the containerd image store. */
  containerdId: string | undefined;
  failure: string | undefined;
  loaded: Buffer = Buffer.alloc(0);

  async exec(command: string, options: ExecOptions = {}): Promise<ExecResult> {
    this.commands.push(command);
    const words = command.split(" ");
    const end = (code: number, stdout: string, stderr = "") => ({ code, stdout, stderr });
    if (this.failure !== undefined) return end(1, "", this.failure);
    if (words[1] === "image") {
      const found = this.images.get(words.at(-1) ?? "");
      if (!found) return end(1, "\n", `Error: No such image: ${words.at(-1)}`);
      return end(0, `${found.id} ${JSON.stringify(found.layers)}\n`);
    }
    if (words[1] === "info") {
      const classic = [["Backing Filesystem", "extfs"]];
      const containerd = [["driver-type", "io.containerd.snapshotter.v1"]];
      return end(0, `${JSON.stringify(this.containerdId === undefined ? classic : containerd)}\n`);
    }
    if (words[1] === "tag") {
      const image = this.images.get(words[2] ?? "");
      if (image) this.images.set(words[3] ?? "", image);
      return end(0, "");
    }
    if (!(options.stdin instanceof Readable)) throw new Error("nothing to load");
    this.loaded = await buffer(options.stdin);
    const path = join(directory, "received.tar");
    await writeFile(path, this.loaded);
    const image = await readArchive(path);
    const known = { id: this.containerdId ?? image.id, layers: image.layers.map(({ diffId }) => diffId) };
    this.images.set(reference, known);
    return end(0, "");
  }
  connectTcp = () => Promise.reject(new Error("not used"));
  connectUnix = () => Promise.reject(new Error("not used"));
  close = () => Promise.resolve();
}

async function load(engine: EngineDouble, write = writeLegacyArchive) {
  const archive = join(directory, "fabric-peer.tar");
  await write(archive, sample);
  return loadImages(engine, {
    server,
    images: [{ name: "fabric-peer", id, reference, archive }],
  });
}

const bytes = 3001 + 512 + 3001 + sampleConfig(sample).length;

describe.each([
  { layout: "before Docker Engine 25", write: writeLegacyArchive },
  { layout: "by Docker Engine 25 or later", write: writeOciArchive },
])("an archive written $layout", ({ write }) => {
  test("is loaded completely, in a layout that every engine reads, with only the planned tag", async () => {
    const engine = new EngineDouble();
    expect(await load(engine, write)).toEqual({ pushed: ["fabric-peer"], skipped: [], bytes });
    expect(engine.commands).toEqual([
      `docker image inspect --format '{{.Id}} {{json .RootFS.Layers}}' ${reference}`,
      `docker image inspect --format '{{.Id}} {{json .RootFS.Layers}}' ${id}`,
      "docker load --quiet",
      `docker image inspect --format '{{.Id}} {{json .RootFS.Layers}}' ${reference}`,
    ]);
    expect(engine.loaded.subarray(512).toString().split("\0")[0]).toBe(
      JSON.stringify([
        {
          Config: `${id.slice(7)}.json`,
          RepoTags: [reference],
          Layers: [base, top, base].map((layer) => `${sha256(layer).slice(7)}/layer.tar`),
        },
      ]),
    );
    // Allows for headers and padding. A repeated layer is sent once.
    expect(engine.loaded.length).toBeLessThan(3001 + 512 + 8 * 1024);
  });
});

test("only the planned image is loaded from an archive with several images", async () => {
  const engine = new EngineDouble();
  const others = { layers: [Buffer.alloc(9000, "other")], note: "other", tags: ["other:1"] };
  const write = (path: string) => writeManyImages(path, [others, { ...sample, tags: ["peer:1"] }]);
  expect(await load(engine, write)).toEqual({ pushed: ["fabric-peer"], skipped: [], bytes });
  expect(engine.loaded.length).toBeLessThan(3001 + 512 + 8 * 1024);
});

test("an image that exists under the planned tag is not sent", async () => {
  const engine = new EngineDouble();
  engine.images.set(reference, { id, layers: [] });
  expect(await load(engine)).toEqual({ pushed: [], skipped: ["fabric-peer"], bytes: 0 });
  expect(engine.commands).toHaveLength(1);
});

test("an image that exists under another name is only tagged", async () => {
  const engine = new EngineDouble();
  engine.images.set(id, { id, layers: [] });
  expect(await load(engine)).toEqual({ pushed: [], skipped: ["fabric-peer"], bytes: 0 });
  expect(engine.commands.at(-1)).toBe(`docker tag ${id} ${reference}`);
});

test("a different image under the planned tag is replaced", async () => {
  const engine = new EngineDouble();
  engine.images.set(reference, { id: sha256("other"), layers: [sha256("other layer")] });
  expect(await load(engine)).toMatchObject({ pushed: ["fabric-peer"] });
});

test("an image with the same layers but a different configuration is replaced", async () => {
  const engine = new EngineDouble();
  engine.images.set(reference, { id: sha256("other"), layers: [base, top, base].map(sha256) });
  expect(await load(engine)).toMatchObject({ pushed: ["fabric-peer"] });
  expect(engine.images.get(reference)?.id).toBe(id);
});

test("images are compared by layers when the containerd image store assigns its own IDs", async () => {
  const engine = new EngineDouble();
  engine.containerdId = sha256("a manifest");
  expect(await load(engine)).toMatchObject({ pushed: ["fabric-peer"] });
  expect(await load(engine)).toMatchObject({ skipped: ["fabric-peer"] });
});

test("the error includes the engine's output, the server and the next command to try", async () => {
  const engine = new EngineDouble();
  engine.failure = "Got permission denied while trying to connect to the Docker daemon socket";
  await expect(load(engine)).rejects.toThrow(
    /^server p1: docker image inspect .* exited with status 1:\n {2}Got permission denied.*\nTry on the server: docker info/,
  );
});
