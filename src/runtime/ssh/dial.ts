import { AsyncResource } from "node:async_hooks";
import { setMaxListeners } from "node:events";
import type { Duplex } from "node:stream";
import { limits } from "../limits.js";
import { currentScope } from "../scope.js";
import type { SshConnection } from "./connection.js";
import { localLogin } from "./local.js";
import { onAbort } from "./on-abort.js";
import { type DialPolicy, SshPool } from "./pool.js";
import type { SshTarget } from "./target.js";
import type { Connection } from "./types.js";

/**
 * Connects to a server with a pinned host key, and the target's key file or the SSH agent. In a scope, the login is
 * shared with other actions. Close the connection when done, or the process stays alive.
 * @param signal closes the connection or cancels the connection attempt when aborted
 * @throws SshError that names the server and the remedy.
 */
export async function dial(
  stored: SshTarget,
  policy: DialPolicy = {},
  signal?: AbortSignal,
): Promise<Connection & AsyncDisposable> {
  const scope = currentScope();
  const target = localLogin(stored);
  if (scope) return dialShared(scope.ssh, target, policy, [scope.signal, signal]);
  const pool = new SshPool();
  onAbort(signal, () => void pool.close());
  try {
    await pool.connection(target, policy);
  } catch (error) {
    await pool.close();
    throw error;
  }
  const close = () => pool.close();
  return { ...pool.link(target, policy), close, [Symbol.asyncDispose]: close };
}

/** Returns a handle on a shared login. Closing it ends only its own commands and streams. */
async function dialShared(
  pool: SshPool,
  target: SshTarget,
  policy: DialPolicy,
  signals: readonly (AbortSignal | undefined)[],
): Promise<Connection & AsyncDisposable> {
  const closed = new AbortController();
  setMaxListeners(0, closed.signal);
  for (const signal of signals)
    onAbort(
      closed.signal,
      onAbort(signal, () => closed.abort()),
    );
  const options = { ...policy, signal: closed.signal };
  const login = await pool.connection(target, options);
  if (target.user !== "root" && (await predatesDockerGroup(login))) pool.retire(login);
  const link = pool.link(target, options);
  const owned = (stream: Duplex) => {
    stream.once(
      "close",
      onAbort(closed.signal, () => stream.destroy()),
    );
    closed.signal.throwIfAborted();
    return stream;
  };
  const close = async () => closed.abort();
  return {
    exec: (command, { signal, onStdout, onStderr, ...rest } = {}) =>
      link.exec(command, {
        ...rest,
        signal: signal ? AbortSignal.any([signal, closed.signal]) : closed.signal,
        // They would otherwise run in the scope of the action that logged in.
        ...(onStdout && { onStdout: AsyncResource.bind(onStdout) }),
        ...(onStderr && { onStderr: AsyncResource.bind(onStderr) }),
      }),
    connectTcp: (host, port) => link.connectTcp(host, port).then(owned),
    connectUnix: (path) => link.connectUnix(path).then(owned),
    close,
    [Symbol.asyncDispose]: close,
  };
}

const inDockerGroup = new WeakSet<SshConnection>();
const used = new WeakSet<SshConnection>();

/** Checks whether the user was added to the docker group after this login, as the preparation of a new server does. */
async function predatesDockerGroup(login: SshConnection): Promise<boolean> {
  // A new login has the user's current groups.
  if (inDockerGroup.has(login) || (!used.has(login) && used.add(login))) return false;
  // The caller's own command reports a server that runs none.
  const printed = await login
    .exec('id -nG; id -nG "$(id -un)"', { timeoutSeconds: limits.openSeconds })
    .catch(() => undefined);
  const [ofLogin, ofUser] = (printed?.stdout ?? "")
    .split("\n")
    .map((line) => line.split(" ").includes("docker"));
  if (ofLogin) inDockerGroup.add(login);
  return !ofLogin && ofUser === true;
}
