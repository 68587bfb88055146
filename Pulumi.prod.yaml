# yaml-language-server: $schema=./consortium.schema.json
# A Fabric network on Kafka on 13 servers: 3 ZooKeeper, 4 Kafka, 3 orderers, 3 peers of two organisations.
# Copy it to Pulumi.<your stack>.yaml, then change what is marked with (*). Check it with:
#   ./consortium validate Pulumi.prod.yaml
# Every key, its default and what is allowed: docs/reference/configuration.md.
config:
  # Minimum hardware of each role and the limits that follow: trial, economy or production.
  consortium:tier: production
  # Volumes are protected: pulumi destroy is refused, pulumi destroy --exclude-protected takes down the rest.
  consortium:data: keep

  # (*) The servers by name. The addresses are of the range for documentation (RFC 5737) and the host keys are no
  # keys: take yours from a source you trust, e.g. the provider's console, or ssh-keyscan over a trusted network.
  #   address  where the other servers dial its services; the private one where there is one
  #   ssh      where and as whom we log in, if it is not root at port 22 of the address:
  #            ssh: { host: 203.0.113.7, port: 22, user: deploy, jump: bastion }
  #   zone     rack, room or site; Kafka spreads the copies of a block over zones
  #   cpus, memory, disk   what the server has; planning adds up what its services need, preflight looks
  consortium:servers:
    zk1:
      address: 198.51.100.11
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamzk1A
      zone: a
      cpus: 2
      memory: 4GiB
      disk: 100GiB
    zk2:
      address: 198.51.100.12
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamzk2A
      zone: b
      cpus: 2
      memory: 4GiB
      disk: 100GiB
    zk3:
      address: 198.51.100.13
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamzk3A
      zone: c
      cpus: 2
      memory: 4GiB
      disk: 100GiB
    k1:
      address: 198.51.100.14
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampk1A
      zone: a
      cpus: 4
      memory: 8GiB
      disk: 300GiB
    k2:
      address: 198.51.100.15
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampk2A
      zone: b
      cpus: 4
      memory: 8GiB
      disk: 300GiB
    k3:
      address: 198.51.100.16
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampk3A
      zone: c
      cpus: 4
      memory: 8GiB
      disk: 300GiB
    k4:
      address: 198.51.100.17
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampk4A
      zone: a
      cpus: 4
      memory: 8GiB
      disk: 300GiB
    o1:
      address: 198.51.100.18
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampo1A
      zone: b
      cpus: 2
      memory: 4GiB
      disk: 300GiB
    o2:
      address: 198.51.100.19
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampo2A
      zone: c
      cpus: 2
      memory: 4GiB
      disk: 300GiB
    o3:
      address: 198.51.100.20
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampo3A
      zone: a
      cpus: 2
      memory: 4GiB
      disk: 300GiB
    p1:
      address: 198.51.100.21
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampp1A
      zone: b
      cpus: 4
      memory: 8GiB
      disk: 500GiB
    p2:
      address: 198.51.100.22
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampp2A
      zone: c
      cpus: 4
      memory: 8GiB
      disk: 500GiB
    p3:
      address: 198.51.100.23
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampp3A
      zone: a
      cpus: 4
      memory: 8GiB
      disk: 500GiB

  # Servers behind a bastion name it in ssh.jump; its host key is pinned like theirs.
  # consortium:jumpHosts:
  #   bastion: { host: bastion.example.com, user: deploy, hostKey: ssh-ed25519 AAAA… }

  # (*) Images by digest: what runs is what was reviewed. The digests are examples.
  # For a site without a registry, give a directory of `docker save` archives instead, and a server for a registry of
  # our own:
  #   consortium:images: { archives: images, registry: { server: o1 } }
  consortium:images:
    references:
      fabric-zookeeper: library/zookeeper:3.8@sha256:6db33b18a34c1fe943a191ffc0bae1510921c4afdcb5d784366f35a878d4949d
      fabric-kafka: apache/kafka:3.9.1@sha256:e62fe32b9339e3591551bf66f274edd38251b2485c07ac2cdce88c9e0c010238
      fabric-orderer: registry.example.com/consortium/fabric-orderer@sha256:08c102a2e47473de0b5da32a7ab2166186b21775ac8583a823dfb8e925ae05c9
      fabric-peer: registry.example.com/consortium/fabric-peer@sha256:c75063072e25beed5b45a2c0dae9aa6c3f5f7055cd5a0412052a30560edeb706
      mycc: registry.example.com/consortium/mycc@sha256:aa63125eaa43205ee86b9c50b7d38e4934f5e4520193eb0ed0db9efee33808c0
    # Login, if the registry asks for one. The password is set with:
    #   pulumi config set --secret --path 'consortium:images.credentials.password'
    # credentials: { address: registry.example.com, username: reader, password: { secure: … } }
  # Warnings that were read and are accepted, by id.
  # consortium:accept: [shared-server]

  consortium:fabric:
    version: "2.5"
    ordering:
      type: kafka
      organization: { name: OrdererOrg, mspId: OrdererMSP, domain: example.com }
      # Orderers, brokers and ZooKeeper know one another by certificate (docs/networks/fabric-kafka.md): the default outside of
      # trial, frozen with the network. The images must be Kafka 2.7 to 3.9 and ZooKeeper 3.8.
      tls: true
      # Names and ids are frozen with the data: a member keeps both for life.
      zookeeper:
        zookeeper1: { server: zk1, id: 1 }
        zookeeper2: { server: zk2, id: 2 }
        zookeeper3: { server: zk3, id: 3 }
      kafka:
        kafka1: { server: k1, id: 1 }
        kafka2: { server: k2, id: 2 }
        kafka3: { server: k3, id: 3 }
        kafka4: { server: k4, id: 4 }
      # orderer0 is dialled as orderer0.example.com: clients must resolve that name to the server's address.
      orderers: { orderer0: o1, orderer1: o2, orderer2: o3 }
      # When a block is cut; frozen in the genesis block.
      batch: { timeout: 2s, maxMessageCount: 10, absoluteMaxBytes: 10MiB, preferredMaxBytes: 512KiB }
    organizations:
      Org1:
        domain: org1.example.com
        peers: { peer0: p1 }
        anchors: [peer0]
      Org5:
        domain: org5.example.com
        peers: { foo27: p2, bar: p3 }
        anchors: [bar]
        # stateDatabase: couchdb   # rich queries
    channels:
      mychannel:
        organizations: [Org1, Org5]
        chaincodes:
          mycc:
            image: mycc
            version: "1.0"
            sequence: 1
            policy: OR('Org1MSP.peer','Org5MSP.peer')
            # Called once, after the first commit.
            init: { function: init, args: [A, "10", B, "20"] }
            # A read-only call that both organisations' peers must answer alike after every up.
            check: { function: query, args: [A] }
