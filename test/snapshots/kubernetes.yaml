command:local:Command:
  bar.org5.example.com-quorum-check: 2b5d7605a499f574
  data-check: 13e3f5146c226c5a
  destroy-check: fcd7e37d83fbf245
  foo27.org5.example.com-quorum-check: 24168667476fe166
  namespace-claim: 5cfeb08344554a50
  orderer0.example.com-quorum-check: 170bd780b7cac010
  orderer1.example.com-quorum-check: 6778b49986eedb48
  orderer2.example.com-quorum-check: fd8fcc149ef1fa0d
  peer0.org1.example.com-quorum-check: 3d1b9a00aff26525
  records-check: 13e3f5146c226c5a
consortium:fabric:AnchorPeers:
  mychannel-anchors-Org1: d6db776ea740d4a7
  mychannel-anchors-Org5: 188809baa7e0d651
consortium:fabric:ChaincodeApproval:
  mychannel-mycc-approve-Org1: 1b41a96c23f74a7d
  mychannel-mycc-approve-Org5: d3d63ee6e11e9fec
consortium:fabric:ChaincodeDefinition:
  mychannel-mycc-commit: 724ff2c3cfcbeb56
consortium:fabric:ChaincodePackage:
  mychannel-mycc-install-Org1: 51a311f470cbbb48
  mychannel-mycc-install-Org5: e1f6978a748f1df7
consortium:fabric:ChaincodeRelease:
  mychannel-mycc-release: fdc72bf042e68ef2
consortium:fabric:ChannelConfig:
  mychannel-config: e01bf39b3ac0c91e
consortium:fabric:ChannelMembership:
  mychannel-join-Org1: f29b664a1e0fea89
  mychannel-join-Org5: 77cf80a9c3248706
consortium:fabric:GenesisBlock:
  mychannel-genesis: b607b867225cdb54
consortium:fabric:GenesisHash:
  mychannel-genesis-hash: bc8c3a443492ac4c
consortium:fabric:GenesisRecord:
  fabric-genesis: 86f91a520bd18fa9
consortium:fabric:ManagedSettings:
  mychannel-managed: a7197eb2cb11f0bc
consortium:gate:ClusterPreflight:
  preflight: 566a530a55fca34e
consortium:gate:Healthy:
  orderers-healthy: 2ec4645cd3979a0f
  peers-Org1-healthy: f9bf1f7b66d420cd
  peers-Org5-healthy: d36a83a65e8fade3
consortium:gate:InSync:
  bar.org5.example.com-in-sync: d04d949cc1cc8155
  foo27.org5.example.com-in-sync: d9961239015e7eaf
  orderer0.example.com-in-sync: af8d7c7ab78f7bee
  orderer1.example.com-in-sync: 7ef97a7bbfecf102
  orderer2.example.com-in-sync: 6e085a397a550312
  peer0.org1.example.com-in-sync: 6318b97854921e4a
consortium:gate:Ready:
  orderers-ready: 37408baae0d15ca2
  peers-Org1-ready: 7fc607bb19065a1d
  peers-Org5-ready: 0a08a139f33a5893
consortium:gate:Service:
  exporter-ready: dd2b501e631204e5
  mycc-23664-mychannel-bar.org5.example.com-ready: 921156f2fddd2705
  mycc-23664-mychannel-foo27.org5.example.com-ready: 34d659124400a53a
  mycc-23664-mychannel-peer0.org1.example.com-ready: 4b020acbe45b2658
consortium:gate:SmokeTest:
  mychannel-smoke: bd967bc11db1cb40
consortium:index:PublishedRevision:
  revision-publish: 5b8ac2c4300f06b4
consortium:index:Revision:
  revision: 57dc1e3c74dc0455
consortium:kubernetes:PodRevision:
  bar.org5.example.com-pod: d32b98655b24e6cd
  foo27.org5.example.com-pod: bb46f87716e1b962
  orderer0.example.com-pod: 8a7654e314d017af
  orderer1.example.com-pod: a109f1f51487b031
  orderer2.example.com-pod: f141106451f53f84
  peer0.org1.example.com-pod: 7cad9be2af278e62
kubernetes:apps/v1:Deployment:
  bar-org5-example-com-23664: 8a934ea30708211c
  exporter: 373bf42acdb6091e
  foo27-org5-example-com-23664: c2b70939ba2f0dfd
  peer0-org1-example-com-23664: a8d0b5bfe57da471
kubernetes:apps/v1:StatefulSet:
  bar-org5-example-com: 9b8cc00d70d64bb5
  foo27-org5-example-com: 315125b63b631509
  orderer0-example-com: 354745c0a32b1bbb
  orderer1-example-com: 043433280f613eba
  orderer2-example-com: 1266051cfaa70581
  peer0-org1-example-com: 800442b9fd03d7ef
