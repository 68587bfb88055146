# yaml-language-server: $schema=../../consortium.schema.json
# Fabric on Raft on six lab hosts, one role each: 3 orderers and 3 peers.
config:
  consortium:tier: trial
  consortium:data: delete
  # Relative to the project; written by: npm run lab -- up --hosts 6
  consortium:inventory: .cache/lab/inventory.yaml
  consortium:images:
    archives: .cache/images
  consortium:fabric:
    version: "2.5"
    ordering:
      type: etcdraft
      # The other tools copy the containers, but not the hosts file.
      endpoints: addresses
      organization: { name: OrdererOrg, mspId: OrdererMSP, domain: example.com }
      orderers: { orderer0: s1, orderer1: s2, orderer2: s3 }
    organizations:
      Org1: { domain: org1.example.com, peers: { peer0: s4 }, anchors: [peer0] }
      Org5: { domain: org5.example.com, peers: { foo27: s5, bar: s6 }, anchors: [bar] }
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
