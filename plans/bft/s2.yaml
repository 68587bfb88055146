# Plan of server s2, stack bft, from test/snapshots/stacks/bft.yaml and plans/bft.inventory.yaml. Made by ./consortium plan.
server: s2
address: 10.231.0.12
login: root@10.231.0.12:22
hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamps2A
arch: amd64
zone: b
has:
  cpus: 2
  memory: 4GiB
  disk: 20GiB
servicesNeed:
  cpus: 0.25
  memory: 256MiB
  disk: 1GiB
services:
  orderer1.example.com:
    container: bft-orderer1.example.com
    role: orderer
    image: .cache/images/fabric-3.1/fabric-orderer.tar
    user: as the image says
    network: host
    restart: unless-stopped
    stopAfter: 30s
    limits:
      cpus: 0.25
      memory: 256MiB
      openFiles: 16384
    ports:
      grpc: 10.231.0.12:7050 private
      admin: 127.0.0.1:7053 loopback
      operations: 127.0.0.1:8443 loopback
    hosts:
      orderer1.example.com: 10.231.0.12
    env:
      FABRIC_LOGGING_SPEC: info
      ORDERER_ADMIN_LISTENADDRESS: 127.0.0.1:7053
      ORDERER_ADMIN_TLS_CERTIFICATE: /etc/hyperledger/orderer/tls/server.crt
      ORDERER_ADMIN_TLS_CLIENTAUTHREQUIRED: "true"
      ORDERER_ADMIN_TLS_CLIENTROOTCAS: "[/etc/hyperledger/orderer/tls/admin-ca.crt]"
      ORDERER_ADMIN_TLS_ENABLED: "true"
      ORDERER_ADMIN_TLS_PRIVATEKEY: /etc/hyperledger/orderer/tls/server.key
      ORDERER_CHANNELPARTICIPATION_ENABLED: "true"
      ORDERER_CONSENSUS_WALDIR: /var/hyperledger/production/orderer/smartbft/wal
      ORDERER_FILELEDGER_LOCATION: /var/hyperledger/production/orderer
      ORDERER_GENERAL_LISTENADDRESS: 10.231.0.12
      ORDERER_GENERAL_LISTENPORT: "7050"
      ORDERER_GENERAL_LOCALMSPDIR: /etc/hyperledger/orderer/msp
      ORDERER_GENERAL_LOCALMSPID: OrdererMSP
      ORDERER_GENERAL_TLS_CERTIFICATE: /etc/hyperledger/orderer/tls/server.crt
      ORDERER_GENERAL_TLS_ENABLED: "true"
      ORDERER_GENERAL_TLS_PRIVATEKEY: /etc/hyperledger/orderer/tls/server.key
      ORDERER_GENERAL_TLS_ROOTCAS: "[/etc/hyperledger/orderer/tls/ca.crt]"
      ORDERER_METRICS_PROVIDER: prometheus
      ORDERER_OPERATIONS_LISTENADDRESS: 127.0.0.1:8443
    volumes:
      bft-orderer1.example.com-ledger: /var/hyperledger/production/orderer
    frozen:
      mspId: OrdererMSP
    options:
      capabilities: '{"add":[],"drop":["ALL"]}'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/hyperledger/orderer/msp/cacerts/ca.pem: 0644 certificate:OrdererOrg/ca
      /etc/hyperledger/orderer/msp/config.yaml: 0644 sha256:1b78d5d3590d34113e964a69d11b0dd96996886d05d939ef26a5db1f6f19fe1d
      /etc/hyperledger/orderer/msp/keystore/key.pem: 0600 secret:orderer1.example.com/msp/key
      /etc/hyperledger/orderer/msp/signcerts/cert.pem: 0644 certificate:orderer1.example.com/msp/cert
      /etc/hyperledger/orderer/msp/tlscacerts/tlsca.pem: 0644 certificate:OrdererOrg/tlsca
      /etc/hyperledger/orderer/tls/admin-ca.crt: 0644 certificate:OrdererOrg/adminca
      /etc/hyperledger/orderer/tls/ca.crt: 0644 certificate:OrdererOrg/tlsca
      /etc/hyperledger/orderer/tls/server.crt: 0644 certificate:orderer1.example.com/tls/cert
      /etc/hyperledger/orderer/tls/server.key: 0600 secret:orderer1.example.com/tls/key
    gate:
      phase: orderer
      quorum: orderers
      after: preflight
      proof: orderer1.example.com-in-sync
