import type { ServerSettings, StackSettings } from "../../../config/schema.js";

/** Returns a server's SSH settings: its own, then the stack's, then the defaults. */
export function loginOf({ ssh: shared = {} }: Pick<StackSettings, "ssh">, { address, ssh }: ServerSettings) {
  // These two exclude each other, so they are inherited together.
  const { jump, proxyCommand } = (ssh.jump ?? ssh.proxyCommand) === undefined ? shared : ssh;
  return {
    host: ssh.host ?? address,
    port: ssh.port ?? shared.port ?? 22,
    user: ssh.user ?? shared.user ?? "root",
    keyFile: ssh.keyFile ?? shared.keyFile,
    jump,
    proxyCommand,
  };
}
