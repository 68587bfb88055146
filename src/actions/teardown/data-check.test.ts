import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type DataCheckSpec, dataCheck, destroyCheck } from "./data-check.js";

const refused = "apply the setting first: pulumi up --stack dev";

function stackFile(config: string): string {
  const file = join(mkdtempSync(join(tmpdir(), "project-")), "Pulumi.dev.yaml");
  writeFileSync(file, `config:\n  ${config}\n`);
  return file;
}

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
    const spec = { stack: "dev", file: stackFile(config), data: applied, written, tier: "trial" };
    expect(await dataCheck.run(spec, {}, undefined, () => []).then(() => "none", String)).toContain(error);
  },
);

test("without the file that the last update read, a destroy needs an override", async () => {
  const spec = { stack: "dev", file: "missing/Pulumi.dev.yaml", data: "delete", written: "delete" } as const;
  await expect(dataCheck.run(spec, {}, undefined, () => [])).rejects.toThrow(
    "CONSORTIUM_ACCEPT=dev:data-loss",
  );
  await expect(dataCheck.run(spec, {}, undefined, () => ["data-loss"])).resolves.toBeUndefined();
});

const outcome = (spec: DataCheckSpec, stack: string, ids: string[]) =>
  destroyCheck.run(spec, {}, undefined, (name) => (name === stack ? ids : [])).then(() => "passes", String);

test.each([
  { applied: { tier: "trial", writtenTier: "trial" }, now: "trial", isFree: true },
  { applied: { tier: "trial", writtenTier: "trial" }, now: "production", isFree: false },
  { applied: { tier: "trial", writtenTier: "trial" }, now: undefined, isFree: false },
  { applied: { tier: "trial" }, now: undefined, isFree: true },
  { applied: { tier: "economy", writtenTier: "economy" }, now: "economy", isFree: false },
  { applied: { tier: "production", writtenTier: "production" }, now: "trial", isFree: false },
  { applied: { tier: "production" }, now: undefined, isFree: false },
  // Release 0.3.0 stored neither.
  { applied: {}, now: "trial", isFree: true },
  { applied: {}, now: "production", isFree: false },
  { applied: {}, now: undefined, isFree: false },
])(
  "after $applied, with the tier $now in the file, a destroy needs no acceptance: $isFree",
  async ({ applied, now, isFree }) => {
    const file = stackFile(`consortium:data: delete${now ? `\n  consortium:tier: ${now}` : ""}`);
    const spec = { stack: "dev", file, data: "delete", written: "delete", ...applied } as const;
    expect(await outcome(spec, "dev", ["outage"])).toContain(
      isFree ? "passes" : "CONSORTIUM_ACCEPT=dev:data-loss",
    );
    expect(await outcome(spec, "dev", ["data-loss"])).toBe("passes");
  },
);

test("data-loss does not override a change to data: keep", async () => {
  const spec = {
    stack: "dev",
    file: stackFile("consortium:data: keep"),
    data: "delete",
    written: "delete",
  } as const;
  expect(await outcome(spec, "dev", ["data-loss"])).toContain(refused);
});

test("with data: keep, only an accepted outage of this network lets a destroy begin", async () => {
  const spec = { stack: "prod", label: "ledger", file: "missing", data: "keep", tier: "trial" } as const;
  const remedy = "CONSORTIUM_ACCEPT=ledger:outage pulumi destroy --exclude-protected --stack prod";
  expect(await outcome(spec, "ledger", ["data-loss"])).toContain(remedy);
  expect(await outcome(spec, "prod", ["outage"])).toContain(remedy);
  expect(await outcome(spec, "ledger", ["outage"])).toBe("passes");
});
