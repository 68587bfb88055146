command:local:Command:
  bar.org5.example.com-quorum-check: c68d215c89c2c17f
  data-check: 90e8cdfba696191d
  destroy-check: 380265f70a080930
  fabric-teardown: b8995b0f4cded0ec
  foo27.org5.example.com-quorum-check: 88533cfd929f022e
  orderer0.example.com-quorum-check: 60f8ae5e29836ab4
  orderer1.example.com-quorum-check: 786753441bf2cd14
  orderer2.example.com-quorum-check: ef964d04cc55fc3e
  orderer3.example.com-quorum-check: 7088199c0a8ba93b
  peer0.org1.example.com-quorum-check: cd5c3faf59572936
  records-check: 90e8cdfba696191d
  s1-prepare: 4482925f875a2d62
  s2-prepare: 358e4863041be3b8
  s3-prepare: 799be755e89ce201
  s4-prepare: 7eceaecad6a5171c
consortium:fabric:AnchorPeers:
  mychannel-anchors-Org1: 6a829c856cba5170
  mychannel-anchors-Org5: 4de4a282d7881730
consortium:fabric:ChaincodeApproval:
  mychannel-mycc-approve-Org1: 0addb2c59873ccc3
  mychannel-mycc-approve-Org5: 21a1d7a94a98b0c6
consortium:fabric:ChaincodeDefinition:
  mychannel-mycc-commit: 368398588cadccd0
consortium:fabric:ChaincodePackage:
  mychannel-mycc-install-Org1: 825063f08f717ad9
  mychannel-mycc-install-Org5: a1267bce83bfcef9
consortium:fabric:ChaincodeRelease:
  mychannel-mycc-release: 5cf92d2c8bd3d8ad
consortium:fabric:ChannelConfig:
  mychannel-config: 22d9a14c5518eddc
consortium:fabric:ChannelMembership:
  mychannel-join-Org1: bf14297e27462ce5
  mychannel-join-Org5: f293c8754b2dda27
consortium:fabric:GenesisBlock:
  mychannel-genesis: 5d5a9c26dbc9065a
consortium:fabric:GenesisHash:
  mychannel-genesis-hash: 5745cac13bf4c026
consortium:fabric:GenesisRecord:
  fabric-genesis: fc3546226cb10c69
consortium:fabric:ManagedSettings:
  mychannel-managed: 564ba0ffe9d34f7a
consortium:gate:Healthy:
  orderers-healthy: 82b076c892afb169
  peers-Org1-healthy: c592ffa3ca15366a
  peers-Org5-healthy: 1829db533fa80b3f
consortium:gate:InSync:
  bar.org5.example.com-in-sync: 59b7cad628f11a38
  foo27.org5.example.com-in-sync: 37df4c771bc9f60c
  orderer0.example.com-in-sync: ddece4a22fcb5487
  orderer1.example.com-in-sync: a32cfce5519b6364
  orderer2.example.com-in-sync: 6eda39ee4845b8ab
  orderer3.example.com-in-sync: e3bf40d831ebd6cb
  peer0.org1.example.com-in-sync: 2605a76e7e1f44d6
consortium:gate:Preflight:
  preflight: c87705fbf1083de5
consortium:gate:Ready:
  orderers-ready: 731cd1e32aad4202
  peers-Org1-ready: bdd1b8686b983c6b
  peers-Org5-ready: 21ec9ca6858274eb
consortium:gate:Registry:
  images-registry-ready: 8daf8f7e6acac977
consortium:gate:Service:
  mycc-23664-mychannel-bar.org5.example.com-ready: 0f1ef0fc964168ad
  mycc-23664-mychannel-foo27.org5.example.com-ready: d90540c64bcc11e3
  mycc-23664-mychannel-peer0.org1.example.com-ready: 526ec37dccd4b067
consortium:gate:SmokeTest:
  mychannel-smoke: 7e593c7bb9aaaac7
