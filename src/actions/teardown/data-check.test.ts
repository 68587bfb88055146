import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { dataCheck } from "./data-check.js";

test.each([
  { applied: "delete", config: "consortium:data: keep", error: "pulumi up --stack dev" },
  { applied: "delete", config: "consortium:tier: trial", error: "pulumi up --stack dev" },
  { applied: "delete", config: "consortium:data: delete", error: "none" },
  { applied: "delete", config: "aws:region: eu-west-1", error: "none" },
  { applied: "keep", config: "consortium:data: keep", error: "none" },
] as const)(
  "a destroy after $applied, with $config in the file: $error",
  async ({ applied, config, error }) => {
    const file = join(mkdtempSync(join(tmpdir(), "project-")), "Pulumi.dev.yaml");
    writeFileSync(file, `config:\n  ${config}\n`);
    expect(
      await dataCheck.run({ stack: "dev", file, data: applied }, {}).then(() => "none", String),
    ).toContain(error);
  },
);
