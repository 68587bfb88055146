#!/bin/sh
# Reboots a lab host: its init process shuts down and exits, and the container's restart policy starts it again.
# The kernel belongs to the machine that runs the lab, so this must never use the reboot system call.
set -eu

grep -q /usr/local/sbin/lab-init /proc/1/cmdline || { echo "reboot: this is not a lab host" >&2; exit 1; }
# As with systemd, this file announces the shutdown, and the command returns before the host is down.
echo "System is going down." > /run/nologin
kill -TERM 1
