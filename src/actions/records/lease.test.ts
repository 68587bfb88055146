import { spawnSync } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { tryRun } from "../../runtime/process.js";
import { type Connection, SshError } from "../../runtime/ssh/index.js";
import { storedPaths } from "../../runtime/stored-names.js";
import { createCommandLease, createUpLease, requireLease, withLease } from "./lease.js";
import type { Lease } from "./record-store.js";

/* Each server is a local directory, in which the real scripts run. */
let base = "";
let unreachable: Set<string>;
let output: string[];
beforeEach(async () => {
  base = await mkdtemp(join(tmpdir(), "lease-"));
  unreachable = new Set();
  output = [];
  vi.spyOn(process.stderr, "write").mockImplementation((line) => output.push(String(line)) > 0);
  for (const server of ["s1", "s2", "s3"])
    await mkdir(join(base, server, "var/lib/consortium/dev"), { recursive: true });
});
afterEach(async () => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  await rm(base, { recursive: true });
});

const poolWith = (fake: { readonly to: unknown }): ConnectionPool =>
  Object.assign(new ConnectionPool(), fake);

const connections = poolWith({
  async to({ name }: Host): Promise<Pick<Connection, "exec">> {
    if (unreachable.has(name)) throw new SshError("unreachable", `${name} does not respond`);
    return {
      exec: (_command, { stdin } = {}) =>
        tryRun(["sh", "-s"], {
          stdin: String(stdin).replaceAll("/var/lib/consortium", `${base}/${name}/var/lib/consortium`),
        }),
    };
  },
});

const quorum = (name: string, ...servers: string[]) => ({
  name,
  kind: name,
  deadlineSeconds: 1,
  stack: "dev",
  network: "3f9a",
  members: servers.map((server) => ({
    name: `${name}-${server}`,
    container: "",
    host: "",
    port: 1,
    volumes: [],
    server: { name: server, address: "", ssh: { host: server, port: 22, user: "root", hostKey: "" } },
  })),
});
const kafka = quorum("kafka", "s1", "s2");
const orderers = quorum("orderers", "s1", "s2", "s3");
const command = (name: string, ...quorums: Lease["quorums"]) =>
  createCommandLease(name, { stack: "dev", quorums });
const hold = (lease: Lease, work: () => Promise<unknown> = async () => {}) =>
  withLease(lease, connections, "give back", work);

test("a second operator cannot acquire the lease, and the error names the holder and start time", async () => {
  await hold(command("restart", kafka), async () => {
    const work = vi.fn();
    await expect(hold(command("stop", kafka), work)).rejects.toThrow(
      /^restart by \S+@\S+ since \S+Z is changing this network \(lease on s1\)\. Nothing was changed\.\nNext: wait/,
    );
    expect(work).not.toHaveBeenCalled();
    await expect(hold(command("stop", kafka))).rejects.toThrow("restart by");
  });
  await hold(command("stop", kafka));
});

test("the lease of a run that was killed on this machine is taken over immediately", async () => {
  const dead = command("restart", kafka);
  const { pid } = spawnSync("true");
  const holder = { ...dead.holder, process: String(dead.holder.process).replace(/\d+$/, String(pid)) };
  await withLease({ ...dead, holder }, connections, "pass on", async () => {});
  await hold(command("stop", kafka));
  expect(output.join("")).toMatch(/^took over the lease from restart by \S+ since \S+, which has exited\n$/);
});

test("a lease does not block another quorum on the same server", () =>
  hold(command("restart", kafka), () => hold(command("restart", quorum("zookeeper", "s1", "s3")))));

test("a lease for several quorums is acquired for all of them or none", async () => {
  const zookeeper = quorum("zookeeper", "s3");
  await hold(command("restart", kafka), async () => {
    await expect(hold(command("stop", zookeeper, kafka))).rejects.toThrow("restart by");
    await hold(command("start", zookeeper));
  });
});

test("the gates of one pulumi up share a lease, and the last gate releases it", async () => {
  await withLease(createUpLease(kafka), connections, "pass on", async () => {});
  await expect(hold(command("stop", kafka))).rejects.toThrow("pulumi up by");
  await withLease(createUpLease(kafka), connections, "give back", async () => {});
  await hold(command("stop", kafka));
});

test("a failed gate releases the lease, so that the operator can repair the quorum", async () => {
  const failing = async () => {
    throw new Error("not in sync");
  };
  await expect(withLease(createUpLease(kafka), connections, "pass on", failing)).rejects.toThrow(
    "not in sync",
  );
  await hold(command("restart", kafka));
});

