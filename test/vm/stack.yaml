# yaml-language-server: $schema=../../consortium.schema.json
# The smallest Fabric network, because the server is emulated. The test sets consortium:inventory.
config:
  consortium:tier: trial
  consortium:data: delete
  consortium:images: {archives: .cache/images}
  consortium:fabric:
    version: "2.5"
    ordering:
      type: etcdraft
      organization: {name: OrdererOrg, mspId: OrdererMSP, domain: example.com}
      orderers: {orderer0: s1}
    organizations:
      Org1: {domain: org1.example.com, peers: {peer0: s1}}
    channels:
      mychannel:
        organizations: [Org1]
        chaincodes:
          mycc:
            image: mycc
            version: "1.0"
            sequence: 1
            policy: OR('Org1MSP.peer')
            init: {function: init, args: [A, "10", B, "20"]}
            check: {function: query, args: [A]}
