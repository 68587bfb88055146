# yaml-language-server: $schema=./consortium.schema.json
# A Fabric network on Kafka on 13 servers: 3 ZooKeeper, 4 Kafka, 3 orderers, 3 peers of two organisations.
# Copy this file to Pulumi.<your stack>.yaml and change the values marked with (*). Validate it with:
#   npx consortium validate --stack prod
# All keys, defaults and allowed values: docs/reference/configuration.md.
config:
  # Sets the default CPU reservation, memory limit and disk space of each role: trial, economy or production.
  consortium:tier: production
  # Other sizes and additional environment variables, by role or service name (docs/guides/changes.md#set-resources-and-variables).
  # consortium:overrides: { peer: { cpus: 8, memory: 16GiB } }
  # Volumes are protected: pulumi destroy fails, and names the command that removes everything else.
  consortium:data: keep
  # (*) Required before the first pulumi up: set up backups (docs/guides/backup.md),
  #   pulumi config set --path consortium:backup.repository s3:https://s3.example.com/BUCKET
  #   pulumi config set --secret --path consortium:backup.password
  # or uncomment this line to run without them.
  # consortium:backup: none

  # (*) Servers by name. The addresses (RFC 5737) and host keys are placeholders. Get your host keys from a trusted
  # source, such as the provider's console or ssh-keyscan over a trusted network.
  #   address  address that other servers connect to; use the private address if there is one
  #   ssh      SSH endpoint and user (default: root at port 22 of the address):
  #            ssh: { host: 203.0.113.7, port: 22, user: deploy, jump: bastion }
  #   zone     rack, room or site; Kafka spreads replicas across zones
  #   cpus, memory, disk   capacity; the plan compares it with the services' needs, and the preflight verifies it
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

  # For servers behind a bastion, set ssh.jump to the bastion's name. The bastion's host key is also pinned.
  # consortium:jumpHosts:
  #   bastion: { host: bastion.example.com, user: deploy, hostKey: ssh-ed25519 AAAA… }

  # (*) Servers pull the published images that `version` selects. Pin them by digest before the first pulumi up:
  #   npx consortium images pin --stack prod
  # Mirrors, your own images and air-gapped sites: docs/guides/images.md.
  consortium:images:
    # Docker Hub. Replace it with your mirror, as host[:port][/path].
    mirror: docker.io
    # Contains mycc.tar, the chaincode's image (docker save). To pull it instead, write REGISTRY/NAME:TAG as its `image`.
    archives: archives
    # Credentials, if the registry requires them. Set the password with:
    #   pulumi config set --secret --path 'consortium:images.credentials.password'
    # credentials: { address: docker.io, username: reader, password: { secure: … } }
  # IDs of the warnings that you accept.
  # consortium:accept: [shared-server]

  consortium:fabric:
    version: "2.5"
    ordering:
      type: kafka
      organization: { name: OrdererOrg, mspId: OrdererMSP, domain: example.com }
      # Mutual TLS between orderers, brokers and ZooKeeper (docs/networks/fabric.md#kafka). It is the default, and
      # immutable after the first deployment. Requires Kafka 2.7 to 3.9 and ZooKeeper 3.8.
      tls: true
      # A member's name and id are stored with its data and cannot change.
      zookeeper:
        zookeeper1: { server: zk1, id: 1 }
        zookeeper2: { server: zk2, id: 2 }
        zookeeper3: { server: zk3, id: 3 }
      kafka:
        kafka1: { server: k1, id: 1 }
        kafka2: { server: k2, id: 2 }
        kafka3: { server: k3, id: 3 }
        kafka4: { server: k4, id: 4 }
      # Clients connect to orderer0 as orderer0.example.com, and must resolve that name to the server's address.
      orderers: { orderer0: o1, orderer1: o2, orderer2: o3 }
      # Block cutting parameters, from Fabric's performance and Kafka guides. A change updates every channel.
      batch: { timeout: 2s, maxMessageCount: 500, absoluteMaxBytes: 10MiB, preferredMaxBytes: 1MiB }
    organizations:
      Org1:
        domain: org1.example.com
        peers: { peer0: p1 }
      Org5:
        domain: org5.example.com
        peers: { foo27: p2, bar: p3 }
        anchors: [bar]
        # stateDatabase: couchdb   # rich queries; set it for all organisations of a channel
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
            # A read-only query that runs after every update. Both organisations' peers must return the same result.
            check: { function: query, args: [A] }
