import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { startScript } from "./node.js";

describe("start script", () => {
  /** A stub node: records its PID and exits on SIGTERM. */
  const program = `#!/bin/sh
trap 'echo ended > ended; exit 0' TERM
echo $$ > pid
while :; do sleep 0.05; done
`;

  let folder = "";
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "node-"));
    mkdirSync(join(folder, "log"));
    writeFileSync(join(folder, "program"), program, { mode: 0o755 });
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  /** Creates a log file of the given age. */
  function logFile(name: string, ageMinutes: number): void {
    const path = join(folder, "log", name);
    writeFileSync(path, "old\n");
    const at = Date.now() / 1000 - ageMinutes * 60;
    utimesSync(path, at, at);
  }

  function start() {
    writeFileSync(
      join(folder, "run.sh"),
      startScript({ folder, program: [join(folder, "program")], keepMinutes: 60 }),
    );
    // A separate process group, so that all processes can be killed together as in a container.
    return spawn("/bin/sh", [join(folder, "run.sh")], {
      stdio: ["ignore", "pipe", "ignore"],
      detached: true,
    });
  }

  test("a new node starts when its peer listens, and its new log lines reach standard output across a rotation", async () => {
    const peer = createServer((socket) => socket.destroy());
    await once(peer.listen(0, "127.0.0.1"), "listening");
    const { port } = peer.address() as AddressInfo;
    peer.close();
    writeFileSync(join(folder, "nodes.json"), `{"nodes":["127.0.0.1:${port}"]}`);
    logFile("log_2026030100.00.log", 5);
    const shell = start();
    onTestFinished(() => {
      peer.close();
      process.kill(-(shell.pid ?? NaN), "SIGKILL");
    });
    let output = "";
    shell.stdout.on("data", (chunk) => {
      output += chunk;
    });
    await setTimeout(1200);
    expect(existsSync(join(folder, "pid"))).toBe(false);
    peer.listen(port, "127.0.0.1");
    await vi.waitFor(() => readFileSync(join(folder, "pid")), 5000);
    const log = (hour: number, text: string) =>
      appendFileSync(join(folder, `log/log_202603010${hour}.00.log`), text);
    log(1, "a\n");
    await vi.waitFor(() => expect(output).toBe("a\n"), 9000);
    log(1, "b\n");
    log(2, "c\n");
    await vi.waitFor(() => expect(output).toBe("a\nb\nc\n"), 9000);
  }, 30_000);

  test("the node replaces the shell and receives SIGTERM, and only expired log files are deleted", async () => {
    logFile("log_2026030100.00.log", 120);
    logFile("log_2026030101.00.log", 30);
    logFile("other.log", 120);
    const shell = start();
    const pid = shell.pid ?? 0;
    try {
      await vi.waitFor(
        () => expect(readFileSync(join(folder, "pid"), "utf8").trim()).toBe(String(pid)),
        5000,
      );
      await vi.waitFor(() => expect(existsSync(join(folder, "log/log_2026030100.00.log"))).toBe(false), 5000);
      expect(existsSync(join(folder, "log/log_2026030101.00.log"))).toBe(true);
      expect(existsSync(join(folder, "log/other.log"))).toBe(true);
      const ended = new Promise((resolve) => shell.once("exit", resolve));
      process.kill(pid, "SIGTERM");
      expect(await ended).toBe(0);
      expect(existsSync(join(folder, "ended"))).toBe(true);
    } finally {
      try {
        process.kill(-pid, "SIGKILL");
      } catch {
        // The process group has already exited.
      }
    }
  });
});
