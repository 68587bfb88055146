import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Command } from "commander";
import { afterEach, assert, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { issue } from "../../dev/lab/stubs/testing/certificates.js";
import { newChain, storedNetwork } from "../../test/support/actions/fabric/stored-network.js";
import { leafCommands, selecting } from "../../test/support/cli/cli.js";
import { FakeServers } from "../../test/support/cli/ensemble.js";
import { bundleText, invitationText } from "../../test/support/protocols/blocks/bundles.js";
import { organization, origin, raftChannel } from "../../test/support/protocols/blocks/network.js";
import { signUpdate } from "../../test/support/protocols/blocks/signed.js";
import { journalWith, storedCommand } from "../../test/support/state/stored.js";
import { fabricPlanOf, referenceStack } from "../../test/support/topology/stack.js";
import * as storedNodes from "../actions/fabric/ledger/stored-nodes.js";
import { readRecordScript } from "../actions/records/server-record.js";
import type { StackInput } from "../config/schema.js";
import { channelRoot, configUpdate, genesisBlock, signedUpdate } from "../protocols/fabric/blocks/index.js";
import type { OpenVolume } from "../runtime/volume.js";
import { connectionProfile } from "../topology/fabric/plan/profile.js";
import * as fabricStatus from "../topology/fabric/state/status.js";
import { createProgram } from "./program.js";

/* Runs the commands in this process against fake servers. Pulumi, the state and Docker's listings are stubs. */

const { writes, stubs } = vi.hoisted(() => ({
  writes: [] as string[],
  stubs: {
    /** The JSON that read-only Pulumi commands print, by one of their arguments. */
    pulumi: {} as Record<string, unknown>,
    volumes: [] as string[],
    /** Additional resources in the state. */
    resources: [] as object[],
    open: undefined as OpenVolume | undefined,
    /** Whether `status` reports no findings, whatever the fake servers answer. */
    healthy: false,
    /** The configuration block of a channel with other owners. */
    block: undefined as Uint8Array | undefined,
  },
}));
vi.mock("./images/remote-image.js", () => ({
  RemoteImage: class {
    resolve = async () => ({ digest: "sha256:1", manifests: new Map([["amd64", "sha256:2"]]) });
    manifest = async () => ({ config: { size: 1 }, layers: [] });
  },
}));
vi.mock("../runtime/process.js", async (original) => ({
  ...(await original<object>()),
  async tryRun(words: readonly string[]) {
    const query = words.find((word) => word in stubs.pulumi);
    if (query === undefined) writes.push(words.join(" "));
    return { code: 0, stdout: JSON.stringify(stubs.pulumi[query ?? ""] ?? {}), stderr: "" };
  },
}));
vi.mock("../runtime/volume.js", async (original) => ({
  ...(await original<object>()),
  volumeExists: async () => true,
  withVolumes(_connections: unknown, access: string, work: (open: unknown) => unknown) {
    if (access === "write") writes.push("open the volumes for writing");
    return work(stubs.open);
  },
}));
vi.mock("../operations/stack/current-state.js", async () => {
  const testing = await import("../../test/support/state/stored.js");
  const servers = [{ name: "lost", ssh: { host: "127.0.0.1", port: 1, user: "root", hostKey: "" } }];
  const resources = [
    { urn: "::network-id", type: "random:index/randomId:RandomId", outputs: { hex: "3f9a" } },
    testing.storedCommand("teardown", { servers }),
  ];
  const state = () => ({ deployment: { resources: [...resources, ...stubs.resources] } });
  return {
    readCurrentState: async () => state(),
    readDeployedState: async () => ({ state: state(), network: "3f9a" }),
    refuseStaleComparison: async () => {},
  };
});
vi.mock("../runtime/ssh/dial.js", () => ({
  dial: async ({ host }: { readonly host: string }) =>
    servers.connectionTo(servers.context.plan.servers.find(({ ssh }) => ssh.host === host)?.name ?? ""),
}));
vi.mock("../runtime/ssh/index.js", async (original) => {
  const ssh = await original<typeof import("../runtime/ssh/index.js")>();
  const unreachable = Object.assign(Object.create(ssh.SshError.prototype), { failure: "unreachable" });
  const dial: typeof ssh.dial = (target, ...rest) =>
    target.port === 1 ? Promise.reject(unreachable) : ssh.dial(target, ...rest);
  return { ...ssh, dial };
});
vi.mock("../operations/inspect/collect-status.js", async (original) => {
  const { collectStatus } = await original<typeof import("../operations/inspect/collect-status.js")>();
  return {
    collectStatus: (...args: Parameters<typeof collectStatus>) =>
      stubs.healthy ? { findings: [] } : collectStatus(...args),
  };
});
vi.mock("../topology/plan/images/catalogue.js", async (original) => ({
  ...(await original<object>()),
  resolveImages: () => ({ images: [], findings: [] }),
}));
vi.mock("../operations/fabric/channel-client.js", () => ({
  channelClient: () => ({
    reader: { requireProven() {} },
    configBlock: async () => stubs.block,
    submit: () => writes.push("submit"),
  }),
}));
vi.mock("../operations/fabric/caller.js", async (original) => ({
  ...(await original<object>()),
  asCaller: async () => ({ genesis: stubs.block, config: stubs.block, height: 1, committed: new Map() }),
}));
vi.mock("../operations/inspect/labelled.js", () => ({
  listLabelled: async (kind: string) =>
    kind === "volume" ? stubs.volumes.map((name) => ({ server: "k1", name, network: "3f9a" })) : [],
  removeLabelled: async (kind: string) => writes.push(`remove ${kind}`),
}));

let folder = "";
/** Directories that serve as volumes. */
let volumes: string[] = [];
let servers: FakeServers;
const stackFile = () => join(folder, "Pulumi.dev.yaml");
const channels = [
  {
    name: "mychannel",
    organizations: ["Org1"],
    chaincodes: [{ name: "mycc", check: { function: "query" } }],
  },
];
const identities = {
  Admin: { key: "KEY" },
  Shop: { certificate: issue({ commonName: "Shop", unit: "client", kind: "ec", ca: false }).pem, key: "KEY" },
};
const operations = {
  stack: "dev",
  channels,
  administrators: {},
  organizations: ["Org1", "Org5"].map((name) => ({ name, identities, peers: [], caCertificate: "CA" })),
  ordering: [{ name: "OrdererOrg", identities }],
  orderers: { nodes: [{ name: "orderer0.example.com" }] },
};

function writeStack(stack: StackInput): void {
  const config = Object.entries(stack).map(([key, value]) => [`consortium:${key}`, value]);
  writeFileSync(stackFile(), JSON.stringify({ config: Object.fromEntries(config) }));
}

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "runner-"));
  writeStack(referenceStack());
  stubs.pulumi = {
    operations,
    export: {},
    preview: {},
    version: {},
    whoami: { url: "https://api.example.com" },
  };
  stubs.volumes = ["dev-kafka1-data"];
  stubs.resources = [];
  stubs.healthy = false;
  servers = new FakeServers();
  servers.containers.set("kafka1", { status: "exited" });

  writes.length = 0;
});
afterEach(async () => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

async function run(line: string) {
  const words = line.replace("$FOLDER", folder).split(" ");
  const name = words.splice(0, commands.has(words.slice(0, 2).join(" ")) ? 2 : 1);
  const target = name[0] === "init" ? [] : [...selecting(stackFile())];
  const result = { status: -1, stdout: "", stderr: "" };
  const spies = (["stdout", "stderr"] as const).map((stream) =>
    vi.spyOn(process[stream], "write").mockImplementation((text) => {
      result[stream] += text;
      return true;
    }),
  );
  try {
    await createProgram((status) => {
      result.status = status;
    }).parseAsync([...name, ...target, ...words], { from: "user" });
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
  return result;
}

/** Returns a snapshot of everything that a command could change, including the audit log. */
function snapshot() {
  const files = [folder, ...volumes].map((path) => readdirSync(path, { recursive: true }));
  return structuredClone({
    docker: servers.told,
    record: servers.record,
    scripts: servers.writes,
    writes,
    files,
    stack: readFileSync(stackFile(), "utf8"),
  });
}

function helpOf(command: Command): string {
  let help = "";
  command
    .configureOutput({
      writeOut: (text) => {
        help += text;
      },
    })
    .outputHelp();
  return help;
}

const commands = leafCommands(createProgram(() => {}));

/** Read-only commands. `firewall --out` writes only its generated files. */
const readOnly =
  "completion,complete,images wefe-package,backup list,backup verify,ledger block,ledger tx,chaincode list,chaincode query,certs list,volumes list,validate,check,plan,render,firewall,status,dashboard,service list,logs,service stats,images list,drift,audit,github preview,github drift,github may-tear-down,proposal list,proposal show".split(
    ",",
  );

const chaincode = "mycc-mychannel-bar.org5.example.com";

/** Puts a user's certificate into the state. */
function issueCertificate(identity = "Eve@org1.example.com"): void {
  const { pem } = issue({ commonName: identity, unit: "client", kind: "ec", ca: false });
  const publicKeyPem = new X509Certificate(pem).publicKey.export({ type: "spki", format: "pem" });
  const resource = (type: string, name: string, outputs: object) => ({
    urn: `urn:pulumi:dev::consortium::consortium:pki:Authority$${type}::${identity}-${name}`,
    type,
    outputs,
  });
  const resources = [
    resource("tls:index/privateKey:PrivateKey", "key", { publicKeyPem }),
    resource("tls:index/locallySignedCert:LocallySignedCert", "cert", { certPem: pem }),
  ];
  stubs.pulumi.export = { deployment: { resources } };
}

/** Puts a user's credentials and a connection profile into the stack outputs. */
function exportCredentials(): void {
  const plan = fabricPlanOf(referenceStack(), "dev");
  const profiles = plan.networks.fabric.organizations
    .filter(({ name }) => name === "Org1")
    .map((organization) => [
      "Org1",
      connectionProfile(plan, organization, { peers: { Org1: "CA" }, orderers: "CA" }),
    ]);
  stubs.pulumi.connectionProfiles = Object.fromEntries(profiles);
}

/** Records an interrupted migration on every server. */
function interruptMigration(phase: string): void {
  servers.record = JSON.stringify(journalWith("migrate", phase, { facts: { direction: "to raft" } }));
}

function hibernate(): void {
  servers.record = JSON.stringify(journalWith("hibernate", "hibernated"));
}

/** Reports a bootstrapped quorum, in which only the volume of `lost` is missing. */
function loseVolume(lost: string): void {
  const members = servers.context.plan.services.map(({ name, server, volumes }) => ({
    name,
    server,
    volumes: volumes.map((volume) => volume.name),
  }));
  const own = members.filter(({ name }) => name.startsWith(lost.slice(0, 5)));
  const marker = { network: "3f9a", members: Object.fromEntries(own.map((one) => [one.name, one])) };
  const states = own.flatMap(({ name, volumes }) =>
    volumes.map((volume) => `${name === lost ? "absent" : "data"} ${volume}\n`),
  );
  servers.read = (script) =>
    script.includes('echo "stamp ') ? `stamp ${JSON.stringify(marker)}\n${states.join("")}` : undefined;
}

/** Adds the volume of a removed service, and reports all planned containers as running. */
function leaveVolume(): void {
  stubs.volumes.push("dev-old");
  stubs.healthy = true;
  const inspected = servers.context.plan.services.map(({ container }) => ({
    Name: container,
    Image: "sha256:1",
    State: { Status: "running" },
    Config: {},
  }));
  const lines = inspected.map((one) => `container ${JSON.stringify(one)}\n`).join("");
  servers.read = (script) => (script.includes("container inspect") ? lines : undefined);
}

/** Switches to Raft, with a ledger only on the first orderer. */
function loseRaftQuorum(): void {
  const stack = referenceStack();
  const { organization, orderers } = stack.fabric.ordering;
  // The addresses of the consenters in the stored channel configuration.
  const addresses = { o1: "10.0.1.31", o2: "10.0.1.32", o3: "10.0.1.41" };
  for (const [name, address] of Object.entries(addresses))
    Object.assign(stack.servers?.[name] ?? {}, { address });
  writeStack({
    ...stack,
    fabric: { ...stack.fabric, ordering: { type: "etcdraft", organization, orderers } },
  });
  loseVolume("orderer1.example.com");
  const { shellOf, spec } = storedNetwork([newChain("etcdraft")], []);
  volumes = spec.orderers.map(({ path }) => path);
  stubs.open = async ({ name }) => (name === "orderer0.example.com" ? shellOf("o0") : undefined);
}

/** Switches to Raft, with a node that has data of a channel that the stack file no longer has. */
function retainChannel(): void {
  loseRaftQuorum();
  const spy = vi
    .spyOn(storedNodes, "hasEntry")
    .mockImplementation(async ({ name }) => name.startsWith("foo27"));
  onTestFinished(() => spy.mockRestore());
}

/** Takes foo27 off the channel, whose ledger it still has. */
function pausePeer(): void {
  const stack = referenceStack();
  const peer = "foo27.org5.example.com";
  Object.assign(stack.fabric.channels?.mychannel ?? {}, { peers: { Org5: ["bar"] } });
  writeStack(stack);
  const spies = [
    vi.spyOn(fabricStatus, "channelPeersIn").mockReturnValue(new Map([["mychannel", { peers: [peer] }]])),
    vi
      .spyOn(storedNodes, "readNodes")
      .mockResolvedValue([{ name: peer, ledgers: new Map([["mychannel", { height: 5 }]]) }] as never),
  ];
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
  });
}

