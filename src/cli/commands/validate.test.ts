import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { stringify } from "yaml";
import { storedStatus } from "../../../test/support/state/stored.js";
import { stackWith } from "../../../test/support/topology/rules/stack.js";
import { referenceStack } from "../../../test/support/topology/stack.js";
import type { Finding } from "../../config/findings.js";
import { emptyStatus } from "../../state/status.js";
import { ruleGroups } from "../../topology/rules/index.js";
import { validateFile } from "./validate.js";

const project = join(import.meta.dirname, "../../..");
let directory = "";
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "consortium-validate-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

function stackFile(stack: Readonly<Record<string, unknown>>): string {
  const path = join(directory, "Pulumi.test.yaml");
  const config = Object.fromEntries(
    Object.entries(stack).map(([key, value]) => [`consortium:${key}`, value]),
  );
  writeFileSync(path, stringify({ config }));
  return path;
}

async function findingsOf(file: string): Promise<Finding[]> {
  return JSON.parse((await validateFile(file, "json")).output) as Finding[];
}

const bad = join(project, "test/snapshots/stacks/bad.yaml");
const idsOf = async (file: string) => (await findingsOf(file)).map(({ path, rule }) => `${path} ${rule}`);

/** The mistakes in bad.yaml that do not depend on a value that the schema rejects. */
const independent = [
  "accept[0] accept",
  "accept[1] accept",
  "fabric.ordering.kafka kafka-replication",
  "fabric.ordering.kafka.kafka2.id id-twice",
  'fabric.ordering.kafkaProperties["log.dirs"] kafka-property',
  "fabric.ordering.orderers.orderer1.server shared-server",
  "fabric.ordering.type consensus-version",
  "fabric.ordering.zookeeper zookeeper-quorum",
  "fabric.organizations.Org1.anchors[0] anchor-unknown",
  "fabric.organizations.Org1.domain domain-twice",
  "fabric.organizations.Org1.peers.peer0.port port-unwritten",
  "fabric.organizations.Org6.mspId msp-id-twice",
  "fabric.organizations.Org6.peers.peer0.port port-unwritten",
];

test("schema errors are reported together with the findings that do not depend on them", async () => {
  expect((await idsOf(bad)).sort()).toEqual(
    [
      ...independent,
      "dta unknown-key",
      "fabric.channels.MyChannel bad-name",
      "fabric.ordering.batch.absoluteMaxBytes out-of-range",
      "fabric.ordering.batch.timeout wrong-type",
      "images.references.fabric-peer malformed",
      "servers.k1.hostKey missing",
      "servers.zk1.memory malformed",
      'servers["o1;reboot"] bad-name',
    ].sort(),
  );
});

