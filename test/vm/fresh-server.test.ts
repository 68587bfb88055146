/**
 * Takes a fresh Debian 13 server (a virtual machine with systemd, cgroup v2, ufw and a sudo login) from no Docker to a
 * Fabric network, and reboots it. The tests depend on each other and run in order. Run it with `npm run test:vm`.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { renderInventory } from "../../dev/lab/inventory.js";
import { labFolder } from "../../dev/lab/lab.js";
import { bootMachine, type VirtualMachine } from "../../dev/lab/vm/machine.js";
import type { PreflightReport } from "../../src/actions/preflight/report.js";
import { tryRun } from "../../src/runtime/process.js";
import { balances, LabStack } from "../e2e/support/stack.js";

let machine: VirtualMachine;
let stack: LabStack;

/** Connects to the peer from outside the server, through its firewall. */
async function peerCertificate(): Promise<string> {
  const connect = ["-connect", `127.0.0.1:${machine.forwardedPort}`];
  return (
    (await tryRun(["openssl", "s_client", ...connect], { timeoutSeconds: 60 }).catch(() => undefined))
      ?.stdout ?? ""
  );
}

beforeAll(async () => {
  machine = await bootMachine(7051, (line) => console.log(line));
  return machine.stop;
});

beforeAll(async () => {
  const inventory = join(labFolder, "vm-inventory.yaml");
  await writeFile(inventory, renderInventory({ s1: machine.server }));
  stack = await LabStack.create("vm", "test/vm/stack.yaml");
  await stack.configure((config) => {
    config["consortium:inventory"] = inventory;
  });
  // The server's disk is discarded, so the next run must start without state.
  return () => stack.pulumi("stack", "rm", "--yes", "--force", stack.name);
});

test("the server has systemd, cgroup v2, a firewall that denies inbound traffic, and no Docker", async () => {
  const facts = await machine.sudo(
    "cat /proc/1/comm; stat -fc %T /sys/fs/cgroup; command -v docker dockerd || getent group docker || echo no Docker",
  );
  expect(facts).toBe("systemd\ncgroup2fs\nno Docker\n");
  expect(await machine.sudo("ufw status verbose")).toMatch(
    /^Status: active\n.*^Default: deny \(incoming\)/ms,
  );
});

async function applyFirewall(format: string, ...options: string[]): Promise<void> {
  const { code, stdout, stderr } = await stack.consortiumRaw(
    "firewall",
    ...stack.stackOptions,
    "--format",
    format,
    ...options,
  );
  expect(code, stderr).toBe(0);
  await machine.sudo(stdout);
}

test("the rules that firewall prints can be applied", () => applyFirewall("ufw"));

test("the nftables unit loads its table, also after nftables.service has flushed all rules", async () => {
  const tables = (before: string) => machine.sudo(`${before}; /usr/sbin/nft list tables`);
  const table = `inet consortium_${stack.name}`;
  await machine.sudo("DEBIAN_FRONTEND=noninteractive apt-get install -y nftables");
  await applyFirewall("nftables-unit");
  expect(await tables(":")).toContain(table);
  expect(await tables("systemctl restart nftables; sleep 10")).toContain(table);
  const removal = `systemctl disable --now consortium-firewall-${stack.name}.service`;
  expect(await tables(`${removal}; systemctl stop nftables; ufw reload`)).not.toContain(table);
});

test("check passes, and says what it cannot check without Docker", async () => {
  const { servers } = await stack.consortium<{ servers: PreflightReport[] }>("check");
  expect(servers[0]?.rows).toContainEqual(
    expect.objectContaining({ check: "engine settings", verdict: "not checked" }),
  );
});

test("the first up installs Docker and creates a network that commits a transaction", async () => {
  await stack.up();
  expect(await machine.sudo("docker info --format '{{.CgroupDriver}} {{.CgroupVersion}}'")).toBe(
    "systemd 2\n",
  );
  expect(await balances(stack, "write")).toMatchObject([{ A: 9 }]);
  expect(await peerCertificate()).toContain("peer0.org1.example.com");
});

test("after a reboot, the network starts by itself and commits a transaction", async () => {
  await machine.reboot();
  const statusCode = async () => (await stack.tryConsortium("status")).code;
  await expect.poll(statusCode, { timeout: 1_200_000, interval: 15_000 }).toBe(0);
  expect(await balances(stack, "write")).toMatchObject([{ A: 8 }]);
  expect(await machine.sudo("ufw status")).toContain("Status: active");
  expect(await peerCertificate()).toContain("peer0.org1.example.com");
});

test("a second up changes nothing", () => stack.up("--expect-no-changes"));

test("a running firewalld blocks the peer until it has the rules, which survive its reload", async () => {
  await machine.sudo(
    "ufw disable; DEBIAN_FRONTEND=noninteractive apt-get install -y firewalld; systemctl start firewalld; firewall-cmd --state",
  );
  expect(await peerCertificate()).toBe("");
  await applyFirewall("firewalld");
  expect(await peerCertificate()).toContain("peer0.org1.example.com");
  await machine.sudo("firewall-cmd --reload; systemctl restart docker");
  const statusCode = async () => (await stack.tryConsortium("status")).code;
  await expect.poll(statusCode, { timeout: 1_200_000, interval: 15_000 }).toBe(0);
  expect((await stack.tryConsortium("status")).stdout).not.toContain("not-isolated");
  expect(await peerCertificate()).toContain("peer0.org1.example.com");
  expect(await balances(stack, "write")).toMatchObject([{ A: 7 }]);
});
