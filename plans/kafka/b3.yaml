# Plan of server b3, stack kafka, from Pulumi.kafka.yaml and plans/kafka.inventory.yaml. Made by ./consortium plan.
server: b3
address: 10.231.0.13
login: root@10.231.0.13:22
hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampb3A
arch: amd64
zone: c
has:
  cpus: 2
  memory: 4GiB
  disk: 20GiB
servicesNeed:
  cpus: 2
  memory: 2432MiB
  disk: 4736MiB
dockerNetworks:
  kafka-chaincode: 172.29.255.0/24
services:
  zookeeper3:
    container: kafka-zookeeper3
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
      client: 10.231.0.13:2181 private
      quorum: 10.231.0.13:2888 private
      election: 10.231.0.13:3888 private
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
      kafka-zookeeper3-data: /data
      kafka-zookeeper3-datalog: /datalog
    frozen:
      myid: "3"
    options:
      capabilities: '{"add":["CHOWN","DAC_OVERRIDE","FOWNER","SETGID","SETUID"],"drop":["ALL"]}'
      entrypoint: '["sh","/etc/consortium/entrypoint.sh"]'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/consortium/entrypoint.sh: 0644 sha256:e5393f67fa7a883d25bc5dd2d4b8e610703f76e0147a140435432755c7a7d734
      /etc/consortium/zoo.cfg: 0644 sha256:270b893c341567f1b5c790f8220b8a2b6d4374bba9629a77874958644ecccf90
    gate:
      phase: zookeeper
      quorum: zookeeper
      after: preflight
      proof: zookeeper3-in-sync
  kafka3:
    container: kafka-kafka3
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
      client: 10.231.0.13:9092 private
    hosts:
      kafka1: 10.231.0.11
      kafka2: 10.231.0.12
      kafka3: 10.231.0.13
      kafka4: 10.231.0.14
      zookeeper1: 10.231.0.11
      zookeeper2: 10.231.0.12
      zookeeper3: 10.231.0.13
    properties:
      advertised.listeners: PLAINTEXT://kafka3:9092
      broker.id: "3"
      broker.rack: c
      default.replication.factor: "3"
      delete.topic.enable: "false"
      listeners: PLAINTEXT://10.231.0.13:9092
      log.dirs: /var/lib/kafka/data
      log.retention.ms: "-1"
      message.max.bytes: "11534336"
      min.insync.replicas: "2"
      offsets.topic.replication.factor: "3"
      replica.fetch.max.bytes: "11534336"
      unclean.leader.election.enable: "false"
      zookeeper.connect: zookeeper1:2181,zookeeper2:2181,zookeeper3:2181
    volumes:
      kafka-kafka3-data: /var/lib/kafka/data
    frozen:
      broker.id: "3"
    options:
      capabilities: '{"add":["CHOWN","DAC_OVERRIDE","FOWNER","SETGID","SETUID"],"drop":["ALL"]}'
      entrypoint: '["sh","/etc/consortium/entrypoint.sh"]'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/consortium/entrypoint.sh: 0644 sha256:03d9b3bd11fe8ea29ed968491e4f03fbdb238683ece48cfa51ce7ecbb32b455d
      /etc/consortium/log4j.properties: 0644 sha256:ac5e5e14df926831df957fac646c6e6e1c49faa790a6942423875a538e86403a
      /etc/consortium/server.properties: 0644 sha256:afce9ce83a0e2b0c8a1c045d13e0d95e38125825db08981847b3740606a44d86
    gate:
      phase: kafka
      quorum: kafka
      after:
        - zookeeper-formed
      proof: kafka3-in-sync
  orderer2.example.com:
    container: kafka-orderer2.example.com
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
      grpc: 10.231.0.13:7050 private
      admin: 127.0.0.1:7053 loopback
      operations: 127.0.0.1:8443 loopback
    hosts:
      kafka1: 10.231.0.11
      kafka2: 10.231.0.12
      kafka3: 10.231.0.13
      kafka4: 10.231.0.14
      orderer2.example.com: 10.231.0.13
    env:
      FABRIC_LOGGING_SPEC: info
      ORDERER_ADMIN_LISTENADDRESS: 127.0.0.1:7053
      ORDERER_FILELEDGER_LOCATION: /var/hyperledger/production/orderer
      ORDERER_GENERAL_BOOTSTRAPFILE: /etc/hyperledger/orderer/genesis.block
      ORDERER_GENERAL_BOOTSTRAPMETHOD: file
      ORDERER_GENERAL_LISTENADDRESS: 10.231.0.13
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
      kafka-orderer2.example.com-ledger: /var/hyperledger/production/orderer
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
      /etc/hyperledger/orderer/msp/keystore/key.pem: 0600 secret:orderer2.example.com/msp/key
      /etc/hyperledger/orderer/msp/signcerts/cert.pem: 0644 certificate:orderer2.example.com/msp/cert
      /etc/hyperledger/orderer/msp/tlscacerts/tlsca.pem: 0644 certificate:OrdererOrg/tlsca
      /etc/hyperledger/orderer/tls/ca.crt: 0644 certificate:OrdererOrg/tlsca
      /etc/hyperledger/orderer/tls/server.crt: 0644 certificate:orderer2.example.com/tls/cert
      /etc/hyperledger/orderer/tls/server.key: 0600 secret:orderer2.example.com/tls/key
    gate:
      phase: orderer
      quorum: orderers
      after:
        - kafka-formed
      proof: orderer2.example.com-in-sync
  foo27.org5.example.com:
    container: kafka-foo27.org5.example.com
    role: peer
    image: .cache/images/fabric-peer.tar
    command:
      - peer
      - node
      - start
    user: as the image says
    network: host
    restart: unless-stopped
    stopAfter: 30s
    limits:
      cpus: 0.5
      memory: 512MiB
      openFiles: 16384
    ports:
      grpc: 10.231.0.13:7051 private
      chaincode: 127.0.0.1:7052 loopback
      operations: 127.0.0.1:9443 loopback
    hosts:
      foo27.org5.example.com: 10.231.0.13
      orderer0.example.com: 10.231.0.11
      orderer1.example.com: 10.231.0.12
      orderer2.example.com: 10.231.0.13
    env:
      CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG: '{"chaincodeHost":"127.0.0.1"}'
      CORE_METRICS_PROVIDER: prometheus
      CORE_OPERATIONS_LISTENADDRESS: 127.0.0.1:9443
      CORE_PEER_ADDRESS: foo27.org5.example.com:7051
      CORE_PEER_CHAINCODEADDRESS: 127.0.0.1:7052
      CORE_PEER_CHAINCODELISTENADDRESS: 127.0.0.1:7052
      CORE_PEER_GOSSIP_BOOTSTRAP: 10.231.0.14:7051
      CORE_PEER_GOSSIP_ENDPOINT: 10.231.0.13:7051
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: 10.231.0.13:7051
      CORE_PEER_GOSSIP_ORGLEADER: "true"
      CORE_PEER_GOSSIP_STATE_ENABLED: "false"
      CORE_PEER_GOSSIP_USELEADERELECTION: "false"
      CORE_PEER_ID: foo27.org5.example.com
      CORE_PEER_LISTENADDRESS: 10.231.0.13:7051
      CORE_PEER_LOCALMSPID: Org5MSP
      CORE_PEER_MSPCONFIGPATH: /etc/hyperledger/peer/msp
      CORE_PEER_TLS_CERT_FILE: /etc/hyperledger/peer/tls/server.crt
      CORE_PEER_TLS_ENABLED: "true"
      CORE_PEER_TLS_KEY_FILE: /etc/hyperledger/peer/tls/server.key
      CORE_PEER_TLS_ROOTCERT_FILE: /etc/hyperledger/peer/tls/ca.crt
      FABRIC_LOGGING_SPEC: info
    volumes:
      kafka-foo27.org5.example.com-ledger: /var/hyperledger/production
    frozen:
      mspId: Org5MSP
      stateDatabase: goleveldb
    options:
      capabilities: '{"add":[],"drop":["ALL"]}'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/hyperledger/peer/msp/cacerts/ca.pem: 0644 certificate:Org5/ca
      /etc/hyperledger/peer/msp/config.yaml: 0644 sha256:1b78d5d3590d34113e964a69d11b0dd96996886d05d939ef26a5db1f6f19fe1d
      /etc/hyperledger/peer/msp/keystore/key.pem: 0600 secret:foo27.org5.example.com/msp/key
      /etc/hyperledger/peer/msp/signcerts/cert.pem: 0644 certificate:foo27.org5.example.com/msp/cert
      /etc/hyperledger/peer/msp/tlscacerts/tlsca.pem: 0644 certificate:Org5/tlsca
      /etc/hyperledger/peer/tls/ca.crt: 0644 certificate:Org5/tlsca
      /etc/hyperledger/peer/tls/server.crt: 0644 certificate:foo27.org5.example.com/tls/cert
      /etc/hyperledger/peer/tls/server.key: 0600 secret:foo27.org5.example.com/tls/key
    gate:
      phase: peer
      quorum: peers-Org5
      after:
        - orderers-formed
      proof: foo27.org5.example.com-in-sync
  mycc-24942-mychannel-foo27.org5.example.com:
    container: kafka-mycc-24942-mychannel-foo27.org5.example.com
    role: chaincode
    image: .cache/images/mycc.tar
    user: as the image says
    network: kafka-chaincode
    aliases:
      - mycc-24942-mychannel-foo27.org5.example.com
    restart: unless-stopped
    stopAfter: 10s
    limits:
      cpus: 0.25
      memory: 128MiB
      openFiles: 16384
    ports:
      chaincode: 127.0.0.1:24942 loopback
    env:
      CHAINCODE_ID: mycc_1.0:94d7bdaf3a054d200b7f232550baa266410f350bf365d70a5b50b5340ea0b433
      CHAINCODE_SERVER_ADDRESS: 0.0.0.0:24942
      CORE_CHAINCODE_ID_NAME: mycc_1.0:94d7bdaf3a054d200b7f232550baa266410f350bf365d70a5b50b5340ea0b433
      CORE_PEER_LOCALMSPID: Org5MSP
    options:
      capabilities: '{"add":[],"drop":["ALL"]}'
      securityOptions: '["no-new-privileges"]'
    ready:
      - port 24942 accepts connections in its container
    gate:
      phase: chaincode
      after: preflight
      proof: mycc-24942-mychannel-foo27.org5.example.com-ready
