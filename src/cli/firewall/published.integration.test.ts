/** Loads each format with its real program in a network namespace, which forwards ports with the rules of Docker 20.10. */

import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import type { ServerFirewall } from "../../topology/plan/firewall/openings.js";
import { firewalldOf } from "./firewalld.js";
import { nftablesOf } from "./nftables.js";
import { ufwOf } from "./ufw.js";

const subnet = "172.30.0.0/16";
const bridge = { name: "test-wefe", network: subnet };

/** @param member the only other host that may reach the gateway */
const serverFor = (member: string): ServerFirewall => ({
  stack: "test",
  server: "m1",
  address: "10.0.0.1",
  ssh: { port: 22, service: "ssh", from: [{ name: "operator", network: "any" }] },
  services: [
    { port: 80, service: "portal", from: [{ name: "clients", network: "any" }, bridge], published: true },
    { port: 3306, service: "mysql", from: [bridge], published: true },
    { port: 50_052, service: "gateway", from: [{ name: "m2", network: member }, bridge], published: true },
  ],
  subnets: [subnet],
});

/** Prints the connections that arrive, before and after the rules are loaded. Nothing listens, so each one is refused. */
const script = (start: string) => `set -e
mount -t tmpfs none /run
for name in ufw default firewalld; do [ ! -d /etc/$name ] || { cp -a /etc/$name /run/etc-$name; mount --bind /run/etc-$name /etc/$name; }; done
mount -t tmpfs none /var/log; ip link set lo up
for name in client container; do
  ip netns add $name; ip link add $name type veth peer name eth0 netns $name
  ip link set $name up; ip -n $name link set eth0 up
done
ip address add 10.0.0.1/24 dev client; ip address add 172.30.0.1/16 dev container
ip -n container address add 172.30.0.2/16 dev eth0; ip -n container route add default via 172.30.0.1
echo 1 >/proc/sys/net/ipv4/ip_forward
docker_rules() {
  iptables -t nat -I PREROUTING -d 10.0.0.1 -p tcp -m multiport --dports 80,50052 -j DNAT --to 172.30.0.2:8080
  iptables -t nat -I PREROUTING -d 172.30.0.1 -p tcp --dport 3306 -j DNAT --to 172.30.0.2
  iptables -I FORWARD -j ACCEPT
}
try() { ! ip netns exec $1 timeout 1 bash -c ": </dev/tcp/$3/$4" 2>&1 | grep -q refused || echo "$2 $3:$4"; }
scan() {
  for source in 10.0.0.2 10.0.0.9; do
    ip -n client address flush dev eth0; ip -n client address add $source/24 dev eth0
    ip -n client route replace default via 10.0.0.1
    for target in "10.0.0.1 80" "10.0.0.1 50052" "172.30.0.1 3306" "172.30.0.2 80"; do try client $source $target & done | sort
  done
  try container container 10.0.0.9 8086
}
docker_rules; scan | grep -c .
${start}
load "$1" >&2; load "$2" >&2
docker_rules; scan`;

const startFirewalld = `mkdir /run/dbus; dbus-daemon --system --nopidfile; firewalld --nofork --nopid >&2 &
until firewall-cmd --state >&2; do kill -0 $!; sleep 0.5; done
firewall-cmd -q --permanent --zone=trusted --add-interface=container; firewall-cmd -q --reload
load() { sh -c "$1"; }`;

const formats = [
  {
    program: "nft",
    render: (server: ServerFirewall) => nftablesOf(server, "accept"),
    start: 'load() { echo "$1" | nft -f -; }',
  },
  {
    program: "ufw",
    render: (server: ServerFirewall) => ufwOf(server, "accept"),
    start: 'sed -i s/^IPT_SYSCTL.*// /etc/default/ufw; ufw --force enable >&2; load() { sh -c "$1"; }',
  },
  { program: "firewalld", render: firewalldOf, start: startFirewalld },
];

for (const { program, render, start } of formats)
  test.runIf(existsSync(`/usr/sbin/${program}`) && process.getuid?.() === 0)(
    `${program} lets only the listed sources reach a published port, and a second run replaces them`,
    { tags: program === "nft" ? [] : ["full"], timeout: 300_000 },
    () => {
      const rules = ["10.0.0.9", "10.0.0.2"].map((member) => render(serverFor(member)));
      // The daemons end with the PID namespace.
      const namespaces = ["--mount", "--net", "--pid", "--kill-child", "--mount-proc"];
      const printed = execFileSync("unshare", [...namespaces, "sh", "-c", script(start), "sh", ...rules], {
        encoding: "utf8",
        stdio: "pipe",
      });
      expect(printed.trim().split("\n")).toEqual([
        "9",
        "10.0.0.2 10.0.0.1:50052",
        "10.0.0.2 10.0.0.1:80",
        "10.0.0.9 10.0.0.1:80",
        "container 10.0.0.9:8086",
      ]);
    },
  );
