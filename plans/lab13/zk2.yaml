# Plan of server zk2, stack lab13, from test/snapshots/stacks/lab13.yaml and plans/lab13.inventory.yaml. Made by ./consortium plan.
server: zk2
address: 10.231.0.12
login: root@10.231.0.12:22
hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamzk2A
arch: amd64
zone: b
has:
  cpus: 2
  memory: 4GiB
  disk: 20GiB
servicesNeed:
  cpus: 0.25
  memory: 512MiB
  disk: 512MiB
services:
  zookeeper2:
    container: lab13-zookeeper2
    role: zookeeper
    image: .cache/images/fabric-zookeeper.tar
    command:
      - java
      - -Xms128m
      - -Xmx256m
      - -XX:+ExitOnOutOfMemoryError
      - org.apache.zookeeper.server.quorum.QuorumPeerMain
      - /etc/consortium/zoo.cfg
    user: 0:0
    network: host
    restart: unless-stopped
    stopAfter: 30s
    limits:
      cpus: 0.25
      memory: 512MiB
      heap: 256MiB
      openFiles: 16384
    ports:
      client: 10.231.0.12:2181 private
      quorum: 10.231.0.12:2888 private
      election: 10.231.0.12:3888 private
    hosts:
      zookeeper1: 10.231.0.11
      zookeeper2: 10.231.0.12
      zookeeper3: 10.231.0.13
    properties:
      4lw.commands.whitelist: srvr,mntr
      admin.enableServer: "false"
      autopurge.purgeInterval: "1"
      autopurge.snapRetainCount: "3"
      dataDir: /data
      dataLogDir: /datalog
      initLimit: "5"
      secureClientPort: "2181"
      secureClientPortAddress: 10.231.0.12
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
      lab13-zookeeper2-data: /data
      lab13-zookeeper2-datalog: /datalog
    frozen:
      myid: "2"
    options:
      capabilities: '{"add":["CHOWN","DAC_OVERRIDE","FOWNER","SETGID","SETUID"],"drop":["ALL"]}'
      entrypoint: '["sh","/etc/consortium/entrypoint.sh"]'
      securityOptions: '["no-new-privileges"]'
    files:
      /conf/tls/ca.pem: 0644 certificate:messaging/zookeeper/ca
      /conf/tls/server.pem: 0600 secret:messaging/zookeeper/zookeeper2/pair
      /etc/consortium/entrypoint.sh: 0644 sha256:a7f98b24697e9546e6c50271f737a4fa0a832c371d461c154d336fd5debed540
      /etc/consortium/zoo.cfg: 0644 sha256:8d03caf8a07974910b23d465fe79ece0e7bd70dd451a09b63dd8f470a79e8032
    gate:
      phase: zookeeper
      quorum: zookeeper
      after: preflight
      proof: zookeeper2-in-sync
