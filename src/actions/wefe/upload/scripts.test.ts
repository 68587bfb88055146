import { mkdir, mkdtemp, readdir, readFile, rename, rm, stat, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pack } from "tar-stream";
import { afterEach, beforeEach, expect, test } from "vitest";
import { sha256 } from "../../../protocols/formats/sha256.js";
import { tryRun } from "../../../runtime/process.js";
import {
  compareCommand,
  parseCompared,
  removeCommand,
  unpackCommand,
  uploadMarkerText,
  type WantedFile,
} from "./scripts.js";

let base = "";
beforeEach(async () => {
  base = await mkdtemp(join(tmpdir(), "place-"));
});
afterEach(() => rm(base, { recursive: true, force: true }));

const placement = () => ({ stack: "t", name: "wefe", root: `${base}/opt/a folder` });
const desired = (path: string, content: string, mode = "0644"): WantedFile => ({
  path,
  mode,
  sha256: sha256(content),
});

async function archive(stamp: string, files: Readonly<Record<string, string>>): Promise<Buffer> {
  const tar = pack();
  for (const [path, content] of Object.entries(files))
    tar.entry({ name: `files/${path}`, mode: path.endsWith(".key") ? 0o600 : 0o644 }, content);
  tar.entry({ name: ".stamp" }, stamp);
  tar.finalize();
  const pieces: Buffer[] = [];
  for await (const piece of tar) pieces.push(Buffer.from(piece as Uint8Array));
  return Buffer.concat(pieces);
}

async function upload(files: Readonly<Record<string, string>>, all: readonly WantedFile[], run = "r1") {
  const tar = await archive(
    uploadMarkerText(placement(), { digest: "0".repeat(64), run, files: all }),
    files,
  );
  const file = join(base, "in.tar");
  await writeFile(file, tar);
  return tryRun(["sh", "-c", `cat ${file} | { ${unpackCommand(placement(), base)}\n}`]);
}

async function compared(files: readonly WantedFile[]) {
  const stdin = files.map(({ mode, sha256, path }) => `${mode} ${sha256} ${path}\n`).join("");
  const { code, stdout, stderr } = await tryRun(["sh", "-c", compareCommand(placement(), base)], { stdin });
  expect(stderr).toBe("");
  expect(code).toBe(0);
  return parseCompared(stdout);
}

async function differing(files: readonly WantedFile[]): Promise<string[]> {
  const { differing, foreign } = await compared(files);
  expect(foreign).toEqual([]);
  return [...differing];
}

const config = desired("board/config/application.properties", "a=1\n");
const key = desired("board/sdk key/sdk.key", "secret", "0600");

test("all files count as changed when the root directory does not exist", async () => {
  expect(await differing([config, key])).toEqual([config.path, key.path]);
});

test("uploaded files get their planned modes and no longer count as changed", async () => {
  const done = await upload({ [config.path]: "a=1\n", [key.path]: "secret" }, [config, key]);
  expect(done).toMatchObject({ code: 0, stderr: "" });
  expect(await differing([config, key])).toEqual([]);
  expect((await stat(join(placement().root, key.path))).mode & 0o777).toBe(0o600);
  expect(await readdir(placement().root)).toEqual(["board"]);
});

test.each([
  ["has different content", (file: string) => writeFile(file, "a=2\n")],
  ["has a different mode", (file: string) => tryRun(["chmod", "0640", file])],
  ["is missing", (file: string) => rm(file)],
])("a file that %s counts as changed", async (_, change) => {
  await upload({ [config.path]: "a=1\n", [key.path]: "secret" }, [config, key]);
  await change(join(placement().root, config.path));
  expect(await differing([config, key])).toEqual([config.path]);
});

test("obsolete files are removed, and unmanaged files are retained", async () => {
  await upload({ [config.path]: "a=1\n", [key.path]: "secret" }, [config, key]);
  await writeFile(join(placement().root, "board/config/of-others"), "");
  await upload({}, [config]);
  expect(await readdir(join(placement().root, "board/sdk key"))).toEqual([]);
  expect(await readdir(join(placement().root, "board/config"))).toEqual([
    "application.properties",
    "of-others",
  ]);
});

test("nothing is changed on the server if a file is corrupted in transfer", async () => {
  await upload({ [config.path]: "a=1\n" }, [config]);
  const done = await upload({ [config.path]: "half of i" }, [desired(config.path, "half of it\n")]);
  expect(done.code).toBe(1);
  expect(done.stderr).toContain(`${config.path} was corrupted in transfer`);
  expect(await readFile(join(placement().root, config.path), "utf8")).toBe("a=1\n");
  expect(await readdir(placement().root)).toEqual(["board"]);
});

test("removal deletes only the uploaded files and empty directories", async () => {
  await upload({ [config.path]: "a=1\n", [key.path]: "secret" }, [config, key]);
  await mkdir(join(placement().root, "board/logs"));
  await writeFile(join(placement().root, "board/logs/today"), "x");
  const run = () => tryRun(["sh", "-c", removeCommand(placement(), "r1", base)]);
  expect(await run()).toMatchObject({ code: 0, stderr: "" });
  expect(await readdir(join(placement().root, "board"))).toEqual(["logs"]);
  expect(await readdir(join(base, "var/lib/consortium/t/markers"))).toEqual([]);
  expect(await run()).toMatchObject({ code: 0 });
});

