import { spawnSync } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Host } from "../../hosts/host.js";
import type { Links } from "../../hosts/links.js";
import { attempt } from "../../hosts/process.js";
import { type Link, SshError } from "../../hosts/ssh/index.js";
import { type Lease, leaseOf, leaseOfUp, requireLease, withLease } from "./lease.js";
import { eventsFile } from "./lease-scripts.js";

/* Each server is a local directory, in which the real scripts run. */
let base = "";
let away: Set<string>;
let said: string[];
beforeEach(async () => {
  base = await mkdtemp(join(tmpdir(), "lease-"));
  away = new Set();
  said = [];
  vi.spyOn(process.stderr, "write").mockImplementation((line) => said.push(String(line)) > 0);
  for (const server of ["s1", "s2", "s3"])
    await mkdir(join(base, server, "var/lib/consortium/dev"), { recursive: true });
});
afterEach(async () => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  await rm(base, { recursive: true });
});

const links = {
  async to({ name }: Host): Promise<Pick<Link, "exec">> {
    if (away.has(name)) throw new SshError("unreachable", `${name} does not respond`);
    return {
      exec: (_command, { stdin } = {}) =>
        attempt(["sh", "-s"], {
          stdin: String(stdin).replaceAll("/var/lib/consortium", `${base}/${name}/var/lib/consortium`),
        }),
    };
  },
} as Links;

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
const verb = (name: string, ...quorums: Lease["quorums"]) => leaseOf(name, { stack: "dev", quorums });
const hold = (lease: Lease, work: () => Promise<unknown> = async () => {}) =>
  withLease(lease, links, "give back", work);

test("a second operator is refused with the holder and start time, and the first keeps the lease", async () => {
  await hold(verb("restart", kafka), async () => {
    const work = vi.fn();
    await expect(hold(verb("stop", kafka), work)).rejects.toThrow(
      /^restart by \S+@\S+ since \S+Z is changing this network \(lease on s1\)\. Nothing was changed\.\nNext: wait/,
    );
    expect(work).not.toHaveBeenCalled();
    await expect(hold(verb("stop", kafka))).rejects.toThrow("restart by");
  });
  await hold(verb("stop", kafka));
});

test("the lease of a run that was killed on this machine is taken over immediately", async () => {
  const dead = verb("restart", kafka);
  const { pid } = spawnSync("true");
  const holder = { ...dead.holder, process: String(dead.holder.process).replace(/\d+$/, String(pid)) };
  await withLease({ ...dead, holder }, links, "pass on", async () => {});
  await hold(verb("stop", kafka));
  expect(said.join("")).toMatch(/^took over the lease from restart by \S+ since \S+, which has exited\n$/);
});

test("a lease does not block another quorum on the same server", () =>
  hold(verb("restart", kafka), () => hold(verb("restart", quorum("zookeeper", "s1", "s3")))));

test("a lease for several quorums is acquired for all of them or none", async () => {
  const zookeeper = quorum("zookeeper", "s3");
  await hold(verb("restart", kafka), async () => {
    await expect(hold(verb("stop", zookeeper, kafka))).rejects.toThrow("restart by");
    await hold(verb("start", zookeeper));
  });
});

test("the gates of one pulumi up pass on their lease, and the last releases it", async () => {
  await withLease(leaseOfUp(kafka), links, "pass on", async () => {});
  await expect(hold(verb("stop", kafka))).rejects.toThrow("pulumi up by");
  await withLease(leaseOfUp(kafka), links, "give back", async () => {});
  await hold(verb("stop", kafka));
});

test("a failed gate releases the lease, so that the operator can repair the quorum", async () => {
  const failing = async () => {
    throw new Error("not in sync");
  };
  await expect(withLease(leaseOfUp(kafka), links, "pass on", failing)).rejects.toThrow("not in sync");
  await hold(verb("restart", kafka));
});

test("the lease of a killed run expires, and the next holder reports the takeover", async () => {
  await withLease(leaseOfUp(kafka), links, "pass on", async () => {});
  for (const server of ["s1", "s2"])
    await attempt(["sed", "-i", "1s/^[0-9]*/1/", join(base, server, "var/lib/consortium/dev/lease-kafka")]);
  await hold(verb("restart", kafka));
  expect(said).toEqual([
    expect.stringMatching(/^took over the lease from pulumi up by \S+ since \S+, which did not release it\n$/),
  ]);
});

