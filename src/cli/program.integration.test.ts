import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";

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
  const output = execFileSync("./consortium", ["validate", join(project, "Pulumi.prod.yaml")], {
    cwd: directory,
    encoding: "utf8",
  });
  expect(output).toMatch(/Pulumi\.prod\.yaml: valid, 0 errors, 1 warning$/m);
  expect(run("validate", "Pulumi.none.yaml")).toMatchObject({
    status: 2,
    stdout: expect.stringContaining("error Pulumi.none.yaml: file not found"),
  });
});

test("--help lists the commands and exits with 0", () => {
  const { status, stdout } = run("--help");
  expect([status, stdout.includes("validate [options] <file>")]).toEqual([0, true]);
});

test("--version prints the package's version", () => {
  const { version } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
  expect(run("--version")).toEqual({ status: 0, stdout: `${version}\n`, stderr: "" });
});

test("a command with --json prints stack file errors as validate does", () => {
  const bad = join(project, "test/snapshots/stacks/bad.yaml");
  const { stdout: findings } = run("validate", bad, "--json");
  expect(JSON.parse(findings)).toContainEqual(expect.objectContaining({ path: "dta", rule: "unknown-key" }));
  for (const args of [
    ["plan", "--stack", "bad", "--file", bad, "--json"],
    ["firewall", "--file", bad, "--format", "json"],
  ])
    expect(run(...args)).toEqual({
      status: 1,
      stdout: findings,
      stderr: expect.stringMatching(/^consortium: the configuration of bad has \d+ errors/),
    });
}, 120_000);

test("events --local does not validate the stack file", () => {
  const bad = join(project, "test/snapshots/stacks/bad.yaml");
  expect(run("events", "--local", "--file", bad, "--stack", "bad", "--json")).toEqual({
    status: 0,
    stdout: "",
    stderr: "",
  });
});

test.each([
  { args: ["validat"], message: "Did you mean validate?" },
  { args: ["validate"], message: "missing required argument 'file'" },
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
    line: `./consortium firewall --file ${production} --format ufw --out consortium/rules`,
    message: "a part of the path is a file",
  },
  {
    line: `./consortium firewall --file ${production} --format ufw --out consortium`,
    message: "consortium: a file with this name exists",
  },
  { line: "./consortium firewall --file .", message: "is a directory; specify the stack file" },
  {
    line: "mkdir gone && cd gone && rmdir ../gone && ../consortium validate Pulumi.prod.yaml",
    message: "the working directory no longer exists",
  },
])("a system error exits with status 2 and no stack trace: $message", ({ line, message }) => {
  const { status, stderr } = spawnSync("sh", ["-c", line], { cwd: directory, encoding: "utf8" });
  expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining(message) });
  expect(stderr).not.toMatch(/^\s+at /m);
});

test("a missing Pulumi CLI is named", () => {
  const args = [join(project, "bin/consortium.mjs"), "check", "--file", production];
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