/** Adds backup settings, and a repository with one backup. */
function enableBackups(services: readonly object[] = []): void {
  const backup = { repository: "s3:https://s3.example.com/ledger", password: "0123456789abcdef" };
  const stack = referenceStack();
  writeStack({ ...stack, backup });
  const tags = ["network:3f9a", "backup:20260102T000000Z"];
  const manifest = { format: 1, id: "20260102T000000Z", stack: "dev", network: "3f9a", project: "" };
  Object.assign(stubs.pulumi, {
    "consortium:backup": { objectValue: backup },
    cat: {},
    snapshots: [{ id: "a".repeat(64), tags }],
    dump: {
      ...manifest,
      snapshots: services.map((one) => ({
        repository: "shared",
        id: "b".repeat(64),
        bytes: 1,
        services: [one],
      })),
      blocks: [],
    },
    "--dry-run": [],
  });
}

/** Gives Org1 a CA and an admin, and writes a bundle, an invitation and a proposal, signed or not. */
function exchangeFiles(state: "signed" | "unsigned"): void {
  const ca = issue({ commonName: "ca", unit: "ca", kind: "ec", ca: true });
  const { pem, keyPem } = issue({
    commonName: "Admin",
    unit: "admin",
    kind: "ec",
    ca: false,
    issuer: ca,
    key: generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey,
  });
  const admin = { mspId: "Org1MSP", certificate: pem, privateKey: keyPem };
  const own = { mspId: "Org1MSP", caCertificate: ca.pem, tlsCaCertificate: ca.pem };
  const ordering = { ...raftChannel.ordering, organizations: raftChannel.ordering.organizations.slice(0, 1) };
  const channel = { ...raftChannel, ordering, organizations: [own, organization("Org5MSP")] };
  const lenient = { ...channel, agreement: { policies: { Admins: "ANY Admins" } } };
  stubs.block = genesisBlock(lenient, origin);
  const update = configUpdate("mychannel", channelRoot(lenient), channelRoot(channel));
  assert(update);
  const signatures = state === "signed" ? [signUpdate(update, admin, origin.nonce)] : [];
  writeFileSync(join(folder, "update.pb"), signedUpdate(update, signatures, origin));
  writeFileSync(join(folder, "bundle.json"), bundleText(own, { msp_id: "PartnerMSP" }));
  writeFileSync(join(folder, "invitation.json"), invitationText({ ...channel, channel: "trade" }));
  stubs.pulumi.operations = {
    ...operations,
    administrators: { admins: [admin] },
    organizations: [
      { name: "Org1", ...own, identities: { Admin: { ...admin, key: admin.privateKey } }, peers: [] },
    ],
  };
}

