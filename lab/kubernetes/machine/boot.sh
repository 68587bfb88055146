#!/bin/bash
# First process of a machine of the cluster: mounts its disk and runs its programs.
# usage: boot.sh DISK, with ROLE (control or node), PROGRAMS, PACKAGES (folders), and for nodes ADDRESS, PODS, ZONE, CGROUP
set -eu
disk=$1
name=${disk##*/}
echo "$name" > /proc/sys/kernel/hostname

# /run is empty after a start, as on every machine.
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

# Keeps a program up as systemd would.
keep() {
  local log=/var/log/$1.log
  shift
  while :; do
    "$@" >> "$log" 2>&1 || true
    sleep 1
  done
}

# The control plane routes Services too: the load balancers' addresses are its own. kube-proxy wants a node's name.
[ "$ROLE" = node ] && as=$name || as=n1
echo 1 > /proc/sys/net/ipv4/ip_forward
keep kube-proxy kube-proxy --kubeconfig=/run/cluster/kubeconfig --proxy-mode=iptables --hostname-override="$as" \
  --bind-address="$ADDRESS" --cluster-cidr=10.244.0.0/16 --conntrack-max-per-core=0 --conntrack-min=0 &

. "/run/machine/$ROLE.sh"
wait
