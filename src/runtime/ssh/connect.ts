import type { Duplex } from "node:stream";
import type { Client, ConnectConfig } from "ssh2";
import { limits } from "../limits.js";
import { agentKeys, describeSkippedKeys } from "./agent.js";
import { messageOf, SshError } from "./errors.js";
import { explain, loginRefused } from "./explain.js";
import { algorithmsFor, fingerprint, hostKeyMismatch, pinnedKey } from "./host-key.js";
import { onAbort } from "./on-abort.js";
import { describeTarget, type SshCredentials, type SshTarget } from "./target.js";

export interface ConnectOptions {
  readonly credentials?: SshCredentials;
  /** Time for TCP, handshake and login together. Default: `limits.dialSeconds`. */
  readonly timeoutSeconds?: number;
  /** An open stream to the server's SSH port (through a jump host), used instead of a new TCP connection. */
  readonly sock?: Duplex;
  readonly signal?: AbortSignal;
}

/** The connection is considered lost after 4 unanswered keepalives, 15 s apart. */
const keepalive = { keepaliveInterval: 15_000, keepaliveCountMax: 4 };

/**
 * Opens one connection, with a pinned host key and Nagle's algorithm off.
 * @throws SshError that names the server, what was tried and a remedy.
 */
export async function connect(target: SshTarget, options: ConnectOptions = {}): Promise<Client> {
  const expected = pinnedKey(target);
  const credentials = options.credentials ?? {};
  const timeoutSeconds = options.timeoutSeconds ?? limits.dialSeconds;
  const login = await loginMethods(target, credentials);
  // Loaded on demand: a step that goes through a broker never needs it.
  const { default: ssh2 } = await import("ssh2");
  const client = new ssh2.Client();
  let observed: Buffer | undefined;
  let unwatch = () => {};
  const attempt = new Promise<void>((resolve, reject) => {
    client.once("ready", resolve);
    // A failed client may emit several errors, and one without a listener would crash this process.
    client.on("error", reject);
    client.once("close", () => reject(new Error("the connection was closed during the handshake")));
    unwatch = onAbort(options.signal, () => reject(new Error("aborted")));
    client.connect({
      ...keepalive,
      ...login,
      ...(options.sock === undefined ? { host: target.host, port: target.port } : { sock: options.sock }),
      username: target.user,
      readyTimeout: timeoutSeconds * 1000,
      algorithms: { serverHostKey: algorithmsFor(expected) as never },
      hostVerifier: (key: Buffer) => {
        observed = Buffer.from(key);
        return observed.equals(expected.blob);
      },
    });
  });
  try {
    await attempt;
  } catch (error) {
    client.destroy();
    if (options.signal?.aborted)
      throw new SshError("aborted", `${describeTarget(target)}: connecting was cancelled`);
    if (observed !== undefined && !observed.equals(expected.blob))
      throw hostKeyMismatch(target, expected, observed);
    if (/no matching host key format/i.test(messageOf(error)))
      throw hostKeyMismatch(target, expected, undefined);
    const tried = loginRefused(error) ? await triedLogins(credentials) : "";
    throw explain(target, error, { timeoutSeconds, tried });
  } finally {
    unwatch();
  }
  // Without this every small request waits for the peer's delayed ACK (45 ms instead of 2 ms).
  client.setNoDelay(true);
  return client;
}

async function loginMethods(target: SshTarget, credentials: SshCredentials): Promise<ConnectConfig> {
  if (credentials.privateKey !== undefined)
    return {
      privateKey: credentials.privateKey,
      ...(credentials.privateKeyPassphrase === undefined
        ? {}
        : { passphrase: credentials.privateKeyPassphrase }),
      ...(credentials.password === undefined ? {} : { password: credentials.password }),
    };
  if (credentials.password !== undefined) return { password: credentials.password };
  const agent = credentials.agentSocket ?? process.env.SSH_AUTH_SOCK;
  if (agent === undefined || agent === "")
    throw new SshError(
      "authentication",
      `${describeTarget(target)}: there is no ssh agent (SSH_AUTH_SOCK is not set). ` +
        `Start one and add the key: eval "$(ssh-agent)" && ssh-add <key file>`,
    );
  const keys = await agentKeys(agent).catch((error: unknown) => {
    throw new SshError(
      "authentication",
      `${describeTarget(target)}: the ssh agent at ${agent} does not respond (${messageOf(error)}). ` +
        `Start one and add the key: eval "$(ssh-agent)" && ssh-add <key file>   For a demo: eval "$(./consortium env)"`,
    );
  });
  if (keys.length === 0)
    throw new SshError(
      "authentication",
      `${describeTarget(target)}: the ssh agent at ${agent} holds no usable key${await describeSkippedKeys(agent)}. ` +
        "Add one: ssh-add <key file>",
    );
  return { agent };
}

/** Describes the credentials that a server rejected, for the error message. */
async function triedLogins(credentials: SshCredentials): Promise<string> {
  if (credentials.privateKey !== undefined) return "the given private key";
  if (credentials.password !== undefined) return "the given password";
  const agent = credentials.agentSocket ?? process.env.SSH_AUTH_SOCK ?? "";
  const keys = await agentKeys(agent).catch(() => []);
  const prints = keys.map((key) => fingerprint(key.getPublicSSH())).join(", ");
  return `agent key ${prints}${await describeSkippedKeys(agent)}`;
}