const given = () => exchangeFiles("unsigned");

/** A command line, a part of its dry run's output, and the set-up that lets the command reach its change. */
interface Example {
  readonly args: string;
  readonly shows: string;
  readonly prompts?: true;
  given?(): void;
}

/** A dry run of each mutating command. */
const mutating: Record<string, Example> = {
  init: { args: "--servers 4 --cwd $FOLDER --stack new", shows: "consortium:fabric" },
  "certs revoke": {
    args: "Eve@org1.example.com",
    shows: "stack dev: revoke Eve@org1.example.com",
    prompts: true,
    given: issueCertificate,
  },
  "certs rotate": {
    args: "Admin@org1.example.com",
    shows: "stack dev: revoke Admin@org1.example.com",
    prompts: true,
    given: () => issueCertificate("Admin@org1.example.com"),
  },
  "certs rotate-ca": {
    args: "Org1",
    shows: "phase trust of the rotation of Org1",
    prompts: true,
    given: () => issueCertificate("Admin@org1.example.com"),
  },
  "images pin": { args: "", shows: "The stack pulls no images" },
  "images export": { args: "$FOLDER/images", shows: "images/fabric-peer.tar" },
  "monitoring test": {
    args: "--label severity=warning",
    shows: '"severity":"warning"',
    given() {
      const alertmanagerConfig = { secure: "v1:AAAA" } as unknown as string;
      writeStack({ ...referenceStack(), monitoring: { server: "p1", alertmanagerConfig } });
    },
  },
  "monitoring export": {
    args: "$FOLDER/monitoring",
    shows: "monitoring/rules.yml",
    given: () => writeStack({ ...referenceStack(), monitoring: { server: "p1", externalPrometheus: true } }),
  },
  "ledger verify": { args: "--write", shows: "submit query of mycc on mychannel" },
  "chaincode invoke": { args: "mycc pay 1", shows: "submit pay to mycc on mychannel, as Shop of Org1" },
  shell: {
    args: "Org1 --user Admin",
    shows: "as Admin of Org1, with peer0.org1.example.com and orderer0.example.com",
  },
  sdk: { args: "Org1 --out $FOLDER/shop", shows: "export Shop of Org1", given: exportCredentials },
  "org export": { args: "Org1 --out $FOLDER/Org1.json", shows: "write the bundle of Org1", given },
  "org import": {
    args: "$FOLDER/bundle.json",
    shows: "import Partner with MSP ID PartnerMSP",
    prompts: true,
    given,
  },
  "channel invite": {
    args: "mychannel Org5MSP --out $FOLDER/new.json",
    shows: "write the invitation",
    given,
  },
  "channel accept": {
    args: "$FOLDER/invitation.json",
    shows: "join channel trade as Org1",
    prompts: true,
    given,
  },
  "channel remove": {
    args: "mychannel Org5MSP",
    shows: "- Channel/Application/Org5MSP/",
    prompts: true,
    given,
  },
  "proposal sign": { args: "$FOLDER/update.pb", shows: "ANY Admins → MAJORITY Admins", prompts: true, given },
  "proposal submit": {
    args: "$FOLDER/update.pb",
    shows: "it has enough signatures",
    prompts: true,
    given: () => exchangeFiles("signed"),
  },
  "service exec": { args: "kafka2 -- true", shows: "run true in kafka2" },
  "service restart": { args: chaincode, shows: chaincode, prompts: true },
  "service stop": { args: chaincode, shows: `stop ${chaincode}`, prompts: true },
  "channel delete": {
    args: "old",
    shows: "state and private data of old",
    prompts: true,
    given: retainChannel,
  },
  "channel unjoin": {
    args: "mychannel foo27.org5.example.com --accept=data-loss",
    shows: "state and private data of mychannel",
    prompts: true,
    given: pausePeer,
  },
  maintain: { args: "", shows: "is not deployed" },
  "network patch": {
    args: "zk3 --run true",
    shows: 'run "true", one server at a time',
    prompts: true,
    given() {
      servers.elect("LFF");
      servers.read = (script) => (/ \| sh -n |echo running/.test(script) ? "" : undefined);
    },
  },
  "certs publish": { args: "", shows: "nothing to publish" },
  "service start": { args: "kafka1", shows: "to be started: kafka1" },
  "network hibernate": {
    args: "--accept=unread-ledger",
    shows: "there are no heights to record",
    prompts: true,
  },
  "network wake": { args: "", shows: "stack dev: start zookeeper1", given: hibernate },
  "backup create": {
    args: "",
    shows: "start kafka1 after an interrupted backup",
    prompts: true,
    given() {
      enableBackups();
      const reading = readRecordScript("backup-stopped", "dev");
      servers.read = (script) => {
        if (script === reading) return 'record {"services":["kafka1"]}\n';
        return script.includes('echo "stamp ') ? "" : undefined;
      };
    },
  },
  "backup prune": { args: "", shows: "keep 1 of 1 backups", prompts: true, given: enableBackups },
  "backup rehearse": {
    args: "",
    shows: "start isolated copies",
    prompts: true,
    given: () => enableBackups([{ name: "peer0.org1.example.com", server: "p1" }]),
  },
  "backup restore": {
    args: "latest --state",
    shows: "import the state of backup 20260102T000000Z",
    given: enableBackups,
  },
  "network migrate": {
    args: "raft",
    shows: "migrate from Kafka to Raft: copy, start, type",
    prompts: true,
    given: () => interruptMigration("copy"),
  },
  "recover quorum": {
    args: "--from orderer0.example.com",
    shows: "copy the volume of orderer0.example.com to orderer1.example.com",
    prompts: true,
    given: loseRaftQuorum,
  },
  "recover update": { args: "", shows: "release the state lock", prompts: true },
  "recover node": {
    args: "zookeeper3",
    shows: "start zookeeper3 with empty volumes",
    prompts: true,
    given() {
      servers.elect("LFF");
      loseVolume("zookeeper3");
    },
  },
  "volumes delete": { args: "dev-old", shows: "k1/dev-old", prompts: true, given: leaveVolume },
  "recover server": { args: "lost", shows: "remove these resources from the state", prompts: true },
  "network purge": { args: "", shows: "remove volume dev-kafka1-data on k1", prompts: true },
};

