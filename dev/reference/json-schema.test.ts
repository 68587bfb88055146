import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { stackFileJsonSchema } from "./json-schema.js";

const project = join(import.meta.dirname, "../..");
const config = stackFileJsonSchema() as {
  properties: { config: { properties: Record<string, z.core.JSONSchema.JSONSchema> } };
};
const fields = config.properties.config.properties;

/** Returns the keys of a stack file whose values violate the JSON Schema. */
function invalidKeys(file: string): string[] {
  const { config } = parse(readFileSync(join(project, file), "utf8")) as { config: Record<string, unknown> };
  return Object.entries(config)
    .filter(([key, value]) => !fields[key] || !z.fromJSONSchema(fields[key]).safeParse(value).success)
    .map(([key]) => key);
}

test.each([
  { file: "Pulumi.prod.yaml", keys: [] },
  { file: "Pulumi.dev.yaml", keys: [] },
  { file: "examples/Pulumi.kafka.yaml", keys: [] },
  { file: "test/snapshots/stacks/lab13.yaml", keys: [] },
  {
    file: "test/snapshots/stacks/bad.yaml",
    keys: ["consortium:dta", "consortium:servers", "consortium:images", "consortium:fabric"],
  },
])("the JSON Schema rejects $keys in $file", ({ file, keys }) => {
  expect(invalidKeys(file)).toEqual(keys);
});

test("the JSON Schema shows sizes and defaults as users write them, not as parsed values", () => {
  const text = JSON.stringify(fields["consortium:fabric"]);
  expect(text).toContain('"default":"10MiB"');
  expect(JSON.stringify(fields["consortium:servers"])).toContain(
    '"pattern":"^(\\\\d+)\\\\s*(B|KiB|MiB|GiB|TiB)$"',
  );
});

test("a password may be a Pulumi-encrypted value", () => {
  const password = (value: unknown) =>
    z
      .fromJSONSchema(fields["consortium:images"] ?? {})
      .safeParse({ credentials: { address: "registry.example.com", username: "u", password: value } })
      .success;
  expect([password("p"), password({ secure: "AAAB" }), password({ plain: "x" })]).toEqual([
    true,
    true,
    false,
  ]);
});

test("metadata used only by findings is omitted from the JSON Schema", () => {
  expect(JSON.stringify(fields)).not.toMatch(/"remedy"|"secret"/);
});
