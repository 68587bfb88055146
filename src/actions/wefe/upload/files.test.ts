import { expect, test } from "vitest";
import type { PackageEntry } from "../../../topology/wefe/plan/package/types.js";
import { collectUploadFiles } from "./upload.js";

const file = (path: string, mode = 0o644): PackageEntry => ({
  kind: "file",
  path,
  mode,
  size: 3,
  sha256: `sum of ${path}`,
});
const entries = new Map<string, PackageEntry>(
  [
    file("board/app.jar"),
    file("board/start.sh", 0o755),
    file("board/config/application.properties"),
    file("boarding/other"),
    { kind: "directory", path: "board/config", mode: 0o755 } as const,
    { kind: "link", path: "board/latest.jar", target: "app.jar" } as const,
  ].map((entry) => [entry.path, entry]),
);

test("a directory is uploaded recursively, without its siblings", () => {
  expect(
    collectUploadFiles({ sources: ["board"], texts: [] }, { entries }, {}).map(
      ({ path, mode }) => `${mode} ${path}`,
    ),
  ).toEqual([
    "0644 board/app.jar",
    "0644 board/config/application.properties",
    "0644 board/latest.jar",
    "0755 board/start.sh",
  ]);
});

test("a symbolic link is uploaded as its target", () => {
  const [connection] = collectUploadFiles({ sources: ["board/latest.jar"], texts: [] }, { entries }, {});
  expect(connection).toMatchObject({
    sha256: "sum of board/app.jar",
    content: { kind: "package", path: "board/app.jar" },
  });
});

test("a generated file replaces the package's file", () => {
  const texts = [
    { path: "board/config/application.properties", mode: "0644", from: { text: "a=2\n" } },
  ] as const;
  const files = collectUploadFiles({ sources: ["board/config"], texts }, { entries }, {});
  expect(files).toEqual([
    {
      path: "board/config/application.properties",
      mode: "0644",
      sha256: "e7a7672885cd4dbbdbd668c4ce816c7e47e700d56fa73ac5cfdc9e33c99e09c7",
      size: 4,
      content: { kind: "text", text: "a=2\n" },
    },
  ]);
});

test("a secret file is read from the action's secrets, and a missing secret is an error", () => {
  const texts = [{ path: "board/db.properties", mode: "0600", from: { secret: "db" } }] as const;
  expect(collectUploadFiles({ sources: [], texts }, { entries }, { texts: { db: "p" } })).toMatchObject([
    { mode: "0600", size: 1 },
  ]);
  expect(() => collectUploadFiles({ sources: [], texts }, { entries }, {})).toThrow(
    "board/db.properties: its content is missing from the action's secrets",
  );
});

test("a source path that contains no files is rejected", () => {
  expect(() => collectUploadFiles({ sources: ["flow"], texts: [] }, { entries }, {})).toThrow(
    "the package has no file at flow",
  );
});

test("the contents of a linked directory are uploaded under the link's path, at any depth", () => {
  const linked = new Map(
    [
      ...entries.values(),
      file("common/lib/a.jar"),
      { kind: "link", path: "board/lib", target: "../common/lib" } as const,
      { kind: "link", path: "board/config/again", target: ".." } as const,
    ].map((entry) => [entry.path, entry] as const),
  );
  const placed = (...sources: string[]) =>
    collectUploadFiles({ sources, texts: [] }, { entries: linked }, {}).flatMap(({ path, content }) =>
      content.kind === "package" && path.includes("lib") ? [`${path} is ${content.path}`] : [],
    );
  const jar = "board/lib/a.jar is common/lib/a.jar";
  expect(placed("board/lib")).toEqual([jar]);
  expect(placed("board")).toEqual([jar]);
  expect(placed("board/lib/a.jar")).toEqual([jar]);
});
