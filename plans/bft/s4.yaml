# Plan of server s4, stack bft, from test/snapshots/stacks/bft.yaml and plans/bft.inventory.yaml. Made by ./consortium plan.
server: s4
address: 10.231.0.14
login: root@10.231.0.14:22
hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamps4A
arch: amd64
zone: d
has:
  cpus: 2
  memory: 4GiB
  disk: 20GiB
servicesNeed:
  cpus: 1.25
  memory: 1152MiB
  disk: 4224MiB
dockerNetworks:
  bft-chaincode: 172.29.255.0/24
services:
  registry:
    container: bft-registry
    role: registry
    image: .cache/images/fabric-3.1/registry.tar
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
      registry: 10.231.0.14:5000 private
    env:
      OTEL_TRACES_EXPORTER: none
    volumes:
      bft-registry-data: /var/lib/registry
    options:
      capabilities: '{"add":[],"drop":["ALL"]}'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/consortium-registry/config.yml: 0644 sha256:cee56b5ec13a206752686aee02d051a7b1042a9c56af0756428c1d8511eb1429
      /etc/consortium-registry/htpasswd: 0600 secret:registry/htpasswd
      /etc/consortium-registry/tls.crt: 0644 certificate:registry/tls/cert
      /etc/consortium-registry/tls.key: 0600 secret:registry/tls/key
    gate:
      phase: registry
      after: preflight
      proof: images-registry-ready
  orderer3.example.com:
    container: bft-orderer3.example.com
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
      grpc: 10.231.0.14:7050 private
      admin: 127.0.0.1:7053 loopback
      operations: 127.0.0.1:8443 loopback
    hosts:
      orderer3.example.com: 10.231.0.14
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
      ORDERER_GENERAL_LISTENADDRESS: 10.231.0.14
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
      bft-orderer3.example.com-ledger: /var/hyperledger/production/orderer
    frozen:
      mspId: OrdererMSP
    options:
      capabilities: '{"add":[],"drop":["ALL"]}'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/hyperledger/orderer/msp/cacerts/ca.pem: 0644 certificate:OrdererOrg/ca
      /etc/hyperledger/orderer/msp/config.yaml: 0644 sha256:1b78d5d3590d34113e964a69d11b0dd96996886d05d939ef26a5db1f6f19fe1d
      /etc/hyperledger/orderer/msp/keystore/key.pem: 0600 secret:orderer3.example.com/msp/key
      /etc/hyperledger/orderer/msp/signcerts/cert.pem: 0644 certificate:orderer3.example.com/msp/cert
      /etc/hyperledger/orderer/msp/tlscacerts/tlsca.pem: 0644 certificate:OrdererOrg/tlsca
      /etc/hyperledger/orderer/tls/admin-ca.crt: 0644 certificate:OrdererOrg/adminca
      /etc/hyperledger/orderer/tls/ca.crt: 0644 certificate:OrdererOrg/tlsca
      /etc/hyperledger/orderer/tls/server.crt: 0644 certificate:orderer3.example.com/tls/cert
      /etc/hyperledger/orderer/tls/server.key: 0600 secret:orderer3.example.com/tls/key
    gate:
      phase: orderer
      quorum: orderers
      after: preflight
      proof: orderer3.example.com-in-sync
  bar.org5.example.com:
    container: bft-bar.org5.example.com
    role: peer
    image: .cache/images/fabric-3.1/fabric-peer.tar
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
      grpc: 10.231.0.14:7051 private
      chaincode: 127.0.0.1:7052 loopback
      operations: 127.0.0.1:9443 loopback
    hosts:
      bar.org5.example.com: 10.231.0.14
    env:
      CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG: '{"chaincodeHost":"127.0.0.1"}'
      CORE_METRICS_PROVIDER: prometheus
      CORE_OPERATIONS_LISTENADDRESS: 127.0.0.1:9443
      CORE_PEER_ADDRESS: bar.org5.example.com:7051
      CORE_PEER_CHAINCODEADDRESS: 127.0.0.1:7052
      CORE_PEER_CHAINCODELISTENADDRESS: 127.0.0.1:7052
      CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED: "false"
      CORE_PEER_GOSSIP_BOOTSTRAP: 10.231.0.14:7051
      CORE_PEER_GOSSIP_ENDPOINT: 10.231.0.14:7051
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: 10.231.0.14:7051
      CORE_PEER_GOSSIP_ORGLEADER: "true"
      CORE_PEER_GOSSIP_STATE_ENABLED: "false"
      CORE_PEER_GOSSIP_USELEADERELECTION: "false"
      CORE_PEER_ID: bar.org5.example.com
      CORE_PEER_LISTENADDRESS: 10.231.0.14:7051
      CORE_PEER_LOCALMSPID: Org5MSP
      CORE_PEER_MSPCONFIGPATH: /etc/hyperledger/peer/msp
      CORE_PEER_TLS_CERT_FILE: /etc/hyperledger/peer/tls/server.crt
      CORE_PEER_TLS_ENABLED: "true"
      CORE_PEER_TLS_KEY_FILE: /etc/hyperledger/peer/tls/server.key
      CORE_PEER_TLS_ROOTCERT_FILE: /etc/hyperledger/peer/tls/ca.crt
      FABRIC_LOGGING_SPEC: info
    volumes:
      bft-bar.org5.example.com-ledger: /var/hyperledger/production
    frozen:
      mspId: Org5MSP
      stateDatabase: goleveldb
    options:
      capabilities: '{"add":[],"drop":["ALL"]}'
      securityOptions: '["no-new-privileges"]'
    files:
      /etc/hyperledger/peer/msp/cacerts/ca.pem: 0644 certificate:Org5/ca
      /etc/hyperledger/peer/msp/config.yaml: 0644 sha256:1b78d5d3590d34113e964a69d11b0dd96996886d05d939ef26a5db1f6f19fe1d
      /etc/hyperledger/peer/msp/keystore/key.pem: 0600 secret:bar.org5.example.com/msp/key
      /etc/hyperledger/peer/msp/signcerts/cert.pem: 0644 certificate:bar.org5.example.com/msp/cert
      /etc/hyperledger/peer/msp/tlscacerts/tlsca.pem: 0644 certificate:Org5/tlsca
      /etc/hyperledger/peer/tls/ca.crt: 0644 certificate:Org5/tlsca
      /etc/hyperledger/peer/tls/server.crt: 0644 certificate:bar.org5.example.com/tls/cert
      /etc/hyperledger/peer/tls/server.key: 0600 secret:bar.org5.example.com/tls/key
    gate:
      phase: peer
      quorum: peers-Org5
      after:
        - orderers-formed
      proof: bar.org5.example.com-in-sync
  mycc-24942-mychannel-bar.org5.example.com:
    container: bft-mycc-24942-mychannel-bar.org5.example.com
    role: chaincode
    image: .cache/images/fabric-3.1/mycc.tar
    user: as the image says
    network: bft-chaincode
    aliases:
      - mycc-24942-mychannel-bar.org5.example.com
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
      proof: mycc-24942-mychannel-bar.org5.example.com-ready
