# yaml-language-server: $schema=./consortium.schema.json
# Fabric on Raft, 3 orderers and 3 peers of two organisations on a Kubernetes cluster of this machine.
# It is Pulumi.dev.yaml with a cluster in place of the servers. `npm run demo -- up kubernetes` makes the cluster
# and the images, then runs pulumi up with this file.
config:
  consortium:tier: trial
  # Plain pulumi destroy removes the data volumes too.
  consortium:data: delete
  consortium:cluster:
    context: consortium-lab
    namespace: fabric
    createNamespace: true
    outside: {type: LoadBalancer}
  consortium:images:
    # The lab imports them on every node.
    archives: .cache/images
  consortium:fabric:
    version: "2.5"
    ordering:
      # The orderers agree among themselves. Two of the three are a majority, so one may be away.
      type: etcdraft
      organization: {name: OrdererOrg, mspId: OrdererMSP, domain: example.com}
      orderers: {orderer0: cluster, orderer1: cluster, orderer2: cluster}
    organizations:
      Org1: {domain: org1.example.com, peers: {peer0: cluster}, anchors: [peer0]}
      Org5: {domain: org5.example.com, peers: {foo27: cluster, bar: cluster}, anchors: [bar]}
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
