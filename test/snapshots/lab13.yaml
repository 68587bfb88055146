command:local:Command:
  bar.org5.example.com-quorum-check: e16d50cd1a82f32b
  data-check: 04be0d6330867b2e
  destroy-check: 01a45665a2c169d6
  fabric-teardown: e53e3eb0ae3c30e6
  foo27.org5.example.com-quorum-check: 047055c95164f3fb
  k1-prepare: aa84aca20731172d
  k2-prepare: c004dfb34b8bf7c9
  k3-prepare: 018a77f7d541e1f4
  k4-prepare: e3285a5292cbe449
  kafka1-quorum-check: 8f4d5c254eeca7a9
  kafka2-quorum-check: 4fe5f80f22060a4d
  kafka3-quorum-check: 9d3709f640f2f84d
  kafka4-quorum-check: f32a13f957199835
  o1-prepare: aec4c9fdf3f75274
  o2-prepare: f4826f7fdb549289
  o3-prepare: 54b218b64ef4273a
  orderer0.example.com-quorum-check: 265c164f2d556ec6
  orderer1.example.com-quorum-check: 57b44f380c171251
  orderer2.example.com-quorum-check: 9dc77e76034d8f08
  p1-prepare: 6d9e2fc5104c01a7
  p2-prepare: b4279c2d1a282bc3
  p3-prepare: 8682f2aa7e44716a
  peer0.org1.example.com-quorum-check: 6522d9947b9f05b9
  records-check: 04be0d6330867b2e
  zk1-prepare: f1fc877ba5e93510
  zk2-prepare: e73dc52eb511e5ff
  zk3-prepare: f3f55b5379f7d5bd
  zookeeper1-quorum-check: 112f7c336252a96a
  zookeeper2-quorum-check: 200530b1fde43b81
  zookeeper3-quorum-check: 2370b1af1b9af8e1
consortium:fabric:AnchorPeers:
  mychannel-anchors-Org1: 3b96778b5a8f619a
  mychannel-anchors-Org5: 0cad4aaeca2da965
consortium:fabric:ChaincodeApproval:
  mychannel-mycc-approve-Org1: fc037d26313fa287
  mychannel-mycc-approve-Org5: 513e9495a5309ce7
consortium:fabric:ChaincodeDefinition:
  mychannel-mycc-commit: 84c386bd296f4a7e
consortium:fabric:ChaincodePackage:
  mychannel-mycc-install-Org1: fd17c15748bde588
  mychannel-mycc-install-Org5: 6f3c9710bfb5ec60
consortium:fabric:ChaincodeRelease:
  mychannel-mycc-release: 8e97c80f3c37bb66
consortium:fabric:ChannelConfig:
  mychannel-config: e1641f49cbc1f196
  system-channel-config: 656cc9f1e5323e40
consortium:fabric:ChannelCreation:
  mychannel-channel: 0f3b0eaedc65c808
consortium:fabric:ChannelMembership:
  mychannel-join-Org1: fea60b8b031f98b8
  mychannel-join-Org5: f72853d40bed4397
consortium:fabric:GenesisHash:
  mychannel-genesis-hash: 754f4546ce36ecef
  system-channel-genesis-hash: b0db8172a1924da7
consortium:fabric:GenesisRecord:
  fabric-genesis: 979baed218ed7473
consortium:fabric:KafkaAcls:
  kafka-acls: 2dd9dc0cbaa09799
consortium:fabric:ManagedSettings:
  mychannel-managed: 5e4ec44353541b5a
  system-channel-managed: cb20064c26f9a847
consortium:gate:Healthy:
  kafka-healthy: 2ceddf9a5d630608
  orderers-healthy: a2e05c4dd14e5342
  peers-Org1-healthy: 396de7489f3e4cf6
  peers-Org5-healthy: 60d414c411cdb96b
  zookeeper-healthy: 04d65f9df4444cab
