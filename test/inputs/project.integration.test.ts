import { spawnSync } from "node:child_process";
import { appendFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { validateFile } from "../../src/cli/commands/validate.js";
import { writeSetting } from "../../src/cli/stack-file/edit-stack-file.js";
import type { Finding } from "../../src/config/findings.js";
import { readProject, stackFileIn } from "../../src/config/pulumi/project.js";
import { readStackFile } from "../../src/config/stack-file.js";
import { referencedStack } from "../resources/stack.js";
import { projectText, writeProject } from "../support/config/project.js";

/* The real Pulumi CLI decides which settings a stack has, and which files it rejects. */

const tools = join(import.meta.dirname, "../../.cache/tools/bin");

function shell(folder: string, command: string) {
  return spawnSync("bash", ["-o", "pipefail", "-c", command], {
    cwd: folder,
    encoding: "utf8",
    env: {
      PATH: `${tools}:${process.env.PATH}`,
      PULUMI_HOME: join(folder, "home"),
      PULUMI_BACKEND_URL: `file://${folder}`,
      PULUMI_CONFIG_PASSPHRASE: "test",
      PULUMI_SKIP_UPDATE_CHECK: "true",
      HOME: folder,
    },
  });
}

/** Writes a project with the stack `dev`. `pulumi stack init` would rewrite the stack file, and refuse a malformed one. */
function project(files: Readonly<Record<string, string>>): string {
  const folder = writeProject(files);
  for (const name of ["bank", "consortium"]) {
    mkdirSync(join(folder, ".pulumi/stacks", name), { recursive: true });
    const checkpoint = { version: 3, checkpoint: { stack: `organization/${name}/dev` } };
    appendFileSync(join(folder, ".pulumi/stacks", name, "dev.json"), JSON.stringify(checkpoint));
  }
  appendFileSync(join(folder, ".pulumi/meta.yaml"), "version: 1\n");
  return folder;
}

function byPulumi(folder: string, configFile?: string): unknown {
  const flags = configFile ? `--config-file ${configFile}` : "";
  const { status, stdout, stderr } = shell(
    folder,
    `pulumi config --json --show-secrets --stack dev ${flags}`,
  );
  expect(stderr).not.toMatch(/no stack named|not found/);
  if (status !== 0) return "rejected";
  const entries = Object.entries<{ value: string; objectValue?: unknown }>(JSON.parse(stdout));
  return Object.fromEntries(
    entries
      .filter(([key]) => key.startsWith("consortium:"))
      .map(([key, { value, objectValue }]) => [key.slice("consortium:".length), objectValue ?? value]),
  );
}

function byUs(folder: string, configFile?: string): unknown {
  const found = readProject(folder);
  if (!found) throw new Error("no project");
  const path = configFile ? join(folder, configFile) : stackFileIn(found, "dev");
  const { raw, findings, refusals } = readStackFile(path, folder);
  return findings.length + refusals.length > 0 ? "rejected" : raw;
}

const tier = "config:\n  consortium:tier: trial\n";
const peer = "config:\n  consortium:overrides: {peer: {cpus: 1}}\n";
const yaml = (shared: string, stack = tier, name = "bank") => ({
  "Pulumi.yaml": projectText(shared, name),
  "Pulumi.dev.yaml": stack,
});
const trial = { tier: "trial" };

test.each<[string, Record<string, string>, unknown, string?]>([
  ["a text", yaml("consortium:data: delete"), { ...trial, data: "delete" }],
  ["a list", yaml("consortium:accept: [a]"), { ...trial, accept: ["a"] }],
  ["a map under value", yaml("consortium:ssh: {value: {user: a}}"), { ...trial, ssh: { user: "a" } }],
  ["the stack's text first", yaml("consortium:tier: economy"), trial],
  [
    "the stack's map without the project's",
    yaml("consortium:overrides: {value: {orderer: {cpus: 2}}}", peer),
    { overrides: { peer: { cpus: 1 } } },
  ],
  [
    "paths that extend the stack's map",
    yaml(
      "consortium:overrides.peer.cpus: 9\nconsortium:overrides.peer.memory: 1GiB\n'consortium:overrides[\"a.b\"]': {value: {cpus: 0.5}}",
      peer,
    ),
    { overrides: { peer: { cpus: 1, memory: "1GiB" }, "a.b": { cpus: 0.5 } } },
  ],
  [
    "paths in the order of their keys",
    yaml("consortium:ssh.user: b\nconsortium:ssh.port: 2\nconsortium:ssh: {value: {user: a}}"),
    { ...trial, ssh: { user: "a", port: 2 } },
  ],
  [
    "numbers and booleans in the text of a path",
    yaml('consortium:x.a: "12"\nconsortium:x.b: "012"\nconsortium:x.c: "true"\nconsortium:x.d: "2.5"'),
    { ...trial, x: { a: 12, b: "012", c: true, d: "2.5" } },
  ],
  [
    "the next index of a list",
    yaml("consortium:accept[1]: b", "config: {consortium:accept: [a]}"),
    { accept: ["a", "b"] },
  ],
  ["the old form of a key", yaml("", "config: {consortium:config:tier: trial}"), trial],
  [
    "keys without a namespace, and defaults, in the project consortium",
    yaml(
      "data: {type: string, default: delete}\nssh: {default: {user: a}}",
      "config: {tier: trial}",
      "consortium",
    ),
    { ...trial, data: "delete", ssh: { user: "a" } },
  ],
  [
    "a stack without a file",
    { "Pulumi.yaml": projectText("consortium:fabric: {value: {version: v}}") },
    { fabric: { version: "v" } },
  ],
  [
    "Pulumi.yml",
    { "Pulumi.yml": projectText("consortium:data: delete"), "Pulumi.dev.yml": tier },
    { ...trial, data: "delete" },
  ],
  [
    "Pulumi.json before Pulumi.yaml",
    {
      "Pulumi.json":
        '{\n\t"name": "bank", "runtime": "nodejs",\n\t"config": {"consortium:inventory": "a\\/b"}\n}',
      "Pulumi.yaml": projectText(),
      "Pulumi.dev.json": '{"config": {"consortium:tier": "trial"}}',
    },
    { ...trial, inventory: "a/b" },
  ],
  [
    "stackConfigDir",
    { "Pulumi.yaml": `${projectText()}stackConfigDir: s\n`, "s/Pulumi.dev.yaml": tier },
    trial,
  ],
  [
    "a directory in config",
    { "Pulumi.yaml": `${projectText()}config: s\n`, "s/Pulumi.dev.yaml": tier },
    trial,
  ],
  [
    "--config-file in another project",
    {
      ...yaml("consortium:data: delete", peer),
      "o/Pulumi.yaml": projectText("consortium:data: keep"),
      "o/a.yaml": tier,
    },
    { ...trial, data: "delete" },
    "o/a.yaml",
  ],
  [
    "tabs in values and before a comment at the end of a line",
    yaml(
      "",
      'config:\n  consortium:a:\tb\t# c\n  consortium:d: |\n    e\n    \tf\n  consortium:g: "h\n   \ti"\n',
    ),
    { a: "b", d: "e\n\tf\n", g: "h i" },
  ],
  ["a map without value", yaml("consortium:ssh: {user: a}"), "rejected"],
  ["default in another project", yaml("consortium:data: {default: delete}"), "rejected"],
  ["a type in another project", yaml("consortium:data: {type: string, value: delete}"), "rejected"],
  ["value and default", yaml("data: {value: a, default: b}", tier, "consortium"), "rejected"],
  ["a number as the project's name", yaml("", tier, "2026"), "rejected"],
  ["an empty key", yaml("consortium:data:"), "rejected"],
  ["a path through a text", yaml("consortium:overrides.peer.cpus.a: 1", peer), "rejected"],
  ["a malformed path", yaml("consortium:ssh.: a"), "rejected"],
  ["a second colon", yaml("", `${tier}  other:ssh:user: a\n`), "rejected"],
  ["a line with only a tab", yaml("", "config:\n\t\n  consortium:tier: trial\n"), "rejected"],
  ["a last line with only a tab", yaml("", `${tier}\t\n`), "rejected"],
  ["a tab before a comment", yaml("", `${peer}\t# a\n`), "rejected"],
  ["a tab in the project file", { ...yaml(""), "Pulumi.yaml": `${projectText()}\t\n` }, "rejected"],
])("Pulumi and we read %s alike", (_, files, expected, configFile) => {
  const folder = project(files);
  expect({ pulumi: byPulumi(folder, configFile), us: byUs(folder, configFile) }).toEqual({
    pulumi: expected,
    us: expected,
  });
});

test("a missing required key is rejected, as by a preview: pulumi config does not check it", () => {
  const folder = project(yaml("data: {type: string}", tier, "consortium"));
  expect(shell(folder, "pulumi preview --stack dev").stderr).toContain("missing configuration value 'data'");
  expect(byUs(folder)).toBe("rejected");
});

test("after a command has written a setting, Pulumi still reads the shared ones", () => {
  const folder = project(yaml("consortium:fabric: {value: {version: v, channels: {a: {}}}}"));
  writeSetting({ folder, file: join(folder, "Pulumi.dev.yaml") }, "fabric", "revoked", [{ key: "k" }]);
  expect(byPulumi(folder)).toEqual({
    ...trial,
    fabric: { version: "v", channels: { a: {} }, revoked: [{ key: "k" }] },
  });
});

test("the remedy of plain-secret encrypts each value, and changes no setting", {
  timeout: 120_000,
}, async () => {
  const settings = {
    ...referencedStack(),
    backup: { password: "canary-0123456789" },
    overrides: { "peer0.org1.example.com": { env: { API_KEY: "canary 'a'\n$b", GOGC: "200" } } },
  };
  const config = Object.fromEntries(Object.entries(settings).map(([key, one]) => [`consortium:${key}`, one]));
  const shared = "consortium:backup.repository: s3:https://s3.bank.internal/a";
  const folder = project({ "Pulumi.yaml": projectText(shared), "shared.yaml": stringify({ config }) });
  const file = join(folder, "shared.yaml");
  const errors = async () => {
    const { output } = await validateFile(file, "json", { label: "dev", folder, configFile: file });
    expect(output).not.toContain("canary");
    return (JSON.parse(output) as Finding[]).filter(({ severity }) => severity === "error");
  };
  const before = byPulumi(folder, "shared.yaml");

  const found = await errors();
  expect(found.map(({ rule }) => rule)).toEqual(["plain-secret", "plain-secret"]);
  for (const { remedy } of found)
    expect(shell(folder, remedy.replace("run: ", ""))).toMatchObject({ status: 0, stdout: "" });

  expect(await errors()).toEqual([]);
  expect(readFileSync(file, "utf8")).not.toContain("canary");
  expect(existsSync(join(folder, "Pulumi.dev.yaml"))).toBe(false);
  expect(byPulumi(folder, "shared.yaml")).toEqual(before);
  // A backup reads its settings with this command.
  const { stdout } = shell(
    folder,
    "pulumi config get consortium:backup --json --stack dev --config-file shared.yaml",
  );
  expect(JSON.parse(stdout).objectValue).toEqual({
    password: "canary-0123456789",
    repository: "s3:https://s3.bank.internal/a",
  });
});
