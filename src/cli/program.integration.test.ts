import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { selecting, writeInvalidStackFile } from "../../test/support/cli/cli.js";

const project = join(import.meta.dirname, "../..");
let directory = "";
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "consortium launcher "));
  symlinkSync(join(project, "consortium"), join(directory, "consortium"));
});
afterAll(() => rmSync(directory, { recursive: true }));

function run(...args: string[]) {
  const { status, stdout, stderr } = spawnSync("./consortium", args, { cwd: directory, encoding: "utf8" });
  return { status, stdout, stderr };
}

test("the launcher works through a symlink and resolves paths against the working directory", () => {
  const output = execFileSync("./consortium", ["validate", ...selecting(join(project, "Pulumi.prod.yaml"))], {
    cwd: directory,
    encoding: "utf8",
  });
  expect(output).toMatch(/Pulumi\.prod\.yaml: valid, 0 errors, 2 warnings$/m);
});

test("--help lists at most 28 commands in 50 lines of 80 columns", () => {
  const { status, stdout } = run("--help");
  const lines = stdout.trimEnd().split("\n");
  expect([status, stdout]).toEqual([0, expect.stringMatching(/^ {2}validate +Validate/m)]);
  expect(lines.filter((line) => /^ {2}[a-z]/.test(line)).length).toBeLessThanOrEqual(28);
  expect(lines.length).toBeLessThanOrEqual(50);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

test("completion offers subcommands and options", () => {
  expect(run("completion", "bash").stdout).toContain("consortium complete --");
  expect(run("complete", "--", "recover", "q").stdout).toMatch(/^quorum\t/);
  expect(run("complete", "--", "service", "stop", "--dr").stdout).toMatch(/^--dry-run\t/);
});

test("--version prints the package's version", () => {
  const { version } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
  expect(run("--version")).toEqual({ status: 0, stdout: `${version}\n`, stderr: "" });
});

test("a command with --json prints stack file errors as validate does", () => {
  const bad = writeInvalidStackFile(directory);
  const { stdout: findings } = run("validate", ...selecting(bad), "--json");
  expect(JSON.parse(findings)).toContainEqual(expect.objectContaining({ path: "dta", rule: "unknown-key" }));
  for (const args of [
    ["plan", ...selecting(bad), "--json"],
    ["firewall", ...selecting(bad), "--format", "json"],
  ])
    expect(run(...args)).toEqual({
      status: 1,
      stdout: findings,
      stderr: expect.stringMatching(/^consortium: the configuration of bad has \d+ errors/),
    });
}, 120_000);

test("audit --local does not validate the stack file", () => {
  const bad = writeInvalidStackFile(directory);
  expect(run("audit", "--local", ...selecting(bad), "--json")).toEqual({
    status: 0,
    stdout: "",
    stderr: "",
  });
});

test.each([
  { args: ["validat"], message: "Did you mean validate?" },
  { args: ["validate"], message: "no Pulumi.yaml in" },
  { args: ["validate", "--cwd", project, "--stack", "none"], message: "Pass --stack dev or --stack prod" },
  { args: ["validate", "--cwd", join(project, "none"), "--stack", "prod"], message: "none does not exist" },
  { args: ["validate", "--xml", "a"], message: "unknown option '--xml'" },
  { args: ["certs", "list", "--xml"], message: "(consortium certs list --help shows the usage)" },
])("invalid usage exits with status 2 and an explanation: %j", ({ args, message }) => {
  const { status, stderr } = run(...args);
  expect(status).toBe(2);
  expect(stderr).toContain(message);
});

const production = join(project, "Pulumi.prod.yaml");

test.each([
  {
    line: `./consortium firewall --cwd ${project} --stack prod --format ufw --out consortium/rules`,
    message: "a part of the path is a file",
  },
  {
    line: `./consortium firewall --cwd ${project} --stack prod --format ufw --out consortium`,
    message: "consortium: a file with this name exists",
  },
  { line: "mkdir Pulumi.a.yaml && ./consortium firewall --cwd . --stack a", message: "is a directory" },
  {
    line: "mkdir gone && cd gone && rmdir ../gone && ../consortium validate --stack prod",
    message: "the working directory no longer exists",
  },
])("a system error exits with status 2 and no stack trace: $message", ({ line, message }) => {
  const { status, stderr } = spawnSync("sh", ["-c", line], { cwd: directory, encoding: "utf8" });
  expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining(message) });
  expect(stderr).not.toMatch(/^\s+at /m);
});

test("a missing Pulumi CLI is named", () => {
  const args = [join(project, "bin/consortium.mjs"), "check", ...selecting(production)];
  const { status, stderr } = spawnSync(process.execPath, args, {
    env: { PATH: "/nowhere" },
    encoding: "utf8",
  });
  expect({ status, stderr }).toEqual({
    status: 2,
    stderr: expect.stringContaining("pulumi is not on the PATH"),
  });
});

test("the launcher reports a missing Node.js", () => {
  const { status, stderr } = spawnSync("/bin/sh", [join(project, "consortium")], {
    env: { PATH: "/nowhere" },
    encoding: "utf8",
  });
  expect(status).toBe(2);
  expect(stderr).toMatch(/^consortium: node is not on the PATH\./);
});
