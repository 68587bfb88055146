import { messageOf, SshError } from "./errors.js";
import { describeTarget, type SshTarget } from "./target.js";

/** The message with which the server disconnects after MaxAuthTries keys. */
const tooMany = /too many authentication failures/i;

/** Checks whether a connection failed because the server rejected all credentials. */
export function loginRefused(error: unknown): boolean {
  return tooMany.test(messageOf(error)) || /authentication methods failed/i.test(messageOf(error));
}

/** Converts an ssh2 or system error to an SshError with a remedy. `tried` describes the rejected credentials. */
export function explain(
  target: SshTarget,
  error: unknown,
  { timeoutSeconds, tried }: { readonly timeoutSeconds: number; readonly tried: string },
): SshError {
  const server = describeTarget(target);
  const text = messageOf(error);
  const { level, code } = error as { readonly level?: string; readonly code?: string | number };
  const because = (failure: SshError["failure"], message: string) =>
    new SshError(failure, `${server}: ${message}`, { cause: error });
  if (tooMany.test(text))
    return because(
      "authentication",
      `the server disconnected after the first few keys (MaxAuthTries, 6 by default; available: ${tried}). ` +
        `Use an agent that holds only this login's key: eval "$(ssh-agent)" && ssh-add <key file>`,
    );
  if (loginRefused(error))
    return because(
      "authentication",
      `the server rejected all credentials (tried ${tried}). ` +
        `Add the public key to ~${target.user}/.ssh/authorized_keys on the server`,
    );
  if (level === "client-timeout" || /timed out while waiting for handshake/i.test(text))
    return because(
      "unreachable",
      `no SSH session within ${timeoutSeconds} s. Check that the server is running, the address and port are correct, and no firewall drops the packets`,
    );
  if (code === "ENOTFOUND" || code === "EAI_AGAIN")
    return because(
      "unreachable",
      `cannot resolve the name ${target.host} (${code}). ~/.ssh/config is not read: if the name is an alias there, copy its HostName, Port and User to the stack file`,
    );
  if (/^(ECONNREFUSED|EHOSTUNREACH|ENETUNREACH|ETIMEDOUT)$/.test(String(code)))
    return because(
      "unreachable",
      `cannot be reached (${code}). Check that the server is running, sshd listens on port ${target.port}, and the address is correct`,
    );
  return because(
    "handshake",
    `the SSH handshake failed (${text}). If this is intermittent, the server is limiting concurrent logins: raise MaxStartups in its sshd_config`,
  );
}
