import { fileURLToPath } from "node:url";
import { tryRun } from "../../src/runtime/process.js";
import type { SshTarget } from "../../src/runtime/ssh/target.js";
import { runError } from "../run-error.js";
import { dockerSshOptions } from "./connection.js";

/**
 * OpenSSH settings that must be off for connections to servers, by their names in `ssh -G`, with their effects.
 * The Docker client starts `ssh`, which reads /etc/ssh/ssh_config and ~/.ssh/config unless the wrapper in bin/ is first
 * on the PATH. They are not disabled in `sshOpts`, because that would change the providers' inputs in existing stacks.
 */
const harmful: Readonly<Record<string, string>> = {
  controlpath: "would reuse an open session without verifying the pinned host key",
  verifyhostkeydns: "would trust a host key from DNS instead of the pinned one",
  nohostauthenticationforlocalhost: "would not verify the host key of a server at a loopback address",
  forwardagent: "would let the servers log in elsewhere with your keys",
  gssapidelegatecredentials: "would forward your Kerberos ticket to the servers",
  forwardx11: "would give the servers access to your X11 display",
  localforward: "would forward a port",
  remoteforward: "would forward a port",
  dynamicforward: "would forward a port",
  tunnel: "would open a network tunnel",
  permitlocalcommand: "would mix the output of another command into Docker's API traffic",
};

/** Returns the unsafe settings in the output of `ssh -G`, each as `name value`. */
export function harmfulSettings(printed: string): string[] {
  return printed.split("\n").filter((line) => {
    const [name = "", value = ""] = line.split(" ", 2);
    return name in harmful && !["no", "false", "none"].includes(value);
  });
}

/**
 * Checks that the operator's SSH settings do not affect Docker's connections. Contacts no server.
 * @throws pulumi.RunError that names the settings, the servers and the remedy.
 */
export async function refuseHarmfulSettings(
  servers: readonly { readonly name: string; readonly ssh: SshTarget }[],
): Promise<void> {
  const requested = await Promise.all(
    servers.map(async ({ name, ssh }) => {
      // Use the Docker client's arguments. Ignore failures, because Docker reports them later and the fallback
      // providers do not need `ssh`.
      const login = ["-l", ssh.user, "-p", String(ssh.port), "--", ssh.host];
      const { code, stdout } = await tryRun(["ssh", ...dockerSshOptions(ssh), "-G", ...login]);
      return { name, settings: code === 0 ? harmfulSettings(stdout) : [] };
    }),
  );
  const found = new Map<string, string[]>();
  for (const { name, settings } of requested)
    for (const setting of settings) {
      // The control path differs for each server.
      const key = setting.startsWith("controlpath ") ? "controlpath" : setting;
      found.set(key, [...(found.get(key) ?? []), name]);
    }
  if (found.size > 0) throw runError(unsafeSettingsMessage(found));
}

function unsafeSettingsMessage(found: ReadonlyMap<string, readonly string[]>): string {
  const lines = [...found].map(
    ([setting, servers]) =>
      `  ${setting}: ${harmful[setting.split(" ", 1)[0] ?? ""]} (${servers.join(", ")})`,
  );
  const bin = fileURLToPath(new URL("bin", import.meta.url));
  return [
    "These SSH settings (~/.ssh/config or /etc/ssh/ssh_config) would apply to Docker's connections:",
    ...lines.sort(),
    "Put consortium's ssh wrapper first on the PATH. It ignores these settings for Docker's connections only:",
    `  export PATH="${bin}:$PATH"`,
  ].join("\n");
}
