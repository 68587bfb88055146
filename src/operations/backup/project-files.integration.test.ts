import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { referenceStack, settingsOf } from "../../../test/support/topology/stack.js";
import { run } from "../../runtime/process.js";
import { copyProjectFiles } from "./project-files.js";

test("the saved project installs without the original directory, a registry or npm's cache", {
  timeout: 120_000,
}, async () => {
  const root = await mkdtemp(join(tmpdir(), "project-files-"));
  onTestFinished(() => rm(root, { recursive: true }));
  const lost = join(root, "lost");
  const saved = join(root, "saved");
  const source = join(lost, "downloads");
  const folder = join(lost, "project");
  for (const [directory, name] of [
    [source, "consortium"],
    [folder, "network"],
  ] as const) {
    await mkdir(directory, { recursive: true });
    await writeFile(join(directory, "package.json"), JSON.stringify({ name, version: "1.0.0" }));
  }
  const npm = (cwd: string, ...args: string[]) =>
    run(["npm", ...args, "--offline", "--no-audit", "--prefix", cwd, "--cache", join(cwd, ".cache")], {
      cwd,
    });
  await npm(source, "pack");
  await npm(folder, "install", "../downloads/consortium-1.0.0.tgz");
  await writeFile(
    join(folder, ".npmrc"),
    "registry=https://npm.example.com/\n//npm.example.com/:_authToken=secret\nproxy=http://ann:secret@proxy.example.com\n",
  );

  const stackRef = { stack: "prod", label: "prod", folder, file: join(folder, "Pulumi.prod.yaml") };
  const project = join(
    saved,
    (
      await copyProjectFiles(
        stackRef,
        { ...settingsOf(referenceStack()), servers: {} },
        { target: saved, stackFile: stackRef.file },
      )
    ).project,
  );
  await rm(lost, { recursive: true });
  expect(await npm(project, "ci")).toContain("added 1 package");
  expect(await readFile(join(project, ".npmrc"), "utf8")).toBe(
    "registry=https://npm.example.com/\nyes=false\n",
  );
});

test.each([
  { lock: "pnpm-lock.yaml", consortium: "file:consortium.tgz" },
  { lock: "yarn.lock", consortium: "./consortium.tgz" },
])("$lock is saved with the archive $consortium", async ({ lock, consortium }) => {
  const folder = await mkdtemp(join(tmpdir(), "project-files-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, "package.json"), JSON.stringify({ dependencies: { consortium } }));
  for (const name of [lock, "consortium.tgz"]) await writeFile(join(folder, name), "");
  const stackRef = { stack: "prod", label: "prod", folder, file: join(folder, "Pulumi.prod.yaml") };
  await copyProjectFiles(
    stackRef,
    { ...settingsOf(referenceStack()), servers: {} },
    { target: join(folder, "saved"), stackFile: stackRef.file },
  );
  expect(await readdir(join(folder, "saved"))).toEqual([".npmrc", "consortium.tgz", "package.json", lock]);
});
