# The owner that creates the channel: 3 orderers and a peer on one host.
config:
  consortium:tier: trial
  consortium:data: delete
  consortium:fabric:
    version: "2.5"
    ordering:
      type: etcdraft
      organization: {domain: example.com}
      orderers: {orderer0: n1, orderer1: n1, orderer2: n1}
    organizations:
      Bank: {domain: bank.example.com, peers: {peer0: n1}, anchors: [peer0]}
    channels:
      trade:
        organizations: [Bank]
        chaincodes:
          mycc:
            image: mycc
            version: "1.0"
            sequence: 1
            policy: OR('BankMSP.peer')
            init: {function: init, args: [A, "10", B, "20"]}
            check: {function: query, args: [A]}
