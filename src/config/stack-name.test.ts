import { join } from "node:path";
import { expect, test } from "vitest";
import { loadStack } from "./load.js";
import { readStackFile } from "./stack-file.js";
import { stackNameFindings } from "./stack-name.js";

test.each(["prod", "lab13", "a.b", "1_x-y", "x".repeat(100)])("%s is a valid stack name", (name) => {
  expect(stackNameFindings(name)).toEqual([]);
});

test.each(["..", ".", "-x", "_x", "$(id)", "a;b", "a b", "a\nb", "a/b", "ü", "x".repeat(101)])(
  "%j is rejected as a stack name, whether it comes from a file name or from the Pulumi engine",
  (name) => {
    expect(readStackFile(join("/nowhere", `Pulumi.${name}.yaml`.replace("/", ":")))).toMatchObject({
      raw: {},
      findings: [{ rule: "stack-name" }],
    });
    const { findings } = loadStack({}, { stack: name, directory: "/nowhere" });
    expect(findings.map(({ rule }) => rule)).toContain("stack-name");
  },
);
