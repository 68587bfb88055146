import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test, vi } from "vitest";
import { sha256 } from "../../protocols/formats/sha256.js";
import { type HashMode, noDigestCache, withDigestCache } from "./digest-cache.js";

let folder = "";
let file = "";
const at = (name: string) => join(folder, name);
const cacheFile = () => at(".cache/digests.json");
/** A time long after the tests have written their files. */
const later = () => Date.now() + 60_000;
const longAgo = new Date("2026-01-01T00:00:00Z");

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "digest-cache-"));
  file = at("package.tar");
  write("one");
});

function write(text: string): void {
  writeFileSync(file, text);
  utimesSync(file, longAgo, longAgo);
}

/** Computes a file's checksum with a newly loaded cache. Also returns the number of times the file was read. */
async function readDigest(path = file, { what = "file" as HashMode, now = later } = {}) {
  const hash = vi.fn(async () => [sha256(readFileSync(path, "utf8"))]);
  const [digest] = await withDigestCache(cacheFile(), (known) => known.of(path, what, hash), now);
  return { digest, reads: hash.mock.calls.length };
}

test("a file that was read before is not read again", async () => {
  expect(await readDigest()).toEqual({ digest: sha256("one"), reads: 1 });
  expect(await readDigest()).toEqual({ digest: sha256("one"), reads: 0 });
});

test.each([
  { how: "different content and size", change: () => write("three") },
  { how: "different content, same size and mtime", change: () => write("two") },
  {
    how: "replaced by a file of the same size and mtime",
    change: () => {
      writeFileSync(at("other"), "two");
      utimesSync(at("other"), longAgo, longAgo);
      renameSync(at("other"), file);
    },
  },
])("a changed file is read again: $how", async ({ change }) => {
  await readDigest();
  change();
  expect(await readDigest()).toEqual({ digest: sha256(readFileSync(file, "utf8")), reads: 1 });
});

test("a symlink shares its target's cache entry, and is read again when retargeted", async () => {
  await readDigest();
  symlinkSync(file, at("link"));
  expect(await readDigest(at("link"))).toEqual({ digest: sha256("one"), reads: 0 });
  writeFileSync(at("elsewhere"), "two");
  symlinkSync(at("elsewhere"), at("link2"));
  renameSync(at("link2"), at("link"));
  expect(await readDigest(at("link"))).toEqual({ digest: sha256("two"), reads: 1 });
});

test("file and tar checksums are cached separately", async () => {
  await readDigest();
  expect((await readDigest(file, { what: "tar" })).reads).toBe(1);
});

test("a recently changed file is not cached, because another change could go undetected", async () => {
  await readDigest(file, { now: Date.now });
  expect(existsSync(cacheFile())).toBe(false);
  expect((await readDigest()).reads).toBe(1);
});

test("a file that changes while it is read is not cached", async () => {
  const hash = async () => {
    writeFileSync(file, "meanwhile");
    return [sha256("neither")];
  };
  await withDigestCache(cacheFile(), (known) => known.of(file, "file", hash), later);
  expect(await readDigest()).toEqual({ digest: sha256("meanwhile"), reads: 1 });
});

test.each([
  { broken: "invalid JSON", text: "{" },
  { broken: "another version", text: '{"version":0,"files":{}}' },
  { broken: "another shape", text: '{"version":1,"files":{"file /x":{"digests":"x"}}}' },
])("a cache with $broken is ignored and rebuilt", async ({ text }) => {
  mkdirSync(at(".cache"));
  writeFileSync(cacheFile(), text);
  expect((await readDigest()).reads).toBe(1);
  expect((await readDigest()).reads).toBe(0);
});

test("an unreadable and unwritable cache causes no error", async () => {
  mkdirSync(cacheFile(), { recursive: true });
  expect(await readDigest()).toEqual({ digest: sha256("one"), reads: 1 });
  expect(await readDigest()).toEqual({ digest: sha256("one"), reads: 1 });
});

test("concurrent runs preserve each other's entries", async () => {
  writeFileSync(at("second"), "two");
  await withDigestCache(
    cacheFile(),
    async (known) => {
      await known.of(at("second"), "file", async () => [sha256("two")]);
      await readDigest();
    },
    later,
  );
  expect([(await readDigest()).reads, (await readDigest(at("second"))).reads]).toEqual([0, 0]);
});

test("the entry of a deleted file is removed", async () => {
  await readDigest();
  rmSync(file);
  writeFileSync(at("second"), "two");
  await readDigest(at("second"));
  expect(readFileSync(cacheFile(), "utf8")).not.toContain("package.tar");
});

test("without a cache every file is read", async () => {
  expect(await noDigestCache.of(file, "file", async () => ["x"])).toEqual(["x"]);
});