test.each([...commands.keys()].filter((name) => !readOnly.includes(name)))(
  "%s has --dry-run, --yes and --json, and changes nothing in a dry run or without confirmation",
  async (name) => {
    expect(Object.keys(mutating)).toContain(name);
    expect(commands.get(name)?.options.map(({ long }) => long)).toEqual(
      expect.arrayContaining(["--dry-run", "--yes", "--json"]),
    );
    const example = mutating[name];
    assert(example);
    example.given?.();
    const line = `${name} ${example.args}`.trim();
    const before = snapshot();
    const text = await run(`${name} --dry-run ${example.args}`.trim());
    expect(text.stdout + text.stderr).toContain(example.shows);
    const json = await run(`${name} --dry-run --yes --json ${example.args}`.trim());
    expect([text.status, json.status, JSON.parse(json.stdout)]).toEqual([0, 0, expect.any(Object)]);
    if (example.prompts)
      expect(await run(line)).toMatchObject({
        status: 1,
        stderr: expect.stringContaining(
          {
            "org import": "Pass --fingerprint",
            "channel accept": "Pass --fingerprint",
            "proposal sign": "with --digest",
          }[name] ?? "Pass --yes",
        ),
      });
    expect(snapshot()).toEqual(before);
  },
  120_000,
);

