import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { dockerSshOptions } from "../components/server/connection.js";
import { stepCommand } from "../components/step.js";
import { root } from "../src/cli/checkout.js";

/** A project that has installed the package's tarball. */
const project = mkdtempSync(join(tmpdir(), "consortium-package-"));

beforeAll(() => {
  const installed = join(project, "node_modules/consortium");
  mkdirSync(installed, { recursive: true });
  writeFileSync(join(project, "package.json"), '{ "name": "infrastructure" }');
  execFileSync("npm", ["run", "build"], { cwd: root });
  const pack = ["pack", "--ignore-scripts", "--silent", "--pack-destination", project];
  const tarball = execFileSync("npm", pack, { cwd: root, encoding: "utf8" }).trim().split("\n").at(-1) ?? "";
  execFileSync("tar", ["-xf", join(project, tarball), "-C", installed, "--strip-components=1"]);
}, 300_000);
afterAll(() => rmSync(project, { recursive: true }));

const stderrOf = (command: string, cwd: string) =>
  spawnSync("sh", ["-c", command], { cwd, encoding: "utf8", input: "" }).stderr;

describe.each([
  { where: "the checkout", cwd: root, oldPath: "steps/run.mjs" },
  {
    where: "a project that installed the package",
    cwd: project,
    oldPath: "node_modules/consortium/dist/steps/run.mjs",
  },
])("in $where", ({ cwd, oldPath }) => {
  test("a step's command line starts the step runner", () => {
    expect(stderrOf(stepCommand("missing"), cwd)).toMatch(/^unknown step "missing"/);
  });

  test("the command line that older states store starts the step runner", () => {
    expect(stderrOf(`node ${oldPath} missing`, cwd)).toMatch(/^unknown step "missing"/);
  });

  const closedPort = { host: "127.0.0.1", port: 1, user: "root", hostKey: "ssh-ed25519 AAAA" };
  test.each([
    { route: "directly", target: closedPort },
    { route: "through a jump host", target: { ...closedPort, port: 2, jump: closedPort } },
  ])("ssh runs the dial script to connect $route", ({ target }) => {
    const args = ["-F", "none", ...dockerSshOptions(target), "-p", String(target.port), target.host, "true"];
    const { stderr } = spawnSync("ssh", args, { cwd, encoding: "utf8" });
    expect(stderr).toContain("no connection to 127.0.0.1 port 1: Connection refused");
  });
});
