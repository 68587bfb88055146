import type * as command from "@pulumi/command";
import { endpoint } from "../../src/runtime/endpoint.js";
import { quote } from "../../src/runtime/ssh/quote.js";
import type { SshTarget } from "../../src/runtime/ssh/target.js";

/** Connection attempts before a server is considered down. The provider spreads 10 attempts over 11 s. */
const dialAttempts = 10;

/** Returns the command provider's connection to a server. The key comes from the SSH agent and is never an input. */
export function connection(target: SshTarget): command.types.input.remote.ConnectionArgs {
  const login = ({ host, port, user, hostKey }: SshTarget) => ({ host, port, user, hostKey });
  return {
    ...login(target),
    dialErrorLimit: dialAttempts,
    ...(target.jump ? { proxy: login(target.jump) } : {}),
  };
}

/** Returns the `ssh://` URL of a server's Docker API. A user name such as `CORP\\ann` is URL-encoded. */
export function dockerHost({ user, host, port }: SshTarget): string {
  return `ssh://${encodeURIComponent(user)}@${endpoint(host, port)}`;
}

// KnownHostsCommand pins the host key without a local file. The key's comment is omitted.
function hostKeyOptions(target: SshTarget): string[] {
  const [type, key] = target.hostKey.split(" ");
  return [
    "BatchMode=yes",
    "StrictHostKeyChecking=yes",
    "UserKnownHostsFile=/dev/null",
    "GlobalKnownHostsFile=/dev/null",
    `KnownHostsCommand=/bin/echo %H ${type} ${key}`,
  ];
}

/** Runs dial.sh. The state stores this command, so it names an export of this package instead of a path. */
const dial = `bash -c '. "$(node -p "require.resolve(process.argv[1])" "$0")"' consortium/dial`;

/**
 * Returns options for the Docker client's `ssh`. They pin the host keys of the server and its jump host. `ssh` connects
 * through dial.sh, which retries if sshd drops connections because many Docker resources log in at the same time.
 */
export function dockerSshOptions(target: SshTarget): string[] {
  const way = target.jump ? `through ${throughJump(target.jump, target.host)}` : "tcp %h %p";
  return [...hostKeyOptions(target), `ProxyCommand=${dial} ${way}`].flatMap((option) => ["-o", option]);
}

function throughJump(jump: SshTarget, host: string): string {
  // The outer ssh turns `%%` into `%` for the inner ssh.
  const options = [...hostKeyOptions(jump), 'ProxyCommand=bash "$CONSORTIUM_DIAL" tcp %h %p'].map(
    (option) => `-o '${option.replaceAll("%", "%%")}'`,
  );
  const way = host.includes(":") ? "'[%h]:%p'" : "%h:%p";
  return `ssh -W ${way} -p ${jump.port} ${options.join(" ")} ${quote(`${jump.user}@${jump.host}`)}`;
}