test.each([
  { phase: "copy", args: "--back", shows: "back to Kafka: start, reopen" },
  { phase: "done", args: "--yes", shows: "already uses Raft" },
])("migrate --dry-run $args changes nothing in phase $phase", async ({ phase, args, shows }) => {
  interruptMigration(phase);
  const before = snapshot();
  const result = await run(`network migrate raft --dry-run ${args}`);
  expect(result).toMatchObject({ status: 0, stdout: expect.stringContaining(shows) });
  expect(snapshot()).toEqual(before);
});

test.each([
  { command: "service stop", fails: false, minutes: 10 },
  { command: "service stop", fails: true, minutes: 0 },
  { command: "service restart", fails: false, minutes: 0 },
  { command: "service restart", fails: true, minutes: 0 },
  { command: "service start", fails: true, minutes: 0 },
])(
  "after $command (fails: $fails), the service stays silenced for $minutes minutes",
  async ({ command, fails, minutes }) => {
    writeStack({ ...referenceStack(), monitoring: { server: "p1", externalPrometheus: true } });
    servers.record = undefined;
    servers.elect("LFF");
    if (command === "service start") servers.containers.set("zookeeper3", { status: "exited" });
    if (fails) servers.refused.add("zookeeper3");
    expect((await run(`${command} zookeeper3 --yes`)).status).toBe(Number(fails));
    const written = [...servers.writes.join("").matchAll(/echo (\d+) .*monitoring\.\w+\.zookeeper3/g)].slice(
      -2,
    );
    const left = written.map(([, until]) => Math.max(0, Math.ceil((Number(until) - Date.now()) / 60_000)));
    expect(left).toEqual([minutes, minutes]);
  },
);

