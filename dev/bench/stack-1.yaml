# yaml-language-server: $schema=../../consortium.schema.json
# The smallest network with Kafka ordering, on one lab host: one ZooKeeper server, the four brokers required for a
# replication factor of three, one orderer, and one peer with its chaincode.
config:
  consortium:tier: trial
  consortium:data: delete
  # Written by the benchmark, with enough CPUs and memory for all services (dev/bench/one-server.ts).
  consortium:inventory: .cache/bench/inventory.yaml
  consortium:images:
    archives: .cache/images
  consortium:accept: [kafka-plaintext, zookeeper-single]
  consortium:fabric:
    version: "2.5"
    ordering:
      type: kafka
      # The deployments that it is compared with use no TLS for Kafka either.
      tls: false
      organization: { name: OrdererOrg, mspId: OrdererMSP, domain: example.com }
      zookeeper: { zookeeper1: { server: s1, id: 1 } }
      kafka:
        kafka1: { server: s1, id: 1 }
        kafka2: { server: s1, id: 2 }
        kafka3: { server: s1, id: 3 }
        kafka4: { server: s1, id: 4 }
      orderers: { orderer0: s1 }
    organizations:
      Org1: { domain: org1.example.com, peers: { peer0: s1 }, anchors: [peer0] }
    channels:
      mychannel:
        organizations: [Org1]
        chaincodes:
          mycc:
            image: mycc
            version: "1.0"
            sequence: 1
            policy: OR('Org1MSP.peer')
            init: { function: init, args: [A, "10", B, "20"] }
            check: { function: query, args: [A] }
