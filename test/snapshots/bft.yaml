command:local:Command:
  bar.org5.example.com-in-sync: dd50cefed18ee5fa
  bar.org5.example.com-quorum-check: 0c5b59ca7889dcf3
  fabric-genesis: 0af7cb3ac3b607d6
  fabric-teardown: f278ceadda45c125
  foo27.org5.example.com-in-sync: 5300e2f148f1d39f
  foo27.org5.example.com-quorum-check: c61e229bd3b7a0ee
  images-push: 43ab528e4b7c3f39
  images-registry-ready: 1e15444a9c0f02f1
  mycc-23664-mychannel-bar.org5.example.com-ready: 0adbb662f74bac1d
  mycc-23664-mychannel-foo27.org5.example.com-ready: abc9ad2a6dc99bae
  mycc-23664-mychannel-peer0.org1.example.com-ready: ae5de8acff915e15
  mychannel-anchors-Org1: 79a2aab695f36a67
  mychannel-anchors-Org5: c6ee265fd3835d5d
  mychannel-config: 9c7cfc2b69c4f27c
  mychannel-genesis: fbf486093cd3190a
  mychannel-genesis-hash: 294dd6552458a368
  mychannel-join-Org1: 472ef158e0f24de8
  mychannel-join-Org5: c8cddb11ecaa1fde
  mychannel-managed: 10d500d529678674
  mychannel-mycc-approve-Org1: 7e01743f14688b4f
  mychannel-mycc-approve-Org5: 189cbaa73a4789db
  mychannel-mycc-commit: beab799b05fdc67a
  mychannel-mycc-install-Org1: 75848ded1dbd0f53
  mychannel-mycc-install-Org5: be24b08f267825ad
  mychannel-smoke: f9423d7cd0c71e0a
  orderer0.example.com-in-sync: 47bfd033be019d65
  orderer0.example.com-quorum-check: 8ed8959582f3a76c
  orderer1.example.com-in-sync: cd2b4b7050c5e2f7
  orderer1.example.com-quorum-check: 4b41086a7f749dd1
  orderer2.example.com-in-sync: e4962b8f4f8c8ff1
  orderer2.example.com-quorum-check: a51d46d56bea83cb
  orderer3.example.com-in-sync: e6f5640d365aceb1
  orderer3.example.com-quorum-check: 3258939630e2a668
  orderers-healthy: 1e9beb7eb69e3bab
  orderers-ready: ce62de644ec37018
  peer0.org1.example.com-in-sync: 256412866a1d0a2f
  peer0.org1.example.com-quorum-check: 24df649e8afaaba4
  peers-Org1-healthy: bf0a3580a614bf22
  peers-Org1-ready: 806c44733df2f40c
  peers-Org5-healthy: b4537e89162b2117
  peers-Org5-ready: 0834fed5c6ffba61
  preflight: 55164f5fdf663d7f
  revision: e298ec1b3cc1c058
  revision-publish: dd868c812ad1448f
  s1-hosts: e42c78b23eec25c1
  s1-prepare: 0096402ffeea2467
  s2-hosts: 947b0ef3a6615eae
  s2-prepare: 771a91b2e5a130fd
  s3-hosts: 36e1184d0f13dd03
  s3-prepare: 99f166b11e4504e9
  s4-hosts: 43db940c81ddbf56
  s4-load-images: 9a8dc009daf5aef5
  s4-prepare: dfa035e8dbf1b926
docker:index/container:Container:
  bft-bar.org5.example.com: b562f7dded2b677e spec 95c75a0caa04ce7a
  bft-foo27.org5.example.com: 499de2b3a0986e52 spec 1a74e2af7d6f2c49
  bft-mycc-23664-mychannel-bar.org5.example.com: 4d6a28dd46b0a410 spec 09827d363b739d4d
  bft-mycc-23664-mychannel-foo27.org5.example.com: d6b2349eb0564f35 spec c56aac45ab740a89
  bft-mycc-23664-mychannel-peer0.org1.example.com: 9fd6af96c2e4f7ea spec be6a93ec9948b1b3
  bft-orderer0.example.com: 638abbad7e90684b spec 82b292bf8b06c511
  bft-orderer1.example.com: a4fb8539d9a3533a spec 5f4d3935f765ccfd
  bft-orderer2.example.com: 902b48f033ab23e2 spec 24a8b4edd547dba7
  bft-orderer3.example.com: 775d4755f92e8419 spec 47562aded63185cc
  bft-peer0.org1.example.com: 16771d8049c52953 spec 2ca9cd872a6cec7c
  bft-registry: d9a70541ecac86db spec 10518544e3558ddf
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
  mychannel-channel-status: 14dd6835cbb5dfa3
  mychannel/mycc-chaincode-status: dfa17a3cace60253
  orderers-version-status: d382bd067628a76c
  peers-Org1-version-status: 5b7cf9002934ba7d
  peers-Org5-version-status: 372e68b978ffc310
  status-format: 29d1372a56187d16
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