test("volumes delete removes nothing if one of the named volumes is in use", async () => {
  leaveVolume();
  expect(JSON.parse((await run("volumes list --json")).stdout).volumes).toMatchObject([
    { name: "dev-kafka1-data", status: "in use" },
    { name: "dev-old", status: "unused" },
  ]);
  expect([(await run("volumes delete dev-old dev-kafka1-data --yes")).status, writes]).toEqual([1, []]);
  expect([(await run("volumes delete dev-old --yes")).status, writes]).toEqual([0, ["remove volume"]]);
});

test("volumes delete removes nothing while the containers run but the nodes do not respond", async () => {
  leaveVolume();
  stubs.healthy = false;
  expect((await run("volumes delete dev-old --yes")).status).toBe(1);
  expect(writes).not.toContain("remove volume");
});

test("sdk --dry-run rejects a directory that is not empty, as the export would", async () => {
  exportCredentials();
  await expect(run("sdk Org1 --dry-run --out $FOLDER")).rejects.toThrow("is not empty");
});

describe("purge in a program that passes the stack file's settings to the component", () => {
  const own = "consortium:index:Consortium";
  const id = { urn: `${own}$x::fabric-id`, type: "random:index/randomId:RandomId", outputs: { hex: "3f9a" } };

  test("unprotects and destroys only the component", async () => {
    const format = { urn: `${own}$pulumi:index:Stash::status-format`, type: "pulumi:index:Stash" };
    stubs.resources = [
      { ...id, protect: true },
      { ...format, protect: true },
      { urn: "::database", type: "aws:rds:Instance", protect: true },
    ];
    await run("network purge --yes");
    expect(writes.filter((line) => /^pulumi (?!stack import)/.test(line))).toEqual([
      expect.stringContaining(
        `pulumi state unprotect ${id.urn} ${format.urn} ${own}$consortium:index:Journal::journal --yes`,
      ),
      expect.stringContaining(`--target **${own}**`),
    ]);
  });

  test.each([
    { type: "aws:s3:Bucket", protect: false },
    { type: "tls:index/privateKey:PrivateKey", protect: true },
  ])("without a component, refuses to destroy the program's own $type", async (other) => {
    stubs.resources = [
      { ...id, urn: "::fabric-id" },
      { urn: "::status-format", type: "pulumi:index:Stash", protect: true },
      { ...other, urn: `urn:pulumi:dev::consortium::${other.type}::mine` },
    ];
    await expect(run("network purge --yes")).rejects.toThrow(/would also destroy .*\n.*::mine\s*$/);
    expect(writes).toEqual([]);
  });

  test("deletes nothing while a resource of the program depends on the network", async () => {
    stubs.resources = [id, { urn: "::vault", type: "vault:kv:Secret", dependencies: [id.urn] }];
    await expect(run("network purge --yes")).rejects.toThrow("pulumi destroy --target '::vault'");
    expect(writes).toEqual([]);
  });

  test("recommends a command that removes only the component's containers", async () => {
    stubs.resources = [
      id,
      { urn: `urn:pulumi:dev::consortium::${own}$x::dev-kafka1`, type: "docker:index/container:Container" },
    ];
    expect((await run("network purge --yes")).stderr).toContain(
      `CONSORTIUM_ACCEPT=dev:data-loss pulumi destroy --target '**${own}**:Container::**' --target-dependents --stack dev`,
    );
  });
});

