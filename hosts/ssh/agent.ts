import type { ParsedKey } from "ssh2";
import { attempt } from "../process.js";

/** The public keys of an ssh agent that our client can log in with. */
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
 * What our client passes over in an agent without a word, for error messages: ` (not …)`. Empty when that is nothing, or
 * when there is no `ssh-add` to ask with.
 */
export async function passedOver(socket: string): Promise<string> {
  const { stdout } = await attempt(["ssh-add", "-L"], { env: { SSH_AUTH_SOCK: socket }, timeoutSeconds: 5 });
  const types = stdout.split("\n").map((line) => line.split(" ", 1)[0] ?? "");
  const others = [...new Set(types.filter((type) => /^sk-|-cert-/.test(type)))];
  if (others.length === 0) return "";
  return ` (not ${others.join(", ")}: certificates and security keys are not supported yet)`;
}
