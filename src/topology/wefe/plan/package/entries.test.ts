import { describe, expect, test } from "vitest";
import { packageOf } from "../../../../../test/support/topology/wefe/package.js";
import { entriesBelow, entryAt, type FoundEntry, hasContent, validateEntries } from "./entries.js";

const found = (path: string, rest: Partial<FoundEntry> = {}): FoundEntry => ({
  path,
  kind: "file",
  mode: 0o644,
  size: 0,
  sha256: "",
  target: "",
  ...rest,
});

describe("an entry that is unsafe to extract is rejected, and the finding names it", () => {
  test.each([
    { entry: found("/etc/passwd"), message: "is an absolute path" },
    { entry: found("a/../../b"), message: "leaves the package by `..`" },
    { entry: found(".."), message: "leaves the package by `..`" },
    { entry: found("a/../b"), message: "leaves the package by `..`" },
    { entry: found("dev/sda", { kind: "device" }), message: "is a device" },
    { entry: found("pipe", { kind: "fifo" }), message: "is a fifo" },
    { entry: found("sparse", { kind: "other" }), message: "is a special file" },
    { entry: found("su", { mode: 0o4755 }), message: "runs as another user (set-user-id or set-group-id)" },
    { entry: found("a\nb"), message: "has a name with control characters, or one that is not UTF-8" },
    { entry: found("a/l", { kind: "link", target: "/etc" }), message: "is a link that leaves the package" },
    {
      entry: found("a/l", { kind: "link", target: "../../etc" }),
      message: "is a link that leaves the package",
    },
    {
      entry: found("a/l", { kind: "link", target: "b/../../.." }),
      message: "is a link that leaves the package",
    },
  ])(
    "$entry.path with link target $entry.target is rejected with the message $message",
    ({ entry, message }) => {
      const { findings, entries } = validateEntries([entry]);
      expect(findings).toMatchObject([{ rule: "package-file", severity: "error", message }]);
      expect(findings[0]?.path).toMatch(/^wefe\.package: /);
      expect(entries.size).toBe(0);
    },
  );

  test("a duplicate path is rejected", () => {
    expect(validateEntries([found("a"), found("./a")]).findings).toMatchObject([
      { path: "wefe.package: ./a", message: "occurs twice in the package" },
    ]);
  });

  test("a file below a symbolic link is rejected, because extraction would follow the link", () => {
    const connection = found("a", { kind: "link", target: "b" });
    expect(
      validateEntries([found("b", { kind: "directory" }), connection, found("a/x")]).findings,
    ).toMatchObject([
      { path: "wefe.package: a/x", message: "has a parent that is not a directory", found: "a is a link" },
    ]);
  });
});

describe("a single leading directory is stripped", () => {
  test.each([
    { paths: ["wefe/docker-compose.yml", "wefe/mysql/docker-compose.yml"], root: "wefe" },
    { paths: ["./wefe/mysql/docker-compose.yml", "._wefe"], root: "wefe" },
    { paths: ["./docker-compose.yml", "./mysql/docker-compose.yml"], root: "" },
    { paths: ["mysql/docker-compose.yml"], root: "" },
    { paths: ["a/b/docker-compose.yml", "c"], root: "" },
  ])("the leading directory of $paths is $root", ({ paths, root }) => {
    const evaluated = validateEntries(paths.map((path) => found(path)));
    expect(evaluated.root).toBe(root);
    expect([...evaluated.entries.keys()].every((path) => !path.startsWith("wefe"))).toBe(true);
  });
});

describe("links inside the package are followed", () => {
  const files = packageOf({
    "common/lib/a.jar": "a",
    "board/lib": { link: "../common/lib" },
    "board/a.jar": { link: "lib/a.jar" },
    "loop/a": { link: "b" },
    "loop/b": { link: "a" },
    "empty/.gitkeep": "",
    hollow: null,
  });

  test.each([
    { path: "board/a.jar", at: "common/lib/a.jar" },
    { path: "board/lib/a.jar", at: "common/lib/a.jar" },
    { path: "./board/../board/a.jar", at: "common/lib/a.jar" },
    { path: "loop/a", at: undefined },
    { path: "none", at: undefined },
  ])("$path resolves to $at", ({ path, at }) => {
    expect(entryAt(files, path)?.path).toBe(at);
  });

  test.each([
    { path: "board/lib", content: true },
    { path: "common", content: true },
    { path: "empty", content: false },
    { path: "hollow", content: false },
    { path: "none", content: false },
    { path: "commo", content: false },
    { path: "loop", content: false },
  ])("hasContent returns $content for $path", ({ path, content }) => {
    expect(hasContent(files, path)).toBe(content);
  });

  test.each([
    { path: "board", below: ["board/a.jar", "board/lib/a.jar"] },
    { path: "board/lib", below: ["board/lib/a.jar"] },
    { path: "board/lib/a.jar", below: ["board/lib/a.jar"] },
    { path: "commo", below: [] },
    { path: "loop", below: [] },
  ])("the files below $path are $below", ({ path, below }) => {
    const observed = entriesBelow(files, path).filter(({ kind }) => kind === "file");
    expect(observed.map((entry) => entry.path)).toEqual(below);
  });
});
