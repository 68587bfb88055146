import type { StackSettings } from "../../../config/schema.js";
import { commandLine } from "../../../runtime/ssh/quote.js";
import type { SshTarget } from "../../../runtime/ssh/target.js";
import type { PlannedPort } from "../../plan/model/service.js";
import { loginOf } from "../../plan/placement/login.js";

/** The port on the user's machine at which a tunnel starts. */
export const tunnelPort = 8080;

/** Returns the OpenSSH command that forwards {@link tunnelPort} to a port of a server. It pins every host key. */
export function tunnelCommand(
  settings: Pick<StackSettings, "servers" | "ssh" | "jumpHosts">,
  name: string,
  { address, port }: Pick<PlannedPort, "address" | "port">,
): string {
  const server = settings.servers?.[name];
  if (!server) throw new Error(`server ${name} is not defined in consortium:servers or the inventory`);
  const { jump, proxyCommand, ...login } = loginOf(settings, server);
  const jumpHost = jump === undefined ? undefined : settings.jumpHosts[jump];
  const proxy = proxyCommand ?? (jumpHost && throughJumpHost(jumpHost));
  const target = { ...login, hostKey: server.hostKey, proxyCommand: proxy };
  return commandLine([
    "ssh",
    "-N",
    "-L",
    `127.0.0.1:${tunnelPort}:${address}:${port}`,
    ...loginWords(target),
  ]);
}

/** `ssh -J` would not pin the jump host's key. The outer ssh turns `%%` into `%` for the inner one. */
function throughJumpHost(jumpHost: SshTarget): string {
  return `ssh -W '[%h]:%p' ${commandLine(loginWords(jumpHost)).replaceAll("%", "%%")}`;
}

function loginWords({ host, port, user, hostKey, keyFile, proxyCommand }: SshTarget): string[] {
  const [type, key] = hostKey.split(" ");
  return [
    ...["-o", "StrictHostKeyChecking=yes", "-o", "UserKnownHostsFile=/dev/null"],
    ...["-o", `KnownHostsCommand=/bin/echo %H ${type} ${key}`],
    ...(proxyCommand ? ["-o", `ProxyCommand=${proxyCommand}`] : []),
    ...(keyFile ? ["-i", keyFile] : []),
    ...["-p", String(port), `${user}@${host}`],
  ];
}
