# yaml-language-server: $schema=./consortium.schema.json
# Demo: Fabric on Raft, with 3 orderers and 3 peers of two organisations on four disposable local hosts.
# `npm run demo` creates the hosts, builds the images, and runs pulumi up with this file.
config:
  consortium:tier: trial
  # pulumi destroy also deletes the data volumes.
  consortium:data: delete
  # Written by: npm run lab -- up
  consortium:inventory: .cache/lab/inventory.yaml
  consortium:images:
    archives: .cache/images
    registry: {server: s1}
  consortium:fabric:
    version: "2.5"
    ordering:
      # Raft needs a majority, so one of the three orderers may be down.
      type: etcdraft
      organization: {name: OrdererOrg, mspId: OrdererMSP, domain: example.com}
      orderers: {orderer0: s1, orderer1: s2, orderer2: s3}
    organizations:
      Org1: {domain: org1.example.com, peers: {peer0: s2}}
      Org5: {domain: org5.example.com, peers: {foo27: s3, bar: s4}, anchors: [bar]}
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
