# The servers have no address and no hostKey, so index.ts creates their machines.
config:
  ledger:sshKeys: [operator]
  ledger:serverTypes: {s1: ccx13, s2: ccx13, s3: ccx13}
  ledger:sources:
    operator: [198.51.100.0/24]
    clients: [203.0.113.0/24]
  consortium:tier: trial
  # pulumi destroy also deletes the machines, with the data.
  consortium:data: delete
  consortium:servers:
    s1: {zone: fsn1}
    s2: {zone: nbg1}
    s3: {zone: hel1}
  consortium:fabric:
    version: "2.5"
    ordering:
      type: etcdraft
      organization: {name: OrdererOrg, mspId: OrdererMSP, domain: example.com}
      orderers: {orderer0: s1, orderer1: s2, orderer2: s3}
    organizations:
      Org1: {domain: org1.example.com, peers: {peer0: s1, peer1: s2}}
    channels:
      mychannel:
        organizations: [Org1]
