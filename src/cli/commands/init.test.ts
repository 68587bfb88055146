import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { dirname, join, relative } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { stringify } from "yaml";
import { newKey } from "../../../test/support/runtime/ssh-server.js";
import { thirteenServers } from "../../../test/support/topology/stack.js";
import type { Finding } from "../../config/findings.js";
import { stackOfFile } from "../../config/stack-name.js";
import { collectAnswers, type InitOptions } from "../stack-file/init-answers.js";
import { buildInitReport, init, writeStarter } from "./init.js";
import { validateFile } from "./validate.js";

let directory = "";
let out = "";
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "consortium-init-"));
  out = join(directory, "Pulumi.start.yaml");
});
afterEach(async () => rmSync(directory, { recursive: true }));

async function written(options: InitOptions & Record<string, unknown>): Promise<string> {
  const { answers } = await collectAnswers({ cwd: directory, stack: "start", ...options }, undefined);
  writeStarter(answers, out, "keep");
  return readFileSync(out, "utf8");
}

async function errorsOf(file: string): Promise<string[]> {
  const findings = JSON.parse((await validateFile(file, "json")).output) as Finding[];
  return findings.filter(({ severity }) => severity === "error").map(({ path, rule }) => `${path} ${rule}`);
}

test.each([
  { servers: "1", keys: 1 },
  { servers: "4", keys: 4 },
  { servers: "4", tier: "professional", keys: 4 },
  { servers: "1", tier: "enterprise", keys: 1 },
  { servers: "4", tier: "economy", keys: 4 },
  { servers: "8", tier: "production", organizations: "Org1,Org5=org5.example.org:2", keys: 8 },
  { topology: "kafka", servers: "1", keys: 1 },
  { topology: "kafka", servers: "4", tier: "economy", keys: 4 },
  {
    topology: "kafka",
    servers: "13",
    tier: "production",
    organizations: "Org1,Org5=org5.example.org:2",
    keys: 13,
  },
  {
    servers: "10.0.1.11,10.0.1.12,10.0.1.13,10.0.1.14,10.0.1.15",
    organizations: "Bank:2",
    user: "deploy",
    keys: 5,
  },
  { servers: "6", organizations: "123,Null=1.2,On", domain: "3.4", keys: 6 },
  { servers: "60", tier: "production", organizations: "A:20,B:20,C:20", keys: 60 },
] as const)("the generated file lacks only the host keys: %j", async ({ keys, ...options }) => {
  await written(options);
  const errors = await errorsOf(out);
  expect(errors).toHaveLength(keys);
  expect(errors.filter((error) => !/^servers\.\w+\.hostKey missing$/.test(error))).toEqual([]);
});

test.each([
  { options: {}, message: ["type: etcdraft", "Each orderer is a consenter", "Of 3, one may be down"] },
  { options: { topology: "kafka" }, message: ["type: kafka", "zookeeper3: {", "kafka4: {"] },
] as const)("ordering uses Raft unless Kafka is requested: $options", async ({ options, message }) => {
  const text = await written({ servers: "4", ...options });
  for (const part of message) expect(text).toContain(part);
});

test.each([
  { keyFile: () => join(userInfo().homedir, ".ssh/prod"), line: 'ssh: { keyFile: "~/.ssh/prod" }' },
  { keyFile: () => "${KEY_FILE}", line: 'ssh: { keyFile: "${KEY_FILE}" }' },
  { keyFile: () => join(out, "../keys/prod"), line: 'ssh: { keyFile: "keys/prod" }' },
])("--key-file is written without this machine's directories: $line", async ({ keyFile, line }) => {
  expect(await written({ servers: "4", keyFile: keyFile() })).toContain(line);
});

test("the file is valid once it has the host keys", async () => {
  const { answers } = await collectAnswers(
    { cwd: directory, stack: "start", servers: "10.0.1.11,10.0.1.12,10.0.1.13,10.0.1.14" },
    undefined,
  );
  const observed = ["11", "12", "13", "14"].map((last) => ({
    address: `10.0.1.${last}`,
    hostKey: newKey().public.trim(),
  }));
  writeStarter({ ...answers, servers: { kind: "listed", servers: observed } }, out, "keep");
  expect(await errorsOf(out)).toEqual([]);
  const { text, complete } = buildInitReport(out, answers, observed);
  expect(complete).toBe(true);
  expect(text).toContain("Compare each fingerprint with the server's console");
  expect(text).toMatch(/^ {2}10.0.1.12 {2}SHA256:\S{43}$/m);
});

