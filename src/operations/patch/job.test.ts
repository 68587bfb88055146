import { execFile, execFileSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import * as poll from "../../runtime/poll.js";
import * as scope from "../../runtime/scope.js";
import { SshError } from "../../runtime/ssh/errors.js";
import { isJobRunning, type Job, type JobSite, jobObstacles, runJob } from "./job.js";

const tools = "sh cat mkdir rm flock setsid tail head base64 tr sleep touch seq".split(" ");

/**
 * Returns a server whose scripts run in a temporary directory. Its PATH has only {@link tools} and stubs, so no script
 * can find this machine's `reboot` or `systemctl`.
 */
function testServer() {
  const root = mkdtempSync(join(tmpdir(), "job-"));
  for (const name of ["bin", "run/systemd/shutdown"]) mkdirSync(join(root, name), { recursive: true });
  for (const name of tools)
    symlinkSync(
      execFileSync("sh", ["-c", `command -v ${name}`])
        .toString()
        .trim(),
      join(root, "bin", name),
    );
  const write = (name: string, text: string) => writeFileSync(join(root, name), text, { mode: 0o755 });
  write("boot_id", "first");
  const lines: string[] = [];
  vi.spyOn(scope, "logProgress").mockImplementation((line) => void lines.push(line));
  vi.spyOn(poll, "sleep").mockImplementation(() => pause(20));
  onTestFinished(() => {
    vi.restoreAllMocks();
    vi.useRealTimers();
    rmSync(root, { recursive: true });
  });
  const server = {
    root,
    lines,
    write,
    /** Runs before each script. */
    onScript: (_script: string) => {},
    has: (name: string) => existsSync(join(root, name)),
    stub: (name: string, body: string) => write(`bin/${name}`, `#!/bin/sh\n${body}\n`),
    /** After `when` exists, the server fails three queries, and returns with a new boot ID. */
    rebootsAfter(when: string) {
      const failures = ["lost", "host-key", "authentication"] as const;
      let queries = 0;
      server.onScript = () => {
        if (!server.has(when) || ++queries < 3) return;
        const failure = failures[queries - 3];
        if (failure) throw new SshError(failure, failure);
        write("boot_id", "second");
      };
    },
  };
  const site: JobSite = {
    stack: "dev",
    server: { name: "s1" } as JobSite["server"],
    connections: {
      async runAsRoot(_server, _what, script) {
        server.onScript(script);
        const local = script
          .replaceAll("/proc/sys/kernel/random/boot_id", `${root}/boot_id`)
          .replaceAll(/ (\/run\/|\/var\/lib\/consortium)/g, ` ${root}$1`);
        const { promise, resolve, reject } = Promise.withResolvers<string>();
        const options = { env: { PATH: join(root, "bin"), ROOT: root } };
        execFile(join(root, "bin/sh"), ["-s"], options, (error, stdout, stderr) =>
          error ? reject(new Error(stderr)) : resolve(stdout),
        ).stdin?.end(local);
        return promise;
      },
    },
  };
  return Object.assign(server, { site });
}

const command = (text: string, id = "one"): Job => ({ kind: "command", text, id });
const reboot: Job = { kind: "reboot", text: "reboot", id: "one" };

test("a command stays text, has no input, and shows each line of its output once", async () => {
  const { site, lines } = testServer();
  const text = `printf '%s\\n' "it's" '$HOME \`id\`' "$PWD"\ncat; printf gr >&2; sleep 0.2; printf 'ün'`;
  expect(await runJob(site, command(text))).toEqual({ hasRebooted: false });
  expect(lines).toEqual(["s1 | it's", "s1 | $HOME `id`", "s1 | /", "s1 | grün"]);
});

test("output that exceeds one query is complete", async () => {
  const { site, lines } = testServer();
  await runJob(site, command("seq 100000"));
  expect([lines.length, lines[50_000], lines.at(-1)]).toEqual([100_000, "s1 | 50001", "s1 | 100000"]);
});

test("a failed command runs again, and one that has succeeded runs again only in another patch", async () => {
  const server = testServer();
  const text = 'echo run >>"$ROOT/runs"; [ -e "$ROOT/fixed" ] || exit 100';
  expect((await runJob(server.site, command(text))).failure).toBe(
    "s1: the command failed with exit status 100",
  );
  server.write("fixed", "");
  const runs: number[] = [];
  for (const id of ["one", "one", "two"]) {
    expect((await runJob(server.site, command(text, id))).failure).toBeUndefined();
    runs.push(readFileSync(join(server.root, "runs"), "utf8").trim().split("\n").length);
  }
  expect(runs).toEqual([2, 2, 3]);
});

test("a command that still runs is followed by its own patch, and blocks any other", async () => {
  const server = testServer();
  const job = command('echo run >>"$ROOT/runs"; until [ -e "$ROOT/go" ]; do sleep 0.05; done');
  const first = runJob(server.site, job);
  await vi.waitUntil(() => server.has("runs"), { timeout: 20_000 });
  expect(await isJobRunning(server.site)).toBe(true);
  expect(await jobObstacles(server.site, [job])).toEqual([]);
  expect(await jobObstacles(server.site, [command("true", "two")])).toEqual([
    expect.stringContaining("still running"),
  ]);
  await expect(runJob(server.site, command("true", "two"))).rejects.toThrow("still running");
  const resumed = runJob(server.site, job);
  server.write("go", "");
  expect(await Promise.all([first, resumed])).toEqual([{ hasRebooted: false }, { hasRebooted: false }]);
  expect(await isJobRunning(server.site)).toBe(false);
  expect(readFileSync(join(server.root, "runs"), "utf8")).toBe("run\n");
});

test("a daemon that the command starts does not keep it running", async () => {
  const server = testServer();
  const daemon = '(while [ -d "$ROOT" ]; do sleep 0.1; done) &';
  expect(await runJob(server.site, command(daemon))).toEqual({ hasRebooted: false });
});

test.each([
  { sign: "a scheduled shutdown", text: 'touch "$ROOT/run/systemd/shutdown/scheduled"' },
  { sign: "closed logins", text: 'touch "$ROOT/run/nologin"' },
  { sign: "systemd's state", stub: ["systemctl", "echo stopping"] },
  { sign: "a delayed shutdown", stub: ["busctl", "echo b true"] },
  { sign: "a shutdown that ends it", stub: ["systemctl", "echo stopping"], end: "kill -TERM 0" },
])("the reboot that a command causes is awaited: $sign", async ({ text = ":", stub, end = ":" }) => {
  const server = testServer();
  if (stub) server.stub(stub[0] ?? "", stub[1] ?? "");
  server.rebootsAfter("down");
  expect(await runJob(server.site, command(`${text}; touch "$ROOT/down"; ${end}`))).toEqual({
    hasRebooted: true,
  });
});

test("a shutdown that was scheduled earlier is not awaited", async () => {
  const server = testServer();
  server.write("run/systemd/shutdown/scheduled", "");
  utimesSync(join(server.root, "run/systemd/shutdown/scheduled"), 1000, 1000);
  expect(await runJob(server.site, command("true"))).toEqual({ hasRebooted: false });
});

test("a crash during a command is a failure", async () => {
  const { site } = testServer();
  const { failure } = await runJob(site, command('echo second >"$ROOT/boot_id"; kill -KILL 0'));
  expect(failure).toBe("s1: the command left no exit status, because the server crashed or was reset");
});

test("a reboot ends with a new boot ID, and is not repeated", async () => {
  const server = testServer();
  server.stub("reboot", 'echo reboot >>"$ROOT/down"');
  server.rebootsAfter("down");
  for (const _ of [1, 2]) expect(await runJob(server.site, reboot)).toEqual({ hasRebooted: true });
  expect(readFileSync(join(server.root, "down"), "utf8")).toBe("reboot\n");
});

test("a refused reboot fails at once", async () => {
  const server = testServer();
  server.stub("reboot", "echo inhibited; exit 1");
  expect((await runJob(server.site, reboot)).failure).toBe("s1: the reboot failed with exit status 1");
  expect(server.lines).toEqual(["s1 | inhibited"]);
});

test.each([
  { reason: "its boot ID has not changed", error: undefined },
  { reason: "another host key", error: new SshError("host-key", "another host key") },
])("a reboot fails after 15 minutes with: $reason", async ({ reason, error }) => {
  const server = testServer();
  server.stub("reboot", 'touch "$ROOT/down"');
  vi.useFakeTimers({ toFake: ["Date"] });
  server.onScript = () => {
    if (!server.has("down")) return;
    vi.setSystemTime(Date.now() + 100_000);
    if (error) throw error;
  };
  await expect(runJob(server.site, reboot)).rejects.toThrow(`s1 is not back after 900 s: ${reason}`);
});

test.each([
  { job: command('touch "$ROOT/ran"; echo "open'), remedy: "correct the syntax of --run" },
  { job: reboot, remedy: "it has no reboot command" },
])("$job.text is refused, and does not run: $remedy", async ({ job, remedy }) => {
  const server = testServer();
  expect(await jobObstacles(server.site, [job])).toEqual([expect.stringContaining(remedy)]);
  expect([server.has("ran"), server.has("var")]).toEqual([false, false]);
});
