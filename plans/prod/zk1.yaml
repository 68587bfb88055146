# Plan of server zk1, stack prod, from Pulumi.prod.yaml. Made by ./consortium plan.
server: zk1
address: 198.51.100.11
login: root@198.51.100.11:22
hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamzk1A
arch: amd64
zone: a
has:
  cpus: 2
  memory: 4GiB
  disk: 100GiB
servicesNeed:
  cpus: 1
  memory: 2GiB
  disk: 20GiB
services:
  zookeeper1:
    container: prod-zookeeper1
    role: zookeeper
    image: library/zookeeper:3.8@sha256:6db33b18a34c1fe943a191ffc0bae1510921c4afdcb5d784366f35a878d4949d
    command:
      - java
      - -Xms512m
      - -Xmx1024m
      - -XX:+ExitOnOutOfMemoryError
      - org.apache.zookeeper.server.quorum.QuorumPeerMain
      - /etc/consortium/zoo.cfg
    user: 0:0
    network: host
    restart: unless-stopped
    stopAfter: 30s
    limits:
      cpus: 1
      memory: 2GiB
      heap: 1GiB
      openFiles: 100000
    ports:
      client: 198.51.100.11:2181 private
      quorum: 198.51.100.11:2888 private
      election: 198.51.100.11:3888 private
    hosts:
      zookeeper1: 198.51.100.11
      zookeeper2: 198.51.100.12
      zookeeper3: 198.51.100.13
    properties:
      4lw.commands.whitelist: srvr,mntr
      admin.enableServer: "false"
      autopurge.purgeInterval: "1"
      autopurge.snapRetainCount: "3"
      dataDir: /data
      dataLogDir: /datalog
      initLimit: "5"
      secureClientPort: "2181"
      secureClientPortAddress: 198.51.100.11
      server.1: zookeeper1:2888:3888
      server.2: zookeeper2:2888:3888
      server.3: zookeeper3:2888:3888
      serverCnxnFactory: org.apache.zookeeper.server.NettyServerCnxnFactory
      ssl.clientAuth: need
      ssl.keyStore.location: /conf/tls/server.pem
      ssl.keyStore.type: PEM
      ssl.quorum.clientAuth: need
      ssl.quorum.keyStore.location: /conf/tls/server.pem
      ssl.quorum.keyStore.type: PEM
      ssl.quorum.trustStore.location: /conf/tls/ca.pem
      ssl.quorum.trustStore.type: PEM
      ssl.trustStore.location: /conf/tls/ca.pem
      ssl.trustStore.type: PEM
      sslQuorum: "true"
      syncLimit: "2"
      tickTime: "2000"
    volumes:
      prod-zookeeper1-data: /data
      prod-zookeeper1-datalog: /datalog
    frozen:
      myid: "1"
    options:
      capabilities: '{"add":["CHOWN","DAC_OVERRIDE","FOWNER","SETGID","SETUID"],"drop":["ALL"]}'
      entrypoint: '["sh","/etc/consortium/entrypoint.sh"]'
      securityOptions: '["no-new-privileges"]'
    files:
      /conf/tls/ca.pem: 0644 certificate:messaging/zookeeper/ca
      /conf/tls/server.pem: 0600 secret:messaging/zookeeper/zookeeper1/pair
      /etc/consortium/entrypoint.sh: 0644 sha256:7702429246da2bcd0f3cb28c30ad41b98ca08e4de6471d2c5b2ee6bcfb1b028d
      /etc/consortium/zoo.cfg: 0644 sha256:3b301c7eac73afcf9415f03b6d924e231d897158fdd7d83ac999ebca1f3583ba
    gate:
      phase: zookeeper
      quorum: zookeeper
      after: preflight
      proof: zookeeper1-in-sync
