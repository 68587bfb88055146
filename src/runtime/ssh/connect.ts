import { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Client, ConnectConfig, ParsedKey } from "ssh2";
import { limits, slowRemedy } from "../limits.js";
import { tryRun } from "../process.js";
import { messageOf, SshError } from "./errors.js";
import { algorithmsFor, fingerprint, hostKeyMismatch, pinnedKey } from "./host-key.js";
import { readKeyFile, startProxy } from "./local.js";
import { onAbort } from "./on-abort.js";
import { describeTarget, type SshCredentials, type SshTarget } from "./target.js";

export interface ConnectOptions {
  readonly credentials?: SshCredentials;
  /** Time for TCP, handshake and login together. Default: `limits.dialSeconds`. */
  readonly timeoutSeconds?: number;
  /** Time for TCP alone, after the name is resolved. Default: no limit of its own. */
  readonly connectSeconds?: number;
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
  // ssh2 is loaded on demand, because a preview never needs it.
  const { default: ssh2 } = await import("ssh2");
  const client = new ssh2.Client();
  const proxy = target.proxyCommand === undefined ? undefined : startProxy(target, target.proxyCommand);
  const tunnel = options.sock ?? proxy?.stream;
  const sock = tunnel ?? openSocket(target, options.connectSeconds);
  let observed: Buffer | undefined;
  // Behind a proxy command or a jump host, only a host key proves that the server itself was reached.
  let accepted = false;
  client.once("connect", () => {
    accepted = tunnel === undefined;
  });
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
      sock,
      username: target.user,
      // Otherwise ssh2 guesses from the server's version whether it forwards Unix sockets.
      strictVendor: false,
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
    const proxyFailure = proxy?.failure();
    client.destroy();
    sock.destroy();
    if (options.signal?.aborted)
      throw new SshError("aborted", `${describeTarget(target)}: connecting was cancelled`);
    if (observed !== undefined && !observed.equals(expected.blob))
      throw hostKeyMismatch(target, expected, observed);
    if (/no matching host key format/i.test(messageOf(error)))
      throw hostKeyMismatch(target, expected, undefined);
    if (proxyFailure && observed === undefined) throw proxyFailure;
    const tried = loginRefused(error) ? await triedLogins(target, credentials, login) : "";
    throw explain(target, error, { timeoutSeconds, tried, reached: accepted || observed !== undefined });
  } finally {
    unwatch();
  }
  // Without this every small request waits for the peer's delayed ACK (45 ms instead of 2 ms).
  client.setNoDelay(true);
  return client;
}

function openSocket({ host, port }: SshTarget, seconds: number | undefined): Socket {
  const socket = new Socket();
  const fail = () => {
    if (socket.connecting) socket.destroy(Object.assign(new Error("timed out"), { code: "ETIMEDOUT" }));
  };
  // A busy event loop runs its timers before it sees the connection.
  if (seconds !== undefined)
    socket.once("connectionAttempt", () => setTimeout(() => setImmediate(fail), seconds * 1000).unref());
  return socket.connect({ host, port });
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
  if (target.keyFile !== undefined) {
    const privateKey = await readKeyFile(target, target.keyFile);
    const { default: ssh2 } = await import("ssh2");
    const key = ssh2.utils.parseKey(privateKey);
    if (!(key instanceof Error) && key.isPrivateKey()) return { privateKey };
    // Like OpenSSH, use the agent's copy of a key that has a passphrase.
    const encrypted = key instanceof Error && /encrypted/i.test(key.message);
    if (!encrypted || !agent)
      throw new SshError(
        "key",
        `${describeTarget(target)}: keyFile ${target.keyFile} ` +
          (encrypted
            ? `has a passphrase. Add it to an agent: eval "$(ssh-agent)" && ssh-add ${pathForShell(target.keyFile)}`
            : `is not an Ed25519, ECDSA or RSA private key in OpenSSH format. Use the file without .pub, or convert a PKCS #8 key: ssh-keygen -p -f ${pathForShell(target.keyFile)}`),
      );
  }
  if (agent === undefined || agent === "")
    throw new SshError(
      "key",
      `${describeTarget(target)}: there is no ssh agent (SSH_AUTH_SOCK is not set). ` +
        `Start one and add the key: eval "$(ssh-agent)" && ssh-add <key file>   Or set keyFile in consortium:ssh, or for this host`,
    );
  const keys = await agentKeys(agent).catch((error: unknown) => {
    throw new SshError(
      "key",
      `${describeTarget(target)}: the ssh agent at ${agent} does not respond (${messageOf(error)}). ` +
        `Start one and add the key: eval "$(ssh-agent)" && ssh-add <key file>   For a demo, run: eval "$(./consortium env)"`,
    );
  });
  if (keys.length === 0)
    throw new SshError(
      "key",
      `${describeTarget(target)}: the ssh agent at ${agent} holds no usable key${await describeSkippedKeys(agent)}. ` +
        "Add one: ssh-add <key file>",
    );
  return { agent };
}

