#!/bin/bash
# Connects a cluster machine to the switch and boots it in its own network, PID and mount namespaces. Killing this
# process simulates a power cut: only the machine's disk remains.
# usage: unshare --net bash plug.sh DISK, with SWITCH, ADDRESS, GATEWAY, for nodes PODS, and boot.sh's variables
set -eu
name=${1##*/}
switch() { nsenter --net="/proc/$SWITCH/ns/net" "$@"; }
switch ip link delete "$name" 2> /dev/null || true
switch ip link add "$name" type veth peer name eth0 netns $$
switch ip link set "$name" master lan up
ip link set lo up
ip address add "$ADDRESS/24" dev eth0
ip link set eth0 up
ip route add default via "$GATEWAY"
[ -z "${PODS:-}" ] || switch ip route replace "$PODS" via "$ADDRESS"
exec unshare --pid --uts --ipc --fork --kill-child --mount-proc bash "${0%/*}/boot.sh" "$1"
