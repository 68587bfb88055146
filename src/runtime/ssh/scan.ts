import { limits } from "../limits.js";
import { dial } from "./dial.js";
import { hostKeyAlgorithms, hostKeyText } from "./host-key.js";
import { startProxy } from "./local.js";
import type { SshTarget } from "./target.js";

/**
 * Returns the host key that a server presents, as `type base64`. Unlike `ssh-keyscan`, it connects through the target's
 * jump host or proxy command. Nothing proves that the key is the server's, and no credentials are sent.
 * @throws Error if no SSH server responds
 */
export async function scanHostKey(target: Omit<SshTarget, "hostKey">): Promise<string> {
  const { host, port, user, proxyCommand } = target;
  const { default: ssh2 } = await import("ssh2");
  const client = new ssh2.Client();
  const jump = target.jump && (await dial(target.jump, { attempts: 1 }));
  const proxy = proxyCommand === undefined ? undefined : startProxy({ ...target, hostKey: "" }, proxyCommand);
  try {
    const sock = jump ? await jump.connectTcp(host, port) : proxy?.stream;
    return await new Promise<string>((resolve, reject) => {
      client.on("error", (error) => reject(proxy?.failure() ?? error));
      client.once("close", () => reject(proxy?.failure() ?? new Error("the connection was closed")));
      client.connect({
        ...(sock ? { sock } : { host, port }),
        username: user,
        readyTimeout: limits.dialSeconds * 1000,
        algorithms: { serverHostKey: hostKeyAlgorithms as never },
        hostVerifier(key: Buffer) {
          resolve(hostKeyText(key));
          return false;
        },
      });
    });
  } finally {
    client.destroy();
    proxy?.stream.destroy();
    await jump?.close();
  }
}