/** Describes the credentials that a server rejected, for the error message. */
async function triedLogins(
  { keyFile }: SshTarget,
  credentials: SshCredentials,
  login: ConnectConfig,
): Promise<string> {
  if (keyFile !== undefined && login.agent === undefined) return `keyFile ${keyFile}`;
  if (credentials.privateKey !== undefined) return "the given private key";
  if (credentials.password !== undefined) return "the given password";
  const agent = credentials.agentSocket ?? process.env.SSH_AUTH_SOCK ?? "";
  const keys = await agentKeys(agent).catch(() => []);
  const prints = keys.map((key) => fingerprint(key.getPublicSSH())).join(", ");
  return `agent key ${prints}${await describeSkippedKeys(agent)}`;
}

/** Returns the SSH agent's public keys that the client can log in with. */
async function agentKeys(socket: string): Promise<ParsedKey[]> {
  const { default: ssh2 } = await import("ssh2");
  return new Promise((resolve, reject) => {
    ssh2.createAgent(socket).getIdentities((error, keys) => {
      if (error) reject(error);
      else resolve((keys ?? []) as ParsedKey[]);
    });
  });
}

/**
 * Returns a note for error messages that lists the agent's unsupported key types, which the client silently skips.
 * Returns an empty string if there are no such keys, or if `ssh-add` is unavailable.
 */
export async function describeSkippedKeys(socket: string): Promise<string> {
  const { stdout } = await tryRun(["ssh-add", "-L"], { env: { SSH_AUTH_SOCK: socket }, timeoutSeconds: 5 });
  const types = stdout.split("\n").map((line) => line.split(" ", 1)[0] ?? "");
  const others = [...new Set(types.filter((type) => /^sk-|-cert-/.test(type)))];
  if (others.length === 0) return "";
  return ` (not ${others.join(", ")}: certificates and security keys are not supported yet)`;
}

/** What both ssh2 and OpenSSH offer, without SHA-1 and CBC, by the name of sshd's option. The Docker provider runs OpenSSH. */
export const recommendedAlgorithms = {
  KexAlgorithms: [
    "curve25519-sha256",
    "ecdh-sha2-nistp256",
    "ecdh-sha2-nistp384",
    "ecdh-sha2-nistp521",
    "diffie-hellman-group-exchange-sha256",
    "diffie-hellman-group16-sha512",
  ],
  Ciphers: ["aes256-gcm@openssh.com", "aes128-gcm@openssh.com", "aes256-ctr", "aes128-ctr"],
  MACs: ["hmac-sha2-256-etm@openssh.com", "hmac-sha2-512-etm@openssh.com", "hmac-sha2-256", "hmac-sha2-512"],
} as const;

function negotiationRemedy(kind: string): string {
  if (kind === "compression") return "Let sshd accept connections without compression";
  const option = kind === "cipher" ? "Ciphers" : kind === "MAC" ? "MACs" : "KexAlgorithms";
  return `Add one of these to ${option} in its sshd_config, and reload sshd: ${recommendedAlgorithms[option].join(", ")}`;
}

