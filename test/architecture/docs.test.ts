import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";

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
  const broken = tracked("*.ts").flatMap((file) =>
    [...read(file).matchAll(/(?:"([A-Z][^"]+)" in )?\b(docs\/(?:[a-z]+\/)?[\w.-]+\.md)/g)]
      .filter(([, heading, page]) => !exists(page ?? "", heading && anchorOf(heading)))
      .map(([mention]) => `${file}: ${mention}`),
  );
  expect(broken).toEqual([]);
});

test("user documentation links only to files that the npm package contains", () => {
  const shipped: string[] = ["README.md", ...JSON.parse(read("package.json")).files];
  const missing = [...tracked("docs/guides/*.md"), ...tracked("docs/networks/*.md")].flatMap((page) =>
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
