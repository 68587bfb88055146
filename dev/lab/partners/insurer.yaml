# An owner that joins the bank's channel with one peer, and has no orderer.
config:
  consortium:tier: trial
  consortium:data: delete
  consortium:fabric:
    version: "2.5"
    organizations:
      Insurer: {domain: insurer.example.com, peers: {peer0: n2}, anchors: [peer0]}