consortium:images:Load:
  s4-load-images: 11f1ad5beb9706f7
consortium:images:Push:
  images-push: 0ab903c18c6a3711
consortium:index:PublishedRevision:
  revision-publish: 7433cdfa7a331f8e
consortium:index:Revision:
  revision: f02201e949ec4ed9
consortium:server:HostsFile:
  s1-hosts: bdbc70a2751fe512
  s2-hosts: 6880620608241c4f
  s3-hosts: f930ed465a4869a7
  s4-hosts: c6b88f1b595b6b47
docker:index/container:Container:
  bft-bar.org5.example.com: 5129b485bc13c5d5 spec e25bc55d008e08a6
  bft-foo27.org5.example.com: b4a64ef4229a9b6c spec 68ef48cda2317d8b
  bft-mycc-23664-mychannel-bar.org5.example.com: 226aa892eda8629b spec ac546844bc40c822
  bft-mycc-23664-mychannel-foo27.org5.example.com: 512b91b3b37b1807 spec 729a69ec3151cc7c
  bft-mycc-23664-mychannel-peer0.org1.example.com: 201c37392b21aa32 spec 2b5256c3c166d0c6
  bft-orderer0.example.com: b6487c7a174c23c1 spec 7008151b232e691e
  bft-orderer1.example.com: 602aea552d632bc8 spec 3acedf7db0818c50
  bft-orderer2.example.com: 4fdee44e9700c30a spec 3a4e9359e75882ff
  bft-orderer3.example.com: 1f8a6114c24335ad spec 203b2a8eeceb8cf7
  bft-peer0.org1.example.com: a094c6d438cb4ec3 spec 764087bb8705ac29
  bft-registry: a83f058e8682faf0 spec aceaeac6a8b09303
docker:index/network:Network:
  bft-chaincode-on-s1: 2c622b328c02e461
  bft-chaincode-on-s3: 2c622b328c02e461
  bft-chaincode-on-s4: 2c622b328c02e461
docker:index/remoteImage:RemoteImage:
  fabric-orderer-f5cd66af-on-s1: f97af58f2a5a74d9
  fabric-orderer-f5cd66af-on-s2: f97af58f2a5a74d9
  fabric-orderer-f5cd66af-on-s3: f97af58f2a5a74d9
  fabric-orderer-f5cd66af-on-s4: f97af58f2a5a74d9
  fabric-peer-4d32944d-on-s1: 63781504878f5941
  fabric-peer-4d32944d-on-s3: 63781504878f5941
  fabric-peer-4d32944d-on-s4: 63781504878f5941
  mycc-822d8daa-on-s1: 6c239e57dbe0214c
  mycc-822d8daa-on-s3: 6c239e57dbe0214c
  mycc-822d8daa-on-s4: 6c239e57dbe0214c
  registry-901d86a5-on-s4: 144253919595c437
docker:index/volume:Volume:
  bft-bar.org5.example.com-ledger: 6faf8458142256f6
  bft-foo27.org5.example.com-ledger: 2a15fad108ec85b1
  bft-orderer0.example.com-ledger: b131483c9ab330aa
  bft-orderer1.example.com-ledger: c3022c666108066a
  bft-orderer2.example.com-ledger: 95a857cbec29b104
  bft-orderer3.example.com-ledger: 8df93538445e4204
  bft-peer0.org1.example.com-ledger: 2399f1818c564055
  bft-registry-data: b2a90c7590a8626a
pulumi:index:Stash:
  fabric-ca-database: c969c32fe4bfcc7e
  fabric-orderer-endpoints: 949b5346afb9f980
  mychannel-channel-status: ad553b2bfc8792b0
  mychannel/mycc-chaincode-status: 04799532ca6e3f25
  mychannel/mycc-sequence-status: 9f959a2a1454e0d3
  orderers-version-status: e556df73144e76a2
  peers-Org1-version-status: 26b4ac09c4ae5a52
  peers-Org5-version-status: e034faee5c5a15c3
  status-format: 6971ffd6e9e0a491
