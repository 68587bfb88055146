# Plan of server b1, stack kafka, from Pulumi.kafka.yaml and plans/kafka.inventory.yaml. Made by ./consortium plan.
server: b1
address: 10.231.0.11
login: root@10.231.0.11:22
hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampb1A
arch: amd64
zone: a
has:
  cpus: 2
  memory: 4GiB
  disk: 20GiB
servicesNeed:
  cpus: 1.5
  memory: 2GiB
  disk: 5632MiB
services:
  registry:
    container: kafka-registry
    role: registry
    image: .cache/images/registry.tar
    command:
      - serve
      - /etc/consortium-registry/config.yml
    user: as the image says
    network: host
    restart: unless-stopped
    stopAfter: 10s
    limits:
      cpus: 0.25
      memory: 256MiB
      openFiles: 16384
    ports:
      registry: 10.231.0.11:5000 private
    env:
      OTEL_TRACES_EXPORTER: none
    volumes:
      kafka-registry-data: /var/lib/registry
    options:
      capabilities: '{"add":[],"drop":["ALL"]}'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/consortium-registry/config.yml: 0644 sha256:dfeb5b598cb69a93a0ce59443bdb459eddbb374bff9c88c39ddb0d8bbe7c6e0a
      /etc/consortium-registry/htpasswd: 0600 secret:registry/htpasswd
      /etc/consortium-registry/tls.crt: 0644 certificate:registry/tls/cert
      /etc/consortium-registry/tls.key: 0600 secret:registry/tls/key
    gate:
      phase: registry
      after: preflight
      proof: images-registry-ready
  zookeeper1:
    container: kafka-zookeeper1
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
      client: 10.231.0.11:2181 private
      quorum: 10.231.0.11:2888 private
      election: 10.231.0.11:3888 private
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
      server.1: zookeeper1:2888:3888;10.231.0.11:2181
      server.2: zookeeper2:2888:3888;10.231.0.12:2181
      server.3: zookeeper3:2888:3888;10.231.0.13:2181
      syncLimit: "2"
      tickTime: "2000"
    volumes:
      kafka-zookeeper1-data: /data
      kafka-zookeeper1-datalog: /datalog
    frozen:
      myid: "1"
    options:
      capabilities: '{"add":["CHOWN","DAC_OVERRIDE","FOWNER","SETGID","SETUID"],"drop":["ALL"]}'
      entrypoint: '["sh","/etc/consortium/entrypoint.sh"]'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/consortium/entrypoint.sh: 0644 sha256:aae79ad880a01ef10b3cc1940f01344d9f3d7658c076b93d585b4ab25ab6645b
      /etc/consortium/zoo.cfg: 0644 sha256:270b893c341567f1b5c790f8220b8a2b6d4374bba9629a77874958644ecccf90
    gate:
      phase: zookeeper
      quorum: zookeeper
      after: preflight
      proof: zookeeper1-in-sync
  kafka1:
    container: kafka-kafka1
    role: kafka
    image: .cache/images/fabric-kafka.tar
    command:
      - java
      - -Xms128m
      - -Xmx512m
      - -XX:+UseG1GC
      - -XX:MaxGCPauseMillis=20
      - -XX:InitiatingHeapOccupancyPercent=35
      - -XX:+ExplicitGCInvokesConcurrent
      - -Dlog4j.configuration=file:/etc/consortium/log4j.properties
      - -XX:+ExitOnOutOfMemoryError
      - kafka.Kafka
      - /etc/consortium/server.properties
    user: 0:0
    network: host
    restart: unless-stopped
    stopAfter: 60s
    limits:
      cpus: 0.75
      memory: 1GiB
      heap: 512MiB
      openFiles: 16384
    ports:
      client: 10.231.0.11:9092 private
    hosts:
      kafka1: 10.231.0.11
      kafka2: 10.231.0.12
      kafka3: 10.231.0.13
      kafka4: 10.231.0.14
      zookeeper1: 10.231.0.11
      zookeeper2: 10.231.0.12
      zookeeper3: 10.231.0.13
    properties:
      advertised.listeners: PLAINTEXT://kafka1:9092
      broker.id: "1"
      broker.rack: a
      default.replication.factor: "3"
      delete.topic.enable: "false"
      listeners: PLAINTEXT://10.231.0.11:9092
      log.dirs: /var/lib/kafka/data
      log.retention.ms: "-1"
      message.max.bytes: "11534336"
      min.insync.replicas: "2"
      offsets.topic.replication.factor: "3"
      replica.fetch.max.bytes: "11534336"
      unclean.leader.election.enable: "false"
      zookeeper.connect: zookeeper1:2181,zookeeper2:2181,zookeeper3:2181
    volumes:
      kafka-kafka1-data: /var/lib/kafka/data
    frozen:
      broker.id: "1"
    options:
      capabilities: '{"add":["CHOWN","DAC_OVERRIDE","FOWNER","SETGID","SETUID"],"drop":["ALL"]}'
      entrypoint: '["sh","/etc/consortium/entrypoint.sh"]'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/consortium/entrypoint.sh: 0644 sha256:03d9b3bd11fe8ea29ed968491e4f03fbdb238683ece48cfa51ce7ecbb32b455d
      /etc/consortium/log4j.properties: 0644 sha256:ac5e5e14df926831df957fac646c6e6e1c49faa790a6942423875a538e86403a
      /etc/consortium/server.properties: 0644 sha256:5c240ddef06bfb59e79e85b343216034e5b10ed20a1867c18e020ee06cedd41d
    gate:
      phase: kafka
      quorum: kafka
      after:
        - zookeeper-formed
      proof: kafka1-in-sync
  orderer0.example.com:
    container: kafka-orderer0.example.com
    role: orderer
    image: .cache/images/fabric-orderer.tar
    user: as the image says
    network: host
    restart: unless-stopped
    stopAfter: 30s
    limits:
      cpus: 0.25
      memory: 256MiB
      openFiles: 16384
    ports:
      grpc: 10.231.0.11:7050 private
      admin: 127.0.0.1:7053 loopback
      operations: 127.0.0.1:8443 loopback
    hosts:
      kafka1: 10.231.0.11
      kafka2: 10.231.0.12
      kafka3: 10.231.0.13
      kafka4: 10.231.0.14
      orderer0.example.com: 10.231.0.11
    env:
      FABRIC_LOGGING_SPEC: info
      ORDERER_ADMIN_LISTENADDRESS: 127.0.0.1:7053
      ORDERER_FILELEDGER_LOCATION: /var/hyperledger/production/orderer
      ORDERER_GENERAL_BOOTSTRAPFILE: /etc/hyperledger/orderer/genesis.block
      ORDERER_GENERAL_BOOTSTRAPMETHOD: file
      ORDERER_GENERAL_LISTENADDRESS: 10.231.0.11
      ORDERER_GENERAL_LISTENPORT: "7050"
      ORDERER_GENERAL_LOCALMSPDIR: /etc/hyperledger/orderer/msp
      ORDERER_GENERAL_LOCALMSPID: OrdererMSP
      ORDERER_GENERAL_TLS_CERTIFICATE: /etc/hyperledger/orderer/tls/server.crt
      ORDERER_GENERAL_TLS_ENABLED: "true"
      ORDERER_GENERAL_TLS_PRIVATEKEY: /etc/hyperledger/orderer/tls/server.key
      ORDERER_GENERAL_TLS_ROOTCAS: "[/etc/hyperledger/orderer/tls/ca.crt]"
      ORDERER_KAFKA_RETRY_LONGINTERVAL: 10s
      ORDERER_KAFKA_RETRY_LONGTOTAL: 12h
      ORDERER_KAFKA_RETRY_SHORTINTERVAL: 1s
      ORDERER_KAFKA_RETRY_SHORTTOTAL: 30s
      ORDERER_KAFKA_TOPIC_REPLICATIONFACTOR: "3"
      ORDERER_METRICS_PROVIDER: prometheus
      ORDERER_OPERATIONS_LISTENADDRESS: 127.0.0.1:8443
    volumes:
      kafka-orderer0.example.com-ledger: /var/hyperledger/production/orderer
    frozen:
      mspId: OrdererMSP
      systemChannel: system-channel
    options:
      capabilities: '{"add":[],"drop":["ALL"]}'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/hyperledger/orderer/genesis.block: 0644 block:genesis
      /etc/hyperledger/orderer/msp/cacerts/ca.pem: 0644 certificate:OrdererOrg/ca
      /etc/hyperledger/orderer/msp/config.yaml: 0644 sha256:1b78d5d3590d34113e964a69d11b0dd96996886d05d939ef26a5db1f6f19fe1d
      /etc/hyperledger/orderer/msp/keystore/key.pem: 0600 secret:orderer0.example.com/msp/key
      /etc/hyperledger/orderer/msp/signcerts/cert.pem: 0644 certificate:orderer0.example.com/msp/cert
      /etc/hyperledger/orderer/msp/tlscacerts/tlsca.pem: 0644 certificate:OrdererOrg/tlsca
      /etc/hyperledger/orderer/tls/ca.crt: 0644 certificate:OrdererOrg/tlsca
      /etc/hyperledger/orderer/tls/server.crt: 0644 certificate:orderer0.example.com/tls/cert
      /etc/hyperledger/orderer/tls/server.key: 0600 secret:orderer0.example.com/tls/key
    gate:
      phase: orderer
      quorum: orderers
      after:
        - kafka-formed
      proof: orderer0.example.com-in-sync
