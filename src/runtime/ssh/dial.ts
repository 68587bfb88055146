import { connectViaBroker, sendBrokerRequest } from "./broker-client.js";
import { onAbort } from "./on-abort.js";
import { type DialPolicy, SshPool } from "./pool.js";
import type { SshTarget } from "./target.js";
import type { Connection } from "./types.js";

/** The environment variable that holds the path of the SSH broker's socket. */
export const brokerVariable = "CONSORTIUM_SSH_BROKER";

/**
 * Connects to a server: through the broker if `CONSORTIUM_SSH_BROKER` is set, or else directly, with a pinned host key
 * and the target's key file or the SSH agent. Resolves once the server has responded. The policy applies only to
 * direct connections. Close the connection when done, or the process stays alive.
 * @param signal closes the connection or cancels the connection attempt when aborted
 * @throws SshError that names the server and the remedy.
 */
export async function dial(
  target: SshTarget,
  policy: DialPolicy = {},
  signal?: AbortSignal,
): Promise<Connection> {
  const broker = process.env[brokerVariable];
  if (broker !== undefined && broker !== "") return connectViaBroker(broker, target);
  const pool = new SshPool();
  onAbort(signal, () => void pool.close());
  try {
    await pool.connection(target, policy);
  } catch (error) {
    await pool.close();
    throw error;
  }
  return { ...pool.link(target, policy), close: () => pool.close() };
}

/** Closes the broker's connection to a server, if there is a broker. New group memberships need a new login. */
export async function endSharedLogin(target: SshTarget): Promise<void> {
  const broker = process.env[brokerVariable];
  if (broker) (await sendBrokerRequest(broker, { kind: "disconnect", target })).destroy();
}
