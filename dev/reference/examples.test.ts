import { expect, test } from "vitest";
import { parseDocument } from "yaml";
import { secretPlaceholder } from "../../src/config/errors/redact.js";
import { stackSchema } from "../../src/config/schema.js";
import { plainSecrets } from "../../src/config/secrets.js";
import { configurationReference } from "./configuration.js";

const sections = configurationReference(stackSchema)
  .split(/^## /m)
  .filter((text) => text.includes("| Key | Type |"))
  .map((text) => ({
    heading: text.slice(0, text.indexOf("\n")),
    example: /```yaml\n(.*?)```/s.exec(text)?.[1],
  }));

/** Returns the settings after a user has pasted an example under `config:`, and has run the commands in its comments. */
function pasted(example: string): Record<string, unknown> {
  const file = parseDocument(`config:\n${example}`);
  expect(file.errors).toEqual([]);
  for (const [, path = ""] of example.matchAll(/--secret --path (\S+)/g))
    file.setIn(["config", ...path.split(".")], secretPlaceholder);
  return Object.fromEntries(
    Object.entries(file.toJS().config).map(([key, value]) => [/^consortium:(.*)/.exec(key)?.[1], value]),
  );
}

test("every section of the configuration reference has an example", () => {
  expect(sections.length).toBeGreaterThan(70);
  expect(sections.filter(({ example }) => !example).map(({ heading }) => heading)).toEqual([]);
});

test.each(sections)("the schema accepts the example of $heading", ({ example = "" }) => {
  expect(stackSchema.safeParse(pasted(example)).error?.issues).toBeUndefined();
  expect(plainSecrets(pasted(example), [])).toEqual([]);
});

test.each(sections.slice(1))("the example of $heading sets that section", ({ heading, example = "" }) => {
  const [path = "", variant = ""] = heading.split(", ");
  let values: unknown[] = [pasted(example)];
  for (const key of path.replace("[]", ".NAME").split("."))
    values = values.flatMap((value) =>
      key === "NAME" ? Object.values(Object(value)) : (Object(value)[key] ?? []),
    );
  expect(values).not.toEqual([]);
  expect(example).toContain(variant);
});
