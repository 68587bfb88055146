import { mkdtempSync, readdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { copyInstalledCli, isUsable } from "./pulumi-cli.js";

test.each([
  { version: "v3.245.0", usable: true },
  { version: "v3.245.1\n", usable: true },
  { version: "3.260.0", usable: true },
  { version: "v3.244.9", usable: false },
  { version: "v4.0.0", usable: false },
  { version: "not found", usable: false },
])("the version check of CLI $version returns usable=$usable", ({ version, usable }) => {
  expect(isUsable(version, "3.245.0")).toBe(usable);
});

const complete = ["pulumi", "pulumi-language-nodejs"];

test.each([
  { version: "v3.999.0", programs: complete, copied: complete },
  { version: "v3.1.0", programs: complete, copied: [] },
  { version: "v3.999.0", programs: ["pulumi"], copied: [] },
])(
  "of $programs $version on the PATH, the tool directory gets $copied",
  async ({ version, programs, copied }) => {
    const source = mkdtempSync(join(tmpdir(), "path-"));
    const target = mkdtempSync(join(tmpdir(), "tools-"));
    for (const name of programs)
      writeFileSync(join(source, name), `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });
    vi.stubEnv("PATH", `${source}:${process.env.PATH}`);
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(await copyInstalledCli(target)).toBe(copied.length > 0);
    expect(readdirSync(target)).toEqual(copied);
  },
);
