import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { selecting } from "../../test/support/cli/cli.js";
import { testCa } from "../../test/support/test-ca.js";
import { fabricPlanOf, referenceStack } from "../../test/support/topology/stack.js";
import { OrganizationClient } from "../actions/fabric/organization-client.js";
import { summarize } from "../protocols/formats/certificate-summary.js";
import { ConnectionPool } from "../runtime/connection-pool.js";
import { connectionProfile } from "../topology/fabric/plan/profile.js";
import { verifyAll } from "./commands/verify.js";
import { createProgram } from "./program.js";

/* Runs `verify` and `sdk` in this process on stacks with Fabric, a chain or both. Pulumi is a stub. */

const pulumi = vi.hoisted(() => ({ outputs: {} as Record<string, unknown>, calls: [] as string[] }));
vi.mock("../runtime/process.js", async (original) => ({
  ...(await original<object>()),
  async tryRun(words: readonly string[]) {
    pulumi.calls.push(words.join(" "));
    return { code: 0, stdout: JSON.stringify(pulumi.outputs[words[3] ?? ""] ?? {}), stderr: "" };
  },
}));

const { fabric, ...common } = referenceStack();
const plan = fabricPlanOf(referenceStack(), "dev");
const profiles = plan.networks.fabric.organizations
  .filter(({ name }) => name === "Org1")
  .map((organization) => [
    "Org1",
    connectionProfile(plan, organization, { peers: { Org1: "CA" }, orderers: "CA" }),
  ]);
const { certificate, serial } = await (await testCa()).issue("Shop@org1.example.com");
const { notAfter } = summarize(certificate);
const user = { certificate, key: "SECRET" };
const credentials = { peers: ["10.0.1.21:20200"], ca: "CA", certificate, key: "SECRET" };
pulumi.outputs = {
  operations: {
    stack: "dev",
    administrators: {},
    organizations: [
      {
        name: "Org1",
        identities: { Admin: user, Shop: user },
        requested: { App: certificate },
        caCertificate: "CA",
        peers: [{ name: "a" }],
      },
      { name: "Org5", identities: { Admin: user }, peers: [{ name: "b" }] },
    ],
    channels: [
      {
        name: "mychannel",
        organizations: ["Org1", "Org5"],
        chaincodes: [{ name: "mycc", check: { function: "query" } }, { name: "twice" }],
      },
      { name: "other", organizations: ["Org5"], chaincodes: [{ name: "twice" }] },
    ],
  },
  connectionProfiles: Object.fromEntries(profiles),
  sdks: { bank: credentials, Org1: credentials, idle: { ...credentials, peers: [] } },
  chainAdmin: { address: "0xab", key: "SECRET" },
};

const chain = (version: string) => ({
  version,
  acceptNoFaultTolerance: true,
  agencies: { bank: { nodes: { node0: "k1", node1: "k2" } }, Org1: { nodes: { node2: "k3", node3: "k4" } } },
});
const stacks = {
  fabric: { fabric },
  air: { fisco: chain("3.7.3") },
  old: { fisco: chain("2.9.1") },
  both: { fabric, fisco: chain("3.7.3") },
};

