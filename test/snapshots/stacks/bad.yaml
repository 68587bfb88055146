# Many user errors in one file.
hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEexampleEXAMPLEexampleEXAMPLEexampleK
config:
  consortium:tier: production
  consortium:dta: keep # unknown key
  consortium:accept: [kafka-plaintxt, id-twice] # a misspelt warning, an error
  consortium:servers:
    # malformed unit
    zk1: { address: 198.51.100.11, hostKey: *key, cpus: 4, memory: 16GB, disk: 300GiB }
    # the address of zk1
    zk2: { address: 198.51.100.11, hostKey: *key, cpus: 4, memory: 16GiB, disk: 300GiB }
    # no host key
    k1: { address: 198.51.100.14, cpus: 4, memory: 16GiB, disk: 300GiB }
    # too little memory for a broker
    k2: { address: 198.51.100.15, hostKey: *key, cpus: 4, memory: 4GiB, disk: 300GiB }
    # no such jump host
    k3:
      address: 198.51.100.16
      hostKey: *key
      cpus: 4
      memory: 16GiB
      disk: 300GiB
      ssh: { jump: bastion }
    # shell metacharacters
    "o1;reboot": { address: 198.51.100.18, hostKey: *key, cpus: 4, memory: 16GiB, disk: 900GiB }
    o2: { address: 198.51.100.19, hostKey: *key, cpus: 4, memory: 16GiB, disk: 900GiB }
    o3: { address: 198.51.100.20, hostKey: *key, cpus: 4, memory: 16GiB, disk: 900GiB }
    p1: { address: 198.51.100.21, hostKey: *key, cpus: 16, memory: 64GiB, disk: 900GiB }
  consortium:images:
    references: { fabric-peer: "registry.example.com/fabric-peer" } # no tag or digest
    archives: images
  consortium:fabric:
    version: "3.1" # has no Kafka ordering
    ordering:
      type: kafka
      organization: { domain: example.com }
      zookeeper: # an even number, an unknown server
        zookeeper1: { server: zk1, id: 1 }
        zookeeper2: { server: zk9, id: 2 }
      kafka: # too few for 3 replicas, a duplicate id
        kafka1: { server: k1, id: 1 }
        kafka2: { server: k2, id: 1 }
        kafka3: { server: k3, id: 3 }
      orderers: # a duplicate port on one server
        orderer0: { server: o2, port: 7050 }
        orderer1: { server: o2, port: 7050 }
        orderer2: o3
      batch: { absoluteMaxBytes: 99MiB, timeout: 2 } # over gRPC's limit; a time without unit
      kafkaProperties: { log.dirs: /tmp }
    organizations:
      Org1: { domain: example.com, peers: { peer0: p1 }, anchors: [peer1] } # the orderers' domain, unknown anchor
      Org5: { domain: org5.example.com } # no peers
      Org6: { domain: org6.example.com, mspId: Org1MSP, peers: { peer0: p1 }, anchors: [peer0] } # MSP id of Org1
    channels:
      mychannel:
        organizations: [Org1, Org2] # unknown organisation
        chaincodes:
          mycc: { image: mycc, version: "1.0", policy: "OR('Org1MSP.pear')" } # unknown role
      MyChannel: { organizations: [Org1] } # capital letters
