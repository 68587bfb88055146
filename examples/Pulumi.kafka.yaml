# yaml-language-server: $schema=../consortium.schema.json
# Demo: Fabric on Kafka. The network of Pulumi.prod.yaml on four disposable local hosts, with several roles each.
# `npm run demo -- up kafka` creates the hosts, builds the images, and runs pulumi up with this file.
config:
  consortium:tier: trial
  # pulumi destroy also deletes the data volumes.
  consortium:data: delete
  # Written by: npm run lab -- up --names b1,b2,b3,b4
  consortium:inventory: ../.cache/lab/inventory.yaml
  consortium:images:
    archives: ../.cache/images
    registry: {server: b1}
  consortium:fabric:
    version: "2.5"
    ordering:
      type: kafka
      organization: {name: OrdererOrg, mspId: OrdererMSP, domain: example.com}
      zookeeper:
        zookeeper1: {server: b1, id: 1}
        zookeeper2: {server: b2, id: 2}
        zookeeper3: {server: b3, id: 3}
      kafka:
        kafka1: {server: b1, id: 1}
        kafka2: {server: b2, id: 2}
        kafka3: {server: b3, id: 3}
        kafka4: {server: b4, id: 4}
      orderers: {orderer0: b1, orderer1: b2, orderer2: b3}
    organizations:
      Org1: {domain: org1.example.com, peers: {peer0: b2}}
      Org5: {domain: org5.example.com, peers: {foo27: b3, bar: b4}, anchors: [bar]}
    channels:
      mychannel:
        organizations: [Org1, Org5]
        chaincodes:
          mycc:
            image: mycc
            version: "1.0"
            sequence: 1
            policy: OR('Org1MSP.peer','Org5MSP.peer')
            init: {function: init, args: [A, "10", B, "20"]}
            check: {function: query, args: [A]}
