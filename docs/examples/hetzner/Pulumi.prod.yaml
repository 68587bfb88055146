# The production tier plans 200 GiB for each ledger, so each node has a ccx33 of its own: 8 cores, 32 GB, 240 GB of disk.
config:
  ledger:sshKeys: [operator]
  ledger:serverTypes: {s1: ccx33, s2: ccx33, s3: ccx33, s4: ccx33, s5: ccx33}
  ledger:sources:
    operator: [198.51.100.0/24]
    clients: [203.0.113.0/24]
  consortium:tier: production
  # The machines and their data are protected from pulumi destroy.
  consortium:data: keep
  consortium:servers:
    s1: {zone: fsn1}
    s2: {zone: nbg1}
    s3: {zone: hel1}
    s4: {zone: fsn1}
    s5: {zone: nbg1}
  consortium:fabric:
    version: "2.5"
    ordering:
      type: etcdraft
      organization: {name: OrdererOrg, mspId: OrdererMSP, domain: example.com}
      orderers: {orderer0: s1, orderer1: s2, orderer2: s3}
    organizations:
      Org1: {domain: org1.example.com, peers: {peer0: s4, peer1: s5}}
    channels:
      mychannel:
        organizations: [Org1]
