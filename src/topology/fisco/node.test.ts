import { spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { startScript } from "./node.js";

describe("start script", () => {
  test("the start script has the expected text", () => {
    expect(
      startScript({
        folder: "/data",
        program: ["/usr/local/bin/fisco-bcos", "-c", "config.ini"],
        keepMinutes: 10_080,
      }),
    ).toBe(`#!/bin/sh
cd /data || exit 1
while :; do
  find log -maxdepth 1 -type f -name 'log_*' -mmin +10080 -exec rm -f {} +
  sleep 3600
done &
exec /usr/local/bin/fisco-bcos -c config.ini
`);
  });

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
    writeFileSync(path, "");
    const at = Date.now() / 1000 - ageMinutes * 60;
    utimesSync(path, at, at);
  }

  function start() {
    writeFileSync(
      join(folder, "run.sh"),
      startScript({ folder, program: [join(folder, "program")], keepMinutes: 60 }),
    );
    // A separate process group, so that all processes can be killed together as in a container.
    return spawn("/bin/sh", [join(folder, "run.sh")], { stdio: "ignore", detached: true });
  }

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