pulumi:providers:docker:
  s1-docker: 53dc00aecc69ad7a
  s2-docker: 899c9f386c81ca92
  s3-docker: ba0b44bc9f14e7e1
  s4-docker: 132a9207c7ff08dd
random:index/randomId:RandomId:
  fabric-id: f81e1c90af57c961
random:index/randomPassword:RandomPassword:
  registry-password: d2a9701b0bdae455
tls:index/certRequest:CertRequest:
  Admin@example.com-request: 465e57a9dce86f2b
  Admin@org1.example.com-request: b8a1799997eab104
  Admin@org5.example.com-request: efe45af937b121db
  bar.org5.example.com-identity-request: 7edae79c0f3b525e
  bar.org5.example.com-tls-request: 15f14e7a6ed5803e
  foo27.org5.example.com-identity-request: de9dfa0091b4bbde
  foo27.org5.example.com-tls-request: 79e90532fa266d6d
  orderer0.example.com-identity-request: 5c0d46dc980c9501
  orderer0.example.com-tls-request: 0d884646dce47bc6
  orderer1.example.com-identity-request: f2c90c0c16b5bce0
  orderer1.example.com-tls-request: 48850406e65e77a5
  orderer2.example.com-identity-request: 142a79480fa42b43
  orderer2.example.com-tls-request: 257fa86c935bd12b
  orderer3.example.com-identity-request: edd3667ded7efbee
  orderer3.example.com-tls-request: 08039667d9557bbe
  OrdererOrg-operator-request: 6ecff973b10832b5
  peer0.org1.example.com-identity-request: 8509e548bc4936aa
  peer0.org1.example.com-tls-request: 3ed161f02897fcd0
  registry-tls-request: ef95669a616976bf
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
  orderer0.example.com-identity-cert: 35521a5e6330db6c
  orderer0.example.com-tls-cert: 3d35f0f92fd75a85
  orderer1.example.com-identity-cert: 75e9a3e7b2ee19b6
  orderer1.example.com-tls-cert: f3e3a4ce4a27fe31
  orderer2.example.com-identity-cert: 571d6895d5fbbb2e
  orderer2.example.com-tls-cert: 1539922a437e08c2
  orderer3.example.com-identity-cert: 59d7af3f1b434924
  orderer3.example.com-tls-cert: bef906b1238f9710
  OrdererOrg-operator-cert: 153df1ded784f248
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
  orderer0.example.com-identity-key: 68b2568b5947d64a
  orderer0.example.com-tls-key: 68b2568b5947d64a
  orderer1.example.com-identity-key: 68b2568b5947d64a
  orderer1.example.com-tls-key: 68b2568b5947d64a
  orderer2.example.com-identity-key: 68b2568b5947d64a
  orderer2.example.com-tls-key: 68b2568b5947d64a
  orderer3.example.com-identity-key: 68b2568b5947d64a
  orderer3.example.com-tls-key: 68b2568b5947d64a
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
  registry-ca-key: 68b2568b5947d64a
  registry-tls-key: 68b2568b5947d64a
  User1@org1.example.com-key: 68b2568b5947d64a
  User1@org5.example.com-key: 68b2568b5947d64a
tls:index/selfSignedCert:SelfSignedCert:
  OrdererOrg-adminca-cert: e1e1c0b871621c5b
  OrdererOrg-ca-cert: b11b233a1a2d1d36
  OrdererOrg-tlsca-cert: 434ffe50b3111e34
  Org1-ca-cert: f1ac58b753b6bb13
  Org1-tlsca-cert: 13058b65322c9a4a
  Org5-ca-cert: 6773596033c84b59
  Org5-tlsca-cert: 364e0a913f88b8d0
  registry-ca-cert: 9d8a114b8c82592d
