/**
 * A user without root, Docker or a compiler installs the packed archive in an empty directory and deploys to one lab
 * host. The lab's images come from a mirror, and the fallback providers are preinstalled. The tests run in order.
 */
import { execFileSync } from "node:child_process";
import { chmod, copyFile, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { downHosts } from "../../dev/lab/down.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { ensureImages } from "../../dev/lab/images/build.js";
import { currentLab, identityFile } from "../../dev/lab/lab.js";
import { parseCapacityOption } from "../../dev/lab/simulated-capacity.js";
import { status as labStatus } from "../../dev/lab/status.js";
import { buildPlugins, installPlugins } from "../../dev/providers/build.js";
import { toolEnvironment } from "../../dev/tools/environment.js";
import { root } from "../../src/cli/checkout.js";
import { run, tryRun } from "../../src/runtime/process.js";
import type { Mirror } from "../../src/steps/images/testing/mirror.js";
import { findLeftovers } from "./support/hosts.js";
import { startLabMirror } from "./support/mirror.js";
import { parseUpdateSummary } from "./support/stack.js";

const host = "own1";
/** Everything on the user's PATH. The second line is what the scripts of the fallback providers run. */
const programs = [
  ...["node", "npm", "npx", "ssh", "ssh-keyscan", "sh", "bash", "cat", "sleep"],
  ...["cut", "id", "mkdir", "mv", "rm", "setsid"],
];
let home: string;
let address: string;
let mirror: Mirror;

/** Runs a command line as the user `nobody`, and logs it with its output. */
async function attempt(folder: string, line: string) {
  const inherited = Object.entries(process.env).filter(([name]) =>
    /proxy|^npm_config_(registry|cafile)$|CERT/i.test(name),
  );
  const variables = Object.entries({
    ...Object.fromEntries(inherited),
    HOME: home,
    // Pulumi would take the home directory from /etc/passwd.
    PULUMI_HOME: join(home, ".pulumi"),
    PATH: join(home, "bin"),
    PULUMI_CONFIG_PASSPHRASE: "correct horse",
    PULUMI_SKIP_UPDATE_CHECK: "true",
    npm_config_registry: execFileSync("npm", ["config", "get", "registry"], { encoding: "utf8" }).trim(),
  }).map(([name, value]) => `${name}=${value}`);
  const user = ["--reuid=nobody", "--regid=nogroup", "--clear-groups"];
  const { code, stdout, stderr } = await tryRun(
    ["setpriv", ...user, "env", "-i", ...variables, "sh", "-c", `exec 2>&1; ${line}`],
    { cwd: join(home, folder) },
  );
  const lines = `${stdout}${stderr}`.trimEnd().split("\n");
  console.log([`$ ${line}`, ...(lines.length > 30 ? ["…", ...lines.slice(-12)] : lines)].join("\n"));
  return { code, text: lines.join("\n") };
}

async function succeed(folder: string, line: string): Promise<string> {
  const { code, text } = await attempt(folder, line);
  expect(code, text.slice(-6000)).toBe(0);
  return text;
}

const up = async (folder: string) =>
  parseUpdateSummary(await succeed(folder, "pulumi up --yes --skip-preview"));

beforeAll(async () => {
  const logProgress = (line: string) => console.log(line);
  await ensureImages("fabric", logProgress);
  const promise = parseCapacityOption("cpus=8,memory=16GiB,disk=300GiB");
  await labUp(currentLab(), {
    names: [host],
    disk: undefined,
    promise,
    logProgress,
    settings: { [host]: { user: "deploy" } },
  });
  address = (await labStatus(currentLab())).find(({ name }) => name === host)?.address ?? "";
  mirror = await startLabMirror(address);

  home = await mkdtemp(join(tmpdir(), "consortium-user-"));
  for (const folder of ["bin", ".ssh", "network", "platform"]) await mkdir(join(home, folder));
  const locate = async (name: string) =>
    (await run(["sh", "-c", `command -v ${name}`], { env: toolEnvironment() })).trim();
  for (const name of programs) await symlink(await locate(name), join(home, "bin", name));
  await copyFile(await locate("pulumi"), join(home, "bin/pulumi"));
  await installPlugins(await buildPlugins(join(home, "plugins")), {
    pulumiHome: join(home, ".pulumi"),
    pulumiDirectory: join(home, "bin"),
  });
  await copyFile(identityFile, join(home, ".ssh/id_ed25519"));
  await chmod(join(home, ".ssh/id_ed25519"), 0o600);

  // The second release differs only in its version.
  await run(["npm", "run", "package", "--", "--pack-destination", home], { cwd: root });
  await run(
    [
      "sh",
      "-ec",
      `mv consortium-*.tgz first.tgz; tar xf first.tgz; cd package; npm pkg set version=99.0.0; cd ..; tar czf second.tgz package`,
    ],
    { cwd: home },
  );
  await run(["chown", "-hR", "nobody:", home]);
});

afterAll(async () => {
  await mirror?.close();
  await downHosts(currentLab(), [host], console.log);
  await rm(home, { recursive: true, force: true });
});

test("install, init and up lead from an empty directory to a transaction", async () => {
  await succeed("network", "npm init -y >/dev/null && npm install ../first.tgz");
  await succeed(
    "network",
    `npx consortium init --servers ${address} --scan --user deploy --key-file ~/.ssh/id_ed25519 --organizations Bank --mirror ${mirror.address} --mirror-ca ${mirror.caFile} --chaincode-image ${mirror.address}/mycc:1.0`,
  );
  const stackFile = join(home, "network/Pulumi.dev.yaml");
  const edited = (await readFile(stackFile, "utf8"))
    .replace(/# init: .*/, 'init: {function: init, args: [A, "10"]}')
    .replace(/# check: .*/, "check: {function: query, args: [A]}");
  await writeFile(stackFile, edited);
  await succeed("network", "npx consortium images pin --stack dev");
  await succeed("network", "pulumi login file://$HOME && pulumi stack init dev");
  expect(await up("network")).toEqual({ created: expect.any(Number) });
  expect(await succeed("network", "npx consortium verify --write")).toContain(
    "committed a transaction of mycc",
  );
  await succeed("network", "npx consortium status && npx consortium drift");
});

test("an upgrade of the package changes no resource", async () => {
  await succeed("network", "npm install ../second.tgz");
  expect(await succeed("network", "npx consortium --version")).toBe("99.0.0");
  expect(await up("network")).toEqual({ unchanged: expect.any(Number) });
  await succeed("network", "pulumi destroy --yes --skip-preview");
});

test("commands operate a component, and leave the program's other resources alone", async () => {
  const { config } = parse(await readFile(join(home, "network/Pulumi.dev.yaml"), "utf8"));
  const settings = Object.fromEntries(
    Object.entries(config).map(([key, value]) => [key.split(":")[1], value]),
  );
  const program = (token: string) => `
    module.exports = async () => {
      new (require("@pulumi/random").RandomId)("database", { byteLength: 8, keepers: { token: "${token}" } }, { protect: true });
      const { Consortium } = await import("consortium");
      const network = await Consortium.create("network", ${JSON.stringify({ ...settings, data: "keep" })}, { stack: "ledger" });
      new (require("@pulumi/random").RandomId)("dependent", { byteLength: 8, keepers: { expiry: require("@pulumi/pulumi").jsonStringify(network.outputs.certificates) } });
    };`;
  await symlink(join(home, "network/node_modules"), join(home, "platform/node_modules"));
  await copyFile(join(home, "network/package.json"), join(home, "platform/package.json"));
  await writeFile(
    join(home, "platform/Pulumi.yaml"),
    "name: platform\nruntime: { name: nodejs, options: { typescript: false } }\n",
  );
  await writeFile(join(home, "platform/index.js"), program("one"));
  await succeed("platform", "pulumi stack init prod");
  await up("platform");
  expect(await succeed("platform", "npx consortium verify --write")).toContain(
    "committed a transaction of mycc",
  );
  await succeed(
    "platform",
    "npx consortium status && npx consortium drift && npx consortium sdk Bank --out app",
  );

  // An untargeted update would now fail, because it would replace the protected resource.
  await writeFile(join(home, "platform/index.js"), program("two"));
  await succeed("platform", "npx consortium replace orderer2.example.com --with-data --yes");
  for (const refusal of [/Remove the workloads first: (.*)/, /Destroy them first:\s+(.*::dependent.*)/]) {
    const { text } = await attempt("platform", "npx consortium purge --stack prod --yes");
    expect(text).toMatch(refusal);
    await succeed("platform", `${refusal.exec(text)?.[1]} --yes --skip-preview`);
  }
  await succeed("platform", "npx consortium purge --stack prod --yes");
  const state = JSON.parse(await succeed("platform", "pulumi stack export")).deployment.resources;
  expect(state.filter(({ type }: { type: string }) => !/^pulumi:(pulumi|providers):/.test(type))).toEqual([
    expect.objectContaining({ urn: expect.stringMatching(/::database$/), protect: true }),
  ]);
  expect((await findLeftovers([host]))[host]).not.toContain("ledger-");
});
