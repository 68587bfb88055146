# yaml-language-server: $schema=../../consortium.schema.json
# The same network as stack-13.yaml on four lab hosts, several roles on each, placed as in examples/Pulumi.kafka.yaml.
config:
  consortium:tier: trial
  consortium:data: delete
  # Relative to the project; written by: npm run lab -- up --hosts 4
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
        zookeeper1: { server: s1, id: 1 }
        zookeeper2: { server: s2, id: 2 }
        zookeeper3: { server: s3, id: 3 }
      kafka:
        kafka1: { server: s1, id: 1 }
        kafka2: { server: s2, id: 2 }
        kafka3: { server: s3, id: 3 }
        kafka4: { server: s4, id: 4 }
      orderers: { orderer0: s1, orderer1: s2, orderer2: s3 }
    organizations:
      Org1: { domain: org1.example.com, peers: { peer0: s2 }, anchors: [peer0] }
      Org5: { domain: org5.example.com, peers: { foo27: s3, bar: s4 }, anchors: [bar] }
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
