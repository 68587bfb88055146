import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { projectText, writeProject } from "../../../test/support/config/project.js";
import { readStackFile } from "../../config/stack-file.js";
import { withSetting, writeSetting } from "./edit-stack-file.js";

const whole = projectText("consortium:fabric: {value: {version: v, channels: {a: {x: 1}}}}");
const paths = projectText("consortium:fabric.version: v\nconsortium:fabric.channels: {value: {a: {x: 1}}}");
const fabric = "{version: v, channels: {a: {x: 1}}}";

test.each<[string, Record<string, string>]>([
  ["the project has the network", { "Pulumi.yaml": whole, "Pulumi.dev.yaml": "config:\n  other:a: b\n" }],
  ["the project has its parts", { "Pulumi.yaml": paths, "Pulumi.dev.yaml": "config: {}\n" }],
  ["the file has no config", { "Pulumi.yaml": whole, "Pulumi.dev.yaml": "encryptionsalt: a\n" }],
  ["config is empty", { "Pulumi.yaml": whole, "Pulumi.dev.yaml": "config:\nencryptionsalt: a\n" }],
  ["the file has only a comment", { "Pulumi.yaml": paths, "Pulumi.dev.yaml": "# a\n" }],
  ["there is no file", { "Pulumi.yaml": whole }],
  [
    "the key has no namespace",
    { "Pulumi.yaml": projectText("", "consortium"), "Pulumi.dev.yaml": `config:\n  fabric: ${fabric}\n` },
  ],
  [
    "the network is merged in",
    {
      "Pulumi.yaml": projectText(),
      "Pulumi.dev.yaml": `a: &a {consortium:fabric: ${fabric}}\nconfig:\n  <<: *a\n`,
    },
  ],
  [
    "the files are JSON",
    {
      "Pulumi.json":
        '{"name": "a", "config": {"consortium:fabric": {"value": {"version": "v", "channels": {"a": {"x": 1}}}}}}',
      "Pulumi.dev.json": "{}",
    },
  ],
])("a command changes only its settings, and only for its stack, if %s", (_, files) => {
  const folder = writeProject(files);
  const extension = "Pulumi.json" in files ? "json" : "yaml";
  const file = join(folder, `Pulumi.dev.${extension}`);
  writeSetting({ folder, file }, "fabric", "revoked", ["k"]);
  writeSetting({ folder, file }, "fabric", ["channels", "b", "x"], 2);
  const { raw, findings, refusals } = readStackFile(file);
  expect([raw, findings, refusals]).toEqual([
    { fabric: { version: "v", revoked: ["k"], channels: { a: { x: 1 }, b: { x: 2 } } } },
    [],
    [],
  ]);
  expect(readFileSync(join(folder, `Pulumi.${extension}`), "utf8")).toBe(files[`Pulumi.${extension}`]);
});

test("the parts that an edit does not touch stay shared", () => {
  const folder = writeProject({ "Pulumi.yaml": paths });
  const file = join(folder, "Pulumi.dev.yaml");
  writeSetting({ folder, file }, "fabric", "revoked", ["k"]);
  expect(readStackFile(file).own).toEqual({ fabric: { revoked: ["k"] } });
});

test("an edit keeps a file's Windows line endings", () => {
  const text = "config:\r\n  consortium:fabric:\r\n    a: 1\r\n";
  expect(withSetting(text, "fabric", "b", ["c"])).toBe(`${text}    b:\r\n      - "c"\r\n`);
});
