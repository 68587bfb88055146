import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Finding } from "../../config/findings.js";
import { stackWith } from "../../topology/rules/testing/stack.js";
import { validateFile } from "../commands/validate.js";
import { createProgram } from "../program.js";

/* A user's repository: a stack file with its plan, and no Pulumi state. */

let directory = "";
const file = () => join(directory, "Pulumi.bank.yaml");
const lock = () => join(directory, "plans/bank/genesis.lock.yaml");
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "committed-plan-"));
  vi.spyOn(process.stdout, "write").mockReturnValue(true);
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(directory, { recursive: true });
});

type Changes = Readonly<Record<string, unknown>>;

function write(changes: Changes): void {
  const config = Object.entries(stackWith(changes)).map(([key, value]) => [`consortium:${key}`, value]);
  writeFileSync(file(), JSON.stringify({ config: Object.fromEntries(config) }));
}

const plan = (...options: string[]) =>
  createProgram(() => {}).parseAsync(["plan", file(), ...options], { from: "user" });

async function conflicts(): Promise<string[]> {
  const findings = JSON.parse((await validateFile(file(), "json")).output) as Finding[];
  return findings
    .filter(({ severity, rule }) => severity === "error" || rule === "migration-required")
    .map(({ severity, path }) => `${severity} ${path}`);
}

const raft = {
  "fabric.ordering.type": "etcdraft",
  "fabric.ordering.tls": undefined,
  "fabric.ordering.zookeeper": undefined,
  "fabric.ordering.kafka": undefined,
};
const nodes = { node0: "k1", node1: "k2", node2: "k3", node3: "k4" };
const chain = (version = "3.2.0") => ({
  fabric: undefined,
  fisco: { version, acceptNoFaultTolerance: true, agencies: { bank: { nodes } } },
});
const channel = { organizations: ["Org1", "Org5"] };

test.each<{ title: string; from?: Changes; to: Changes; reports: string[] }>([
  { title: "no change", to: {}, reports: [] },
  { title: "a new batch timeout", to: { "fabric.ordering.batch": { timeout: "3s" } }, reports: [] },
  { title: "a new channel", to: { "fabric.channels.audit": channel }, reports: [] },
  { title: "a removed channel", from: { "fabric.channels.audit": channel }, to: {}, reports: [] },
  {
    title: "another system channel",
    to: { "fabric.ordering.systemChannel": "other" },
    reports: ["error fabric.ordering.systemChannel"],
  },
  {
    title: "another domain",
    to: { "fabric.organizations.Org1.domain": "bank.example.com" },
    reports: ["error fabric.organizations.Org1.domain"],
  },
  {
    title: "a renamed channel",
    from: { "fabric.channels.audit": channel },
    to: { "fabric.channels.review": channel },
    reports: ["error fabric.channels.review"],
  },
  { title: "Raft instead of Kafka", to: raft, reports: ["warning fabric.ordering.type"] },
  { title: "Kafka instead of Raft", from: raft, to: {}, reports: ["error fabric.ordering.type"] },
  {
    title: "another gas limit",
    from: chain(),
    to: { ...chain(), "fisco.genesis": { gasLimit: 400_000_000 } },
    reports: ["error fisco.genesis.gasLimit"],
  },
  { title: "a newer FISCO BCOS 3.x", from: chain(), to: chain("3.7.3"), reports: [] },
  {
    title: "FISCO BCOS 3.x instead of 2.9",
    from: chain("2.9.1"),
    to: chain(),
    reports: ["error fisco.version"],
  },
])("after $title, validate reports $reports", async ({ from = {}, to, reports }) => {
  write(from);
  await plan();
  write(to);
  expect(await conflicts()).toEqual(reports);
  expect((await validateFile(file(), "text")).status).toBe(reports[0]?.startsWith("error") ? 1 : 0);
});

test("rendering the plan again does not hide a conflict, unless the remedy's --reset-genesis is passed", async () => {
  write({});
  await plan();
  const committed = readFileSync(lock(), "utf8");
  write({ "fabric.ordering.systemChannel": "other" });
  for (const options of [[], ["--check"]])
    await expect(plan(...options)).rejects.toThrow(/plans\/bank; if .* plan \S+ --reset-genesis/);
  expect(readFileSync(lock(), "utf8")).toBe(committed);
  await plan("--reset-genesis");
  expect(await conflicts()).toEqual([]);
});

test("a node that moves off a lost server is refused with the remedy for after forget", async () => {
  write(raft);
  await plan();
  write({ ...raft, "fabric.ordering.orderers.orderer0": "k1" });
  await expect(plan()).rejects.toThrow(
    /server of node orderer0.*forget has removed the server.* --reset-genesis/s,
  );
});

test("a stack without a plan is not compared", async () => {
  write({});
  expect([await conflicts(), existsSync(lock())]).toEqual([[], false]);
});

test.each(["", "<<<<<<< HEAD\nnetworks: {}\n=======\n", "networks: {fabric: 1}\nidentities: []\n"])(
  "the damaged lock %j is an error with a remedy that works",
  async (text) => {
    write(raft);
    await plan();
    write({});
    writeFileSync(lock(), text);
    await expect(conflicts()).rejects.toThrow("plans/bank/genesis.lock.yaml is damaged");
    await plan("--reset-genesis");
    expect(await conflicts()).toEqual([]);
  },
);

test("a plan that was rendered with a substitute inventory is compared using that inventory", async () => {
  const inventory = JSON.stringify(stackWith({}).servers);
  mkdirSync(join(directory, "plans"));
  writeFileSync(join(directory, "plans/bank.inventory.yaml"), inventory);
  writeFileSync(join(directory, "hosts.yaml"), inventory.replaceAll('"198.51.100.', '"203.0.113.'));
  const own = { servers: undefined, inventory: "hosts.yaml" };
  write(own);
  await plan();
  expect(readFileSync(join(directory, "hosts.yaml"), "utf8")).not.toBe(inventory);
  expect(await conflicts()).toEqual([]);
  write({ ...own, "fabric.ordering.systemChannel": "other" });
  expect(await conflicts()).toEqual(["error fabric.ordering.systemChannel"]);
});