test.each([
  { memoryMiB: undefined, errors: [] },
  { memoryMiB: 2048, errors: [] },
  { memoryMiB: 1024, errors: ["servers.s1.memory server-fits", "servers.s2.memory server-fits"] },
])(
  "only the real memory, $memoryMiB MiB, limits a chaincode and monitoring",
  async ({ memoryMiB, errors }) => {
    const addresses = ["10.0.1.11", "10.0.1.12", "10.0.1.13"];
    const options = {
      cwd: directory,
      stack: "start",
      servers: addresses.join(),
      chaincodeImage: "m.internal/cc:1",
    };
    const { answers } = await collectAnswers(options, undefined);
    const hardware = memoryMiB
      ? ({ arch: "amd64", cpus: 1, memoryMiB, diskMiB: 20_480 } as const)
      : undefined;
    const servers = addresses.map((address) => ({
      address,
      hostKey: newKey().public.trim(),
      ...(hardware && { hardware }),
    }));
    writeStarter({ ...answers, servers: { kind: "listed", servers } }, out, "keep");
    writeFileSync(out, "  consortium:monitoring: { server: s3, alertmanagerConfig: { secure: v1 } }\n", {
      flag: "a",
    });
    expect(await errorsOf(out)).toEqual(errors);
  },
);

test("a server that returned no host key is reported, and the file is incomplete", async () => {
  const { answers } = await collectAnswers(
    { cwd: directory, stack: "start", servers: "10.0.1.11,10.0.1.12" },
    undefined,
  );
  const observed = [{ address: "10.0.1.11", hostKey: newKey().public.trim() }, { address: "10.0.1.12" }];
  writeStarter({ ...answers, servers: { kind: "listed", servers: observed } }, out, "keep");
  const { text, complete } = buildInitReport(out, answers, observed);
  expect(complete).toBe(false);
  expect(text).toContain("10.0.1.12 returned no host key on port 22. Check the address");
  expect(await errorsOf(out)).toEqual(["servers.s2.hostKey missing"]);
});

test("each missing host key has a comment with the command that prints it", async () => {
  const text = await written({ servers: "10.0.1.11" });
  expect(text).toContain("# hostKey: ssh-ed25519 AAAA…   from: ssh-keyscan -t ed25519 10.0.1.11");
});

test("with an inventory, the stack file is valid and references the inventory instead of copying it", async () => {
  const hosts = join(directory, "hosts.yaml");
  writeFileSync(join(directory, "Pulumi.yaml"), "name: x\n");
  const key = newKey().public.trim();
  const servers = Object.entries(thirteenServers()).map(([name, server]) => [
    name,
    { ...server, hostKey: key },
  ]);
  writeFileSync(hosts, stringify(Object.fromEntries(servers)));
  const text = await written({ servers: hosts });
  expect(text).toContain('consortium:inventory: "hosts.yaml"');
  expect(text).not.toContain("consortium:servers:");
  expect(await errorsOf(out)).toEqual([]);
});

test("an existing file is overwritten only with --force", async () => {
  writeFileSync(out, "mine");
  const servers = "4";
  await expect(collectAnswers({ cwd: directory, stack: "start", servers }, undefined)).rejects.toThrow(
    `--stack: ${out} already exists`,
  );
  const { answers } = await collectAnswers(
    { cwd: directory, stack: "start", servers, force: true },
    undefined,
  );
  expect(() => writeStarter(answers, out, "keep")).toThrow("overwrite it with --force");
  expect(readFileSync(out, "utf8")).toBe("mine");
  writeStarter(answers, out, "replace");
  expect(await errorsOf(out)).toHaveLength(4);
});

test.each([
  { options: {}, message: "--stack: Pulumi.dev.yaml already exists" },
  { options: { stack: "new" }, message: "--servers is required in non-interactive mode" },
  { options: { stack: "../a" }, message: "is not a stack name" },
  { options: { cwd: "/nowhere" }, message: "--cwd: /nowhere: no such directory" },
  {
    options: { stack: "new", servers: "hosts.none" },
    message: "--servers: hosts.none: not a number, a list of IP addresses or an existing file",
  },
  {
    options: { stack: "new", servers: "package.json" },
    message: "--servers: the inventory has errors",
  },
] as const)("without a terminal, init fails with: $message", async ({ options, message }) => {
  await expect(collectAnswers(options, undefined)).rejects.toThrow(message);
});

