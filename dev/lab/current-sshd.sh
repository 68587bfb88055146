#!/bin/sh
# Replaces /usr/sbin/sshd on a host with a current OpenSSH. It runs conda-forge's build with Debian's files.
at=/opt/lab-openssh
if [ ! -d /var/empty ]; then
  # This build has no PAM, and without it sshd takes an account without a password for a locked one.
  usermod --password '*' deploy
  mkdir /var/empty
fi
exec $at/bin/sshd -f /etc/ssh/sshd_config -h /etc/ssh/ssh_host_ed25519_key -h /etc/ssh/ssh_host_rsa_key \
  -o SshdSessionPath=$at/libexec/sshd-session -o SshdAuthPath=$at/libexec/sshd-auth -o ModuliFile=$at/etc/moduli \
  -o SetEnv=PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"
