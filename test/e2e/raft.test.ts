/**
 * The demo network, Fabric on Raft on four lab hosts: deploy with one `pulumi up`, use, recover from losing the leader
 * and then a leader's disk, and destroy. No two hosts are alike. The tests depend on each other and run in order.
 */

import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { downHosts } from "../../dev/lab/down.js";
import type { HostSettings } from "../../dev/lab/host-settings.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { ensureImages } from "../../dev/lab/images/build.js";
import { currentLab, labFolder } from "../../dev/lab/lab.js";
import { privateAddressOf } from "../../dev/lab/subnet.js";
import { cachePath } from "../../src/cli/checkout.js";
import type { ReplaceReport } from "../../src/cli/commands/replace.js";
import type { RaftStatus } from "../../src/topology/fabric/status/raft.js";
import type { StatusReport } from "../../src/topology/status/report.js";
import { mychannelOf, organizationOf } from "../faults/edits.js";
import { findTransaction, hasChromium, hostilePayload, withDashboard } from "../support/browser.js";
import daemon from "./daemon-defaults.json" with { type: "json" };
import {
  changedContainers,
  containers,
  countLogins,
  findLeftovers,
  newLogins,
  onHost,
  onHosts,
} from "./support/hosts.js";
import { callWithBundle } from "./support/sdk.js";
import { balances, LabStack } from "./support/stack.js";

const hosts = ["s1", "s2", "s3", "s4"] as const;
/** s1 runs the registry. The defaults in `daemon` must not cause a diff in any update below. */
const settings: Record<string, HostSettings> = {
  s1: { engine: "current", daemon, user: "deploy" },
  s2: { nat: "plain" },
  s3: { engine: "current", daemon, user: "deploy", jump: "bastion" },
  s4: { jump: "bastion" },
  bastion: { user: "deploy" },
};
const cleanHosts = Object.fromEntries(hosts.map((host) => [host, ""]));
let stack: LabStack;
/** The public address of s2. */
let publicAddress = "";
/** The orderer that leads the channel. */
let leader = "";

type RaftReport = StatusReport & { readonly raft?: RaftStatus };

/** Returns the report and exit status of `npx consortium status`. */
async function status(): Promise<{ readonly code: number; readonly report: RaftReport }> {
  const { code, stdout } = await stack.tryConsortium("status");
  return { code, report: JSON.parse(stdout) as RaftReport };
}

const values = async (write?: "write") => (await balances(stack, write)).map(({ A }) => A);

beforeAll(async () => {
  const logProgress = (line: string) => console.log(line);
  await ensureImages("node-chaincode", logProgress);
  const names = Object.keys(settings);
  const servers = await labUp(currentLab(), {
    names,
    settings,
    disk: undefined,
    promise: undefined,
    logProgress,
  });
  publicAddress = servers.s2?.address ?? "";
  const inventory = join(labFolder, "nat.inventory.yaml");
  const s2 = { ...servers.s2, listenAddress: privateAddressOf(publicAddress) };
  await writeFile(inventory, stringify({ ...servers, s2 }));
  stack = await LabStack.create("raft", "Pulumi.dev.yaml");
  await stack.configure((config) => {
    config["consortium:inventory"] = inventory;
    const bar = { cpus: 0.25, cpuLimit: 1.5, memory: "600MiB", env: { GOGC: "200" } };
    Object.assign(config, { "consortium:overrides": { "bar.org5.example.com": bar } });
    organizationOf(config, "Org1").users = ["User1", { name: "Writer", attributes: { role: "writer" } }];
    const source = "test/e2e/chaincode";
    const notes = {
      path: source,
      collectionsFile: `${source}/collections.json`,
      policy: "OR('Org1MSP.peer')",
      check: { function: "touch" },
    };
    Object.assign(mychannelOf(config).chaincodes ?? {}, { notes });
  });
  // Other tests expect default hosts.
  return () => downHosts(currentLab(), names, logProgress);
});

test("the servers run both an old Docker and a current one with the containerd image store", async () => {
  const engines = await onHosts("docker info --format '{{.ServerVersion}} {{.DriverStatus}}'", ["s3", "s4"]);
  expect(Number.parseInt(engines.s3 ?? "", 10)).toBeGreaterThanOrEqual(28);
  expect(engines.s3).toContain("io.containerd.snapshotter");
  expect(engines.s4).not.toContain("io.containerd.snapshotter");
});

