import { chmod, mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { computeChecksum } from "./checksum.js";

async function folder(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "checksum-"));
  await mkdir(join(path, "sub"));
  await writeFile(join(path, "a"), "one");
  await writeFile(join(path, "sub", "b"), "two");
  return path;
}

test("the same files in another directory have the same checksum", async () => {
  expect(await computeChecksum([await folder()])).toBe(await computeChecksum([await folder()]));
});

test("tests and Markdown files do not affect the checksum", async () => {
  const more = await folder();
  await writeFile(join(more, "a.test.ts"), "");
  await writeFile(join(more, "README.md"), "");
  expect(await computeChecksum([more])).toBe(await computeChecksum([await folder()]));
});

test("the checksum changes with a file's content, name or executable bit, and with the `facts` argument", async () => {
  const first = await computeChecksum([await folder()]);
  const content = await folder();
  await writeFile(join(content, "sub", "b"), "three");
  const name = await folder();
  await writeFile(join(name, "c"), "");
  const mode = await folder();
  await chmod(join(mode, "a"), 0o755);
  const sums = [
    await computeChecksum([content]),
    await computeChecksum([name]),
    await computeChecksum([mode]),
    await computeChecksum([await folder()], ["go 1.26"]),
  ];
  expect(new Set([first, ...sums]).size).toBe(5);
});
