import type { ParsedKey } from "ssh2";
import { tryRun } from "../process.js";

/** Returns the SSH agent's public keys that the client can log in with. */
export async function agentKeys(socket: string): Promise<ParsedKey[]> {
  const { default: ssh2 } = await import("ssh2");
  return new Promise((resolve, reject) => {
    ssh2.createAgent(socket).getIdentities((error, keys) => {
      if (error) reject(error);
      else resolve((keys ?? []) as ParsedKey[]);
    });
  });
}

/**
 * Describes the agent's keys that the client silently skips, for error messages: ` (not …)`. Returns an empty string if
 * there are none, or if `ssh-add` is unavailable.
 */
export async function describeSkippedKeys(socket: string): Promise<string> {
  const { stdout } = await tryRun(["ssh-add", "-L"], { env: { SSH_AUTH_SOCK: socket }, timeoutSeconds: 5 });
  const types = stdout.split("\n").map((line) => line.split(" ", 1)[0] ?? "");
  const others = [...new Set(types.filter((type) => /^sk-|-cert-/.test(type)))];
  if (others.length === 0) return "";
  return ` (not ${others.join(", ")}: certificates and security keys are not supported yet)`;
}
