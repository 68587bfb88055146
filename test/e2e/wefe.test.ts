/**
 * Deploys `examples/Pulumi.wefe-demo.yaml` (a union with its chain, and one member) to two lab hosts, using the lab's fixture of
 * the vendor's package. Closed-source services are replaced by stubs that exit if a required file, name or service is
 * wrong. The tests depend on each other and run in order.
 */

import { spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { docker } from "../../dev/lab/docker.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { type Inventory, renderInventory } from "../../dev/lab/inventory.js";
import { containerOf, currentLab, inventoryFile, labFolder } from "../../dev/lab/lab.js";
import { parseCapacityOption } from "../../dev/lab/simulated-capacity.js";
import { ensureWefePackage } from "../../dev/lab/wefe-package/build.js";
import { root } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import type { StatusReport } from "../../src/topology/health/status/report.js";
import type { WefeManualStep } from "../../src/topology/wefe/plan/types.js";
import { withAccepted } from "../support/accepted.js";
import { admissionAt, reachablePorts } from "./support/exposure.js";
import {
  changedContainers,
  containers,
  countLogins,
  findLeftovers,
  newLogins,
  onHost,
  onHosts,
} from "./support/hosts.js";
import { type Configuration, LabStack, showTestTransaction } from "./support/stack.js";
import { joinUnion, wefeMongo, wefeSql } from "./support/wefe.js";

const hosts = ["u1", "m1"] as const;
/** A lab host that the stack does not know. */
const outsider = "x1";
const cleanHosts = Object.fromEntries(hosts.map((host) => [host, ""]));
let stack: LabStack;
let inventory: Inventory;

const addressOf = (host: string) => inventory[host]?.address ?? "";
const currentContainers = () => containers(stack.name, hosts);

/** Fetches a service's response from outside its server. */
async function fetchJson(url: string): Promise<unknown> {
  const response = await fetch(url, { signal: AbortSignal.timeout(10_000) });
  return response.json();
}

const sql = (statement: string) => wefeSql(stack.name, statement);

/** Returns the ports that the outsider reaches, by host. */
async function exposure(): Promise<Record<string, number[]>> {
  const scan = async (host: string) => [host, await reachablePorts(outsider, host, addressOf(host))];
  return Object.fromEntries(await Promise.all(hosts.map(scan)));
}

/** Runs this machine's `nft` in a lab host's network namespace. */
async function nft(host: string, rules: string): Promise<void> {
  const pid = await docker(["inspect", "--format", "{{.State.Pid}}", containerOf(currentLab(), host)]);
  await run(["nsenter", "--target", pid.trim(), "--net", "nft", "-f", "-"], { stdin: rules });
}

function statePasswordsChanged(config: Configuration): void {
  const { union, members } = Object(config)["consortium:wefe"];
  for (const side of [union, members.alpha]) side.defaultPasswords = "changed";
}

async function status(): Promise<{ readonly code: number; readonly report: StatusReport }> {
  const { code, stdout } = await stack.tryConsortium("status");
  return { code, report: JSON.parse(stdout) as StatusReport };
}

beforeAll(async () => {
  const logProgress = (line: string) => console.log(line);
  await ensureWefePackage(logProgress);
  inventory = await labUp(currentLab(), {
    names: [...hosts, outsider],
    disk: undefined,
    // The hosts declare the capacity that WeFe requires for a member with optional services. Test machines have less.
    promise: parseCapacityOption("cpus=9,memory=36GiB,disk=300GiB"),
    // The package's images are loaded from an archive, and the containerd image store gives them other ids.
    settings: { m1: { engine: "current", user: "deploy" } },
    logProgress,
  });
  const { [outsider]: _, ...servers } = inventory;
  await writeFile(inventoryFile, renderInventory(servers));
  stack = await LabStack.create("wefe-demo", "examples/Pulumi.wefe-demo.yaml");
});

describe("the first up", () => {
  test("leaves the union and board services running", async () => {
    const { summary } = await stack.up();
    expect(summary.errored).toBeUndefined();
    expect(await fetchJson(`http://${addressOf("u1")}:8086/union-service/service/alive`)).toMatchObject({
      code: 0,
    });
    expect(await onHost("m1", "curl -s http://172.30.0.1:80/board-service/service/alive")).toContain(
      '"code":0',
    );
    const { code, report } = await status();
    const message = expect.stringContaining(
      "waits for the member to join: follow pulumi stack output byHand",
    );
    expect([code, report.findings]).toEqual([
      0,
      [{ level: "warn", subject: "alpha-wefe-gateway on m1", message }],
    ]);
    // The later tests expect no finding.
    await joinUnion(stack.name);
  });

  test("starts the services in WeFe's documented order", async () => {
    const observed = await currentContainers();
    const created = (name: string) => observed[name]?.created ?? Number.NaN;
    for (const [before, after] of [
      ["node0", "union-wefe-union-service"],
      ["union-mongo", "union-wefe-union-service"],
      ["union-wefe-union-service", "alpha-wefe-board-service"],
      ["alpha-mysql", "alpha-wefe-board-service"],
      ["alpha-wefe-board-service", "alpha-wefe-flow"],
    ] as const)
      expect(created(after), `${after} after ${before}`).toBeGreaterThan(created(before));
  });

  test.each(["alpha-wefe-board-service", "alpha-wefe-gateway"])(
    "%s reaches ClickHouse at its only attempt",
    async (name) => {
      expect(await onHost("m1", `docker logs ${stack.name}-${name} 2>&1`)).toContain("storage: ready");
    },
  );

  test("starts the union service after data-sync has caught up, so it can be restarted at once", async () => {
    const union = "union-wefe-union-service";
    const log = await onHost("u1", `docker logs -t ${stack.name}-union-wefe-blockchain-data-sync 2>&1`);
    const [, caughtUpAt = ""] = /^(\S+) .*less than start block number/m.exec(log) ?? [];
    expect((await currentContainers())[union]?.created).toBeGreaterThan(Date.parse(caughtUpAt));
    await stack.consortium("service", "restart", union, "--yes");
    const output = await onHost("u1", `docker logs ${stack.name}-${union} 2>&1`);
    expect(output.match(/Started wefe-union-service/g)).toHaveLength(2);
    expect(output.match(/insert transaction: success/g)).toHaveLength(1);
    expect(output).not.toContain("data already exists");
  });

  test("makes the kernel end flow's processes before a database", async () => {
    const scoreOf = async (name: string) =>
      Number(
        await onHost(
          "m1",
          `cat /proc/$(docker inspect -f '{{.State.Pid}}' ${stack.name}-${name})/oom_score_adj`,
        ),
      );
    expect(await scoreOf("alpha-wefe-flow")).toBe(1000);
    expect(await scoreOf("alpha-mysql")).toBeLessThanOrEqual(0);
  });

  test("deploys all 15 contracts, each once", async () => {
    const found = await onHost(
      "u1",
      `docker exec ${stack.name}-fisco-console ./console.sh queryCNS MemberContract`,
    );
    expect(found.match(/0x[0-9a-f]{40}/g)).toHaveLength(1);
  });

  test("block and tx show a committed transaction of the union's chain", async () => {
    expect(await showTestTransaction(stack)).toMatchObject({
      inVerifiedBlock: true,
      status: "0",
      summary: expect.stringMatching(/^call 0x0+[0-9a-f]{4}$/),
    });
  });

  test("a second up and a preview change nothing and open no SSH connection", async () => {
    const before = await countLogins(hosts);
    await stack.up("--expect-no-changes");
    const { code } = await stack.pulumi("preview", "--expect-no-changes", "--stack", stack.name);
    expect(code).toBe(0);
    expect(newLogins(before, await countLogins(hosts))).toEqual({});
  });
});

describe("an unrelated host", () => {
  const registry = 5000;
  const chain = [20_200, 20_201, 30_300, 30_301];

  test("reaches only the gateway, the union service, the chain and the registry without a firewall", async () => {
    const open = await exposure();
    expect(open).toEqual({ u1: [22, registry, 8086, ...chain], m1: [22, 50_052] });
    const admissions = [22, registry, 8086, 20_200].map((port) =>
      admissionAt(outsider, addressOf("u1"), port),
    );
    expect(await Promise.all(admissions)).toEqual([
      "SSH key",
      "TLS and password",
      "plain text",
      "client certificate",
    ]);
  });

  test("reaches only SSH with the generated rules, while the federation still works", async () => {
    for (const host of hosts) {
      const options = ["--server", host, "--format", "nftables", "--clients", "192.0.2.0/24"];
      await nft(host, (await stack.consortiumRaw("firewall", ...options, ...stack.stackOptions)).stdout);
      onTestFinished(() => nft(host, `delete table inet consortium_${stack.name}`));
    }
    expect(await exposure()).toEqual({ u1: [22], m1: [22] });
    expect(await reachablePorts("m1", "u1", addressOf("u1"))).toEqual([22, registry, 8086]);
    expect(await reachablePorts("u1", "m1", addressOf("m1"))).toEqual([22, 50_052]);
    // The portal calls the API gateway, which calls the board.
    expect(await onHost("m1", "curl -s http://172.30.0.1:80/board-service/service/alive")).toContain(
      '"code":0',
    );
    const { code, report } = await status();
    expect([code, report.findings]).toEqual([0, []]);
  });
});

describe("the first login", () => {
  test.each([
    { side: "union", page: "manager" },
    { side: "alpha", page: "portal" },
  ])("to the $page works through the printed tunnel", async ({ side, page }) => {
    const { stdout } = await stack.pulumi("stack", "output", "byHand", "--json", "--stack", stack.name);
    const [tunnel, login] = (JSON.parse(stdout) as WefeManualStep[]).filter(({ of }) => of === side);
    const env = { ...process.env, SSH_AUTH_SOCK: stack.agentSocket };
    const ssh = spawn("sh", ["-c", `exec ${tunnel?.value}`], { env, stdio: ["ignore", "ignore", "inherit"] });
    const closed = new Promise((resolve) => ssh.once("close", resolve));
    onTestFinished(async () => void (ssh.kill() && (await closed)));
    const read = async () => (await fetch(login?.where ?? "")).text();
    await expect.poll(read, { timeout: 30_000 }).toContain(page);
  });

  test("ends with the line that opens the portal and the manager, and nothing else", {
    tags: "full",
  }, async () => {
    await stack.configure(statePasswordsChanged);
    const before = await currentContainers();
    await stack.up();
    expect(changedContainers(before, await currentContainers())).toEqual([
      "alpha-iam-portal-web",
      "alpha-wefe-serving-service",
      "union-wefe-manager-service",
      "union-wefe-manager-website",
    ]);
    expect(await exposure()).toEqual({
      u1: [22, 85, 5000, 8085, 8086, 20_200, 20_201, 30_300, 30_301],
      m1: [22, 80, 8083, 50_052],
    });
    const manager = `http://${addressOf("m1")}/manager-service/service/alive`;
    expect(await fetchJson(manager)).toMatchObject({ code: 0 });
  });
});

describe("data", { tags: "full" }, () => {
  test("outlives its containers and is never initialised again", async () => {
    await sql("CREATE TABLE wefe_board.kept (n INT); INSERT INTO wefe_board.kept VALUES (42)");
    // The write must be in the journal before the container is killed.
    await wefeMongo(stack.name, "db.kept.insertOne({ n: 42 }, { writeConcern: { j: true } })");
    const before = await currentContainers();
    await onHosts(
      `docker rm -fv $(docker ps -aq --filter label=consortium.stack=${stack.name}) > /dev/null`,
      hosts,
    );
    // The check that precedes a node's start also runs on a chain with only two nodes.
    const created = `docker events --filter event=create --format '{{.Actor.Attributes.name}}'`;
    await onHost("u1", `${created} >/tmp/created 2>&1 </dev/null & echo $! >/tmp/events.pid`);
    await stack.up("--refresh");
    expect(await onHost("u1", "kill $(cat /tmp/events.pid); cat /tmp/created")).toContain(
      "node1-start-check",
    );
    expect(changedContainers(before, await currentContainers())).toEqual(Object.keys(before).sort());
    expect(await sql("SELECT n FROM wefe_board.kept")).toBe("42\n");
    expect(await wefeMongo(stack.name, "db.kept.distinct('n')")).toEqual([42]);
    await expect(wefeMongo(stack.name, "1", "wrong")).rejects.toThrow();
    const output = await onHost(
      "m1",
      `docker logs ${stack.name}-alpha-mysql 2>&1 | grep -c 'entrypoint: running' || true`,
    );
    expect(output).toBe("0\n");
    const { code, report } = await status();
    expect([code, report.findings]).toEqual([0, []]);
    await stack.up("--expect-no-changes");
  });
});

describe("changing the union's address", { tags: "full" }, () => {
  test("replaces only the services that use it, first in the union and then in the WeFe member", async () => {
    const own = addressOf("u1");
    const other = own.replace(/\d+$/, (last) => String(Number(last) + 100));
    await onHost("u1", `ip address add ${other}/24 dev eth0`);
    const file = join(labFolder, "moved.inventory.yaml");
    const { u1, m1 } = inventory;
    if (!u1 || !m1) throw new Error("the lab has no u1 or no m1");
    await writeFile(file, renderInventory({ u1: { ...u1, address: other }, m1 }));
    await stack.configure((config) => {
      config["consortium:inventory"] = relative(root, file);
      statePasswordsChanged(config);
    });
    const before = await currentContainers();
    await stack.up();
    const after = await currentContainers();
    const rewired = changedContainers(before, after).filter((name) => after[name]?.host === "m1");
    expect(rewired).toEqual(["alpha-iam-portal-web", "alpha-wefe-board-service", "alpha-wefe-gateway"]);
    const created = (name: string) => after[name]?.created ?? Number.NaN;
    for (const name of rewired) expect(created(name)).toBeGreaterThan(created("union-wefe-union-service"));
    const board = await onHost(
      "m1",
      `docker exec ${stack.name}-alpha-wefe-board-service cat /opt/service/config/application.properties`,
    );
    expect(board).toContain(`wefe.union.base-url=http://${other}:8086/union-service/`);
    expect(await fetchJson(`http://${other}:8086/union-service/service/alive`)).toMatchObject({ code: 0 });
    expect(await sql("SELECT n FROM wefe_board.kept")).toBe("42\n");
    await stack.up("--expect-no-changes");
  });
});

describe("lost data", { tags: "full" }, () => {
  const mysql = () => `${stack.name}-alpha-mysql`;
  const volume = () => `$(docker volume ls -q --filter name=^${mysql()}-data-mysql)`;
  const folder = () => `$(docker volume inspect --format '{{.Mountpoint}}' ${volume()})`;
  const refused = async () => {
    const { code, stdout, stderr } = await stack.pulumi(
      ...["up", "--yes", "--skip-preview", "--refresh", "--non-interactive", "--stack", stack.name],
    );
    expect(code).not.toBe(0);
    expect(stdout + stderr).toMatch(
      new RegExp(
        `Services on m1 have lost their data; no container was created on the affected volumes\\.\\s+${mysql()}-data-mysql-\\w+ is empty`,
      ),
    );
    expect(await onHost("m1", `docker ps -aq --filter name=^${mysql()}$`)).toBe("");
    expect(await onHost("m1", `ls -A ${folder()}`)).toBe("");
  };

  test("is not reinitialised automatically, so a backup can be restored", async () => {
    await onHost(
      "m1",
      `docker rm -f ${mysql()} > /dev/null; cp -a ${folder()} /root/backup; find ${folder()} -mindepth 1 -delete`,
    );
    await refused();
    await onHost("m1", `cp -a /root/backup/. ${folder()}/; rm -r /root/backup`);
    await stack.up("--refresh");
    expect(await sql("SELECT n FROM wefe_board.kept")).toBe("42\n");
  });

  test("is reinitialised after the user accepts the loss", async () => {
    await onHost("m1", `docker rm -f ${mysql()} > /dev/null; docker volume rm ${volume()} > /dev/null`);
    await refused();
    await withAccepted(stack.name, ["empty-start:alpha"], () => stack.up("--refresh"));
    expect(await sql("SHOW TABLES FROM wefe_board")).not.toContain("kept");
    await stack.up("--expect-no-changes");
  });
});

describe("destroy", () => {
  test("leaves no stack resources on any server", async () => {
    await stack.destroy();
    expect(await findLeftovers(hosts)).toEqual(cleanHosts);
  });
});
