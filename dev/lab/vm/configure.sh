#!/bin/sh
# Runs in the new root file system of the virtual machine: a fresh server with a sudo login, ufw and no Docker.
set -eu
export DEBIAN_FRONTEND=noninteractive

# Recommended packages and synchronous writes take minutes under emulation. Minimal cloud images omit the former too.
echo 'APT::Install-Recommends "false";' > /etc/apt/apt.conf.d/90lab
echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/lab
printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d
chmod 755 /usr/sbin/policy-rc.d
apt-get update
apt-get install -y ca-certificates dbus iproute2 kmod openssh-server procps sudo systemd-sysv udev ufw
rm /usr/sbin/policy-rc.d

# This kernel has NVMe and ext4 built in, so it is only unpacked and boots without an initramfs.
kernel=$(apt-cache depends linux-image-cloud-$(dpkg --print-architecture) | sed -n 's/^ *Depends: linux-image-//p')
(cd /tmp && apt-get download "linux-image-$kernel")
dpkg-deb --fsys-tarfile /tmp/linux-image-*.deb | tar -x --keep-directory-symlink -C /
depmod "$kernel"
mv "/boot/vmlinuz-$kernel" /boot/vmlinuz
rm /tmp/linux-image-*.deb
apt-get clean

useradd --create-home --shell /bin/bash deploy
echo 'deploy ALL=(ALL) NOPASSWD:ALL' > /etc/sudoers.d/deploy
chmod 0440 /etc/sudoers.d/deploy
echo 'PermitRootLogin no' > /etc/ssh/sshd_config.d/lab.conf

# The addresses are those of qemu's user-mode network.
echo vm > /etc/hostname
printf '127.0.0.1 localhost\n127.0.1.1 vm\n' > /etc/hosts
echo 'nameserver 10.0.2.3' > /etc/resolv.conf
printf '[Match]\nType=ether\nKind=!*\n[Network]\nAddress=10.0.2.15/24\nGateway=10.0.2.2\nIPv6AcceptRA=no\n' > /etc/systemd/network/10-lab.network
systemctl enable systemd-networkd
systemctl mask apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer e2scrub_reap.service getty.target

# ufw denies all inbound traffic except SSH. The ufw command would change the firewall of the machine that builds this.
sed -i 's/^ENABLED=.*/ENABLED=yes/' /etc/ufw/ufw.conf
sed -i '/^### RULES ###/a \\n### tuple ### allow tcp 22 0.0.0.0/0 any 0.0.0.0/0 in\n-A ufw-user-input -p tcp --dport 22 -j ACCEPT' /etc/ufw/user.rules
grep -q 'dport 22' /etc/ufw/user.rules
