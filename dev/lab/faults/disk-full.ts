import { execInHost } from "../docker.js";
import { containerOf } from "../lab.js";
import type { Fault } from "./fault.js";

const fill = `
[ -n "\${LAB_DISK:-}" ] || { echo "this host shares this machine's disk. Create it with: npm run lab -- up --disk 4GiB" >&2; exit 1; }
free=$(df --output=avail -B1 /var/lib/docker | tail -n 1)
fallocate -l $((free - 1048576)) /var/lib/docker/lab-disk-full
dd if=/dev/zero of=/var/lib/docker/lab-disk-full bs=4096 oflag=append conv=notrunc 2>/dev/null || true`;

/** Fills the file system that holds Docker's data. Requires a host with a dedicated disk. */
export const diskFull: Fault = {
  name: "disk-full",
  summary: "fill Docker's data disk (hosts created with --disk)",
  async apply(lab, hosts) {
    await Promise.all(hosts.map((host) => execInHost(containerOf(lab, host), fill)));
  },
  async heal(lab, host) {
    await execInHost(containerOf(lab, host), "rm -f /var/lib/docker/lab-disk-full");
  },
};
