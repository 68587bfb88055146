# Plan of server o3, stack lab13, from test/snapshots/stacks/lab13.yaml and plans/lab13.inventory.yaml. Made by ./consortium plan.
server: o3
address: 10.231.0.20
login: root@10.231.0.20:22
hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampo3A
arch: amd64
zone: c
has:
  cpus: 2
  memory: 4GiB
  disk: 20GiB
servicesNeed:
  cpus: 0.25
  memory: 256MiB
  disk: 1GiB
services:
  orderer2.example.com:
    container: lab13-orderer2.example.com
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
      grpc: 10.231.0.20:7050 private
      admin: 127.0.0.1:7053 loopback
      operations: 127.0.0.1:8443 loopback
    hosts:
      kafka1: 10.231.0.14
      kafka2: 10.231.0.15
      kafka3: 10.231.0.16
      kafka4: 10.231.0.17
      orderer2.example.com: 10.231.0.20
    env:
      FABRIC_LOGGING_SPEC: info:orderer.common.server,orderer.common.server.=warn
      ORDERER_ADMIN_LISTENADDRESS: 127.0.0.1:7053
      ORDERER_FILELEDGER_LOCATION: /var/hyperledger/production/orderer
      ORDERER_GENERAL_BOOTSTRAPFILE: /etc/hyperledger/orderer/genesis.block
      ORDERER_GENERAL_BOOTSTRAPMETHOD: file
      ORDERER_GENERAL_LISTENADDRESS: 10.231.0.20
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
      ORDERER_KAFKA_TLS_CERTIFICATE_FILE: /etc/hyperledger/orderer/kafka/client.crt
      ORDERER_KAFKA_TLS_ENABLED: "true"
      ORDERER_KAFKA_TLS_PRIVATEKEY_FILE: /etc/hyperledger/orderer/kafka/client.key
      ORDERER_KAFKA_TLS_ROOTCAS_FILE: /etc/hyperledger/orderer/kafka/ca.crt
      ORDERER_KAFKA_TOPIC_REPLICATIONFACTOR: "3"
      ORDERER_METRICS_PROVIDER: prometheus
      ORDERER_OPERATIONS_LISTENADDRESS: 127.0.0.1:8443
    volumes:
      lab13-orderer2.example.com-ledger: /var/hyperledger/production/orderer
    frozen:
      mspId: OrdererMSP
      systemChannel: system-channel
    options:
      capabilities: '{"add":[],"drop":["ALL"]}'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/hyperledger/orderer/genesis.block: 0644 block:genesis
      /etc/hyperledger/orderer/kafka/ca.crt: 0644 certificate:messaging/kafka/ca
      /etc/hyperledger/orderer/kafka/client.crt: 0644 certificate:messaging/kafka/orderer2.example.com/cert
      /etc/hyperledger/orderer/kafka/client.key: 0600 secret:messaging/kafka/orderer2.example.com/key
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
