/**
 * The demo network, Fabric on Raft on four lab hosts: deploy with one `pulumi up`, use, recover from losing the leader
 * and then a leader's disk, and destroy. No two hosts are alike. The tests depend on each other and run in order.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { downHosts } from "../../dev/lab/down.js";
import type { HostSettings } from "../../dev/lab/host-settings.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { currentLab, labFolder } from "../../dev/lab/lab.js";
import { privateAddressOf } from "../../dev/lab/subnet.js";
import type { ReplaceReport } from "../../src/cli/commands/replace.js";
import type { RaftStatus } from "../../src/topology/fabric/status/raft.js";
import type { StatusReport } from "../../src/topology/status/report.js";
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
import { LabStack } from "./support/stack.js";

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

/** Reads A and B on every peer. With `write`, first transfers 1 from A to B. */
async function values(write?: "write"): Promise<readonly Readonly<Record<string, string>>[]> {
  const { readings } = await stack.consortium<{
    readonly readings: readonly { readonly values: Readonly<Record<string, string>> }[];
  }>("verify", ...(write ? ["--write"] : []));
  return readings.map((reading) => reading.values);
}
const three = (a: number, b: number) => Array(3).fill({ A: String(a), B: String(b) });

beforeAll(async () => {
  const logProgress = (line: string) => console.log(line);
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
    expect(await values()).toEqual(three(10, 20));
    expect(await values("write")).toEqual(three(9, 21));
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
      "warn channel mychannel",
    ]);
    expect(await values("write")).toEqual(three(8, 22));
  });

  test("up --refresh recreates only that container, with its data", async () => {
    const before = await containers(stack.name, hosts);
    const { text } = await stack.up("--refresh");
    expect(changedContainers(before, await containers(stack.name, hosts))).toEqual([leader]);
    expect(text).not.toMatch(/mychannel-(genesis|join|mycc)\S* (creating|updating)/);
    const { code, report } = await status();
    expect([code, report.findings]).toEqual([0, []]);
    expect(report.raft?.channels.mychannel?.active).toBe(3);
    expect(await values("write")).toEqual(three(7, 23));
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
    expect(await values("write")).toEqual(three(6, 24));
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
