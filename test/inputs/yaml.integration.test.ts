import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { projectFiles, writeFiles } from "../../src/cli/stack-file/scaffold.js";
import { parseYaml } from "../../src/config/yaml/yaml-file.js";
import { yamlText } from "../../src/config/yaml/yaml-writer.js";

/* The CLI and the real Pulumi CLI must read the same values from every stack file that the CLI accepts. */

const directory = mkdtempSync(join(tmpdir(), "consortium-yaml-"));
const file = join(directory, "Pulumi.test.yaml");
let salt = "";

function pulumi(...args: readonly string[]) {
  return spawnSync(
    join(import.meta.dirname, "../../.cache/tools/bin/pulumi"),
    [...args, "--non-interactive"],
    {
      cwd: directory,
      encoding: "utf8",
      maxBuffer: 2 ** 26,
      env: {
        PULUMI_HOME: join(directory, "home"),
        PULUMI_BACKEND_URL: `file://${directory}`,
        PULUMI_CONFIG_PASSPHRASE: "test",
        PULUMI_SKIP_UPDATE_CHECK: "true",
        HOME: directory,
      },
    },
  );
}

beforeAll(() => {
  writeFileSync(join(directory, "Pulumi.yaml"), "name: readers\nruntime: nodejs\n");
  expect(pulumi("stack", "init", "test")).toMatchObject({ status: 0 });
  salt = readFileSync(file, "utf8");
});
afterAll(() => rmSync(directory, { recursive: true }));

/** Returns the value of `consortium:x` as Pulumi reads it, or Pulumi's error. */
function byPulumi(text: string): unknown {
  writeFileSync(file, text + salt);
  const { status, stdout, stderr } = pulumi("config", "--json", "--stack", "test");
  return status === 0 ? JSON.parse(JSON.parse(stdout)["consortium:x"].value) : stderr;
}

/** Returns the value of `consortium:x` as the CLI reads it, or undefined if the CLI rejects the file. */
function byUs(text: string): unknown {
  const content = parseYaml(text, "f");
  return content.ok ? JSON.parse(JSON.stringify(Object(content.value).config["consortium:x"])) : undefined;
}

const stackFile = (items: readonly string[]) =>
  `config:\n  consortium:x:\n${items.map((item) => `  - ${item}\n`).join("")}`;

/** Every schema rejects a null, which Pulumi passes on as an empty string. */
const hasNull = (value: unknown): boolean =>
  value === null || (typeof value === "object" && Object.values(value).some(hasNull));

const written = [
  ...[
    "07051",
    "7_051",
    "0b1",
    "0o17",
    "0x1F",
    "0X1F",
    "-0x1",
    "1e3",
    "1.10",
    "1.",
    ".5",
    "+1",
    "08",
    "1:30",
    "-0",
  ],
  ...[
    "2026-12-01",
    "2026-1-2",
    "2026-12-01T09:30:00Z",
    "2026-12-01 09:30:00",
    "20261201",
    "1.2.3",
    "10.0.1.11",
  ],
  ...[
    "yes",
    "No",
    "on",
    "y",
    "True",
    "TRUE",
    "tRue",
    "~",
    "Null",
    ".inf",
    ".NaN",
    "9007199254740993",
    "1e400",
  ],
  ...[
    "!!str 1",
    "!!int '1'",
    "!!binary YQ==",
    "!x a",
    "! 1",
    "&a.b c",
    "&a_b c",
    "=",
    "<<",
    '"\\ud83d\\ude00"',
    '"\\/"',
    '"\\u00e9\\x41"',
  ],
  ...[
    "a\u0085b",
    "a\u2028b",
    "a\u007fb",
    "a\u00a0",
    "é",
    "😀",
    "a\tb",
    "a #b",
    "a#b",
    "http://h:1/p?q=1",
    "::1",
    "a:b",
  ],
];
const generated = await fc.sample(
  fc.oneof(
    fc.string({ unit: fc.constantFrom(..."00112789_.-+exob:"), minLength: 1, maxLength: 6 }),
    fc.string({ unit: fc.constantFrom(..."a1 :?-#,'\"!&*|>%@[]{}\\"), minLength: 1, maxLength: 4 }),
  ),
  { seed: 1, numRuns: 700 },
);
const items = [...new Set([...written, ...generated])].flatMap((text) => [
  `k: ${text}`,
  `${text}: v`,
  `{ k: ${text} }`,
  `[${text}]`,
]);