describe("the first up", () => {
  test("creates a network whose orderers follow one leader", async () => {
    const { summary } = await stack.up();
    expect(summary.errored).toBeUndefined();
    const { code, report } = await status();
    expect([code, report.findings]).toEqual([0, []]);
    expect(report.raft).toMatchObject({
      ...{ orderers: 3, planned: 3 },
      channels: { mychannel: { active: 3, size: 3 } },
    });
    leader = report.raft?.channels.mychannel?.leader ?? "";
  });

  test("a transfer through one organisation's peer is visible on the other organisation's peers", async () => {
    expect(await values()).toEqual([10, 10, 10]);
    expect(await values("write")).toEqual([9, 9, 9]);
  });

  test("a chaincode from source stores transient data for a user with an attribute, and tx shows only its hash", async () => {
    const transient = join(stack.temporary, "note.json");
    await writeFile(transient, '{"note": "confidential"}');
    const write = ["chaincode", "invoke", "notes", "write", "n1", "--transient", transient];
    expect(await stack.tryConsortium(...write)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("only a writer"),
    });
    const { transactionId, block } = await stack.consortium<{ transactionId: string; block: number }>(
      ...write,
      "--user",
      "Writer",
    );
    expect(await stack.consortium("chaincode", "query", "notes", "read", "n1")).toMatchObject({
      result: "confidential",
    });
    const shown = await stack.consortium("tx", transactionId, "--org", "Org5");
    const details = {
      creator: "Writer@org1.example.com (Org1MSP)",
      args: ["n1"],
      privateWrites: [{ collection: "notes" }],
    };
    expect(shown).toMatchObject({ block, status: "VALID", details });
    expect(await stack.consortium("block")).toMatchObject({
      number: block,
      transactions: [{ id: transactionId }],
    });
    expect(await stack.consortium("chaincode", "list")).toMatchObject([
      { name: "mycc" },
      { name: "notes", sequence: 1, collections: ["notes"] },
    ]);
  });

  test("verify --write does not submit a check that writes", async () => {
    const { code, stderr } = await stack.tryConsortium("verify", "--write", "--chaincode", "notes");
    expect([code, stderr]).toEqual([2, expect.stringContaining("touch of notes writes to the ledger")]);
  });

  test("peer and osnadmin work in the shell, through the jump host, and the ledger has no transient data", async () => {
    const inShell = async (...args: string[]) =>
      (await stack.consortiumRaw("shell", ...stack.stackOptions, ...args)).stdout;
    const fetch = "cd $FABRIC_CFG_PATH && peer channel fetch newest block -c mychannel && base64 block";
    const block = Buffer.from(await inShell("Org5", "--", "sh", "-c", fetch), "base64");
    expect([block.includes("notes"), block.includes("confidential")]).toEqual([true, false]);
    const list = [
      "--orderer",
      "orderer2.example.com",
      "--",
      "sh",
      "-c",
      "osnadmin channel list $OSNADMIN_FLAGS",
    ];
    expect(await inShell("OrdererOrg", ...list)).toContain('"name": "mychannel"');
    expect((await readdir(stack.temporary)).filter((name) => name.includes("shell"))).toEqual([]);
  });

  test("a peer's container has the resources and the variable of its override", async () => {
    const [{ HostConfig, Config }] = JSON.parse(
      await onHost("s4", "docker inspect raft-bar.org5.example.com"),
    );
    expect(HostConfig).toMatchObject({ CpuShares: 256, NanoCpus: 1_500_000_000, Memory: 629_145_600 });
    expect(Config.Env).toContain("GOGC=200");
  });

  test("a second up changes nothing and opens no SSH connection", async () => {
    const before = await countLogins(hosts);
    await stack.up("--expect-no-changes");
    expect(newLogins(before, await countLogins(hosts))).toEqual({});
  });

  test("neither the engines' defaults nor the image ids of the containerd store are reported as drift", async () => {
    expect(await stack.consortium("drift")).toMatchObject({ drift: [] });
  });
});

