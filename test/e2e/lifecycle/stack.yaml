# Any one server may be down: both channels need a majority of their organisations, and the collection two of its three.
# The test adds the images, the jump host, the backup repository and the receivers. `npm run test:full` also adds CouchDB.
config:
  consortium:tier: trial
  consortium:data: delete
  consortium:overrides:
    peer0.org3.example.com: {cpus: 0.25, cpuLimit: 1.5, env: {GOGC: "200"}}
  consortium:monitoring: {server: s4, caFile: receiver-ca.pem}
  consortium:fabric:
    version: "2.5"
    ordering:
      type: etcdraft
      organization: {name: OrdererOrg, mspId: OrdererMSP, domain: example.com}
      orderers: {orderer0: s2, orderer1: s3, orderer2: s4}
      batch: {timeout: 500ms}
    organizations:
      Org1:
        domain: org1.example.com
        peers: {peer0: s2}
        users: [User1, {name: Writer, attributes: {role: writer}}]
      Org3: {domain: org3.example.com, peers: {peer0: s1}}
      Org5:
        domain: org5.example.com
        peers: {peer0: s3}
        users: [User1, Eve]
        signer: {command: [./vault.sh, transit, org5], timeout: 1m}
    channels:
      mychannel:
        organizations: [Org1, Org3, Org5]
        chaincodes:
          mycc:
            image: mycc
            init: {function: init, args: [A, "10", B, "20"]}
            check: {function: query, args: [A]}
            collections:
              - name: accounts
                policy: OR('Org1MSP.member','Org3MSP.member','Org5MSP.member')
                # Both endorsers store the data. Fabric would pick a required peer at random, even one that has just stopped.
                requiredPeerCount: 0
                maxPeerCount: 2
      trade:
        organizations: [Org1, Org3, Org5]
        chaincodes:
          mycc:
            image: mycc
            version: "1.0"
            sequence: 1
            init: {function: init, args: [A, "10", B, "20"]}
            check: {function: query, args: [A]}