test("a server that floods its output or rejects the login does not block repairs on other servers", async () => {
  const flooding = { exec: () => Promise.reject(new SshError("output", "wrote more than 16 MiB")) };
  const half = {
    to: (server: Host) => (server.name === "s1" ? Promise.resolve(flooding) : links.to(server)),
  };
  const work = vi.fn(async () => {});
  await withLease(verb("restart", orderers), half as unknown as Links, "give back", work);
  expect(work).toHaveBeenCalledOnce();
});

test("a server that cannot write a lease is reported but does not block, as its disk may need repair", async () => {
  await mkdir(join(base, "s1/var/lib/consortium/dev/.lease.lock"));
  const work = vi.fn(async () => {});
  await hold(verb("restart", orderers), work);
  expect(work).toHaveBeenCalledOnce();
  expect(said.join("")).toMatch(/^s1: acquiring the lease failed with exit status \d+/);
});

test("an unreachable server and an unprepared server do not block the lease", async () => {
  away.add("s1");
  await rm(join(base, "s2/var"), { recursive: true });
  const work = vi.fn(async () => {});
  await hold(verb("restart", kafka), work);
  expect(work).toHaveBeenCalledOnce();
});

test("the servers log the operator and quorums once per run", async () => {
  await withLease(leaseOfUp(kafka), links, "pass on", async () => {});
  await withLease(leaseOfUp(kafka), links, "give back", async () => {});
  await hold(verb("restart", kafka, quorum("zookeeper", "s1")));
  const file = eventsFile({ stack: "dev", root: join(base, "s1") });
  const events = (await readFile(file, "utf8")).trim().split("\n");
  expect(events.map((line) => JSON.parse(line))).toEqual([
    {
      verb: "pulumi up",
      user: expect.any(String),
      host: expect.any(String),
      time: expect.any(String),
      quorums: "kafka",
    },
    expect.objectContaining({ verb: "restart", quorums: "kafka zookeeper" }),
  ]);
});

const single = quorum("orderers", "s1");
const leaseFile = () => join(base, "s1/var/lib/consortium/dev/lease-orderers");

test.each(["", "17", "soon x\n{}\n", "1 x\n{", "1 x\nnull\n"])(
  "a lease file with %j is replaced, and has one holder",
  async (damaged) => {
    await writeFile(leaseFile(), damaged);
    await hold(verb("restart", single), () =>
      expect(hold(verb("stop", single))).rejects.toThrow("restart by"),
    );
  },
);

test("an expiry in the far future is capped at one period", async () => {
  await writeFile(leaseFile(), "99999999999 other\n{}\n");
  await expect(hold(verb("stop", single))).rejects.toThrow("in 180 s");
  expect(Number.parseInt(await readFile(leaseFile(), "utf8"), 10)).toBeLessThanOrEqual(
    Date.now() / 1000 + 180,
  );
});

test("without a majority of the servers only start gets the lease", async () => {
  away = new Set(["s1", "s2"]);
  await expect(hold(verb("restart", orderers))).rejects.toThrow("only 1 of 3 servers granted the lease");
  await hold(verb("start", orderers));
});

test("half of the servers is not enough when the others are reachable and cannot write", async () => {
  await mkdir(join(base, "s1/var/lib/consortium/dev/.lease.lock"));
  await expect(hold(verb("restart", kafka))).rejects.toThrow("only 1 of 2 servers granted the lease");
});

test("the work fails at the next renewal when another operator has taken the lease", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  const work = async () => {
    await writeFile(leaseFile(), "99999999999 other\n{}\n");
    vi.advanceTimersByTime(30_000);
    await new Promise(() => {});
  };
  await expect(hold(verb("restart", single), work)).rejects.toThrow("the lease was lost");
});

test("nothing is changed after the operator's machine was suspended for longer than the lease", async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  const change = vi.fn();
  const work = async () => {
    vi.setSystemTime(Date.now() + 180_000);
    requireLease();
    change();
  };
  await expect(hold(verb("restart", single), work)).rejects.toThrow("the lease was lost");
  expect(change).not.toHaveBeenCalled();
});
