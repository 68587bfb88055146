# yaml-language-server: $schema=../../consortium.schema.json
# The reference layout on 13 lab hosts, one role each. Images are preloaded before timing, so there is no registry.
config:
  consortium:tier: trial
  consortium:data: delete
  # Relative to the project; written by: npm run lab -- up --hosts 13
  consortium:inventory: .cache/lab/inventory.yaml
  consortium:images:
    archives: .cache/images
  consortium:accept: [kafka-plaintext]
  consortium:fabric:
    version: "2.5"
    ordering:
      type: kafka
      # The deployments that it is compared with use no TLS for Kafka either.
      tls: false
      organization: { name: OrdererOrg, mspId: OrdererMSP, domain: example.com }
      zookeeper:
        zookeeper1: { server: zk1, id: 1 }
        zookeeper2: { server: zk2, id: 2 }
        zookeeper3: { server: zk3, id: 3 }
      kafka:
        kafka1: { server: k1, id: 1 }
        kafka2: { server: k2, id: 2 }
        kafka3: { server: k3, id: 3 }
        kafka4: { server: k4, id: 4 }
      orderers: { orderer0: o1, orderer1: o2, orderer2: o3 }
    organizations:
      Org1: { domain: org1.example.com, peers: { peer0: p1 }, anchors: [peer0] }
      Org5: { domain: org5.example.com, peers: { foo27: p2, bar: p3 }, anchors: [bar] }
    channels:
      mychannel:
        organizations: [Org1, Org5]
        chaincodes:
          mycc:
            image: mycc
            version: "1.0"
            sequence: 1
            policy: OR('Org1MSP.peer','Org5MSP.peer')
            init: { function: init, args: [A, "10", B, "20"] }
            check: { function: query, args: [A] }
