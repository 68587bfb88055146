import { once } from "node:events";
import { connect, createServer } from "node:net";
import { pipeline } from "node:stream";
import { runOnMachine } from "../../../../dev/lab/kubernetes/on-machine.js";
import { status } from "../../../../dev/lab/kubernetes/status.js";
import { startMirror } from "../../../support/actions/images/mirror.js";
import type { TestEnvironment } from "../../test-environment.js";
import { ownAddress } from "../backup-steps.js";

/**
 * Runs `work` with a registry that this machine and the cluster's nodes reach at the same loopback address. There,
 * Docker and containerd accept plain HTTP without configuration.
 */
export async function withRegistry(testEnv: TestEnvironment, work: (address: string) => Promise<void>) {
  const registry = await startMirror("127.0.0.1", { protocol: "http" });
  const port = Number(registry.address.split(":")[1]);
  const own = await ownAddress(testEnv);
  const relay = createServer((socket) => pipeline(socket, connect(port, "127.0.0.1"), socket, () => {}));
  try {
    await once(relay.listen(port, own), "listening");
    const forward = [
      "echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet",
      `iptables -t nat -A OUTPUT -d 127.0.0.1 -p tcp --dport ${port} -j DNAT --to-destination ${own}`,
      `iptables -t nat -A POSTROUTING -d ${own} -p tcp --dport ${port} -j MASQUERADE`,
    ].join("\n");
    for (const { name, zone } of await status()) if (zone) await runOnMachine(name, forward);
    await work(registry.address);
  } finally {
    relay.close();
    await registry.close();
  }
}
