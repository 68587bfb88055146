import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { newKey } from "../../../test/support/runtime/ssh-server.js";
import { startSshAgent } from "../../../test/support/runtime/sshd.js";
import { run } from "../process.js";
import { connect, describeSkippedKeys } from "./connect.js";

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "agent-"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

test("a certificate in the agent is reported as unsupported", async () => {
  const ca = join(folder, "authority");
  const key = join(folder, "key");
  for (const file of [ca, key]) await run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", file]);
  const agent = await startSshAgent(readFileSync(key, "utf8"));
  expect(await describeSkippedKeys(agent.socket)).toBe("");
  await run(["ssh-keygen", "-q", "-s", ca, "-I", "ann", "-n", "root", `${key}.pub`]);
  await run(["ssh-add", "-q", key], { env: { SSH_AUTH_SOCK: agent.socket } });
  expect(await describeSkippedKeys(agent.socket)).toBe(
    " (not ssh-ed25519-cert-v01@openssh.com: certificates and security keys are not supported yet)",
  );
  await agent.close();
});

test("an agent that holds only a security key is not reported as empty", async () => {
  const agent = await startSshAgent();
  // The test cannot add a real security key to the agent, because that requires the hardware device.
  const list = "#!/bin/sh\necho 'sk-ssh-ed25519@openssh.com AAAA ann'\n";
  writeFileSync(join(folder, "ssh-add"), list, { mode: 0o755 });
  vi.stubEnv("PATH", `${folder}:${process.env.PATH}`);
  const target = { host: "127.0.0.1", port: 1, user: "root", hostKey: newKey().public };
  await expect(connect(target, { credentials: { agentSocket: agent.socket } })).rejects.toThrow(
    /holds no usable key \(not sk-ssh-ed25519@openssh\.com: .*\)\. Add one: ssh-add <key file>$/,
  );
  await agent.close();
});