test("init --dry-run does not require --out", async () => {
  const result = await run("init --dry-run --servers 4");
  expect(result).toMatchObject({ status: 0, stdout: expect.stringContaining("consortium:fabric") });
});

test.each([
  { line: `service stop ${chaincode} --yes`, status: 0, event: { command: "service stop", result: "done" } },
  {
    line: "network purge --yes",
    status: 0,
    event: { command: "network purge", arguments: { removed: ["k1/dev-kafka1-data"] } },
  },
  // These two commands need no confirmation. Both exit with 1, because the fake Docker cannot start the Kafka broker.
  { line: "service start kafka1", status: 1, event: { command: "service start", result: "exit status 1" } },
  { line: "network wake", status: 1, event: { command: "network wake", result: "exit status 1" } },
])(
  "$line applies its change, prints one JSON document and writes to the audit log",
  async ({ line, status, event }) => {
    servers.elect("LFF");
    servers.refused.add("kafka1");
    if (line === "network wake") hibernate();
    const result = await run(`${line} --json`);
    expect([result.status, JSON.parse(result.stdout)]).toMatchObject([status, { stack: "dev" }]);
    expect([...servers.told, ...writes]).not.toEqual([]);
    expect(JSON.parse(readFileSync(join(folder, ".consortium/events.jsonl"), "utf8"))).toMatchObject(event);
  },
  120_000,
);

