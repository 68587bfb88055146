/** The reason why a connection failed. */
export type SshFailure =
  /** The address did not respond in time. */
  | "unreachable"
  /** The server's host key differs from the pinned one. */
  | "host-key"
  /** The server rejected all keys. */
  | "authentication"
  /** The key file cannot be used, or no SSH agent has a key. */
  | "key"
  /** The server accepted the login, but ran something else instead of the command. */
  | "shell"
  /** The server accepted the TCP connection, but did not complete the login in time. */
  | "slow"
  /** The connection was lost during the handshake (often sshd's MaxStartups). */
  | "handshake"
  /** The server allows none of the client's algorithms of one kind. */
  | "negotiation"
  /** The connection was lost while in use. */
  | "lost"
  /** The server refused a channel (session, TCP or socket forwarding). */
  | "channel"
  /** The server's configuration prohibits this kind of forwarding. */
  | "prohibited"
  /** A request or command timed out. */
  | "timeout"
  /** A command's output exceeded the limit. */
  | "output"
  /** The caller cancelled the operation. */
  | "aborted"
  /** The target is invalid, e.g. its host key cannot be parsed. */
  | "target";

/** A failure of the SSH transport. The message names the server, what was tried and a remedy. */
export class SshError extends Error {
  readonly failure: SshFailure;
  constructor(failure: SshFailure, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "SshError";
    this.failure = failure;
  }
}

/** Checks whether a retry can succeed. A wrong host key or a rejected login is never transient. */
export function isRetryable(error: unknown): boolean {
  return error instanceof SshError && ["unreachable", "slow", "handshake"].includes(error.failure);
}

/** Checks whether the server was reached, but did not finish a login or request in time. */
export function isSlow(error: unknown): error is SshError {
  return error instanceof SshError && (error.failure === "slow" || error.failure === "timeout");
}

/** Returns the message of any thrown value. A JSON parse error gets a fixed text, because it may quote a secret. */
export function messageOf(error: unknown): string {
  if (error instanceof SyntaxError && error.message.includes("JSON")) return "invalid JSON";
  return error instanceof Error ? error.message : String(error);
}