consortium:gate:InSync:
  bar.org5.example.com-in-sync: 7c654a23834baa68
  foo27.org5.example.com-in-sync: 986349c35eb0115e
  kafka1-in-sync: 0997b6c109ba593b
  kafka2-in-sync: b2f204f3da57956f
  kafka3-in-sync: e90d91c67aae34b9
  kafka4-in-sync: 2e64447fd297fe59
  orderer0.example.com-in-sync: b2104ad1d3412cc5
  orderer1.example.com-in-sync: 52897b74ba78a7b1
  orderer2.example.com-in-sync: 22d8b3f7264bbd06
  peer0.org1.example.com-in-sync: 83dc82ffd9451a2a
  zookeeper1-in-sync: b30f5ca83ca5dcfb
  zookeeper2-in-sync: 148332c5ddaa590d
  zookeeper3-in-sync: 844e85ee90e3e7b9
consortium:gate:Preflight:
  preflight: 24eb0a58ecc39af9
consortium:gate:Ready:
  kafka-ready: 07b0fdba70ee7d6e
  orderers-ready: d687fccd2ea94070
  peers-Org1-ready: af1c163a485bc0eb
  peers-Org5-ready: d23114f4b5850ded
  zookeeper-ready: 064d477060d11310
consortium:gate:Registry:
  images-registry-ready: 491bcb5c3088a686
consortium:gate:Service:
  mycc-23664-mychannel-bar.org5.example.com-ready: 6d793b7ef1be0b0d
  mycc-23664-mychannel-foo27.org5.example.com-ready: 3333f69d4d85b966
  mycc-23664-mychannel-peer0.org1.example.com-ready: 9473e57e7ca9043a
consortium:gate:SmokeTest:
  mychannel-smoke: 33f6594bc16a3f1a
consortium:images:Load:
  o1-load-images: a5f772f79f5ebf77
consortium:images:Push:
  images-push: b8aa9c46b213b85c
consortium:index:PublishedRevision:
  revision-publish: 5a870a49c175ff4f
consortium:index:Revision:
  revision: 879c789858352df1
docker:index/container:Container:
  lab13-bar.org5.example.com: 1113faaf3c9f5dd4 spec 511393622d1fd94a
  lab13-foo27.org5.example.com: 25fddb32c190309a spec ed5960914bb92cd5
  lab13-kafka1: 5e7bed27c41eeed7 spec 26d83e72ec81acec
  lab13-kafka2: 07a1de83960f4cd9 spec b772ede7935bba5c
  lab13-kafka3: 4f5fd3c5f2d0094b spec eac3b3d195f66d53
  lab13-kafka4: 62bb316eecc85fdf spec d0472aec9bb6b7f3
  lab13-mycc-23664-mychannel-bar.org5.example.com: 4fa37162b48300d3 spec 836854e941974a1a
  lab13-mycc-23664-mychannel-foo27.org5.example.com: 0044aba1560c6d30 spec 0c923939519541ed
  lab13-mycc-23664-mychannel-peer0.org1.example.com: 633a8cb148436972 spec dbed702de942f0fa
  lab13-orderer0.example.com: 0894b857802f7181 spec ed99c3ca60dd0ed0
  lab13-orderer1.example.com: 7b9d774b4b5af878 spec 2514261c9d3e939c
  lab13-orderer2.example.com: 3129378a2066b53a spec 2d19677374e34800
  lab13-peer0.org1.example.com: 129eeb19cc9d422c spec b3e47d2140de5d9d
  lab13-registry: 2926da7b89259407 spec caeb5f15b73db7fa
  lab13-zookeeper1: 953e3560d6822041 spec e058ab880b857063
  lab13-zookeeper2: 279ad294c641d7f7 spec c0d756a6ec1938d9
  lab13-zookeeper3: a3ce1d329715134d spec 07f24406340ee083
