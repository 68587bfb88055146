import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { projectText, writeProject } from "../../test/support/config/project.js";
import { hasNoSettings, readStackFile } from "./stack-file.js";

let directory = "";
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "consortium-stack-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

function written(name: string, text: string): string {
  const path = join(directory, name);
  writeFileSync(path, text);
  return path;
}

test("only keys in the consortium namespace are read", () => {
  const path = written(
    "Pulumi.prod.yaml",
    "encryptionsalt: v1:abc\nconfig:\n  aws:region: eu\n  consortium:tier: trial\n  consortium:servers: { s1: { cpus: 2 } }\n",
  );
  expect(readStackFile(path)).toMatchObject({
    stack: "prod",
    directory,
    raw: { tier: "trial", servers: { s1: { cpus: 2 } } },
    findings: [],
    refusals: [],
  });
  expect(Object.keys(readStackFile(path).raw)).toEqual(["tier", "servers"]);
});

test.each([
  { count: 1500, refused: [] },
  { count: 2000, refused: [{ path: "fabric", rule: "too-large", found: expect.stringMatching(/^160 KiB/) }] },
])("the settings of $count users are refused only if Linux cannot pass them on", ({ count, refused }) => {
  const users = Array.from({ length: count }, (_, index) => ({
    name: `employee${index}`,
    attributes: { role: "teller", branch: "b" },
  }));
  const config = { "consortium:tier": "trial", "consortium:fabric": { organizations: { Org1: { users } } } };
  const { refusals, findings } = readStackFile(written("large.yaml", JSON.stringify({ config })));
  expect({ findings, refusals }).toMatchObject({ findings: [], refusals: refused });
});

test("a character that Go escapes counts with its escape sequence", () => {
  const config = { "consortium:tier": "trial", "consortium:fabric": { note: "&".repeat(19_000) } };
  const { refusals } = readStackFile(written("escaped.yaml", JSON.stringify({ config })));
  expect(refusals).toMatchObject([{ rule: "too-large", found: expect.stringMatching(/^130 KiB/) }]);
});

test("a secret is replaced by a placeholder", () => {
  const path = written(
    "secret.yaml",
    "config:\n  consortium:images: { credentials: { username: u, password: { secure: AAABcipher } } }\n",
  );
  expect(readStackFile(path).raw).toEqual({
    images: { credentials: { username: "u", password: "[secret]" } },
  });
});

test("a map stored as a JSON string is parsed", () => {
  const path = written(
    "json.yaml",
    `config:\n  consortium:accept: '["kafka-plaintext"]'\n  consortium:inventory: "[x"\n`,
  );
  expect(readStackFile(path).raw).toEqual({ accept: ["kafka-plaintext"], inventory: "[x" });
});

test("a file not named Pulumi.<stack>.yaml uses its base name as the stack name", () => {
  expect(readStackFile(written("lab13.yaml", "config: { 'consortium:tier': trial }")).stack).toBe("lab13");
});

test("paths are resolved relative to the project directory that contains the stack file", () => {
  mkdirSync(join(directory, "project/stacks"), { recursive: true });
  written("project/Pulumi.yaml", "name: consortium\n");
  const path = written("project/stacks/a.yaml", "config: { 'consortium:tier': trial }");
  expect(readStackFile(path).directory).toBe(join(directory, "project"));
});

test.each([
  ["no config", "name: consortium\n", "stack-file"],
  ["only other namespaces", "config: { 'aws:region': eu }\n", "stack-file"],
  ["an empty file", "", "stack-file"],
  ["a key without a namespace", "config: { tier: trial }\n", "namespace"],
  ["a misspelt namespace", "config: { 'consortum:tier': trial }\n", "namespace"],
  ["broken YAML", "config: { a\n", "yaml"],
  ["a duplicate key", "config:\n  consortium:tier: trial\n  consortium:tier: economy\n", "yaml"],
])("an error is reported for %s", (_, text, rule) => {
  expect(readStackFile(written("bad.yaml", text)).findings.map((finding) => finding.rule)).toEqual([rule]);
});

test("a missing file is reported", () => {
  const path = join(directory, "nowhere.yaml");
  expect(readStackFile(path).findings).toEqual([expect.objectContaining({ path, rule: "file" })]);
});