test("purge deletes no volume of a stack that has partners", async () => {
  stubs.resources = [storedCommand("partner-check", { stack: "dev", partners: ["Bank"] })];
  await expect(run("network purge --yes")).rejects.toThrow("shares a network with Bank");
  expect(writes).toEqual([]);
});

test("exec does not parse the options that belong to the command it runs", async () => {
  await expect(run("service exec kafka2 tool prune --yes")).rejects.toThrow("put -- before the program");
});

describe("the help", () => {
  // Commands of one network type, and generic commands whose help has a section for each type.
  const specific = [
    "init",
    "images wefe-package",
    "certs list",
    "certs revoke",
    "certs rotate",
    "certs rotate-ca",
    "ledger verify",
    ...["ledger block", "ledger tx", "shell", "chaincode list", "chaincode query", "chaincode invoke"],
    "sdk",
    "network migrate",
    "recover quorum",
    "certs publish",
    ...["org export", "org import", "channel remove"],
  ];

  test("for generic commands mentions network types only in its examples", () => {
    for (const [name, command] of commands)
      if (!specific.includes(name))
        expect(helpOf(command).replace(/^ {2}npx consortium .*$/gm, ""), name).not.toMatch(
          /fabric|kafka|zookeeper|\braft|couchdb|fisco|wefe/i,
        );
  });

  test("for `audit` lists the audited commands", () => {
    const [events] = [...commands.values()].filter((one) => one.name() === "audit").map(helpOf);
    expect(events).toContain(
      "\n  images pin\n  images export\n  monitoring test\n  monitoring export\n  ledger verify --write\n  chaincode invoke\n  shell\n  sdk\n  maintain\n  service restart\n",
    );
  });
});