test("once the schema errors are corrected, all other findings are reported at once", async () => {
  const file = join(directory, "Pulumi.corrected.yaml");
  const text = readFileSync(bad, "utf8")
    .replace(/.*(:dta|MyChannel|batch|references|o1;reboot"):.*\n/g, "")
    .replace("16GB", "16GiB")
    .replace("198.51.100.14,", "198.51.100.14, hostKey: *key,");
  writeFileSync(file, text);
  expect((await idsOf(file)).sort()).toEqual(
    [
      ...independent,
      "fabric.channels.mychannel channel-redundancy",
      "fabric.channels.mychannel.chaincodes.mycc.policy chaincode-policy",
      "fabric.channels.mychannel.organizations[1] channel-organization",
      "fabric.ordering.zookeeper.zookeeper2.server unknown-server",
      "fabric.organizations.Org5.peers organization-peers",
      "servers single-zone",
      "servers.k2.memory server-fits",
      "servers.k3.ssh.jump jump-host",
      "servers.o2 port-twice",
      "servers.zk2.address address-twice",
    ].sort(),
  );
});

test("every finding has a message, a remedy and a documented rule", async () => {
  const known = ruleGroups.flatMap(({ rules }) => rules.map(({ id }) => id));
  for (const { path, rule, message, remedy } of await findingsOf(
    join(project, "test/snapshots/stacks/bad.yaml"),
  )) {
    expect(known, path).toContain(rule);
    expect(message, path).not.toBe("");
    expect(remedy, path).not.toBe("");
  }
});

test("the text output says when rules were skipped", async () => {
  const outputOf = async (cpus: unknown) =>
    (await validateFile(stackFile(stackWith({ "servers.k1.cpus": cpus })), "text")).output;
  expect(await outputOf("many")).toContain("were skipped");
  expect(await outputOf(1)).not.toContain("were skipped");
});

test("the text output lists errors before warnings", async () => {
  const { output } = await validateFile(join(project, "test/snapshots/stacks/bad.yaml"), "text");
  const kinds = output.split("\n").flatMap((line) => /^(error|warning) /.exec(line)?.[1] ?? []);
  expect(kinds.lastIndexOf("error")).toBeLessThan(kinds.indexOf("warning"));
});

test.each([
  {
    change: { "servers.k1.hostKey": undefined },
    finding: {
      path: "servers.k1.hostKey",
      message: "missing",
      remedy: "set the public host key, e.g. from: ssh-keyscan -t ed25519 198.51.100.14",
    },
  },
  {
    change: { "servers.k1.memory": "6GiB" },
    finding: {
      path: "servers.k1.memory",
      rule: "server-fits",
      message: "not enough memory for the server's services",
      found: "6GiB",
      allowed: "6656MiB or more: production/kafka 6GiB, 512MiB for the system",
    },
  },
  {
    change: { "fabric.ordering.orderers.orderer0": "o9" },
    finding: {
      path: "fabric.ordering.orderers.orderer0.server",
      rule: "unknown-server",
      found: "o9",
      remedy: "correct the name, or add the server",
    },
  },
  {
    change: { "fabric.organizations.Org1.foreign": { bundle: "org1.json" } },
    finding: { path: "fabric.organizations.Org1.foreign", rule: "unsupported" },
  },
  {
    change: { "fabric.channels.mychannel.organizations": [] },
    finding: {
      path: "fabric.channels.mychannel.organizations",
      rule: "out-of-range",
      allowed: "at least 1 entry",
    },
  },
])("one mistake in a valid file gives one actionable error: %j", async ({ change, finding }) => {
  const errors = (await findingsOf(stackFile(stackWith(change)))).filter(
    ({ severity }) => severity === "error",
  );
  expect(errors).toEqual([expect.objectContaining(finding)]);
});

test("server sizes are still validated when a service references an unknown server", async () => {
  const stack = stackWith({ "fabric.ordering.orderers.orderer0": "o9", "servers.p1.cpus": 1 });
  const errors = (await findingsOf(stackFile(stack))).filter(({ severity }) => severity === "error");
  expect(errors.map(({ path }) => path)).toEqual([
    "fabric.ordering.orderers.orderer0.server",
    "servers.p1.cpus",
  ]);
});

test("a finding in an inventory has a path that includes the inventory's file name", async () => {
  const { servers, ...rest } = stackWith({ "servers.k1.cpus": 1, "servers.k2.address": "198.51.100.14" });
  writeFileSync(join(directory, "hosts.yaml"), stringify(servers));
  const errors = (await findingsOf(stackFile({ ...rest, inventory: "hosts.yaml" }))).filter(
    ({ severity }) => severity === "error",
  );
  expect(errors.map(({ path }) => path)).toEqual(["hosts.yaml: k1.cpus", "hosts.yaml: k2.address"]);
});

/** A change that causes a warning. */
const plaintext = { "fabric.ordering.tls": false };

test("a valid file is reported with its warnings and each server's services", async () => {
  const { output, status } = await validateFile(stackFile(stackWith(plaintext)), "text");
  expect(status).toBe(0);
  expect(output).toMatch(/^warning fabric\.ordering\.tls: .* \[kafka-plaintext\]$/m);
  expect(output).toMatch(/^stack test, tier production, data keep: 16 services on 13 servers$/m);
  expect(output).toMatch(
    /^ {2}k1 +198\.51\.100\.14 +2 of 64 +6\.5 GiB of 256 GiB +200 GiB of 8 TiB +kafka1$/m,
  );
  expect(output).toMatch(/Pulumi\.test\.yaml: valid, 0 errors, 1 warning\n$/);
});

test("an accepted warning is not shown again", async () => {
  const stack = stackWith({ ...plaintext, accept: ["kafka-plaintext"] });
  const { output, status } = await validateFile(stackFile(stack), "text");
  expect([output.includes("kafka-plaintext"), status]).toEqual([false, 0]);
});

test("an unused `consortium:accept` entry is a warning, not an error", async () => {
  const file = stackFile(stackWith({ accept: ["kafka-plaintext"] }));
  expect(await findingsOf(file)).toMatchObject([
    { path: "accept[0]", rule: "accept-unused", severity: "warning" },
  ]);
  expect((await validateFile(file, "text")).status).toBe(0);
});

test.each([
  { file: "test/snapshots/stacks/bad.yaml", status: 1 },
  { file: "Pulumi.prod.yaml", status: 1 },
  { file: "nowhere.yaml", status: 2 },
  { file: "package.json", status: 1 },
])("validating $file exits with status $status", async ({ file, status }) => {
  expect((await validateFile(join(project, file), "text")).status).toBe(status);
});

test.each([
  { state: "empty", status: emptyStatus, severities: ["error"] },
  {
    state: "deployed",
    status: Object.defineProperty(storedStatus([]), "isNew", { value: false }),
    severities: [],
  },
  { state: "unreadable", status: undefined, severities: ["warning"] },
])(
  "if the state is $state, the example's lack of backups gives $severities",
  async ({ status, severities }) => {
    const verdict = await validateFile(
      join(project, "Pulumi.prod.yaml"),
      "json",
      undefined,
      async () => status,
    );
    const findings = (JSON.parse(verdict.output) as Finding[]).filter(
      ({ rule }) => rule === "backup-missing",
    );
    expect(findings.map(({ severity }) => severity)).toEqual(severities);
    expect(verdict.status).toBe(severities.includes("error") ? 1 : 0);
  },
);

test("paths are relative to the program's directory, as in pulumi up", async () => {
  const stack = referenceStack();
  Object.assign(stack.fabric.channels?.mychannel?.chaincodes?.mycc ?? {}, { collectionsFile: "c.json" });
  const file = stackFile(stack);
  mkdirSync(join(directory, "program"));
  writeFileSync(join(directory, "program/c.json"), "[]");
  expect((await validateFile(file, "text")).output).toContain("collectionsFile: the file cannot be read");

  writeFileSync(join(directory, "Pulumi.yaml"), "name: test\nruntime: nodejs\nmain: program");
  onTestFinished(() => rmSync(join(directory, "Pulumi.yaml")));
  expect((await validateFile(file, "text")).status).toBe(0);
});
