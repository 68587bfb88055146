import { endpoint } from "../endpoint.js";

/** An SSH endpoint and user. All fields come from the stack file, never from the operator's SSH configuration. */
export interface SshTarget {
  /** Name or address of the machine's SSH server. */
  readonly host: string;
  /** TCP port of the SSH server. */
  readonly port: number;
  readonly user: string;
  /** The server's public key in authorized_keys format, e.g. `ssh-ed25519 AAAA…`. Any other key is rejected. */
  readonly hostKey: string;
  /** The jump host to connect through (direct-tcpip). It has its own pinned host key. */
  readonly jump?: SshTarget;
  /** The private key's path as written in the stack file, e.g. `~/.ssh/prod`. Default: the keys of the SSH agent. */
  readonly keyFile?: string | undefined;
  /** A local command whose standard input and output connect to the SSH port. Never set together with `jump`. */
  readonly proxyCommand?: string | undefined;
}

/** SSH credentials. The default is the agent at `SSH_AUTH_SOCK`. A stack never stores them unencrypted. */
export interface SshCredentials {
  /** Socket of an ssh agent. Default: `SSH_AUTH_SOCK`. */
  readonly agentSocket?: string;
  /** A private key in PEM or OpenSSH form; used instead of the agent. */
  readonly privateKey?: string;
  readonly privateKeyPassphrase?: string;
  readonly password?: string;
}

/** Formats `user@host:port`, followed by ` via user@jump:port` for each jump. Used in messages and as a key. */
export function describeTarget(target: SshTarget): string {
  const own = `${target.user}@${endpoint(target.host, target.port)}`;
  return target.jump === undefined ? own : `${own} via ${describeTarget(target.jump)}`;
}
