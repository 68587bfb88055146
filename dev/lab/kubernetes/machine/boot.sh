#!/bin/bash
# Init process of a cluster machine: mounts its disk and starts its services.
# usage: boot.sh DISK, with ROLE (control or node), PROGRAMS, PACKAGES (paths); nodes: ADDRESS, PODS, ZONE, CGROUP
set -eu
disk=$1
name=${disk##*/}
echo "$name" > /proc/sys/kernel/hostname

# /run is empty after boot, as on a real machine.
mount -t tmpfs tmpfs /run
show() { mkdir "$2" && mount --bind "$1" "$2"; }
show "$PROGRAMS" /run/programs
show "$PACKAGES" /run/packages
show "${0%/*}" /run/machine
show "${disk%/*}" /run/cluster
mkdir -p "$disk/lib" "$disk/log" "$disk/tmp"
ln -sfn /run "$disk/run"
mount --bind "$disk" /var
mount --make-rshared /
export PATH="/run/programs:/run/packages/usr/bin:$PATH"

# Restarts a service when it exits.
keep() {
  local log=/var/log/$1.log
  shift
  while :; do
    "$@" >> "$log" 2>&1 || true
    sleep 1
  done
}

# The control plane also runs kube-proxy, because it holds the load balancer addresses. It is not a node, but
# kube-proxy requires a node name, so it uses n1.
[ "$ROLE" = node ] && as=$name || as=n1
echo 1 > /proc/sys/net/ipv4/ip_forward
keep kube-proxy kube-proxy --kubeconfig=/run/cluster/kubeconfig --proxy-mode=iptables --hostname-override="$as" \
  --bind-address="$ADDRESS" --cluster-cidr=10.244.0.0/16 --conntrack-max-per-core=0 --conntrack-min=0 &

. "/run/machine/$ROLE.sh"
wait