kubernetes:core/v1:Namespace:
  namespace: 7ae5ffa44d1ba857
kubernetes:core/v1:PersistentVolumeClaim:
  kubernetes-bar-org5-example-com-ledger: faeef64b5e6763c8
  kubernetes-foo27-org5-example-com-ledger: 76654fac8ab74540
  kubernetes-orderer0-example-com-ledger: 4bbe23106218cfc1
  kubernetes-orderer1-example-com-ledger: 3061b709d629efcb
  kubernetes-orderer2-example-com-ledger: 21ef27448f58f606
  kubernetes-peer0-org1-example-com-ledger: 5df3158af29cf8c9
kubernetes:core/v1:Secret:
  bar-org5-example-com: 453e6ac3877f8076
  consortium-operations: 28914a8e376cdd81
  exporter: 5113106d7680ef08
  foo27-org5-example-com: 86387f43848e54cf
  orderer0-example-com: c91564b8679d390a
  orderer1-example-com: fd59acff0aa6c4db
  orderer2-example-com: c0ac595a0d63985a
  peer0-org1-example-com: bda19f1cd852669e
kubernetes:core/v1:Service:
  bar-org5-example-com: caa2c1f0b2df4739
  bar-org5-example-com-23664: 0b12a8d48a7aa3ee
  bar-org5-example-com-balancer: 49addfaa8c9737e0
  exporter: ab82937492a1d7f3
  foo27-org5-example-com: 02b32adeb6af9aa2
  foo27-org5-example-com-23664: 36748eac6e2c2cd9
  foo27-org5-example-com-balancer: 0b5af942a7f726a0
  orderer0-example-com: b3b3aab072dcad5d
  orderer0-example-com-balancer: a2b2e7ca01ecee11
  orderer1-example-com: cc5e9901ca64c39a
  orderer1-example-com-balancer: 33c637cd2cef763f
  orderer2-example-com: 4aec0d5e9c7f3e0d
  orderer2-example-com-balancer: db575bd26556e8fc
  peer0-org1-example-com: 1f727ebcadc46b20
  peer0-org1-example-com-23664: 4e83a0204ccce83b
  peer0-org1-example-com-balancer: 552a05d56be58ddb
kubernetes:networking.k8s.io/v1:NetworkPolicy:
  bar-org5-example-com: 06fa1bb3f18904e2
  bar-org5-example-com-23664: 8af52a3a25cd63c0
  exporter: 1d7201a7f45325cb
  foo27-org5-example-com: a372712b3dc7b8e0
  foo27-org5-example-com-23664: 35300f430035feb5
  orderer0-example-com: ff8055cf55672660
  orderer1-example-com: 678a3cf88c8d25cf
  orderer2-example-com: e49d5cf8224d9515
  peer0-org1-example-com: a8eb99dd9378fee1
  peer0-org1-example-com-23664: 7c5b45b6c03f9525
kubernetes:policy/v1:PodDisruptionBudget:
  orderers: 394175e380363f04
  peers-Org5: 76ba2e0e14aa7247
  peers-org5-23664: 58d06c482aa07b53
pulumi:index:Stash:
  fabric-ca-database: aec9820e9b8e329e
  fabric-orderer-endpoints: 33d8bbd209c74a7a
  monitoring-start: d6a2137768e98a19
  mychannel-channel-status: fc8d3ec402c9b364
  mychannel/mycc-chaincode-status: 81e4e52460e173cc
  mychannel/mycc-sequence-status: 9f959a2a1454e0d3
  orderers-version-status: aa906d9540166dff
  peers-Org1-version-status: 4c7275efa41153e4
  peers-Org5-version-status: 4c7275efa41153e4
  status-format: 6971ffd6e9e0a491
pulumi:providers:kubernetes:
  cluster: e550a6fbf3181d95
random:index/randomId:RandomId:
  bar-org5-example-com-revision: 901fe357a136caeb
  fabric-id: f81e1c90af57c961
  foo27-org5-example-com-revision: 2e0841055597a23a
  orderer0-example-com-revision: 8d0ccecca3f8fca6
  orderer1-example-com-revision: dcaf712226c8e590
  orderer2-example-com-revision: 86da9b2cde6dd089
  peer0-org1-example-com-revision: ee4f30ee9ac2cbe4