test("init prompts for missing options, uses the default for empty input and repeats after invalid input", async () => {
  const requested: string[] = [];
  const replies = ["", "production", "", "dlt.example", "Org1:two", "Org1:2", "4"];
  const { answers } = await collectAnswers({ cwd: directory, stack: "start" }, async (question) => {
    requested.push(question);
    return replies.shift() ?? "";
  });
  expect(requested).toEqual([
    "Network type (fabric, fisco, wefe) [fabric]: ",
    "Tier (trial, economy, production, professional, enterprise) [trial]: ",
    "Data on pulumi destroy (keep, delete) [keep]: ",
    "Domain of the ordering service [example.com]: ",
    "Organisations (comma-separated NAME or NAME=DOMAIN:PEERS) [Org1,Org2]: ",
    "Organisations (comma-separated NAME or NAME=DOMAIN:PEERS) [Org1,Org2]: ",
    "Servers (a count, comma-separated addresses or an inventory file): ",
  ]);
  expect(answers).toMatchObject({ tier: "production", data: "keep", servers: { kind: "listed" } });
  expect(answers.starter.lines.join("\n")).toMatch(/Org1:\n +domain: org1.dlt.example\n +peers: .*peer1/);
});

test.each([
  { options: { agencies: "a" }, message: "--agencies applies only to FISCO BCOS, not to Fabric" },
  {
    options: { network: "wefe", topology: "raft" },
    message: "--topology applies only to Fabric, not to WeFe",
  },
  {
    options: { mirror: "https://m.internal" },
    message: "--mirror: write the registry as HOST[:PORT][/PATH]",
  },
  { options: { mirrorCa: "ca.pem" }, message: "--mirror-ca requires --mirror" },
  { options: { chaincodeImage: "mycc" }, message: "--chaincode-image: mycc: not REGISTRY/NAME:TAG" },
  { options: { network: "corda" }, message: "--network: corda: choose from fabric, fisco, wefe" },
  {
    options: { network: "fisco", fiscoVersion: "3.6.0" },
    message: "--fisco-version: 3.6.0: choose from 2.9.0",
  },
  { options: { network: "fisco", agencies: "bank,Bank" }, message: "bank: the name is already in use" },
  {
    options: { network: "fisco", servers: "3" },
    message: "but has 3. Add 1, or use --tier trial --accept-no",
  },
  {
    options: { network: "fisco", servers: "3", tier: "economy", acceptNoFaultTolerance: true },
    message: "the chain needs 4 servers",
  },
  { options: { network: "wefe", members: "Union" }, message: "--members: union: the name is already in use" },
  { options: { network: "wefe", servers: "2" }, message: "2 servers; give 3 or more" },
  { options: { network: "wefe", servers: "5", tier: "economy" }, message: "5 servers; give 6 or more" },
])("init refuses $options", async ({ options, message }) => {
  await expect(written({ servers: "4", ...options })).rejects.toThrow(message);
});

test.each([
  { servers: "2", last: "With fewer than 4 servers", accepts: true },
  { servers: "4", last: "Version", accepts: false },
])("for a trial chain on $servers servers, the last prompt is $last", async ({ servers, last, accepts }) => {
  const requested: string[] = [];
  const replies = ["fisco", "", "", "bank", servers, "", "yes"];
  const { answers } = await collectAnswers({ cwd: directory, stack: "start" }, async (question) => {
    requested.push(question);
    return replies.shift() ?? "";
  });
  expect(requested.at(-1)).toContain(last);
  expect(answers.starter.lines.includes("    acceptNoFaultTolerance: true")).toBe(accepts);
});

test("pinning the images is a next step, not an error of init", async () => {
  const { answers } = await collectAnswers(
    { cwd: directory, stack: "start", network: "fisco", servers: "4" },
    undefined,
  );
  writeStarter(answers, out, "keep");
  expect(buildInitReport(out, answers, [])).toEqual({
    complete: true,
    text: expect.stringContaining(
      `images pin --stack ${stackOfFile(out)} --cwd ${relative(".", dirname(out))}\n`,
    ),
  });
});

test.each([
  { options: {}, has: '    version: "2.5.16"\n', lacks: /^ +(consortium:images|chaincodes):|\.cache/m },
  { options: { mirror: "m.internal/hub" }, has: '    mirror: "m.internal/hub"\n', lacks: /archives:/ },
  {
    options: { chaincodeImage: "m.internal/cc:1" },
    has: "  image: m.internal/cc:1\n",
    lacks: /# chaincodes:/,
  },
])(
  "the stack uses published images, and has a chaincode only with its image: $options",
  async ({ options, has, lacks }) => {
    const text = await written({ servers: "1", ...options });
    expect(text).toContain(has);
    expect(text).not.toMatch(lacks);
    expect(await errorsOf(out)).toEqual(["servers.s1.hostKey missing"]);
  },
);