function copyIdCommand({ host, port, user, keyFile, jump }: SshTarget): string {
  const options = [
    ...(keyFile ? [`-i ${pathForShell(keyFile)}`] : []),
    ...(port === 22 ? [] : [`-p ${port}`]),
    ...(jump ? [`-o ProxyJump=${jump.user}@${jump.host}:${jump.port}`] : []),
  ];
  return ["ssh-copy-id", ...options, `${user}@${host}`].join(" ");
}

/** Escapes a key file's path for a command to copy. `~` and `${NAME}` are left for the shell to expand. */
const pathForShell = (keyFile: string) => keyFile.replaceAll(/[ '"()&;|<>*?\\]/g, "\\$&");

/** The message with which the server disconnects after MaxAuthTries keys. */
const tooMany = /too many authentication failures/i;

/** Checks whether a connection failed because the server rejected all credentials. */
function loginRefused(error: unknown): boolean {
  return tooMany.test(messageOf(error)) || /authentication methods failed/i.test(messageOf(error));
}

/**
 * Converts an ssh2 or system error to an SshError with a remedy. `tried` describes the rejected credentials, and
 * `reached` is set if the server accepted the connection.
 */
export function explain(
  target: SshTarget,
  error: unknown,
  {
    timeoutSeconds,
    tried,
    reached,
  }: { readonly timeoutSeconds: number; readonly tried: string; readonly reached?: boolean },
): SshError {
  const server = describeTarget(target);
  const text = messageOf(error);
  const { level, code } = error as { readonly level?: string; readonly code?: string | number };
  const because = (failure: SshError["failure"], message: string) =>
    new SshError(failure, `${server}: ${message}`, { cause: error });
  if (tooMany.test(text))
    return because(
      "authentication",
      `the server disconnected before all keys were tried (MaxAuthTries is 6 by default; available: ${tried}). ` +
        `Use an agent that holds only this login's key: eval "$(ssh-agent)" && ssh-add <key file>`,
    );
  if (loginRefused(error))
    return because(
      "authentication",
      `the server rejected all credentials (tried ${tried}). ` +
        `Add the public key to ~${target.user}/.ssh/authorized_keys on the server, or correct the user or the key in the stack file. ` +
        `Passwords are not supported, so sshd must accept a key alone. If you log in with a password, run: ${copyIdCommand(target)}`,
    );
  const [, kind] = /no matching (?:[CS]->[CS] )?(key exchange|cipher|MAC|compression)/i.exec(text) ?? [];
  if (kind)
    return because(
      "negotiation",
      `the server allows no ${kind} algorithm that this client has. ${negotiationRemedy(kind)}`,
    );
  const late = level === "client-timeout" || /timed out while waiting for handshake/i.test(text);
  if (late && reached)
    return because(
      "slow",
      `no SSH session was established within ${timeoutSeconds} s, although the server accepted the connection; ${slowRemedy}`,
    );
  if (late)
    return because(
      "unreachable",
      `no SSH session was established within ${timeoutSeconds} s. Check that the server is running, the address and port are correct, and no firewall drops the packets`,
    );
  if (code === "ENOTFOUND" || code === "EAI_AGAIN")
    return because(
      "unreachable",
      `cannot resolve the name ${target.host} (${code}). ~/.ssh/config is not read: if the name is an alias there, copy its HostName, Port and User to the stack file, and IdentityFile and ProxyCommand as keyFile and proxyCommand`,
    );
  if (/^(ECONNREFUSED|EHOSTUNREACH|ENETUNREACH|ETIMEDOUT)$/.test(String(code)))
    return because(
      "unreachable",
      `cannot be reached (${code}). Check that the server is running, sshd listens on port ${target.port}, the address is correct, and no firewall drops the packets`,
    );
  return because(
    "handshake",
    `the SSH handshake failed (${text}). After failed logins, sshd blocks their address for up to 10 minutes (PerSourcePenalties), so wait. If this is intermittent, the server is limiting concurrent logins: raise MaxStartups in its sshd_config`,
  );
}
