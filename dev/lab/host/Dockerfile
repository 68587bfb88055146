# A lab host. dev/lab/debian-base.ts provides the base image. This file must also work with the legacy builder.
ARG BASE
FROM $BASE
# policy-rc.d keeps the packages from starting their services. A server has none.
RUN printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d && chmod 755 /usr/sbin/policy-rc.d \
 && apt-get update --error-on=any \
 && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends -o Dpkg::Options::=--force-unsafe-io \
      ca-certificates curl docker.io e2fsprogs iproute2 iptables libfaketime openssh-server procps sudo \
 && rm -rf /usr/sbin/policy-rc.d /etc/ssh/ssh_host_* /etc/machine-id \
      /var/cache/apt/archives/*.deb /var/cache/apt/*.bin /var/lib/apt/lists/* /var/log/*.log /var/log/apt
# A container may not raise limits, and Docker's init script exits when it cannot.
RUN sed -i 's/^\([[:space:]]*\)ulimit -.*/\1:/' /etc/init.d/docker \
 && useradd --create-home --shell /bin/bash --groups docker deploy \
 && echo 'deploy ALL=(ALL) NOPASSWD:ALL' > /etc/sudoers.d/deploy \
 && chmod 0440 /etc/sudoers.d/deploy
COPY init.sh /usr/local/sbin/lab-init
COPY network.sh /usr/local/sbin/lab-network
COPY promise.sh /usr/local/sbin/lab-promise
COPY reboot.sh /usr/local/sbin/reboot
RUN chmod 755 /usr/local/sbin/reboot
COPY sshd.conf /etc/ssh/sshd_config.d/lab.conf
ENTRYPOINT ["bash", "/usr/local/sbin/lab-init"]
