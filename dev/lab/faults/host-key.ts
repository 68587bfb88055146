import { execInHost } from "../docker.js";
import { containerOf } from "../lab.js";
import type { Fault } from "./fault.js";

const change = `
cd /etc/ssh
[ -e ssh_host_ed25519_key.right ] && exit 0
mv ssh_host_ed25519_key ssh_host_ed25519_key.right
mv ssh_host_ed25519_key.pub ssh_host_ed25519_key.pub.right
ssh-keygen -q -t ed25519 -N '' -C lab -f ssh_host_ed25519_key
kill -HUP "$(cat /run/sshd.pid)"`;

const restore = `
cd /etc/ssh
[ -e ssh_host_ed25519_key.right ] || exit 0
mv -f ssh_host_ed25519_key.right ssh_host_ed25519_key
mv -f ssh_host_ed25519_key.pub.right ssh_host_ed25519_key.pub
kill -HUP "$(cat /run/sshd.pid)"`;

/** Replaces the host key so that it differs from the inventory, as in a man-in-the-middle attack. */
export const hostKey: Fault = {
  name: "host-key",
  summary: "present an ed25519 host key that differs from the inventory",
  async apply(lab, hosts) {
    await Promise.all(hosts.map((host) => execInHost(containerOf(lab, host), change)));
  },
  async heal(lab, host) {
    await execInHost(containerOf(lab, host), restore);
  },
};
