import { execInHost } from "../docker.js";
import { waitReady } from "../hosts.js";
import { containerOf } from "../lab.js";
import type { Fault } from "./fault.js";

const stop = `
touch /run/lab/dockerd.off
[ -s /run/docker.pid ] || exit 0
kill -TERM "$(cat /run/docker.pid)"
for _ in $(seq 1 200); do [ -s /run/docker.pid ] || exit 0; sleep 0.1; done
exit 1`;

/** Stops the host's Docker engine and its containers until the host is healed or rebooted. */
export const engineStop: Fault = {
  name: "engine-stop",
  summary: "stop the hosts' Docker engine",
  async apply(lab, hosts) {
    await Promise.all(hosts.map((host) => execInHost(containerOf(lab, host), stop)));
  },
  async heal(lab, host) {
    await execInHost(containerOf(lab, host), "rm -f /run/lab/dockerd.off");
    await waitReady(lab, host);
  },
};
