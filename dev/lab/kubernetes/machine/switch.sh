#!/bin/bash
# The cluster network: a bridge and a router for pod traffic between nodes. It has its own network namespace, because
# Docker's firewall rules would apply to a bridge in the host namespace.
# usage: unshare --net bash switch.sh FOLDER NETWORK LINK, e.g. … 10.231.4 kube-lab
set -eu
ip link set lo up
ip link add lan type bridge
ip address add "$2.1/24" dev lan
ip link set lan up
echo 1 > /proc/sys/net/ipv4/ip_forward

# Also connect the machine that runs the lab. The parent process is in that machine's network namespace.
here() { nsenter --net="/proc/$PPID/ns/net" "$@"; }
here ip link delete "$3" 2> /dev/null || true
here ip link add "$3" type veth peer name this-machine netns $$
here ip address add "$2.2/24" dev "$3"
here ip link set "$3" up
ip link set this-machine master lan up

# The lab identifies its processes by this directory path.
exec -a "$1" sleep infinity
