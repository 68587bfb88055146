import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { noticeOf } from "./third-party.js";

function noticeWith(files: object): string {
  const folder = mkdtempSync(join(tmpdir(), "notice-"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return noticeOf({ folder, id: "pad@1.0.0", license: "MIT" });
}

test.each([{}, { NOTICE: "by Ann" }, { LICENSE: "\n" }])(
  "a package with the files %j fails the build",
  (files) => {
    expect(() => noticeWith(files)).toThrow("pad@1.0.0 is bundled, but has no licence text");
  },
);

test("a notice has the source, the licence text and the NOTICE file", () => {
  expect(noticeWith({ NOTICE: "by Ann", "LICENSE.md": "terms", "index.js": "code" })).toBe(
    "===== pad@1.0.0 (MIT)\nSource: npm pack pad@1.0.0\n\nterms\n\nby Ann",
  );
});