const tier = "config:\n  consortium:tier: trial\n";
const ownProgram = { "index.js": "Consortium.fromStackFile('a')" };

test.each<[string, Record<string, string>, string[]]>([
  [
    "a setting at the top level",
    { "Pulumi.dev.yaml": `${tier}consortium:data: delete\n` },
    ['["consortium:data"]'],
  ],
  ["the same without a namespace", { "Pulumi.dev.yaml": `${tier}data: delete\n` }, ["data"]],
  ["a map named consortium", { "Pulumi.dev.yaml": `${tier}consortium: {data: delete}\n` }, ["consortium"]],
  ["a misspelt config", { "Pulumi.dev.yaml": `${tier}Config: {data: delete}\n` }, ["Config"]],
  [
    "a setting under another key",
    { "Pulumi.dev.yaml": `${tier}  aws:tags:\n    consortium:data: delete\n` },
    ['config["aws:tags"]["consortium:data"]'],
  ],
  ["the project's namespace", { "Pulumi.dev.yaml": `${tier}  bank:data: delete\n` }, ['config["bank:data"]']],
  [
    "a network as a namespace",
    { "Pulumi.dev.yaml": `${tier}  fabric:version: a\n` },
    ['config["fabric:version"]'],
  ],
  ["a file with another extension", { "Pulumi.dev.yml": tier }, ["Pulumi.dev.yml"]],
  [
    "the top level of the project",
    { "Pulumi.yaml": `${projectText()}consortium:data: delete\n` },
    ['Pulumi.yaml: ["consortium:data"]'],
  ],
  [
    "a project's key without a namespace",
    { "Pulumi.yaml": projectText("data: delete") },
    ["Pulumi.yaml: config.data"],
  ],
  [
    "a shared ciphertext",
    { "Pulumi.yaml": projectText("consortium:backup.password: {value: {secure: a}}") },
    ['Pulumi.yaml: config["consortium:backup.password"]'],
  ],
  [
    "a path that would replace the stack's JSON text",
    {
      "Pulumi.yaml": projectText("consortium:ssh.user: a"),
      "Pulumi.dev.yaml": `config: {consortium:ssh: '{"port":2}'}`,
    },
    ['Pulumi.yaml: config["consortium:ssh.user"]'],
  ],
  [
    "text that Pulumi turns into a number",
    { "Pulumi.yaml": projectText('consortium:overrides.peer.env.GOGC: "200"') },
    ['Pulumi.yaml: config["consortium:overrides.peer.env.GOGC"]'],
  ],
  ["a program with its own settings", { "index.js": "Consortium.create('a', {})" }, ["tier"]],
  [
    "a program that passes them on",
    { "index.js": "Consortium.create('a', read(new Config('consortium')))" },
    [],
  ],
  ["the keys of a program", { ...ownProgram, "Pulumi.dev.yaml": `${tier}  bank:data: a\n  region: b\n` }, []],
  ["values for aliases", { "Pulumi.dev.yaml": `ssh: &a {user: a}\n${tier}  consortium:ssh: *a\n` }, []],
  [
    "an inline environment",
    { "Pulumi.dev.yaml": `${tier}environment: {values: {pulumiConfig: {consortium:data: a}}}` },
    [],
  ],
  ["YAML in a project without our settings", { "Pulumi.yaml": `${projectText()}mode: 0755\n` }, []],
])("updates, and no other command, are refused as needed for %s", (_, files, paths) => {
  const folder = writeProject({ "Pulumi.yaml": projectText(), "Pulumi.dev.yaml": tier, ...files });
  const { findings, refusals } = readStackFile(join(folder, "Pulumi.dev.yaml"));
  expect({ findings, paths: refusals.map(({ path }) => path) }).toEqual({ findings: [], paths });
});

test.each([
  ["consortium:ssh.user: a", true],
  ["consortium:fisco: {value: {}}", false],
])("a stack without a file, in a project with %s, has no settings: %s", (shared, isEmpty) => {
  const folder = writeProject({ "Pulumi.yaml": projectText(shared) });
  expect(hasNoSettings(join(folder, "Pulumi.dev.yaml"))).toBe(isEmpty);
});