test.skipIf(!hasChromium)(
  "the dashboard finds a transaction, shows its payload as text, and shows a node go down",
  () =>
    withDashboard(stack, async (page) => {
      const transient = join(stack.temporary, "note.json");
      const write = ["notes", "write", hostilePayload, "--transient", transient, "--user", "Writer"];
      const { transactionId, block } = await stack.consortium<{ transactionId: string; block: number }>(
        "chaincode",
        "invoke",
        ...write,
      );
      await page.getByText("Tolerates 1 failure").waitFor();
      expect(await findTransaction(page, transactionId)).toContain(hostilePayload);
      expect(await page.locator("main img, main script").count()).toBe(0);
      await page.screenshot({ path: cachePath("dashboard-transaction.png") });
      await page.getByRole("navigation").getByRole("link", { name: "mychannel" }).click();
      await page.getByRole("link", { name: String(block), exact: true }).click();
      await page.getByRole("cell", { name: "notes write" }).waitFor();

      await page.getByRole("link", { name: "Overview" }).click();
      const follower = leader === "orderer1.example.com" ? "orderer2.example.com" : "orderer1.example.com";
      const { host = "", id } = (await containers(stack.name, hosts))[follower] ?? {};
      await onHost(host, `docker kill ${id}`);
      await page.getByText("No fault tolerance").waitFor();
      await page.getByRole("region", { name: "Alarms" }).getByText(follower).first().waitFor();
      await page.screenshot({ path: cachePath("dashboard.png"), fullPage: true });
      await stack.consortium("start", follower, "--yes");
      await page.getByText("Tolerates 1 failure").waitFor();
    }),
);

describe("the leader's container is removed", () => {
  test("the remaining orderers elect a new leader, and status reports the missing orderer", async () => {
    const removed = (await containers(stack.name, hosts))[leader];
    if (!removed) throw new Error(`no container of ${leader}`);
    await onHost(removed.host, `docker rm -fv ${removed.id} >/dev/null`);
    const led = async () => (await status()).report.raft?.channels.mychannel;
    await expect.poll(led, { timeout: 120_000 }).toMatchObject({ active: 2, leader: expect.any(String) });
    const { code, report } = await status();
    expect(code).toBe(1);
    expect(report.findings.map(({ level, subject }) => `${level} ${subject}`)).toEqual([
      `bad ${leader} on ${removed.host}`,
      "warn orderers",
    ]);
    expect(await values("write")).toEqual([8, 8, 8]);
  });

  test("up --refresh recreates only that container, with its data", async () => {
    const before = await containers(stack.name, hosts);
    const { text } = await stack.up("--refresh");
    expect(changedContainers(before, await containers(stack.name, hosts))).toEqual([leader]);
    expect(text).not.toMatch(/mychannel-(genesis|join|mycc)\S* (creating|updating)/);
    const { code, report } = await status();
    expect([code, report.findings]).toEqual([0, []]);
    expect(report.raft?.channels.mychannel?.active).toBe(3);
    expect(await values("write")).toEqual([7, 7, 7]);
    await stack.up("--expect-no-changes");
  });
});

describe("the leader's disk is lost", () => {
  test("one command rebuilds the orderer as a voting member", async () => {
    const { leader: lost = "" } = (await status()).report.raft?.channels.mychannel ?? {};
    const removed = (await containers(stack.name, hosts))[lost];
    if (!removed) throw new Error(`no container of ${lost}`);
    const volume = `${stack.name}-${lost}-ledger`;
    await onHost(removed.host, `docker rm -fv ${removed.id} >/dev/null; docker volume rm ${volume}`);
    const before = await containers(stack.name, hosts);
    const report = await stack.consortium<ReplaceReport>("replace", lost, "--yes");
    expect(report).toMatchObject({ service: lost, way: "begin", volumes: [volume], refused: [], done: true });
    expect(changedContainers(before, await containers(stack.name, hosts))).toEqual([lost]);
    const { code, report: after } = await status();
    expect([code, after.findings]).toEqual([0, []]);
    expect(after.raft?.channels.mychannel).toMatchObject({ active: 3, size: 3 });
    expect(await values("write")).toEqual([6, 6, 6]);
    await stack.up("--expect-no-changes");
  });
});

test("a client that has only the SDK bundle commits a transaction through a peer behind NAT", async () => {
  expect(await onHost("s2", "ip -4 address")).not.toContain(`inet ${publicAddress}/`);
  expect(await callWithBundle(stack)).toBe(`grpcs://${publicAddress}:7051`);
});

describe("destroy", () => {
  test("leaves no stack resources on any server", async () => {
    await stack.destroy();
    expect(await findLeftovers(hosts)).toEqual(cleanHosts);
  });
});

test("no command sent a packet directly to a server behind the jump host", async () => {
  const dropped = await onHosts("iptables -t mangle -nvxL PREROUTING | awk '/lab-operator/ { print $1 }'", [
    "s3",
    "s4",
  ]);
  expect(dropped).toEqual({ s3: "0\n", s4: "0\n" });
});