/** Returns the items that Pulumi reads differently. If it rejects the file, bisects to find the first cause. */
function differences(some: readonly string[]): string[] {
  const ours = Object(byUs(stackFile(some)));
  const theirs = byPulumi(stackFile(some));
  if (Array.isArray(theirs) && theirs.length === some.length) {
    const sorted = (value: unknown) =>
      JSON.stringify(value, (_, one) => (one?.constructor === Object ? Object.entries(one).sort() : one));
    return some.flatMap((item, nth) =>
      sorted(ours[nth]) === sorted(theirs[nth]) ? [] : `${item} is ${sorted(theirs[nth])}`,
    );
  }
  if (some.length === 1) return [`${some[0]} is ${theirs}`];
  const first = differences(some.slice(0, some.length / 2));
  return first.length > 0 ? first : differences(some.slice(some.length / 2));
}

test(`Pulumi reads a scalar as we do, or we reject it (${items.length} cases)`, { timeout: 300_000 }, async ({
  annotate,
}) => {
  const accepted = items.filter((item) => {
    const value = byUs(stackFile([item, "end"]));
    return Array.isArray(value) && value.length === 2 && !hasNull(value);
  });
  await annotate(`${accepted.length} accepted`);
  expect(accepted.length).toBeGreaterThan(items.length / 3);
  expect(differences(accepted)).toEqual([]);
});

test("Pulumi and we read every text that we write as that text", () => {
  const texts = [...new Set([...written, ...generated, " a ", "a\nb\n", "\ufeffa", "0O17", "1_0e3"])];
  const x = texts.map((text) => ({ value: text, [`k${text}`]: text }));
  const text = yamlText({ config: { "consortium:x": x } });
  expect(byPulumi(text)).toEqual(x);
  expect(byUs(text)).toEqual(x);
});

test.each(["2026", "0o17", "1e3", "no"])(
  "Pulumi reads the project that init writes in the directory %s",
  (name) => {
    const folder = join(mkdtempSync(join(tmpdir(), "init-")), name);
    mkdirSync(folder);
    writeFiles(projectFiles(folder));
    expect(pulumi("stack", "init", "other", "--cwd", folder)).toMatchObject({ status: 0 });
    expect(readdirSync(join(directory, ".pulumi", "stacks"))).toContain(name);
  },
);

const merges = [
  "&a { x: 1, y: 1 }",
  "&b { y: 2, z: 2 }",
  "{ <<: *a, x: 3 }",
  "{ x: 3, <<: *a }",
  "{ <<: [*a, *b] }",
  "{ <<: { q: 1 } }",
];

test.each([
  ["merge keys", stackFile(merges)],
  ["block scalars", stackFile(["|\n    a\n     b\n", ">-\n    a\n    b\n\n    c", "a\n    b"])],
  ["a byte order mark and CRLF", `\ufeff---\r\n${stackFile(["a", "{ b: 1 }"]).replaceAll("\n", "\r\n")}`],
  ["another namespace's octal number", `${stackFile(["a"])}  other:mode: 0755\n`],
])("we accept %s and read what Pulumi reads", (_, text) => {
  expect(byUs(text)).toEqual(byPulumi(text));
});

test("Pulumi reads 07051 as 3625, so we reject it and say why", () => {
  const text = stackFile(["port: 07051"]);
  expect(byPulumi(text)).toEqual([{ port: 3625 }]);
  expect(parseYaml(text, "f")).toMatchObject({
    findings: [{ path: "f:3", message: expect.stringContaining("octal") }],
  });
});