test("the lease of a killed run expires, and the next holder reports the takeover", async () => {
  await withLease(createUpLease(kafka), connections, "pass on", async () => {});
  for (const server of ["s1", "s2"])
    await tryRun(["sed", "-i", "1s/^[0-9]*/1/", join(base, server, "var/lib/consortium/dev/lease-kafka")]);
  await hold(command("restart", kafka));
  expect(output).toEqual([
    expect.stringMatching(
      /^took over the lease from pulumi up by \S+ since \S+, which did not release it\n$/,
    ),
  ]);
});

test("a server that prints excessive output or rejects the login does not block the lease", async () => {
  const flooding = { exec: () => Promise.reject(new SshError("output", "wrote more than 16 MiB")) };
  const half = {
    to: (server: Host) => (server.name === "s1" ? Promise.resolve(flooding) : connections.to(server)),
  };
  const work = vi.fn(async () => {});
  await withLease(command("restart", orderers), poolWith(half), "give back", work);
  expect(work).toHaveBeenCalledOnce();
});

test("a server that cannot write the lease file is reported but does not block repairs", async () => {
  await mkdir(join(base, "s1/var/lib/consortium/dev/.lease.lock"));
  const work = vi.fn(async () => {});
  await hold(command("restart", orderers), work);
  expect(work).toHaveBeenCalledOnce();
  expect(output.join("")).toMatch(/^s1: acquiring the lease failed with exit status \d+/);
});

test("an unreachable or unprovisioned server does not block the lease", async () => {
  unreachable.add("s1");
  await rm(join(base, "s2/var"), { recursive: true });
  const work = vi.fn(async () => {});
  await hold(command("restart", kafka), work);
  expect(work).toHaveBeenCalledOnce();
});

test("the servers log the operator and quorums once per run", async () => {
  await withLease(createUpLease(kafka), connections, "pass on", async () => {});
  await withLease(createUpLease(kafka), connections, "give back", async () => {});
  await hold(command("restart", kafka, quorum("zookeeper", "s1")));
  const file = storedPaths("dev", join(base, "s1")).events;
  const events = (await readFile(file, "utf8")).trim().split("\n");
  expect(events.map((line) => JSON.parse(line))).toEqual([
    {
      command: "pulumi up",
      user: expect.any(String),
      host: expect.any(String),
      time: expect.any(String),
      quorums: "kafka",
    },
    expect.objectContaining({ command: "restart", quorums: "kafka zookeeper" }),
  ]);
});

const single = quorum("orderers", "s1");
const leaseFile = () => join(base, "s1/var/lib/consortium/dev/lease-orderers");

test.each(["", "17", "soon x\n{}\n", "1 x\n{", "1 x\nnull\n"])(
  "a lease file with %j is replaced, and has one holder",
  async (damaged) => {
    await writeFile(leaseFile(), damaged);
    await hold(command("restart", single), () =>
      expect(hold(command("stop", single))).rejects.toThrow("restart by"),
    );
  },
);

test("an expiry in the far future is reduced to one lease duration", async () => {
  await writeFile(leaseFile(), "99999999999 other\n{}\n");
  await expect(hold(command("stop", single))).rejects.toThrow("in 180 s");
  expect(Number.parseInt(await readFile(leaseFile(), "utf8"), 10)).toBeLessThanOrEqual(
    Date.now() / 1000 + 180,
  );
});

test("only the start command can acquire the lease without a majority of the servers", async () => {
  unreachable = new Set(["s1", "s2"]);
  await expect(hold(command("restart", orderers))).rejects.toThrow("only 1 of 3 servers granted the lease");
  await hold(command("start", orderers));
});

test("half of the servers cannot grant the lease if the other half is reachable but read-only", async () => {
  await mkdir(join(base, "s1/var/lib/consortium/dev/.lease.lock"));
  await expect(hold(command("restart", kafka))).rejects.toThrow("only 1 of 2 servers granted the lease");
});

test("an operation fails at the next renewal when another operator has taken its lease", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  const work = async () => {
    await writeFile(leaseFile(), "99999999999 other\n{}\n");
    vi.advanceTimersByTime(30_000);
    await new Promise(() => {});
  };
  await expect(hold(command("restart", single), work)).rejects.toThrow("the lease was lost");
});

test("nothing is changed after the operator's machine was suspended for longer than the lease", async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  const change = vi.fn();
  const work = async () => {
    vi.setSystemTime(Date.now() + 180_000);
    requireLease();
    change();
  };
  await expect(hold(command("restart", single), work)).rejects.toThrow("the lease was lost");
  expect(change).not.toHaveBeenCalled();
});
