command:local:Command:
  bar.org5.example.com-in-sync: 59fee44d916503aa
  bar.org5.example.com-quorum-check: 0d25e3c1e9ceed34
  fabric-genesis: 29c2986584db44b3
  fabric-teardown: 40ef6115cc4a7eb2
  foo27.org5.example.com-in-sync: aebfe15feba746c2
  foo27.org5.example.com-quorum-check: ad23eb2a33c98b89
  images-push: fe6aec4377f8b5aa
  images-registry-ready: d728986d847c035f
  mycc-23664-mychannel-bar.org5.example.com-ready: 63b1c945a7dea74d
  mycc-23664-mychannel-foo27.org5.example.com-ready: efc85ade2930015f
  mycc-23664-mychannel-peer0.org1.example.com-ready: e67ae80719b72528
  mychannel-anchors-Org1: 6fa171e809d6bf2b
  mychannel-anchors-Org5: cdd36a5b7847f9e1
  mychannel-config: 7683f5d5914ae484
  mychannel-genesis: b9e3813e79d7e6b4
  mychannel-genesis-hash: 51c6d50be90c560d
  mychannel-join-Org1: 212a780e70c1f9f7
  mychannel-join-Org5: af2f36521a0cc7a8
  mychannel-managed: 77a3ec6183e755e1
  mychannel-mycc-approve-Org1: 696065e7033f3a80
  mychannel-mycc-approve-Org5: 46b9724f55cd0624
  mychannel-mycc-commit: 5e609ff6c6664140
  mychannel-mycc-install-Org1: ab73dbf86eb6ebcc
  mychannel-mycc-install-Org5: b584cf24964c7bff
  mychannel-smoke: 5d4c45bd85cc8352
  orderer0.example.com-in-sync: 2c6909697f94a571
  orderer0.example.com-quorum-check: 61d7c4957f615e4a
  orderer1.example.com-in-sync: f2acdc2f1846b614
  orderer1.example.com-quorum-check: fec616c79b2a6f4e
  orderer2.example.com-in-sync: 0aae2e13b50c6fcc
  orderer2.example.com-quorum-check: 13a4c9f03fe74a0d
  orderer3.example.com-in-sync: f9f4772075775b75
  orderer3.example.com-quorum-check: d99c02606d874b89
  orderers-formed: 77a5c396cd81047f
  orderers-ready: de70f5d388c9bdac
  peer0.org1.example.com-in-sync: 1f1fb53b5f59caf9
  peer0.org1.example.com-quorum-check: 8a13605f03430152
  peers-Org1-formed: f1fab85bd98a7a1d
  peers-Org1-ready: 1986ea3088c7a0c9
  peers-Org5-formed: fac4561ba6daf3ca
  peers-Org5-ready: e6e14b52a66f9807
  preflight: ad7b60f3604ea3ba
  revision: e0382752bcf1c4fc
  revision-publish: c0fbf31c1149ace1
  s4-load-images: 2c041a28e1e2e301
command:remote:Command:
  s1-prepare: 6fd9b6bb58c3b46b
  s2-prepare: f32bca31ee120c29
  s3-prepare: cef2345fa75e5805
  s4-prepare: fb58927885d683db
docker:index/container:Container:
  bft-bar.org5.example.com: 6c3990e59fbdbe97 spec 4b4eb748997ef9c0
  bft-foo27.org5.example.com: 36d9e4ae311498ff spec 4cbd0e581789e6cc
  bft-mycc-23664-mychannel-bar.org5.example.com: 0749bf9cf957f3ad spec 41446cea4403218f
  bft-mycc-23664-mychannel-foo27.org5.example.com: 714d73c418026a1c spec 5c2d4b8f8585ed62
  bft-mycc-23664-mychannel-peer0.org1.example.com: 61c13c2d3726da77 spec 7be669e8422a1e3b
  bft-orderer0.example.com: 9d846fe3391aba2c spec 48134179fa8739f3
  bft-orderer1.example.com: 6860fb871f260cd0 spec 1b9d9d33621b2367
  bft-orderer2.example.com: 2d9ba74460e0967e spec 0cb6de7aa5a460ce
  bft-orderer3.example.com: fc7474450f16d40d spec 9cd819554e0ec102
  bft-peer0.org1.example.com: a7dd8c3342d866ed spec f8638eaaa4aab3f3
  bft-registry: 5ace94a49bd09d5f spec 89e7ed324e25099b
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
pulumi:providers:docker:
  s1-docker: e9cc4406e479e852
  s2-docker: 5ca1d897a889666e
  s3-docker: 5fe713bc2ce8fa96
  s4-docker: eed78f3ff0c77c10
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
