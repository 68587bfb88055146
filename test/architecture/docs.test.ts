import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { createProgram } from "../../src/cli/program.js";

const root = join(import.meta.dirname, "../..");
const read = (file: string) => readFileSync(join(root, file), "utf8");
const tracked = (pattern: string) =>
  execFileSync("git", ["ls-files", pattern], { cwd: root, encoding: "utf8" }).trim().split("\n");

/** Returns the anchor that GitHub generates for a heading. */
const anchorOf = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^\w -]/g, "")
    .replaceAll(" ", "-");

function exists(file: string, anchor: string | undefined): boolean {
  if (!existsSync(join(root, file))) return false;
  return (
    !anchor ||
    [...read(file).matchAll(/^#+ (.*)|<a id="(.*?)"/gm)].some(
      ([, heading, id]) => (id ?? anchorOf(heading ?? "")) === anchor,
    )
  );
}

test("every link in a page leads to an existing file and heading", () => {
  const broken = tracked("*.md").flatMap((page) =>
    [...read(page).matchAll(/\]\(([^):#\s]*)(?:#([^)]+))?\)/g)]
      .filter(([, path, anchor]) => !exists(path ? join(dirname(page), path) : page, anchor))
      .map(([link]) => `${page}: ${link}`),
  );
  expect(broken).toEqual([]);
});

test("every page and heading that the source code mentions exists", () => {
  const broken = ["*.ts", "*.yaml", "*.yml"]
    .flatMap(tracked)
    .flatMap((file) =>
      [...read(file).matchAll(/(?:"([A-Z][^"]+)" in )?\b(docs\/(?:[a-z]+\/)?[\w.-]+\.md)(?:#([\w-]+))?/g)]
        .filter(([, heading, page, anchor]) => !exists(page ?? "", heading ? anchorOf(heading) : anchor))
        .map(([mention]) => `${file}: ${mention}`),
    );
  expect(broken).toEqual([]);
});

test("user documentation links only to files that the npm package contains", () => {
  const shipped: string[] = ["README.md", ...JSON.parse(read("package.json")).files];
  const missing = ["guides", "recovery", "networks"]
    .flatMap((folder) => tracked(`docs/${folder}/*.md`))
    .flatMap((page) =>
      [...read(page).matchAll(/\]\(([^):#\s]+)[#)]/g)]
        .map(([, path]) => join(dirname(page), path ?? ""))
        .filter((file) => !shipped.some((entry) => file === entry || file.startsWith(`${entry}/`)))
        .map((file) => `${page}: ${file}`),
    );
  expect(missing).toEqual([]);
});

test("the index lists every page", () => {
  const index = read("docs/README.md");
  expect(tracked("docs/*/*.md").filter((page) => !index.includes(`(${page.slice("docs/".length)})`))).toEqual(
    [],
  );
});

const pages = ["README.md", "SECURITY.md", "CHANGELOG.md", ...tracked("docs/*.md")];

const program = createProgram(() => {});

/** Returns the commands and options that follow `npx consortium` in Markdown code, and that the CLI lacks. */
function unknownWords(markdown: string): string[] {
  return [...markdown.matchAll(/(?:^ *|\$ |`)(?:\w+=\S+ )*npx consortium ((?:\\\n|[^`\n|#&;])+)/gm)].flatMap(
    ([, line = ""]) => {
      const words = line
        .replace(/ -- .*/s, "")
        .trim()
        .split(/[\s=\\]+/);
      let command = program;
      for (const word of words) {
        if (command.commands.length === 0 || !/^[a-z]/.test(word)) break;
        const subcommand = command.commands.find((one) => one.name() === word);
        if (!subcommand) return [word];
        command = subcommand;
      }
      const flags = ["--help", ...command.options.flatMap((one) => [one.long, one.short])];
      return words.filter((word) => /^--?[a-z]/.test(word) && !flags.includes(word));
    },
  );
}

test.each([
  ["Run `npx consortium deploy`.", ["deploy"]],
  ["$ npx consortium backup make --yes", ["make"]],
  ["A=1 npx consortium status --json \\\n  --wide", ["--wide"]],
  ["npx consortium shell Org1 --user Admin -- ls -l", []],
])("the unknown words in %j are %j", (markdown, words) => {
  expect(unknownWords(markdown)).toEqual(words);
});

test("every command and option in a page exists", () => {
  expect(pages.flatMap((page) => unknownWords(read(page)).map((word) => `${page}: ${word}`))).toEqual([]);
});

test("settings in a snippet are indented, so that they can be pasted under config", () => {
  const unindented = pages.filter((page) =>
    [...read(page).matchAll(/^( *)```yaml\n(.*?)^\1```/gms)].some(([, margin, body = ""]) =>
      body.split("\n").some((line) => line.startsWith(`${margin}consortium:`)),
    ),
  );
  expect(unindented.filter((page) => page !== "CHANGELOG.md")).toEqual([]);
});
