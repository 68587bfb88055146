import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { inputLimits } from "../../files/limits.js";
import { readStackFile } from "../stack-file.js";
import { parseYaml, readYaml } from "./yaml-file.js";

let directory = "";
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "consortium-yaml-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

const lines = (count: number, line: (nth: number) => string) =>
  Array.from({ length: count }, (_, nth) => `${line(nth)}\n`).join("");

/** Returns the rule and line of each finding for a text. */
function findingLocations(text: string): string[] {
  const content = parseYaml(text, "f");
  return content.ok ? [] : content.findings.map(({ rule, path }) => `${rule} ${path}`);
}

test("an anchor can be referenced by any number of servers", () => {
  const text = `login: &login { user: deploy, port: 2222 }\nservers:\n${lines(2000, (nth) => `  s${nth}: { ssh: *login }`)}`;
  expect(parseYaml(text, "f")).toEqual({ ok: true, value: parse(text, { maxAliasCount: -1 }) });
});

const nineLevels = "abcdefghi"
  .split("")
  .map((name, nth, all) => `${name}: &${name} [${`${nth === 0 ? "x" : `*${all[nth - 1]}`},`.repeat(9)}]\n`)
  .join("");

test.each([
  ["exponentially expanding aliases", nineLevels, "too-large f:1"],
  ["too many values", lines(60_000, (nth) => `k${nth}:`), "too-large f:1"],
  ["nesting deeper than any setting", `${"[".repeat(40)}${"]".repeat(40)}`, "too-large f:1"],
  ["nesting deeper than the parser's stack", "[".repeat(20_000) + "]".repeat(20_000), "too-large f:1"],
  ["an alias inside its own value", "ok: 1\nme: &me { again: *me }\n", "yaml f:2"],
  ["an alias without an anchor", "ok: 1\npassword: *hunter2\n", "yaml f:2"],
  ["a duplicate key", "a: 1\nb: 1\na: 2\n", "yaml f:3"],
  ["a duplicate key written as a number", '1: a\n"1": b\n', "yaml f:2"],
  ["a key that the schema parser would skip", "servers:\n  __proto__: { cpus: 4 }\n", "yaml f:2"],
  ["a number with a leading zero", "port: 07051\n", "yaml f:1"],
  ["an unquoted date", "ok: 1\nversion: 2026-12-01\n", "yaml f:2"],
  ["a YAML directive", "%YAML 1.1\n---\ntls: yes\n", "yaml f:1"],
  ["an unknown YAML version", "%YAML 1.3\n---\na: 1\n", "yaml f:1"],
  ["a merge key without a map", "a: { <<: 1 }\n", "yaml f:1"],
  ["a map as a key", "{ a: 1 }: 2\n", "yaml f:1"],
])("a file with %s produces one finding", (_, text, finding) => {
  expect(findingLocations(text)).toEqual([finding]);
});

test.each([
  "password: *hunter2\n",
  "password: &hunter2 *hunter2\n",
  'password: "hunter2\\q"\n',
  "password: !hunter2 [!hunter2\n",
  "password: @hunter2\n",
  "password: hunter2: hunter2\n",
  "%hunter2 x\n---\npassword: {hunter2\n",
  "password: 'hunter2'hunter2\n",
  "password: |hunter2\n",
])("findings never quote invalid YAML: %j", (text) => {
  const content = parseYaml(text, "f");
  expect(content.ok).toBe(false);
  expect(JSON.stringify(content)).not.toContain("hunter2");
});

test.each([
  ["too large", " ".repeat(inputLimits.file.most + 1), "too-large"],
  ["not UTF-8", Buffer.from([0x61, 0x3a, 0x20, 0xff]), "file"],
])("a file that is %s is rejected without parsing", (_, content, rule) => {
  const path = join(directory, "file.yaml");
  writeFileSync(path, content);
  expect(readYaml(path, "f")).toMatchObject({ ok: false, findings: [{ path: "f", rule }] });
});

test("a device file with endless content is read only up to the size limit", () => {
  expect(readYaml("/dev/zero", "f")).toMatchObject({ ok: false, findings: [{ rule: "too-large" }] });
});

test("a number that would be rounded is rejected, unless it is in quotes", () => {
  expect(parseYaml("a: 9007199254740993", "f")).toMatchObject({ findings: [{ remedy: "put it in quotes" }] });
  expect(parseYaml('a: "9007199254740993"', "f")).toEqual({ ok: true, value: { a: "9007199254740993" } });
});

test("a directory is rejected", () => {
  expect(readYaml(directory, "f")).toMatchObject({
    ok: false,
    findings: [{ path: "f", rule: "file", message: expect.stringContaining("directory") }],
  });
});

test("the size limits also apply to a map that is stored as a JSON string", () => {
  const path = join(directory, "Pulumi.json.yaml");
  const deep = `${'{"a":'.repeat(20_000)}1${"}".repeat(20_000)}`;
  writeFileSync(path, `config:\n  consortium:servers: '${deep}'\n`);
  expect(readStackFile(path).findings.map(({ path: at, rule }) => `${at} ${rule}`)).toEqual([
    "consortium:servers:1 too-large",
  ]);
});
