import { execFileSync, spawnSync } from "node:child_process";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { toolEnvironment } from "../../dev/tools/environment.js";
import { dockerSshOptions } from "../../src/program/service/connection.js";
import { root } from "../../src/runtime/checkout.js";
import { actionCommand } from "../../src/state/actions.js";
import { referenceStack } from "../support/topology/stack.js";

/** A project that has installed the package's tarball. */
const project = mkdtempSync(join(tmpdir(), "consortium-package-"));

beforeAll(() => {
  const installed = join(project, "node_modules/consortium");
  mkdirSync(installed, { recursive: true });
  writeFileSync(join(project, "package.json"), '{ "dependencies": { "consortium": "0.2.0" } }');
  // The end-to-end tests build in dist/ too, under the same lock.
  const pack = ["package.json", "npm", "run", "--silent", "package", "--", "--pack-destination", project];
  const tarball =
    execFileSync("flock", pack, { cwd: root, encoding: "utf8" }).trim().split("\n").at(-1) ?? "";
  execFileSync("tar", ["-xf", join(project, tarball), "-C", installed, "--strip-components=1"]);
  // Everything else is in the bundle. test/e2e/lifecycle.test.ts installs the package with npm.
  symlinkSync(join(root, "node_modules/@pulumi"), join(project, "node_modules/@pulumi"));
}, 300_000);
afterAll(() => rmSync(project, { recursive: true }));

const runShell = (command: string, cwd: string) =>
  spawnSync("sh", ["-c", command], { cwd, encoding: "utf8", input: "" });
/** A step prints its failure on stdout, because Pulumi would print stderr twice. */
const unknownStep = { status: 1, stdout: expect.stringMatching(/has no action "missing"/) };