docker:index/network:Network:
  lab13-chaincode-on-p1: 52002e3701848d2c
  lab13-chaincode-on-p2: 52002e3701848d2c
  lab13-chaincode-on-p3: 52002e3701848d2c
docker:index/remoteImage:RemoteImage:
  fabric-kafka-d0b98b1f-on-k1: 1c443844b290aa71
  fabric-kafka-d0b98b1f-on-k2: 1c443844b290aa71
  fabric-kafka-d0b98b1f-on-k3: 1c443844b290aa71
  fabric-kafka-d0b98b1f-on-k4: 1c443844b290aa71
  fabric-orderer-dc80f27d-on-o1: 1cd3eb7ce607dd8b
  fabric-orderer-dc80f27d-on-o2: 1cd3eb7ce607dd8b
  fabric-orderer-dc80f27d-on-o3: 1cd3eb7ce607dd8b
  fabric-peer-ed61157a-on-p1: c6748992728f23aa
  fabric-peer-ed61157a-on-p2: c6748992728f23aa
  fabric-peer-ed61157a-on-p3: c6748992728f23aa
  fabric-zookeeper-773e318b-on-zk1: 0529cb09805ad6c5
  fabric-zookeeper-773e318b-on-zk2: 0529cb09805ad6c5
  fabric-zookeeper-773e318b-on-zk3: 0529cb09805ad6c5
  mycc-3151583f-on-p1: 158d228c8c1d9bc4
  mycc-3151583f-on-p2: 158d228c8c1d9bc4
  mycc-3151583f-on-p3: 158d228c8c1d9bc4
  registry-901d86a5-on-o1: 144253919595c437
docker:index/volume:Volume:
  lab13-bar.org5.example.com-ledger: a9517b064df1eb5f
  lab13-foo27.org5.example.com-ledger: 2ff17cbbc1d5341b
  lab13-kafka1-data: 4eca7e7bdb153c36
  lab13-kafka2-data: a66b3ddd892b77c9
  lab13-kafka3-data: d8eec66ee88a8941
  lab13-kafka4-data: 11a82fc08829ba5a
  lab13-orderer0.example.com-ledger: db5fc07fb51d8e43
  lab13-orderer1.example.com-ledger: 7473e8aeb51d14d8
  lab13-orderer2.example.com-ledger: e1b28ad0a2d9b805
  lab13-peer0.org1.example.com-ledger: 7868ee10d2dc5038
  lab13-registry-data: f7e5d7e4caf057b0
  lab13-zookeeper1-data: 6bf3af80e41459eb
  lab13-zookeeper1-datalog: fa2794dfb0fbe2bd
  lab13-zookeeper2-data: 9cabdfe42e0bb656
  lab13-zookeeper2-datalog: ddcc60232d392bd7
  lab13-zookeeper3-data: 55af443fae361378
  lab13-zookeeper3-datalog: c5792a44c2b5046d
pulumi:index:Stash:
  fabric-ca-database: aec9820e9b8e329e
  fabric-orderer-endpoints: 87bbbc52cb6c8736
  mychannel-channel-status: 680bfae50d2820c2
  mychannel/mycc-chaincode-status: 04799532ca6e3f25
  mychannel/mycc-sequence-status: 9f959a2a1454e0d3
  orderers-version-status: 10dfc412d83ec66d
  peers-Org1-version-status: 901cdcedb58f2b56
  peers-Org5-version-status: c0ea68c58fc7b6fb
  status-format: 6971ffd6e9e0a491
  system-channel-channel-status: d2f3894e937847dd
pulumi:providers:docker:
  k1-docker: 9b4466c42fa5aab9
  k2-docker: 564561d28261cd15
  k3-docker: d4a3ab058dbdbd6c
  k4-docker: 55f584aebaee3eb5
  o1-docker: f1bd777000cbe226
  o2-docker: 40811bf7ab72c11c
  o3-docker: 5d212bc9a8a7bf32
  p1-docker: 4a3d9b5b916a30ef
  p2-docker: e57e19388f5b999c
  p3-docker: 76c8447c9514f1e2
  zk1-docker: 830ea580bfda1794
  zk2-docker: 708f0a9af0b14510
  zk3-docker: 2b5bf2b6a7970b43
