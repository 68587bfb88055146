import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { renderFindingsAsJson } from "../../src/config/findings.js";
import { ConfigurationError, loadStack } from "../../src/config/load.js";
import { stackSchema } from "../../src/config/schema.js";
import { metaOf, schemaAt, unwrap } from "../../src/config/schema-walk.js";
import { parseYaml } from "../../src/config/yaml/yaml-file.js";
import { checkStack } from "../../src/topology/rules/check.js";
import { bigServer } from "../support/topology/rules/stack.js";

/*
 * A password in the wrong field of a stack file is rejected, and no error message echoes it. Public values, such as
 * names and addresses, are echoed.
 */

const password = "Zq7-hunter2x9";
const project = join(import.meta.dirname, "../..");

type Path = readonly (string | number)[];

/** Returns an example stack with registry credentials, and with explicit servers instead of a lab inventory. */
function example(file: string): Record<string, unknown> {
  const { config } = parse(readFileSync(join(project, file), "utf8")) as { config: Record<string, unknown> };
  const { inventory, ...raw } = Object.fromEntries(
    Object.entries(config).map(([key, value]) => [key.replace("consortium:", ""), value]),
  );
  const images = raw.images as Record<string, unknown> | undefined;
  const credentials = { address: "registry.example.com", username: "reader", password: "x" };
  return {
    servers:
      inventory &&
      Object.fromEntries(["s1", "s2", "u1", "m1"].map((name, nth) => [name, bigServer(`10.0.0.${nth + 1}`)])),
    ...raw,
    images: { ...images, credentials },
  };
}

const examples = [
  "Pulumi.prod.yaml",
  "Pulumi.dev.yaml",
  "examples/Pulumi.fisco3.yaml",
  "examples/Pulumi.fisco4.yaml",
  "examples/Pulumi.wefe-prod.yaml",
].map(example);

/** Returns the paths of all values, including maps and lists. */
function pathsIn(value: unknown, path: Path = []): Path[] {
  if (typeof value !== "object" || value === null) return [path];
  const inner = Object.entries(value).flatMap(([key, one]) =>
    pathsIn(one, [...path, Array.isArray(value) ? Number(key) : key]),
  );
  return path.length === 0 ? inner : [path, ...inner];
}

/** Returns a copy of the stack with the value at a path replaced. */
function withValueAt(stack: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  const copy = structuredClone(stack) as Record<string | number, unknown>;
  copy[key] = withValueAt(copy[key], rest, value);
  return copy;
}

/** Checks whether a string at this path is public: a name, an address or an expression. */
function isPublic(path: Path): boolean {
  const field = schemaAt(stackSchema, path);
  const map = schemaAt(stackSchema, path.slice(0, -1));
  if (!field || !map) return false;
  const inner = unwrap(field);
  const outer = unwrap(map);
  const besideSecret = outer instanceof z.ZodObject && "password" in outer.shape;
  return (
    !besideSecret &&
    !("pattern" in metaOf(field)) &&
    (inner instanceof z.ZodString || inner instanceof z.ZodUnion || isServerShorthand(path))
  );
}

/** Checks for the shorthand `orderer0: o1`, where the string is a server name. */
function isServerShorthand(path: Path): boolean {
  const field = schemaAt(stackSchema, path);
  return field !== undefined && z.safeParse(field, "s1").success;
}

/** Ways to misplace a password. `below` is the child key whose value is then the password. */
const forms: readonly { readonly write: (old: unknown) => unknown; readonly below?: string | number }[] = [
  { write: () => password },
  { write: () => ({ reader: password }), below: "reader" },
  { write: () => [password], below: 0 },
  { write: () => `https://reader:${password}@registry.example.com` },
  { write: () => `reader:${password}@registry.example.com/peer:2.5` },
  { write: () => `https://${password}@registry.example.com` },
  { write: (old) => ({ ...Object(old), [`password:${password}`]: null }) },
  { write: (old) => ({ ...Object(old), [password]: null }) },
];

/** Returns the findings that `validate`, `plan` and `up` print for a stack. */
function renderStackFindings(raw: Readonly<Record<string, unknown>>): string {
  try {
    const { findings } = checkStack(loadStack(raw, { stack: "prod", directory: project }));
    return `${new ConfigurationError("prod", findings).message}\n${renderFindingsAsJson(findings)}`;
  } catch (error) {
    return String(error instanceof Error ? error.stack : error);
  }
}

test("no error echoes a password, in any field or form", async () => {
  // Policy errors quote the unparsed input, because a policy is an expression over public names.
  const places = examples.flatMap((stack) =>
    pathsIn(stack).flatMap((path) => (path.at(-1) === "policy" ? [] : [{ stack, path }])),
  );
  await fc.assert(
    fc.property(
      fc.constantFrom(...places),
      fc.constantFrom(...forms),
      ({ stack, path }, { write, below }) => {
        const old = path.reduce<unknown>(
          (value, key) => (value as Record<string | number, unknown>)[key],
          stack,
        );
        const value = write(old);
        const isKey = typeof value === "object" && below === undefined;
        const field = schemaAt(stackSchema, path);
        // The keys of a record are public names.
        fc.pre(!(isKey && field && unwrap(field) instanceof z.ZodRecord));
        const at = below === undefined ? path : [...path, below];
        fc.pre(typeof value === "string" && value !== password ? true : isKey || !isPublic(at));
        expect(renderStackFindings(withValueAt(stack, path, value) as Record<string, unknown>)).not.toContain(
          password,
        );
      },
    ),
    { numRuns: 100 },
  );
}, 300_000);

test.each([
  "|",
  ">",
  "!x!",
  "!",
  "%",
  "@",
  "`",
  '"',
  "'",
  "[",
  "{",
  "&x ",
  "? ",
  "- ",
  "a: b: ",
  "\\",
  '"\\',
])("no finding echoes an unquoted password that starts with %s", (beginning) => {
  const text = `config:\n  consortium:images:\n    credentials:\n      password: ${beginning}${password}\n      username: x\n`;
  const content = parseYaml(text, "Pulumi.prod.yaml");
  const raw = content.ok
    ? (content.value as { config: Record<string, unknown> }).config["consortium:images"]
    : undefined;
  const output = content.ok ? renderStackFindings({ images: raw }) : renderFindingsAsJson(content.findings);
  expect(output).toContain('"remedy"');
  expect(output).not.toContain(password);
});
