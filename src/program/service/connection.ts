import type * as pulumi from "@pulumi/pulumi";
import { endpoint } from "../../runtime/endpoint.js";
import { tryRun } from "../../runtime/process.js";
import type { SshTarget } from "../../runtime/ssh/target.js";
import { runError } from "../run-error.js";

/** Returns the `ssh://` URL of a server's Docker API. A user name such as `CORP\\ann` is URL-encoded. */
export function dockerHost({ user, host, port }: SshTarget): string {
  return `ssh://${encodeURIComponent(user)}@${endpoint(host, port)}`;
}

/** Runs dial.sh. The state stores this command, so it names an export of this package instead of a path. */
const dial = `bash -c '. "$(node -p "require.resolve(process.argv[1])" "$0")"' consortium/dial`;

/**
 * Returns the arguments for the Docker client's `ssh`. They pin the host keys of the server and its jump host. `ssh`
 * connects through dial.sh, which retries if sshd drops connections because many Docker resources log in at once.
 */
export function dockerSshOptions(target: SshTarget): string[] {
  return sshArguments(target, dial);
}

function sshArguments(target: SshTarget, dialCommand: string): string[] {
  const [type, key] = target.hostKey.split(" ");
  const options = [
    "BatchMode=yes",
    "StrictHostKeyChecking=yes",
    "UserKnownHostsFile=/dev/null",
    "GlobalKnownHostsFile=/dev/null",
    // Pins the host key without a local file.
    `KnownHostsCommand=/bin/echo %H ${type} ${key}`,
    ...(target.keyFile ? [`IdentityFile="${target.keyFile}"`, "IdentitiesOnly=yes"] : ["IdentityFile=none"]),
    "ServerAliveInterval=15",
    "ServerAliveCountMax=4",
    `ProxyCommand=${dialCommand} ${route(target)}`,
  ];
  // Read no ssh_config: ControlMaster would bypass the pinned host key, and ForwardAgent would expose the keys.
  return ["-F", "none", ...options.flatMap((option) => ["-o", option])];
}

/** Returns the arguments of dial.sh. */
function route({ host, jump, proxyCommand }: SshTarget): string {
  if (proxyCommand) return `through sh -c ${quote(`exec ${proxyCommand}`)}`;
  if (!jump) return "tcp %h %p";
  // The outer ssh turns `%%` into `%` for the inner ssh.
  const inner = sshArguments(jump, 'bash "$CONSORTIUM_DIAL"').map((word) => word.replaceAll("%", "%%"));
  const forward = ["-W", host.includes(":") ? "[%h]:%p" : "%h:%p", "-p", String(jump.port)];
  return `through ssh ${[...forward, ...inner, `${jump.user}@${jump.host}`].map(quote).join(" ")}`;
}

/** Quotes a word for a shell. Backslashes stay outside the quotes, where OpenSSH's option parser reads them alike. */
function quote(word: string): string {
  return /^[\w%:.@=-]+$/.test(word) ? word : `'${word.replaceAll(/['\\]/g, "'\\$&'")}'`;
}

/**
 * Checks that the local OpenSSH client can pin host keys. Contacts no server. A missing client is not reported, because
 * the fallback providers do not need one and the Docker provider names it.
 * @throws pulumi.RunError
 */
export async function refuseOldOpenSsh(): Promise<void> {
  const { stderr } = await tryRun([
    "ssh",
    "-G",
    "-F",
    "/dev/null",
    "-o",
    "KnownHostsCommand=true",
    "localhost",
  ]);
  if (/bad configuration option/i.test(stderr))
    throw runError(
      "the ssh on the PATH is too old: the Docker provider needs OpenSSH 8.5 or later to pin host keys (see ssh -V). Install a newer client on this machine; the servers need no upgrade",
    );
}

/** Registry credentials in the Docker client's format. */
export interface RegistryLogin {
  /** `host:port` as written in image references. */
  readonly address: string;
  readonly username: string;
  readonly password: pulumi.Input<string>;
}
