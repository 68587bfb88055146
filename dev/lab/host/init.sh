#!/bin/bash
# Minimal init process of a lab host.
# LAB_AUTHORIZED_KEY  public key that may log in
# LAB_USERS           users who may log in (default: root deploy)
# LAB_DAEMON_JSON     content of /etc/docker/daemon.json (optional)
# LAB_CGROUP_PARENT   parent cgroup of this host's containers
# LAB_DISK            disk image to mount at /var/lib/docker, created if missing (optional)
# LAB_DISK_SIZE       its size, e.g. 4G
# LAB_NAT, …          see network.sh (optional)
# LAB_PROMISE_…       simulated capacity, see promise.sh (optional)
set -u

say() { echo "lab-init: $*"; }

# An unprivileged container gets these read-only; a server has them writable.
mount -o remount,rw /proc/sys 2>/dev/null
mount -o remount,rw /sys 2>/dev/null

# cgroup v2: processes must leave the root cgroup before controllers can be delegated.
if [ -f /sys/fs/cgroup/cgroup.controllers ]; then
  mkdir -p /sys/fs/cgroup/init
  # A concurrent `docker exec` starts in the root cgroup, and makes the delegation fail.
  attempts=100
  until
    xargs -rn1 < /sys/fs/cgroup/cgroup.procs > /sys/fs/cgroup/init/cgroup.procs 2>/dev/null
    sed -e 's/ / +/g' -e 's/^/+/' < /sys/fs/cgroup/cgroup.controllers > /sys/fs/cgroup/cgroup.subtree_control
  do
    ((--attempts)) || { say "cannot delegate the cgroup controllers"; exit 1; }
    sleep 0.1
  done
fi

mkdir -p /run/sshd /run/lab
# The kernel keeps running when a host reboots, so its own boot ID would never change.
cat /proc/sys/kernel/random/uuid > /run/lab/boot_id
mount --bind /run/lab/boot_id /proc/sys/kernel/random/boot_id || say "cannot replace the boot ID"

# A server answers no packet for minutes while it reboots.
if [ -s /etc/lab-boot-seconds ]; then
  iptables -I INPUT -j DROP
  sleep "$(cat /etc/lab-boot-seconds)"
  iptables -D INPUT -j DROP
fi

# The default size takes more than a second for each host.
[ -e /etc/ssh/ssh_host_rsa_key ] || ssh-keygen -q -t rsa -b 2048 -N '' -f /etc/ssh/ssh_host_rsa_key
ssh-keygen -A > /dev/null
for home in $(getent passwd ${LAB_USERS:-root deploy} | cut -d: -f6); do
  install -d -m 0700 -o "$(stat -c %u $home)" -g "$(stat -c %g $home)" $home/.ssh
  printf '%s\n' "$LAB_AUTHORIZED_KEY" > $home/.ssh/authorized_keys
  chown "$(stat -c %u:%g $home)" $home/.ssh/authorized_keys
  chmod 0600 $home/.ssh/authorized_keys
done

bash /usr/local/sbin/lab-network || { say "network.sh exited with status $?"; exit 1; }

# A current Docker, if one is mounted. /usr/local precedes /usr in every PATH.
[ ! -d /opt/lab-engine ] || ln -sf $(find /opt/lab-engine/usr/{bin,sbin,libexec} -type f 2>/dev/null) /usr/local/bin/
if [ -n "${LAB_DAEMON_JSON:-}" ] && [ ! -e /etc/docker/daemon.json ]; then
  mkdir -p /etc/docker
  printf '%s\n' "$LAB_DAEMON_JSON" > /etc/docker/daemon.json
fi

if [ -n "${LAB_DISK:-}" ]; then
  for n in $(seq 0 63); do [ -e /dev/loop$n ] || mknod /dev/loop$n b 7 "$n"; done
  [ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237
  if [ ! -e "$LAB_DISK" ]; then
    truncate -s "$LAB_DISK_SIZE" "$LAB_DISK" && mkfs.ext4 -q -m 0 "$LAB_DISK"
  fi
  mkdir -p /var/lib/docker
  mount -o loop "$LAB_DISK" /var/lib/docker || { say "cannot mount $LAB_DISK"; exit 1; }
fi

# Restarts a service when it exits, unless /run/lab/NAME.off exists.
keep() {
  local name=$1
  shift
  while :; do
    if [ ! -e "/run/lab/$name.off" ] && [ ! -e /run/lab/stopping ]; then
      "$@" >> "/var/log/$name.log" 2>&1
      say "$name exited with status $?"
    fi
    sleep 1
  done
}

# Must run before sshd accepts logins.
sh /usr/local/sbin/lab-promise || say "promise.sh exited with status $?"

keep dockerd dockerd --cgroup-parent "$LAB_CGROUP_PARENT" &
# Logins are counted from this log. Limits are the distribution's defaults.
keep sshd /usr/sbin/sshd -D -E /var/log/sshd-auth.log &

shut_down() {
  say "shutting down"
  touch /run/lab/stopping
  if [ -s /run/docker.pid ]; then
    kill -TERM "$(cat /run/docker.pid)" 2>/dev/null
    for _ in $(seq 1 200); do [ -s /run/docker.pid ] || break; sleep 0.1; done
  fi
  [ -z "${LAB_DISK:-}" ] || umount /var/lib/docker 2>/dev/null
  exit 0
}
trap shut_down TERM INT
say "up"
while :; do wait -n; sleep 0.2; done
