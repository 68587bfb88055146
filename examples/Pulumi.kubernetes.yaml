# yaml-language-server: $schema=../consortium.schema.json
# Fabric on Raft, with 3 orderers and 3 peers of two organisations on a local Kubernetes cluster.
# Same as Pulumi.dev.yaml, with a cluster instead of servers. `npm run demo -- up kubernetes` creates the cluster,
# builds the images, and runs pulumi up with this file.
config:
  consortium:tier: trial
  # pulumi destroy also deletes the data volumes.
  consortium:data: delete
  consortium:cluster:
    context: consortium-lab
    namespace: fabric
    createNamespace: true
    # The load balancers accept only clients with these addresses, which include the lab's.
    outside: {type: LoadBalancer, sourceRanges: [10.0.0.0/8]}
  consortium:images:
    # The lab imports these image archives on every node.
    archives: ../.cache/images
  consortium:fabric:
    version: "2.5"
    ordering:
      # Raft needs a majority, so one of the three orderers may be down.
      type: etcdraft
      organization: {name: OrdererOrg, mspId: OrdererMSP, domain: example.com}
      orderers: {orderer0: cluster, orderer1: cluster, orderer2: cluster}
    organizations:
      Org1: {domain: org1.example.com, peers: {peer0: cluster}}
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
