import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { renderFindingsAsJson } from "../../src/config/findings.js";
import { ConfigurationError, loadStack, readStackFile } from "../../src/config/load.js";
import { stackSchema } from "../../src/config/schema.js";
import { renderServices } from "../../src/topology/plan/render.js";
import { checkStack } from "../../src/topology/rules/check.js";
import { bigServer } from "../support/topology/rules/stack.js";
import { withSecrets } from "./secret-fields.js";

/*
 * Fills every secret field of the schema, for each network type, and searches the user-visible output for the values.
 */

const project = join(import.meta.dirname, "../..");

/** Returns an example stack, with large servers instead of a lab inventory. */
function example(file: string, hosts: readonly string[]): Record<string, unknown> {
  const { inventory: _, ...raw } = readStackFile(join(project, file)).raw;
  const servers = Object.fromEntries(hosts.map((name, nth) => [name, bigServer(`10.0.0.${nth + 1}`)]));
  return { servers, images: {}, ...raw };
}

describe.each([
  { file: "Pulumi.prod.yaml", hosts: [] },
  { file: "examples/Pulumi.fisco4.yaml", hosts: ["f1", "f2", "f3", "f4"] },
  { file: "examples/Pulumi.fisco3-prod.yaml", hosts: [] },
  { file: "examples/Pulumi.wefe-prod.yaml", hosts: [] },
])("no planted secret of $file appears", ({ file, hosts }) => {
  const { raw, values } = withSecrets(stackSchema, example(file, hosts));
  const found = (text: string) => Object.keys(values).filter((path) => text.includes(values[path] ?? ""));
  const check = (stack: Readonly<Record<string, unknown>>) =>
    checkStack(loadStack(stack, { stack: "test", directory: project }));

  test("in findings or errors, regardless of which other setting is invalid", () => {
    expect(Object.keys(values)).toContain("images.credentials.password");
    const wrong = [
      raw,
      { ...raw, servers: {} },
      { ...raw, tier: Object.values(values)[0] },
      { ...raw, images: values },
    ];
    for (const { findings } of wrong.map(check)) {
      const text = `${new ConfigurationError("test", findings).message}${renderFindingsAsJson(findings)}`;
      expect(found(text)).toEqual([]);
    }
  });

  test("in the plan", () => {
    const { valid, findings } = check(raw);
    if (!valid) throw new Error(new ConfigurationError(file, findings).message);
    const { plan, settings } = valid;
    expect(found(JSON.stringify([plan, renderServices(plan, settings.images, plan.services)]))).toEqual([]);
  });
});