test("a new Fabric network has the block size of Fabric's performance guide", async () => {
  expect(await written({ servers: "1" })).toMatch(/maxMessageCount: 500,?\s+preferredMaxBytes: 2MiB/);
});

test.each([
  { network: "fabric", tier: "trial", isAsked: false },
  { network: "fabric", tier: "production", isAsked: true },
  { network: "fisco", tier: "economy", isAsked: true },
  { network: "wefe", tier: "economy", isAsked: true },
])("backups are a next step for $network in tier $tier: $isAsked", async ({ isAsked, ...options }) => {
  const servers = options.network === "wefe" ? "6" : "4";
  const { answers } = await collectAnswers(
    { cwd: directory, stack: "start", servers, ...options },
    undefined,
  );
  writeStarter(answers, out, "keep");
  const { text, complete } = buildInitReport(out, answers, []);
  expect([text.includes("--path consortium:backup.repository"), complete]).toEqual([isAsked, true]);
  expect(readFileSync(out, "utf8")).not.toMatch(/^ *consortium:backup/m);
});

test("outside the trial tier, the file is valid once its backup line is uncommented", async () => {
  const text = await written({ servers: "4", tier: "economy" });
  writeFileSync(out, text.replaceAll(/# hostKey: .*/g, `hostKey: ${newKey().public.trim()}`));
  expect(await errorsOf(out)).toEqual(["backup backup-missing"]);
  writeFileSync(out, readFileSync(out, "utf8").replace("# consortium:backup", "consortium:backup"));
  expect(await errorsOf(out)).toEqual([]);
});

async function runInit(options: InitOptions): Promise<void> {
  const invocation = { options: { cwd: directory, yes: true, ...options }, show() {} };
  await (await init.run(invocation as never)).change?.apply();
}

test("every new stack gets its units, which an existing one gets with --systemd", async () => {
  const cwd = join(directory, "my ledger");
  const units = () => readdirSync(join(cwd, "systemd")).sort();
  const of = (stack: string) => ["service", "timer"].map((type) => `consortium-my-ledger-${stack}.${type}`);
  mkdirSync(cwd);
  await runInit({ cwd, stack: "dev", servers: "4" });
  await runInit({ cwd, stack: "prod", servers: "4" });
  expect(units()).toEqual([".gitignore", ...of("dev"), ...of("prod")]);
  rmSync(join(cwd, "systemd"), { recursive: true });
  await runInit({ cwd, stack: "prod", systemd: true });
  expect(units()).toEqual([".gitignore", ...of("prod")]);

  const service = join(cwd, "systemd", "consortium-my-ledger-prod.service");
  writeFileSync(service, "edited");
  await expect(runInit({ cwd, stack: "prod", systemd: true })).rejects.toThrow("overwrite them with --force");
  await runInit({ cwd, stack: "prod", systemd: true, force: true });
  expect(readFileSync(service, "utf8")).toContain(" maintain --stack prod --yes\n");
});

test.each([
  { options: {}, error: "pass --stack NAME" },
  { options: { stack: "prdo" }, error: "has no stack file for prdo" },
  { options: { stack: "a/../Pulumi.prod" }, error: 'has no stack file for "a/../Pulumi.prod"' },
  { options: { stack: "prod", servers: "4" }, error: "Omit it, or --servers" },
  { options: { stack: "prod", github: true }, error: "Omit it, or --github" },
] as const)("--systemd with $options writes nothing", async ({ options, error }) => {
  writeFileSync(join(directory, "Pulumi.yaml"), "name: ledger\nruntime: nodejs\n");
  writeFileSync(join(directory, "Pulumi.prod.yaml"), "");
  await expect(runInit({ systemd: true, ...options })).rejects.toThrow(error);
  expect(readdirSync(directory)).not.toContain("systemd");
});

test("a directory whose name would add a line to a unit is refused", async () => {
  const cwd = join(directory, "a\nUser=root");
  mkdirSync(cwd);
  await expect(runInit({ cwd, servers: "4" })).rejects.toThrow("a path with a control character");
  expect(readdirSync(cwd)).toEqual([]);
});
