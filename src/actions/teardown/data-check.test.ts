import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withAccepted } from "../risks.js";
import { dataCheck } from "./data-check.js";

const refused = "pulumi up --stack dev";

test.each([
  { applied: "delete", written: "delete", config: "consortium:data: keep", error: refused },
  { applied: "delete", written: "delete", config: "consortium:tier: trial", error: refused },
  { applied: "delete", written: "delete", config: "consortium:data: delete", error: "none" },
  { applied: "delete", written: "delete", config: "aws:region: eu-west-1", error: "dev:data-loss" },
  { applied: "delete", written: undefined, config: "aws:region: eu-west-1", error: "none" },
  { applied: "delete", written: undefined, config: "consortium:tier: trial", error: "none" },
  { applied: "delete", written: undefined, config: "consortium:data: keep", error: refused },
  { applied: "keep", written: "keep", config: "consortium:tier: trial", error: "none" },
] as const)(
  "a destroy after $applied, if the file had $written and now has $config: $error",
  async ({ applied, written, config, error }) => {
    const file = join(mkdtempSync(join(tmpdir(), "project-")), "Pulumi.dev.yaml");
    writeFileSync(file, `config:\n  ${config}\n`);
    const spec = { stack: "dev", file, data: applied, written };
    expect(await dataCheck.run(spec, {}).then(() => "none", String)).toContain(error);
  },
);

test("without the file that the last update read, a destroy needs an override", async () => {
  const spec = { stack: "dev", file: "missing/Pulumi.dev.yaml", data: "delete", written: "delete" } as const;
  await expect(dataCheck.run(spec, {})).rejects.toThrow("CONSORTIUM_ACCEPT=dev:data-loss");
  await expect(withAccepted("dev", ["data-loss"], () => dataCheck.run(spec, {}))).resolves.toBeUndefined();
});
