import { chmod, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { readRelease } from "./fabric-release.js";

let folder = "";
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "fabric-release-"));
  await program("bin/orderer", "orderer:\n Version: v3.1.5\n Go version: go1.26.4");
  await program("bin/peer", "peer:\n Version: v3.1.5\n Go version: go1.26.4");
  for (const name of ["detect", "build", "release"]) await program(`builders/ccaas/bin/${name}`, "");
  for (const name of ["orderer", "configtx", "core"]) await write(`config/${name}.yaml`, "{}");
});
afterEach(() => rm(folder, { recursive: true }));

async function write(path: string, text: string): Promise<string> {
  const at = join(folder, path);
  await mkdir(dirname(at), { recursive: true });
  await writeFile(at, text);
  return at;
}

/** Writes a script that prints this text for any arguments. */
const program = async (path: string, message: string) =>
  chmod(await write(path, `#!/bin/sh\ncat <<'END'\n${message}\nEND\n`), 0o755);

test("the release version is read from the binaries", async () => {
  expect(await readRelease(folder)).toMatchObject({ version: "3.1.5", programs: join(folder, "bin") });
});

test.each([
  {
    title: "missing binaries",
    harm: () => rm(join(folder, "bin"), { recursive: true }),
    message: "has no bin/orderer, bin/peer. Specify the directory of an unpacked Fabric release archive",
  },
  {
    title: "mixed releases",
    harm: () => program("bin/peer", "peer:\n Version: v2.5.12"),
    message: "orderer is 3.1.5, but peer is 2.5.12. Use both from the same release",
  },
  {
    title: "a binary for another platform",
    harm: () => program("bin/orderer", "not for this machine"),
    message: 'bin/orderer version" did not print a version (not for this machine)',
  },
  {
    title: "a release without chaincode as a service",
    harm: async () => {
      await program("bin/orderer", " Version: 2.2.15");
      await program("bin/peer", " Version: 2.2.15");
    },
    message: "Fabric 2.2.15 does not support chaincode as a service. Use 2.4.1 or later",
  },
])("the error for $title explains the problem", async ({ harm, message }) => {
  await harm();
  await expect(readRelease(folder)).rejects.toThrow(message);
});
