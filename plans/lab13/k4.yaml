# Plan of server k4, stack lab13, from test/snapshots/stacks/lab13.yaml and plans/lab13.inventory.yaml. Made by ./consortium plan.
server: k4
address: 10.231.0.17
login: root@10.231.0.17:22
hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampk4A
arch: amd64
zone: d
has:
  cpus: 2
  memory: 4GiB
  disk: 20GiB
servicesNeed:
  cpus: 0.75
  memory: 1GiB
  disk: 2GiB
services:
  kafka4:
    container: lab13-kafka4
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
      client: 10.231.0.17:9092 private
    hosts:
      kafka1: 10.231.0.14
      kafka2: 10.231.0.15
      kafka3: 10.231.0.16
      kafka4: 10.231.0.17
      zookeeper1: 10.231.0.11
      zookeeper2: 10.231.0.12
      zookeeper3: 10.231.0.13
    properties:
      advertised.listeners: SSL://kafka4:9092
      allow.everyone.if.no.acl.found: "true"
      authorizer.class.name: kafka.security.authorizer.AclAuthorizer
      broker.id: "4"
      broker.rack: d
      default.replication.factor: "3"
      delete.topic.enable: "false"
      listeners: SSL://10.231.0.17:9092
      log.dirs: /var/lib/kafka/data
      log.retention.ms: "-1"
      message.max.bytes: "11534336"
      min.insync.replicas: "2"
      offsets.topic.replication.factor: "3"
      replica.fetch.max.bytes: "11534336"
      security.inter.broker.protocol: SSL
      ssl.client.auth: required
      ssl.keystore.location: /etc/kafka/tls/broker.pem
      ssl.keystore.type: PEM
      ssl.truststore.location: /etc/kafka/tls/kafka-ca.pem
      ssl.truststore.type: PEM
      super.users: User:CN=kafka1,O=example.com;User:CN=kafka2,O=example.com;User:CN=kafka3,O=example.com;User:CN=kafka4,O=example.com;User:CN=operator,O=example.com
      unclean.leader.election.enable: "false"
      zookeeper.clientCnxnSocket: org.apache.zookeeper.ClientCnxnSocketNetty
      zookeeper.connect: zookeeper1:2181,zookeeper2:2181,zookeeper3:2181
      zookeeper.ssl.client.enable: "true"
      zookeeper.ssl.keystore.location: /etc/kafka/tls/zookeeper-client.pem
      zookeeper.ssl.keystore.type: PEM
      zookeeper.ssl.truststore.location: /etc/kafka/tls/zookeeper-ca.pem
      zookeeper.ssl.truststore.type: PEM
    volumes:
      lab13-kafka4-data: /var/lib/kafka/data
    frozen:
      broker.id: "4"
    options:
      capabilities: '{"add":["CHOWN","DAC_OVERRIDE","FOWNER","SETGID","SETUID"],"drop":["ALL"]}'
      entrypoint: '["sh","/etc/consortium/entrypoint.sh"]'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/consortium/entrypoint.sh: 0644 sha256:7e9bad2cee5ff4d75d5bc8603b265c77e85cc231bdc5bd1c79139091a90c3bba
      /etc/consortium/log4j.properties: 0644 sha256:ac5e5e14df926831df957fac646c6e6e1c49faa790a6942423875a538e86403a
      /etc/consortium/server.properties: 0644 sha256:c084d1da807c619e5fc1599f3edc51c3d2ed828a5e24a4364ee6e7a434436a13
      /etc/kafka/tls/broker.pem: 0600 secret:messaging/kafka/kafka4/pair
      /etc/kafka/tls/kafka-ca.pem: 0644 certificate:messaging/kafka/ca
      /etc/kafka/tls/zookeeper-ca.pem: 0644 certificate:messaging/zookeeper/ca
      /etc/kafka/tls/zookeeper-client.pem: 0600 secret:messaging/zookeeper/kafka4/pair
    gate:
      phase: kafka
      quorum: kafka
      after:
        - zookeeper-formed
      proof: kafka4-in-sync