test("removing a replaced resource does not delete the files that its successor uploaded", async () => {
  const remove = (run?: string) => tryRun(["sh", "-c", removeCommand(placement(), run, base)]);
  await upload({ [config.path]: "a=1\n" }, [config], "r1");
  await upload({}, [config], "r2");
  expect(await remove("r1")).toMatchObject({ code: 0, stdout: "kept\n" });
  expect(await remove()).toMatchObject({ code: 0, stdout: "kept\n" });
  expect(await differing([config])).toEqual([]);
  expect(await remove("r2")).toMatchObject({ code: 0, stdout: "" });
  expect(await differing([config])).toEqual([config.path]);
});

test("a file with different content counts as unmanaged until the stack uploads it", async () => {
  const own = join(placement().root, config.path);
  await mkdir(join(own, ".."), { recursive: true });
  await writeFile(own, "by hand\n");
  expect((await compared([config, key])).foreign).toEqual([config.path]);
  await writeFile(own, "a=1\n");
  expect(await differing([config])).toEqual([]);
  await upload({}, [config]);
  await writeFile(own, "by hand\n");
  expect(await differing([config])).toEqual([config.path]);
});

test("a file replaces an empty directory that Docker created, but not a non-empty directory", async () => {
  const own = join(placement().root, config.path);
  await mkdir(own, { recursive: true });
  expect(await differing([config])).toEqual([config.path]);
  await writeFile(join(own, "data"), "x");
  const stopped = await upload({ [config.path]: "a=1\n" }, [config]);
  expect(stopped.code).not.toBe(0);
  expect(stopped.stderr).toContain(config.path);
  await rm(join(own, "data"));
  expect(await upload({ [config.path]: "a=1\n" }, [config])).toMatchObject({ code: 0, stderr: "" });
  expect(await readFile(own, "utf8")).toBe("a=1\n");
});

test("a run interrupted while moving files leaves no unmanaged or orphaned files", async () => {
  await upload({ [config.path]: "a=1\n" }, [config]);
  const moved = desired("a", "1\n");
  const stuck = desired("b", "1\n");
  await mkdir(join(placement().root, "b/c"), { recursive: true });
  const both = { a: "1\n", b: "1\n" };
  expect((await upload(both, [moved, stuck])).code).not.toBe(0);
  const changed = desired("a", "2\n");
  await writeFile(join(placement().root, "a"), "1\n");
  expect(await differing([changed])).toEqual(["a"]);
  await rm(join(placement().root, "b"), { recursive: true });
  expect(await upload({ a: "2\n" }, [changed])).toMatchObject({ code: 0 });
  expect(await readdir(placement().root)).toEqual(["a", "board"]);
  expect(await readdir(join(placement().root, "board/config"))).toEqual([]);
});

test("the scripts do not follow a symbolic link that a container put in place of a directory", async () => {
  const outside = join(base, "etc");
  const files = [config, key];
  await upload({ [config.path]: "a=1\n", [key.path]: "secret" }, files);
  await mkdir(outside);
  await writeFile(join(outside, "application.properties"), "of the system\n");
  await rename(join(placement().root, "board/config"), join(base, "taken"));
  await symlink(outside, join(placement().root, "board/config"));

  const done = await upload({ [config.path]: "a=1\n" }, files);
  expect(done).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/board\/config is a symbolic link, so no files/),
  });
  // Neither the removal of an obsolete file nor the final removal may follow the link.
  expect(await upload({}, [key])).toMatchObject({ code: 0, stderr: "" });
  await upload({}, files);
  await tryRun(["sh", "-c", removeCommand(placement(), "r1", base)]);
  expect(await readFile(join(outside, "application.properties"), "utf8")).toBe("of the system\n");
});

test("a file under a symbolic link counts as changed even if its content matches", async () => {
  await upload({ [config.path]: "a=1\n" }, [config]);
  const inside = join(placement().root, "board/config");
  const outside = join(base, "outside");
  await rename(inside, outside);
  await symlink(outside, inside);
  expect(await differing([config])).toEqual([config.path]);
});

test("nothing is written through a link that appears after the first check", async () => {
  await upload({ [config.path]: "a=1\n" }, [config]);
  const inside = join(placement().root, "board/config");
  const outside = join(base, "outside");
  await mkdir(outside);
  // The script calls cp between that check and the first move.
  const race = `cp() { rm -r "${inside}"; ln -s ${outside} "${inside}"; command cp "$@"; }`;
  const done = await tryRun([
    "sh",
    "-c",
    `exec <${base}/in.tar; ${race}; ${unpackCommand(placement(), base)}`,
  ]);
  expect(await readdir(outside)).toEqual([]);
  expect(done).toMatchObject({ code: 1, stderr: expect.stringContaining("directory is a symbolic link") });
});