const onServer = vi.spyOn(ConnectionPool.prototype, "runAsRoot");
let folder = "";
beforeEach(() => {
  onServer.mockReset().mockResolvedValue("");
  folder = mkdtempSync(join(tmpdir(), "clients-"));
  pulumi.calls.length = 0;
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Runs a command and returns everything that it printed. */
async function run(stack: keyof typeof stacks, line: string): Promise<string> {
  const large = { cpus: 64, memory: "512GiB", disk: "9TiB" };
  const servers = Object.entries(common.servers ?? {}).map(([name, one]) => [name, { ...one, ...large }]);
  const settings = {
    ...common,
    servers: Object.fromEntries(servers),
    ...stacks[stack],
  };
  const config = Object.entries(settings).map(([key, value]) => [`consortium:${key}`, value]);
  const file = join(folder, "Pulumi.dev.yaml");
  writeFileSync(file, JSON.stringify({ config: Object.fromEntries(config) }));
  const out = line.startsWith("sdk") ? ["--out", join(folder, "out")] : [];
  const spies = [process.stdout, process.stderr].map((one) => vi.spyOn(one, "write").mockReturnValue(true));
  try {
    await createProgram(() => {}).parseAsync([...line.split(" "), ...selecting(file), ...out], {
      from: "user",
    });
    return spies.flatMap((spy) => spy.mock.calls.map(([text]) => text)).join("");
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

test.each([
  { stack: "fabric", line: "sdk Org1 --user Shop", keys: ["msp/keystore/key.pem"], audit: { user: "Shop" } },
  { stack: "old", line: "sdk bank", keys: ["conf/sdk.key"], audit: {} },
  {
    stack: "air",
    line: "sdk bank --admin",
    keys: ["conf/admin.pem", "conf/sdk.key"],
    audit: { admin: "0xab" },
  },
  { stack: "both", line: "sdk bank", keys: ["conf/sdk.key"], audit: {} },
  {
    stack: "both",
    line: "sdk Org1 --network fabric --user Shop",
    keys: ["msp/keystore/key.pem"],
    audit: { user: "Shop" },
  },
  { stack: "both", line: "sdk Org1 --network fisco", keys: ["conf/sdk.key"], audit: {} },
] as const)(
  "$line on the stack $stack writes keys only to $keys, with mode 0600 and ignored by Git, and is audited",
  async ({ stack, line, keys, audit }) => {
    expect(await run(stack, line)).not.toContain("SECRET");
    const inOut = (path: string) => join(folder, "out", path);
    const written = readdirSync(inOut(""), { recursive: true, encoding: "utf8" })
      .filter(
        (path) => statSync(inOut(path)).isFile() && readFileSync(inOut(path), "utf8").includes("SECRET"),
      )
      .map((path) => [path, statSync(inOut(path)).mode & 0o777]);
    expect(written.sort()).toEqual(keys.map((path) => [path, 0o600]));
    execFileSync("git", ["init", "--quiet", folder]);
    const ignored = execFileSync("git", ["ls-files", "-io", "--exclude-standard"], { cwd: inOut("") });
    expect(String(ignored).trim().split("\n")).toEqual(keys);
    const event = JSON.parse(readFileSync(join(folder, ".consortium/events.jsonl"), "utf8"));
    expect(event.arguments).toEqual({ organization: line.split(" ")[1], ...audit, serial, notAfter });
    const name = "user" in audit ? "Shop_org1.example.com" : `fisco_sdk_${line.split(" ")[1]}`;
    expect(onServer.mock.lastCall?.[2]).toMatch(
      new RegExp(`echo ${Date.parse(notAfter)} .*export.${name}.`, "s"),
    );
    await expect(run(stack, line)).rejects.toThrow("is not empty");
  },
);

test.each([
  {
    stack: "air",
    line: "ledger verify --channel a",
    message: "--channel applies only to Fabric, not to FISCO BCOS",
  },
  {
    stack: "both",
    line: "sdk bank --user Shop",
    message: "--user applies only to Fabric, not to FISCO BCOS",
  },
  { stack: "fabric", line: "sdk Org1 --admin", message: "--admin applies only to FISCO BCOS, not to Fabric" },
  { stack: "fabric", line: "sdk Org1 --network fisco", message: "stack dev has no FISCO BCOS network" },
  {
    stack: "fabric",
    line: "ledger verify --write --channel other",
    message: "needs a chaincode with a `check`",
  },
  { stack: "fabric", line: "chaincode query myc f", message: "no chaincode myc; choose from: mycc, twice" },
  { stack: "fabric", line: "chaincode query twice f", message: "with --channel: mychannel, other" },
  {
    stack: "fabric",
    line: "chaincode query mycc f --org Org1 --user App",
    message: "choose from: Admin, Shop",
  },
  {
    stack: "fabric",
    line: "chaincode query mycc f --org Org1 --peer b",
    message: "no peer b; choose from: a",
  },
  {
    stack: "fabric",
    line: "chaincode invoke mycc f --org Org5 --endorsers Org2",
    message: "choose from: Org1, Org5",
  },
  {
    stack: "fabric",
    line: 'chaincode invoke mycc f --transient {"a":1}',
    message: "--transient: the file cannot be read",
  },
  { stack: "fabric", line: "chaincode invoke mycc f a M\ufffdller", message: "argument 2 is not UTF-8" },
  { stack: "both", line: "sdk Org1", message: "select one with --network: fabric, fisco" },
  { stack: "fabric", line: "sdk Org1", message: "select one with --user: App, Shop" },
  { stack: "fabric", line: "chaincode invoke mycc f", message: "select one with --org: Org1, Org5" },
  { stack: "fabric", line: "chaincode query mycc f --peer a", message: "select one with --user: App, Shop" },
  { stack: "fabric", line: "ledger verify --write", message: "select one with --org: Org1, Org5" },
  { stack: "air", line: "ledger block --org Org1", message: "--org applies only to Fabric" },
  { stack: "both", line: "ledger block", message: "select a network with --network: fabric, fisco" },
  { stack: "air", line: "sdk shop", message: "shop is not a deployed agency; the stack has bank, Org1" },
  { stack: "air", line: "sdk idle", message: "idle has no sealer or observer" },
] as const)("$line on the stack $stack fails with: $message", async ({ stack, line, message }) => {
  await expect(run(stack, line)).rejects.toThrow(message);
});

test.each([
  { stack: "fabric", line: "sdk Org1 --user Shop", warns: false },
  { stack: "fabric", line: "sdk Org1 --user Admin", warns: true },
  { stack: "air", line: "sdk bank", warns: false },
  { stack: "air", line: "sdk bank --admin", warns: true },
  { stack: "old", line: "sdk bank --admin", warns: true },
] as const)("$line warns about an administrator's key: $warns", async ({ stack, line, warns }) => {
  expect((await run(stack, line)).includes("warning: this is an administrator's key")).toBe(warns);
});

test.each([
  { line: "mycc f --org Org1 --user Shop", caller: "on mychannel, as Shop of Org1" },
  { line: "mycc f --org Org1 --user Admin", caller: "on mychannel, as Admin of Org1" },
  { line: "mycc f --org Org5", caller: "on mychannel, as Admin of Org5" },
  { line: "mycc f --peer b", caller: "on mychannel, as Admin of Org5" },
  { line: "twice f --org Org1 --user Shop", caller: "on mychannel, as Shop of Org1" },
  { line: "unmanaged f --channel other", caller: "on other, as Admin of Org5" },
])("chaincode invoke $line acts $caller", async ({ line, caller }) => {
  expect(await run("fabric", `chaincode invoke ${line} --dry-run`)).toContain(caller);
});

test("a query's error names the chaincode and the peer that it comes from", async () => {
  using query = vi.spyOn(OrganizationClient.prototype, "query");
  query.mockResolvedValue({ failure: "other", reason: '"ad" is not valid JSON' });
  expect(await run("fabric", "chaincode query mycc f ad --peer b")).toBe(
    'consortium: f of mycc failed on b: "ad" is not valid JSON\n',
  );
});

test.each([
  { stack: "fabric", line: "sdk Org1 --user Shop", recorded: '"user":"Shop"' },
  { stack: "air", line: "sdk bank --admin", recorded: '"admin":"0xab"' },
] as const)("$line exports nothing until one server has recorded it", async ({ stack, line, recorded }) => {
  onServer.mockRejectedValue(new Error("unreachable"));
  await expect(run(stack, line)).rejects.toThrow("the key was not exported");
  expect(readdirSync(folder)).not.toContain("out");
  onServer.mockResolvedValueOnce("");
  expect(await run(stack, line)).toContain("Exported");
  const scripts = onServer.mock.calls.map(([, , script]) => script).join();
  expect(scripts).toContain(recorded);
  expect(scripts).not.toContain("SECRET");
});

test("--certificate-only writes a chain's certificates, and no key", async () => {
  await run("air", "sdk bank --certificate-only");
  expect(readdirSync(join(folder, "out"), { recursive: true }).sort()).toEqual([
    "conf",
    "conf/ca.crt",
    "conf/sdk.crt",
  ]);
  await expect(run("air", "sdk bank --certificate-only --admin")).rejects.toThrow("omit --admin");
});

test("the bundle of a user with a CSR has no key, and Git ignores the key that the user adds", async () => {
  await run("fabric", "sdk Org1 --user App");
  expect(readdirSync(join(folder, "out/msp"))).toEqual(["cacerts", "config.yaml", "signcerts"]);
  expect(readFileSync(join(folder, "out/.gitignore"), "utf8")).toBe("/msp/keystore/key.pem\n");
});

test("verify on a chain reads no Pulumi secret", async () => {
  expect(await run("air", "ledger verify --write --dry-run")).toContain("a hash in group group0");
  expect(pulumi.calls.filter((call) => call.includes("--show-secrets"))).toEqual([]);
});

test("verify --write submits a transaction to each network of a stack", async () => {
  expect(JSON.parse(await run("both", "ledger verify --write --org Org5 --dry-run --json"))).toMatchObject({
    channels: [{ channel: "mychannel", chaincode: "mycc", function: "query" }],
    chain: { group: "group0" },
  });
});

const ending = (status: number) => ({
  run: async () => ({ report: { agree: status === 0 }, text: `status ${status}\n`, status }),
});

test.each([
  { statuses: [0, 0], status: 0, agree: true },
  { statuses: [1, 0], status: 1, agree: false },
  { statuses: [0, 2], status: 2, agree: false },
  { statuses: [2, 1], status: 1, agree: false },
])("networks with the exit statuses $statuses give $status", async ({ statuses, status, agree }) => {
  expect(await verifyAll(statuses.map(ending), () => {})).toMatchObject({ status, report: { agree } });
});

test("a network that cannot be queried does not hide the result of another", async () => {
  const show = vi.fn();
  const failing = { run: () => Promise.reject(new Error("no chaincode")) };
  await expect(verifyAll([failing, ending(0)], show)).rejects.toThrow("no chaincode");
  expect(show).toHaveBeenCalledWith("status 0\n");
});
