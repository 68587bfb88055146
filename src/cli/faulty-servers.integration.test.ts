import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { selecting, writeStackFile } from "../../test/support/cli/cli.js";
import { useLimits } from "../../test/support/runtime/limits.js";
import {
  type Fault,
  startAgent,
  startServer,
  type TestAgent,
  type TestServer,
} from "../../test/support/runtime/ssh-server.js";
import { createProgram } from "./program.js";

/* Runs the read-only commands while one of two servers is faulty. `up1` is this machine, with an empty Docker stub. */

useLimits({ openSeconds: 5, killSeconds: 1, outputBytes: 1024 * 1024 });

let folder = "";
let agent: TestAgent;
let up: TestServer;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "faulty-"));
  mkdirSync(join(folder, "bin"));
  writeFileSync(join(folder, "bin/docker"), "#!/bin/sh\n[ $1 != version ] || echo 24.0.7\n", { mode: 0o755 });
  agent = await startAgent();
  up = await startServer({ authorized: agent.publicKey });
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await up.close();
  await agent.close();
  rmSync(folder, { recursive: true });
});
beforeEach(() => {
  vi.stubEnv("PATH", `${join(folder, "bin")}:${process.env.PATH}`);
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
});

/** Runs a command in this process, so that the timeouts set in this file apply. */
async function call(words: readonly string[]): Promise<{ status: number; stdout: string; stderr: string }> {
  let status = 0;
  const printed = { stdout: "", stderr: "" };
  const spies = (["stdout", "stderr"] as const).map((stream) =>
    vi.spyOn(process[stream], "write").mockImplementation((text) => {
      printed[stream] += text;
      return true;
    }),
  );
  try {
    await createProgram((output) => {
      status = output;
    }).parseAsync(words, { from: "user" });
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
  return { status, ...printed };
}

test.each<{ fault: Fault }>([{ fault: "no-channel" }, { fault: "flood" }])(
  "a server with the fault $fault affects only its own rows",
  async ({ fault }) => {
    const down = await startServer({ authorized: agent.publicKey, fault });
    const file = writeStackFile(folder, { up1: up.target, down1: down.target });
    for (const command of ["service list", "service stats", "images list", "logs"]) {
      const { status, stdout, stderr } = await call([
        ...command.split(" "),
        ...selecting(file),
        "kafka1",
        "bar*",
      ]);
      expect({ command, status }).toEqual({ command, status: 2 });
      expect(stderr).toMatch(/^down1/m);
      expect(stderr).not.toMatch(/^up1 did not respond/m);
      // This machine has no Docker log to read.
      if (command !== "logs") expect(stdout).toContain("up1");
    }
    await down.close();
  },
);
