import { parseHostKey } from "../../../src/runtime/ssh/host-key.js";
import type { ConnectionOptions, SshPool } from "../../../src/runtime/ssh/pool.js";
import type { SshCredentials, SshTarget } from "../../../src/runtime/ssh/target.js";
import type { Connection } from "../../../src/runtime/ssh/types.js";
import type { Fields } from "../rpc/fields.js";
import type { InputFailure } from "../rpc/kind.js";

/** Returns the pooled SSH connection for a `connection` input. */
export function getPooledConnection(pool: SshPool, connection: Fields): Connection {
  const proxy = connection.object("proxy");
  const jumpLogin = proxy === undefined ? undefined : credentials(proxy);
  const options: ConnectionOptions = {
    attempts: connection.number("dialErrorLimit") ?? 10,
    perDialSeconds: connection.number("perDialTimeout") ?? 15,
    deadlineSeconds: Number.POSITIVE_INFINITY,
    ...present("credentials", credentials(connection)),
    ...present("jumpCredentials", jumpLogin),
  };
  return pool.link(
    { ...target(connection), ...(proxy === undefined ? {} : { jump: target(proxy) }) },
    options,
  );
}

/** Validates a `connection` input. Every server needs a pinned host key. */
export function checkConnection(connection: Fields | undefined): InputFailure[] {
  if (connection === undefined) return [];
  const proxy = connection.object("proxy");
  return [
    ...checkKey(connection, "connection"),
    ...(proxy === undefined ? [] : checkKey(proxy, "connection.proxy")),
  ];
}

function checkKey(connection: Fields, at: string): InputFailure[] {
  const property = `${at}.hostKey`;
  const key = connection.text("hostKey");
  if (key === undefined)
    return [
      {
        property,
        reason: `${property} is missing: the fallback provider requires a pinned host key`,
      },
    ];
  try {
    parseHostKey(key);
    return [];
  } catch (error) {
    return [{ property, reason: `${property} ${error instanceof Error ? error.message : error}` }];
  }
}

function target(connection: Fields): SshTarget {
  return {
    host: connection.requiredText("host"),
    port: connection.number("port") ?? 22,
    user: connection.text("user") ?? "root",
    hostKey: connection.requiredText("hostKey"),
  };
}

function credentials(connection: Fields): SshCredentials | undefined {
  const login = {
    ...present("privateKey", connection.text("privateKey")),
    ...present("privateKeyPassphrase", connection.text("privateKeyPassword")),
    ...present("password", connection.text("password")),
    ...present("agentSocket", connection.text("agentSocketPath")),
  };
  return Object.keys(login).length === 0 ? undefined : login;
}

function present<K extends string, V>(key: K, value: V | undefined): { [key in K]?: V } {
  return (value === undefined ? {} : { [key]: value }) as { [key in K]?: V };
}
