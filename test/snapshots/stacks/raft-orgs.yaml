# yaml-language-server: $schema=../../../consortium.schema.json
# Fabric on Raft on four lab hosts, with orderers from two organisations: OrdererOrg, and Org1, which also has peers.
config:
  consortium:tier: trial
  consortium:data: delete
  # Relative to the project; written by: npm run lab -- up
  consortium:inventory: .cache/lab/inventory.yaml
  consortium:images:
    archives: .cache/images
    registry: { server: s4 }
  consortium:fabric:
    version: "2.5"
    ordering:
      type: etcdraft
      # Pins the containers of networks from before channels listed names.
      endpoints: addresses
      organization: { name: OrdererOrg, mspId: OrdererMSP, domain: example.com }
      orderers: { orderer0: s1, orderer1: s2 }
    organizations:
      Org1:
        domain: org1.example.com
        orderers: { orderer0: s3 }
        peers: { peer0: s1 }
        anchors: [peer0]
      Org5:
        domain: org5.example.com
        peers: { foo27: s3, bar: s4 }
        anchors: [bar]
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