tls:index/certRequest:CertRequest:
  Admin@example.com-request: 465e57a9dce86f2b
  Admin@org1.example.com-request: b8a1799997eab104
  Admin@org5.example.com-request: efe45af937b121db
  bar.org5.example.com-identity-request: 7edae79c0f3b525e
  bar.org5.example.com-tls-request: 7986e6b797183f4e
  foo27.org5.example.com-identity-request: de9dfa0091b4bbde
  foo27.org5.example.com-tls-request: cac5580f1c5b8d28
  monitoring-client-request: 0fc0c95c669b417c
  monitoring-exporter-request: 95176794b07ebcd0
  orderer0.example.com-identity-request: 5c0d46dc980c9501
  orderer0.example.com-tls-request: d8ed036288fd1486
  orderer1.example.com-identity-request: f2c90c0c16b5bce0
  orderer1.example.com-tls-request: 96fefd1f7854e167
  orderer2.example.com-identity-request: 142a79480fa42b43
  orderer2.example.com-tls-request: 55f9dc65521d944e
  OrdererOrg-operator-request: 6ecff973b10832b5
  peer0.org1.example.com-identity-request: 8509e548bc4936aa
  peer0.org1.example.com-tls-request: ea44f590fd3598b0
  User1@org1.example.com-request: dfdfba8c258db9a3
  User1@org5.example.com-request: 5adb2c53936ebdfc
tls:index/locallySignedCert:LocallySignedCert:
  Admin@example.com-cert: 6ed5171d5004e0a0
  Admin@org1.example.com-cert: 330d7b377733f065
  Admin@org5.example.com-cert: 4295c057a3261a75
  bar.org5.example.com-identity-cert: 5eb17286962d205b
  bar.org5.example.com-tls-cert: b644ad0024b10900
  foo27.org5.example.com-identity-cert: 4c6d7f49a8b93c22
  foo27.org5.example.com-tls-cert: 98e266191a2bbaa0
  monitoring-client-cert: 8ecc26081e1cb8d0
  monitoring-exporter-cert: 5d5c99fb1ed569f1
  orderer0.example.com-identity-cert: 35521a5e6330db6c
  orderer0.example.com-tls-cert: 3d35f0f92fd75a85
  orderer1.example.com-identity-cert: 75e9a3e7b2ee19b6
  orderer1.example.com-tls-cert: f3e3a4ce4a27fe31
  orderer2.example.com-identity-cert: 571d6895d5fbbb2e
  orderer2.example.com-tls-cert: 1539922a437e08c2
  OrdererOrg-operator-cert: 153df1ded784f248
  peer0.org1.example.com-identity-cert: b7ed39cb0e58c8f4
  peer0.org1.example.com-tls-cert: 9c37d7bab326f7e1
  User1@org1.example.com-cert: 76255fa007910d8b
  User1@org5.example.com-cert: 1b1e14a0df8755d3
tls:index/privateKey:PrivateKey:
  Admin@example.com-key: 68b2568b5947d64a
  Admin@org1.example.com-key: 68b2568b5947d64a
  Admin@org5.example.com-key: 68b2568b5947d64a
  bar.org5.example.com-identity-key: 68b2568b5947d64a
  bar.org5.example.com-tls-key: 68b2568b5947d64a
  foo27.org5.example.com-identity-key: 68b2568b5947d64a
  foo27.org5.example.com-tls-key: 68b2568b5947d64a
  monitoring-ca-key: 68b2568b5947d64a
  monitoring-client-key: 68b2568b5947d64a
  monitoring-exporter-key: 68b2568b5947d64a
  operations-client-key: 68b2568b5947d64a
  orderer0.example.com-identity-key: 68b2568b5947d64a
  orderer0.example.com-tls-key: 68b2568b5947d64a
  orderer1.example.com-identity-key: 68b2568b5947d64a
  orderer1.example.com-tls-key: 68b2568b5947d64a
  orderer2.example.com-identity-key: 68b2568b5947d64a
  orderer2.example.com-tls-key: 68b2568b5947d64a
  OrdererOrg-adminca-key: 68b2568b5947d64a
  OrdererOrg-ca-key: 68b2568b5947d64a
  OrdererOrg-operator-key: 68b2568b5947d64a
  OrdererOrg-tlsca-key: 68b2568b5947d64a
  Org1-ca-key: 68b2568b5947d64a
  Org1-tlsca-key: 68b2568b5947d64a
  Org5-ca-key: 68b2568b5947d64a
  Org5-tlsca-key: 68b2568b5947d64a
  peer0.org1.example.com-identity-key: 68b2568b5947d64a
  peer0.org1.example.com-tls-key: 68b2568b5947d64a
  User1@org1.example.com-key: 68b2568b5947d64a
  User1@org5.example.com-key: 68b2568b5947d64a
tls:index/selfSignedCert:SelfSignedCert:
  monitoring-ca-cert: 96da4e0dac3f7056
  operations-client-cert: 799f3d28d91ee466
  OrdererOrg-adminca-cert: e1e1c0b871621c5b
  OrdererOrg-ca-cert: b11b233a1a2d1d36
  OrdererOrg-tlsca-cert: 434ffe50b3111e34
  Org1-ca-cert: f1ac58b753b6bb13
  Org1-tlsca-cert: 13058b65322c9a4a
  Org5-ca-cert: 6773596033c84b59
  Org5-tlsca-cert: 364e0a913f88b8d0