describe.each([
  { where: "the checkout", cwd: root },
  {
    where: "a project that installed the package",
    cwd: project,
  },
])("in $where", ({ cwd }) => {
  test("a step's command line starts the step runner", () => {
    expect(runShell(actionCommand("missing"), cwd)).toMatchObject(unknownStep);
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

const cli = join(project, "node_modules/consortium/bin/consortium.mjs");

function run(folder: string, program: string, ...args: string[]) {
  const cwd = join(project, folder);
  mkdirSync(cwd, { recursive: true });
  const env = { ...process.env, ...toolEnvironment(), PULUMI_BACKEND_URL: `file://${project}` };
  const { status, stdout, stderr } = spawnSync(program, args, { cwd, env, encoding: "utf8" });
  return { status, text: stdout + stderr };
}

const succeeds = (text: string) => ({ status: 0, text: expect.stringContaining(text) });
const fails = (text: string) => ({ status: 2, text: expect.stringContaining(text) });

describe("init", () => {
  test.each(["commonjs", "module"])("creates a project that Pulumi runs in a package of type %s", (type) => {
    mkdirSync(join(project, type));
    writeFileSync(join(project, type, "package.json"), JSON.stringify({ type }));
    expect(run(type, cli, "init", "--servers", "4")).toEqual(succeeds("Created Pulumi.yaml"));
    expect(run(type, "pulumi", "stack", "init", "dev").status).toBe(0);
    const { status, text } = run(type, "pulumi", "preview");
    expect([status === 0, text]).toEqual([false, expect.stringMatching(/error servers\.\w+\.hostKey/)]);
    expect(text).not.toMatch(/^\s+at /m);
  });

  test("adds a stack or the workflows to a project, and overwrites nothing", () => {
    run("grown", cli, "init", "--servers", "4");
    const second = run("grown", cli, "init", "--servers", "4", "--stack", "two", "--json", "--dry-run");
    expect(JSON.parse(second.text).others).toEqual([
      "systemd/consortium-grown-two.service",
      "systemd/consortium-grown-two.timer",
    ]);
    expect(run("grown", cli, "init", "--github")).toEqual(succeeds("Created .github/workflows/preview.yml"));
    writeFileSync(join(project, "grown/.github/workflows/up.yml"), "edited");
    expect(run("grown", cli, "init", "--github")).toEqual(fails("already exist: .github/workflows/up.yml."));
    expect(readFileSync(join(project, "grown/.github/workflows/up.yml"), "utf8")).toBe("edited");
  });

  const sdk = { "@pulumi/pulumi": "3.280.0" };
  test.each([
    { lock: "pnpm-lock.yaml", install: "pnpm install --ignore-scripts", manifest: { dependencies: sdk } },
    { lock: "yarn.lock", install: "yarn install", manifest: { dependencies: sdk, resolutions: sdk } },
  ])("beside $lock pins the Pulumi SDK, and the workflows run $install", ({ lock, install, manifest }) => {
    const folder = `with-${lock}`;
    const read = (file: string) => readFileSync(join(project, folder, file), "utf8");
    run(folder, "sh", "-c", `echo {} >package.json; : >${lock}`);
    expect(run(folder, cli, "init", "--servers", "4", "--github")).toEqual(
      succeeds(`Install it now: ${install}`),
    );
    expect(JSON.parse(read("package.json"))).toEqual(manifest);
    expect(read(".github/actions/prepare/action.yml")).toContain(`${install} --frozen-lockfile`);
  });

  test("is the remedy outside a project", () =>
    expect(run("nowhere", cli, "status")).toEqual(fails("or create one: npx consortium init")));
});

describe("for a network that is a component of the user's program", () => {
  const write = (text: string) => writeFileSync(join(project, "platform/index.js"), text);
  beforeAll(() => {
    mkdirSync(join(project, "platform"));
    const runtime = "{ name: nodejs, options: { typescript: false } }";
    writeFileSync(
      join(project, "platform/Pulumi.yaml"),
      `name: platform\nruntime: ${runtime}\nplugins: { providers: [{ name: consortium, path: ../node_modules/consortium/bin }] }\n`,
    );
    run("platform", "pulumi", "stack", "init", "prod");
  });

  test.each([
    { command: "status", remedy: "or run pulumi up first" },
    { command: "validate", remedy: "run: pulumi preview --stack prod" },
    { command: "plan", remedy: "run: pulumi preview --stack prod" },
  ])("without settings, $command names a remedy, and does not run the program", ({ command, remedy }) => {
    write('require("fs").writeFileSync("has-run", "");');
    expect(run("platform", cli, command)).toEqual(fails(remedy));
    expect(existsSync(join(project, "platform/has-run"))).toBe(false);
  });

  test("a server without a host key is valid, also from a subdirectory, but has no firewall rules yet", () => {
    const { servers, ...settings } = referenceStack();
    const entries = Object.entries({ ...settings, servers: { ...servers, k1: { zone: "a" } } });
    const config = Object.fromEntries(entries.map(([key, value]) => [`consortium:${key}`, value]));
    appendFileSync(join(project, "platform/Pulumi.prod.yaml"), `config: ${JSON.stringify(config)}\n`);
    expect(run("platform/docs", cli, "validate")).toEqual(succeeds("valid"));
    expect(run("platform", cli, "firewall")).toEqual(fails("has not created the machines of k1"));
  });

  test("init refuses to write a stack file that the program would ignore", () =>
    expect(run("platform", cli, "init", "--servers", "4")).toEqual(fails("has a Pulumi program of its own")));
});

test.each([
  ['process.versions, "node", { value: "24.23.0" }', "Node.js 24.23.0 is not supported"],
  ['process, "platform", { value: "win32" }', "Windows is not supported. Run consortium and Pulumi on macOS"],
  ['process.versions, "pnp", { value: "3" }', "yarn config set nodeLinker node-modules"],
])("an unsupported environment is named: %s", (property, message) => {
  const simulate = `data:text/javascript,Object.defineProperty(${property})`;
  expect(run(".", process.execPath, "--import", simulate, cli, "--version")).toEqual(fails(message));
});

test("a package without its build says how to get one", () => {
  const dist = join(project, "node_modules/consortium/dist");
  renameSync(dist, `${dist}.away`);
  onTestFinished(() => renameSync(`${dist}.away`, dist));
  expect(run(".", cli, "--version")).toEqual(fails("npm run package"));
});

test("the notices and the SBOM list the same bundled packages, and the SBOM also the installed ones", () => {
  const read = (file: string) => readFileSync(join(project, "node_modules/consortium/dist", file), "utf8");
  const notices = read("THIRD-PARTY-NOTICES");
  expect(notices).toMatch(/^===== zod@[\d.]+ \(MIT\)\n.*\n\nMIT License/m);
  const components: { name: string; version: string; properties: { name: string }[] }[] = JSON.parse(
    read("sbom.cdx.json"),
  ).components;
  const bundled = components.filter(({ properties }) =>
    properties.some(({ name }) => name.endsWith(":bundled")),
  );
  expect(new Set(bundled.map(({ name, version }) => `${name}@${version}`))).toEqual(
    new Set(notices.match(/(?<=^===== )\S+/gm)),
  );
  const names = components.map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining(["ssh2", "preact", "@pulumi/docker", "require-from-string"]));
  expect(names).not.toContain("vitest");
});
