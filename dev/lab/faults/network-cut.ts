import { execInHost } from "../docker.js";
import { containerOf } from "../lab.js";
import type { Fault } from "./fault.js";

const cut = `
for way in INPUT OUTPUT; do
  iptables -C $way -m comment --comment lab-network-cut ! -i lo -j DROP 2> /dev/null && exit 0
  [ $way = INPUT ] && device='-i' || device='-o'
  iptables -I $way -m comment --comment lab-network-cut ! $device lo -j DROP
done`;

const restore = `
iptables -D INPUT -m comment --comment lab-network-cut ! -i lo -j DROP 2> /dev/null || true
iptables -D OUTPUT -m comment --comment lab-network-cut ! -o lo -j DROP 2> /dev/null || true`;

/** Drops all incoming and outgoing packets. The host keeps running and connections hang. */
export const networkCut: Fault = {
  name: "network-cut",
  summary: "drop all incoming and outgoing packets; the host keeps running",
  async apply(lab, hosts) {
    await Promise.all(hosts.map((host) => execInHost(containerOf(lab, host), cut)));
  },
  async heal(lab, host) {
    await execInHost(containerOf(lab, host), restore);
  },
};
