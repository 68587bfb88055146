/** The sandbox of `backup rehearse`, on this machine's Docker engine. */

import { execSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { withSandbox } from "../../src/operations/servers/sandbox.js";
import type { Sandbox } from "../../src/operations/target-operations.js";
import { ConnectionPool } from "../../src/runtime/connection-pool.js";
import { httpGet } from "../../src/runtime/exchange.js";
import { sleep } from "../../src/runtime/poll.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { startAgent, startServer, type TestServer } from "../support/runtime/ssh-server.js";
import { importBusybox } from "./support/busybox.js";

const stack = `sandbox-${process.pid}`;
const image = `consortium.invalid/${stack}:1`;
const disk = mkdtempSync(join(tmpdir(), "consortium-disk-"));
/** From the range for documentation, so only the sandbox has it. */
const address = "192.0.2.7";
const shell = (script: string) => execSync(script, { encoding: "utf8" }).trim();
const leftovers = () =>
  shell(`docker ps -aq -f name=${stack}.*-rehearsal; docker volume ls -q -f name=${stack}`);
let server: TestServer;

/** The image lacks none, one and three of their directories. */
const paths = ["/etc/node", "/data/conf/key", "/opt/node/tls/ca"];
const node = {
  name: "node",
  container: `${stack}-node`,
  command: ["busybox", "httpd", "-f", "-p", `${address}:7000`, "-h", "conf"],
  files: paths.map((path) => ({ path })),
  volumes: [{ name: `${stack}-ledger`, path: "/data/ledger" }],
  ports: [],
  limits: { memoryMiB: 32 },
} as unknown as PlannedService;

beforeAll(async () => {
  const agent = await startAgent();
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
  server = await startServer({ authorized: agent.publicKey });
  importBusybox(image);
  const write = `busybox mkdir -p /data/conf /opt/node/tls; for file in ${paths.join(" ")}; do echo secret >$file; done`;
  const options = `--name ${node.container} --network none --workdir /data --env COLOUR=red`;
  shell(`docker run ${options} ${image} sh -c '${write}; echo unmasked'`);
  return () => agent.close();
});

afterAll(async () => {
  await server.close();
  shell(`docker rm -f ${node.container}; docker rmi ${image}`);
  rmSync(disk, { recursive: true });
});

function inSandbox<T>(work: (sandbox: Sandbox) => Promise<T>, changes: Partial<PlannedService> = {}) {
  const host = { name: "s1", address, ssh: server.target };
  const site = { stack, network: "3f9a", services: [{ ...node, ...changes }], server: host, image };
  return ConnectionPool.during((connections) => withSandbox(site, connections, work));
}

test("a copy has the node's files, variables and address, and no other interface than loopback", async () => {
  await inSandbox(async ({ copies: [copy = node], start, to }) => {
    await start(node);
    const service = await to(copy);
    const read = async () => (await httpGet(await service.dial(address, 7000), address, "/key")).body;
    await expect.poll(read, { timeout: 30_000 }).toBe("secret\n");
    expect((await service.run(["sh", "-c", "echo $COLOUR; ls /sys/class/net"])).stdout).toBe("red\nlo\n");
    expect((await service.run(["cat", ...paths])).stdout).toBe("secret\n".repeat(3));
  });
  expect(leftovers()).toBe("");
});

test("a copy's data is on the node's own disk, and is deleted after a failure too", async () => {
  const [volume = expect.unreachable()] = node.volumes;
  const directory = join(disk, volume.name);
  const work = async ({ start }: Sandbox) => {
    shell(`mkdir ${directory}-rehearsal`);
    await start(node);
    shell(
      `docker exec ${node.container}-rehearsal sh -c 'echo >ledger/block'; test -e ${directory}-rehearsal/block`,
    );
    throw new Error("a check has failed");
  };
  await expect(inSandbox(work, { volumes: [{ ...volume, directory }] })).rejects.toThrow(
    "a check has failed",
  );
  expect([leftovers(), existsSync(`${directory}-rehearsal`)]).toEqual(["", false]);
});

test("a copy runs the deployed command if the plan masks it, and cannot write to the node's bind mounts", async () => {
  const secrets = { env: {}, command: "masked" };
  await inSandbox(async ({ copies: [copy = node], start, to }) => {
    await start({ ...node, secrets, binds: [{ from: disk, path: "/opt/node", access: "write" }], files: [] });
    const service = await to(copy);
    await expect
      .poll(() => service.lastLines(), { timeout: 30_000 })
      .toMatch(/Read-only file system.*unmasked|unmasked.*Read-only/s);
  });
});

test("a copy that exceeds its node's memory limit is killed, and runs with a higher one", {
  tags: "full",
}, async () => {
  const command = ["busybox", "dd", "if=/dev/zero", "of=/dev/null", "bs=200M", "count=1"];
  const exitCodeWith = (memoryMiB: number) =>
    inSandbox(async ({ copies: [copy = node], start }) => {
      await start({ ...node, command, limits: { ...node.limits, memoryMiB } });
      return shell(`docker wait ${copy.container}`);
    });
  expect([await exitCodeWith(32), await exitCodeWith(256)]).toEqual(["137", "0"]);
});

test("a server without ip is refused", async () => {
  const { PATH = "" } = process.env;
  const directory = join(disk, "bin");
  shell(
    `mkdir ${directory}; for name in sh bash env cat setsid; do ln -s $(command -v $name) ${directory}; done`,
  );
  vi.stubEnv("PATH", directory);
  onTestFinished(() => void vi.stubEnv("PATH", PATH));
  await expect(inSandbox(async () => {})).rejects.toThrow("Install the package iproute2");
});

test("a node without a container is not copied", async () => {
  const missing = { ...node, container: `${stack}-absent` };
  await expect(inSandbox(({ start }) => start(missing))).rejects.toThrow("has no container to copy");
});

test("a server without the memory for a copy is refused", async () => {
  const limits = { ...node.limits, memoryMiB: 2 ** 30 };
  await expect(inSandbox(async () => {}, { limits })).rejects.toThrow("Add memory to the server");
  expect(leftovers()).toBe("");
});

test("what a rehearsal has left before a reboot is removed, and a volume with a similar name stays", async () => {
  const label = `--label consortium.rehearsal=${stack}`;
  const own = `${stack}-own-rehearsal`;
  shell(
    `docker volume create ${label} ${stack}-old; docker create --name ${stack}-rehearsal ${label} ${image} true`,
  );
  shell(`docker volume create ${own}`);
  onTestFinished(() => void shell(`docker volume rm ${own}`));
  await inSandbox(async () => {});
  expect(leftovers()).toBe(own);
});

test("a second rehearsal on the same server waits for the first", async () => {
  const events: string[] = [];
  let second: Promise<unknown> | undefined;
  await inSandbox(async () => {
    second = inSandbox(async () => events.push("second starts"));
    await sleep(4000);
    events.push("first ends");
  });
  await second;
  expect(events).toEqual(["first ends", "second starts"]);
});

test("the server removes the sandbox of a command that falls silent", { tags: "full" }, async () => {
  vi.useFakeTimers({ toFake: ["setInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const work = async () => {
    while (leftovers() !== "") await sleep(1000);
  };
  await expect(inSandbox(work)).rejects.toThrow("the command stopped responding");
});
