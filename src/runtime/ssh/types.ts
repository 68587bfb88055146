import type { Duplex, Readable } from "node:stream";

/** The result of a remote command. */
export interface ExecResult {
  /** Exit status; 128 + signal number if a signal terminated the command. */
  readonly code: number;
  /** All of standard output, decoded as UTF-8; empty when `onStdout` was given. */
  readonly stdout: string;
  /** All of standard error, decoded as UTF-8; empty when `onStderr` was given. */
  readonly stderr: string;
  /** What the login shell printed to standard output before the command started, if anything. */
  readonly preamble?: string;
}

export interface ExecOptions {
  /** Standard input. If omitted, the command reads end-of-file immediately. */
  readonly stdin?: string | Uint8Array | Readable;
  /**
   * Time after which the call fails and the command is killed (TERM, then KILL). It includes the wait for a free
   * session. Default: `limits.commandSeconds`. Use `noLimit` to disable the timeout.
   */
  readonly timeoutSeconds?: number;
  /** Kills the command (TERM, then KILL) when aborted. */
  readonly signal?: AbortSignal;
  /** Receives standard output as it arrives, instead of buffering it. Return a promise to apply backpressure. */
  readonly onStdout?: (chunk: Buffer) => unknown;
  /** Receives standard error in the same way. */
  readonly onStderr?: (chunk: Buffer) => unknown;
}

/** A connection to one server. Any number of operations may run at the same time. */
export interface Connection {
  /**
   * Runs a command line with `sh`, whatever the user's login shell is. A non-zero exit status is a result, not an error.
   * @throws SshError if the command cannot be started, times out or writes more than `limits.outputBytes`, or if the
   * connection is lost.
   */
  exec(command: string, options?: ExecOptions): Promise<ExecResult>;
  /** Opens TCP from the server to host:port (direct-tcpip), within `limits.openSeconds`. @throws SshError */
  connectTcp(host: string, port: number): Promise<Duplex>;
  /** Opens a Unix socket on the server (direct-streamlocal), within `limits.openSeconds`. @throws SshError */
  connectUnix(path: string): Promise<Duplex>;
  /** Releases the connection, and closes it unless it is shared. */
  close(): Promise<void>;
}