random:index/randomId:RandomId:
  fabric-id: f81e1c90af57c961
random:index/randomPassword:RandomPassword:
  registry-password: d2a9701b0bdae455
tls:index/certRequest:CertRequest:
  Admin@example.com-request: 465e57a9dce86f2b
  Admin@org1.example.com-request: b8a1799997eab104
  Admin@org5.example.com-request: efe45af937b121db
  bar.org5.example.com-identity-request: 7edae79c0f3b525e
  bar.org5.example.com-tls-request: c6d115318ecd29e2
  foo27.org5.example.com-identity-request: de9dfa0091b4bbde
  foo27.org5.example.com-tls-request: 8167c5043ffe2ebe
  messaging-kafka-kafka1-request: 5d989028db5f36c6
  messaging-kafka-kafka2-request: dd9315411e4b68e7
  messaging-kafka-kafka3-request: 9ff5d8dd5bda19de
  messaging-kafka-kafka4-request: d1296509dda70b04
  messaging-kafka-operator-request: b5a7d594e6ad6e7c
  messaging-kafka-orderer0.example.com-request: a0389770a9cee096
  messaging-kafka-orderer1.example.com-request: 7934d442b5099e82
  messaging-kafka-orderer2.example.com-request: d381d9f222980f83
  messaging-zookeeper-kafka1-request: 5eb85f2a67a5927e
  messaging-zookeeper-kafka2-request: ae4148445e9fd438
  messaging-zookeeper-kafka3-request: 288d21d67f1944c6
  messaging-zookeeper-kafka4-request: 7b7f5fb859edb0cc
  messaging-zookeeper-operator-request: 56be1a131684270d
  messaging-zookeeper-zookeeper1-request: 5e86000ba3ab7a0c
  messaging-zookeeper-zookeeper2-request: 142000b3f45507e3
  messaging-zookeeper-zookeeper3-request: b61a4cdbd92824b0
  orderer0.example.com-identity-request: 5c0d46dc980c9501
  orderer0.example.com-tls-request: 8881a5d21a4a8eaa
  orderer1.example.com-identity-request: f2c90c0c16b5bce0
  orderer1.example.com-tls-request: 1a61e1ec8910d46f
  orderer2.example.com-identity-request: 142a79480fa42b43
  orderer2.example.com-tls-request: 5e2a490c1e782540
  peer0.org1.example.com-identity-request: 8509e548bc4936aa
  peer0.org1.example.com-tls-request: 2e5020fd73617d75
  registry-tls-request: b919e7743366b334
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
  messaging-kafka-kafka1-cert: 64deb7a9e7abaa08
  messaging-kafka-kafka2-cert: e346d55b88b3a643
  messaging-kafka-kafka3-cert: 659b591fa775af12
  messaging-kafka-kafka4-cert: f360995b3169d7d7
  messaging-kafka-operator-cert: de6ca052cd7a6114
  messaging-kafka-orderer0.example.com-cert: 6f17baee423f9aeb
  messaging-kafka-orderer1.example.com-cert: b0c0e9b4832d0aaa
  messaging-kafka-orderer2.example.com-cert: 72fca23750579e25
  messaging-zookeeper-kafka1-cert: 37f4d20e58a40d5d
  messaging-zookeeper-kafka2-cert: 65b33d08f23ca1e4
  messaging-zookeeper-kafka3-cert: 6fd32cd08286f0cb
  messaging-zookeeper-kafka4-cert: 14c3e2f10312256a
  messaging-zookeeper-operator-cert: 303ea8a0c82f5331
  messaging-zookeeper-zookeeper1-cert: 871fa3741c8341fe
  messaging-zookeeper-zookeeper2-cert: 2bed7b7a0382c101
  messaging-zookeeper-zookeeper3-cert: 6c9658e99773259b
  orderer0.example.com-identity-cert: 35521a5e6330db6c
  orderer0.example.com-tls-cert: 3d35f0f92fd75a85
  orderer1.example.com-identity-cert: 75e9a3e7b2ee19b6
  orderer1.example.com-tls-cert: f3e3a4ce4a27fe31
  orderer2.example.com-identity-cert: 571d6895d5fbbb2e
  orderer2.example.com-tls-cert: 1539922a437e08c2
  peer0.org1.example.com-identity-cert: b7ed39cb0e58c8f4
  peer0.org1.example.com-tls-cert: 9c37d7bab326f7e1
  registry-tls-cert: 903cf76be9487104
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
  messaging-kafka-ca-key: 68b2568b5947d64a
  messaging-kafka-kafka1-key: 68b2568b5947d64a
  messaging-kafka-kafka2-key: 68b2568b5947d64a
  messaging-kafka-kafka3-key: 68b2568b5947d64a
  messaging-kafka-kafka4-key: 68b2568b5947d64a
  messaging-kafka-operator-key: 68b2568b5947d64a
  messaging-kafka-orderer0.example.com-key: 68b2568b5947d64a
  messaging-kafka-orderer1.example.com-key: 68b2568b5947d64a
  messaging-kafka-orderer2.example.com-key: 68b2568b5947d64a
  messaging-zookeeper-ca-key: 68b2568b5947d64a
  messaging-zookeeper-kafka1-key: 68b2568b5947d64a
  messaging-zookeeper-kafka2-key: 68b2568b5947d64a
  messaging-zookeeper-kafka3-key: 68b2568b5947d64a
  messaging-zookeeper-kafka4-key: 68b2568b5947d64a
  messaging-zookeeper-operator-key: 68b2568b5947d64a
  messaging-zookeeper-zookeeper1-key: 68b2568b5947d64a
  messaging-zookeeper-zookeeper2-key: 68b2568b5947d64a
  messaging-zookeeper-zookeeper3-key: 68b2568b5947d64a
  orderer0.example.com-identity-key: 68b2568b5947d64a
  orderer0.example.com-tls-key: 68b2568b5947d64a
  orderer1.example.com-identity-key: 68b2568b5947d64a
  orderer1.example.com-tls-key: 68b2568b5947d64a
  orderer2.example.com-identity-key: 68b2568b5947d64a
  orderer2.example.com-tls-key: 68b2568b5947d64a
  OrdererOrg-ca-key: 68b2568b5947d64a
  OrdererOrg-tlsca-key: 68b2568b5947d64a
  Org1-ca-key: 68b2568b5947d64a
  Org1-tlsca-key: 68b2568b5947d64a
  Org5-ca-key: 68b2568b5947d64a
  Org5-tlsca-key: 68b2568b5947d64a
  peer0.org1.example.com-identity-key: 68b2568b5947d64a
  peer0.org1.example.com-tls-key: 68b2568b5947d64a
  registry-ca-key: 68b2568b5947d64a
  registry-tls-key: 68b2568b5947d64a
  User1@org1.example.com-key: 68b2568b5947d64a
  User1@org5.example.com-key: 68b2568b5947d64a
tls:index/selfSignedCert:SelfSignedCert:
  messaging-kafka-ca-cert: 8791cd4b7b954d85
  messaging-zookeeper-ca-cert: 42587427aef3587b
  OrdererOrg-ca-cert: b11b233a1a2d1d36
  OrdererOrg-tlsca-cert: 434ffe50b3111e34
  Org1-ca-cert: f1ac58b753b6bb13
  Org1-tlsca-cert: 13058b65322c9a4a
  Org5-ca-cert: 6773596033c84b59
  Org5-tlsca-cert: 364e0a913f88b8d0
  registry-ca-cert: 9d8a114b8c82592d
