command:local:Command:
  b1-load-images: 53a77e68023c0e96
  bar.org5.example.com-in-sync: 1183737b77774cc9
  fabric-genesis: e5719e81469c60fe
  fabric-teardown: 25c6b7e16572effd
  foo27.org5.example.com-in-sync: 8f3ada0fa6036bfb
  images-push: 7841be80bdba71c9
  images-registry-ready: d92db5e55981456a
  kafka-formed: 874b2989e792da77
  kafka-ready: 9954ccf1f84f9987
  kafka1-in-sync: 8b9f3817aaa81185
  kafka2-in-sync: c68a0563fb27a934
  kafka3-in-sync: bd850d026eab6ec5
  kafka4-in-sync: f9f75e0fa1a21d6c
  mycc-23664-mychannel-bar.org5.example.com-ready: 0e044362fb65e397
  mycc-23664-mychannel-foo27.org5.example.com-ready: 60e0f0bf44a48eb3
  mycc-23664-mychannel-peer0.org1.example.com-ready: 274bd52d60c1604f
  mychannel-anchors-Org1: 2a00c51d0e3c4e39
  mychannel-anchors-Org5: be6be7096cb6b47f
  mychannel-channel: 605e7ec5536c6cc7
  mychannel-config: 883ad3cb3c011110
  mychannel-join-Org1: e334cb8b7dfc3060
  mychannel-join-Org5: 3fe2d2b6b1afd12a
  mychannel-managed: a41ded5535caca20
  mychannel-mycc-approve-Org1: 3877fdddcf5f8a96
  mychannel-mycc-approve-Org5: b9a92c2f5909bed2
  mychannel-mycc-commit: ba44508fe3cf4c5e
  mychannel-mycc-install-Org1: 6105cc19609d4dd8
  mychannel-mycc-install-Org5: 9986088835fcf02b
  mychannel-smoke: 765ec6c1eec9a9dc
  orderer0.example.com-in-sync: 72cd75481933352f
  orderer1.example.com-in-sync: 2b419b4e611d91ce
  orderer2.example.com-in-sync: aa77592a8cfa5317
  orderers-formed: 503bdf458554ce61
  orderers-ready: 34f645615da37711
  peer0.org1.example.com-in-sync: 23f5ea63e5dd4dfa
  peers-Org1-formed: 252e6f892881a65f
  peers-Org1-ready: 9e139c6fb156f364
  peers-Org5-formed: acb3c79317dae9ff
  peers-Org5-ready: 5286e89d9505cc95
  preflight: 1e3d2c951d3789af
  system-channel-config: 48d82f05737d4199
  system-channel-managed: a41ded5535caca20
  zookeeper-formed: 354fbe4abd19fb23
  zookeeper-ready: 83dbe7b44b645e32
  zookeeper1-in-sync: 16f488b079d9d4b0
  zookeeper2-in-sync: 4f89e1ab7f717df9
  zookeeper3-in-sync: ac3ed0262ade83cd
command:remote:Command:
  b1-prepare: c88ef302c0a4d41b
  b2-prepare: ddb5597932597d4b
  b3-prepare: 498fb5473da29c47
  b4-prepare: 97ed47d361441a08
docker:index/container:Container:
  kafka-bar.org5.example.com: a724fbf4c3d38884 spec 03fa3477f0b17274
  kafka-foo27.org5.example.com: 4ec161caa2256610 spec 4b4f0db560a449b7
  kafka-kafka1: 94c9441c90b4da4b spec 16a8f5fce31b5d8f
  kafka-kafka2: 89c975fd0212f14d spec 839c89cb9507d107
  kafka-kafka3: 313d10c801701877 spec 198e4231d1bca9d6
  kafka-kafka4: 961d885b64a3ebad spec 12ea83767f99cfd9
  kafka-mycc-23664-mychannel-bar.org5.example.com: b956c4f2f7dcb6d4 spec dd2ea7f4046a56a5
  kafka-mycc-23664-mychannel-foo27.org5.example.com: 35e63d795b670278 spec 1c9c72e907c705e2
  kafka-mycc-23664-mychannel-peer0.org1.example.com: 3fa3f00472c7e433 spec e694edb3d70d0028
  kafka-orderer0.example.com: 7237d92d3e76c3ad spec 82a50fdfa092327d
  kafka-orderer1.example.com: fcc32d23466340dc spec de876051da0deb89
  kafka-orderer2.example.com: 42aedaad60350b74 spec 1ba432a6f0818b2d
  kafka-peer0.org1.example.com: fc3ea66054fd24fc spec 5d210b769af76d07
  kafka-registry: df38b49d69b6db74 spec 834055ffe291b2b8
  kafka-zookeeper1: 9803e040ae03849e spec 322dd9f4227ba401
  kafka-zookeeper2: 0b548ba8d1b67c95 spec 625f191729d5ea8b
  kafka-zookeeper3: b276d4e84fc936f8 spec fab0bcf1133729e6
docker:index/network:Network:
  kafka-chaincode-on-b2: 72546cf87ba3c7aa
  kafka-chaincode-on-b3: 72546cf87ba3c7aa
  kafka-chaincode-on-b4: 72546cf87ba3c7aa
docker:index/remoteImage:RemoteImage:
  fabric-kafka-1248a2ef-on-b1: 1655e5d39633268e
  fabric-kafka-1248a2ef-on-b2: 1655e5d39633268e
  fabric-kafka-1248a2ef-on-b3: 1655e5d39633268e
  fabric-kafka-1248a2ef-on-b4: 1655e5d39633268e
  fabric-orderer-f5ddcfb5-on-b1: f9307a2462af7877
  fabric-orderer-f5ddcfb5-on-b2: f9307a2462af7877
  fabric-orderer-f5ddcfb5-on-b3: f9307a2462af7877
  fabric-peer-3c512ad9-on-b2: 15e42df2cefa0b1e
  fabric-peer-3c512ad9-on-b3: 15e42df2cefa0b1e
  fabric-peer-3c512ad9-on-b4: 15e42df2cefa0b1e
  fabric-zookeeper-5e6ce68a-on-b1: a213e767b993aad8
  fabric-zookeeper-5e6ce68a-on-b2: a213e767b993aad8
  fabric-zookeeper-5e6ce68a-on-b3: a213e767b993aad8
  mycc-07dcfade-on-b2: caf332f3f0398f4f
  mycc-07dcfade-on-b3: caf332f3f0398f4f
  mycc-07dcfade-on-b4: caf332f3f0398f4f
  registry-901d86a5-on-b1: 144253919595c437
docker:index/volume:Volume:
  kafka-bar.org5.example.com-ledger: f8e3aaccc6ebc957
  kafka-foo27.org5.example.com-ledger: 3c2b7de077a83bec
  kafka-kafka1-data: e9cad28421dc461b
  kafka-kafka2-data: c47c34d2135cc8ad
  kafka-kafka3-data: 5eec2c707db66bdb
  kafka-kafka4-data: d4898aa2f6cbe24a
  kafka-orderer0.example.com-ledger: bf8b17b31f6a4495
  kafka-orderer1.example.com-ledger: f5a6a624b4914088
  kafka-orderer2.example.com-ledger: 4abd5b2b2a26fbac
  kafka-peer0.org1.example.com-ledger: 557fbaec494798d6
  kafka-registry-data: adeaa24931569ffb
  kafka-zookeeper1-data: 3ab0d6f179a8946a
  kafka-zookeeper1-datalog: dc7d0bd9e9a57534
  kafka-zookeeper2-data: 0a055ada4b132156
  kafka-zookeeper2-datalog: 6247591de7c296cf
  kafka-zookeeper3-data: c9cf98cdf5e0482c
  kafka-zookeeper3-datalog: 8d03e3be2a96d364
pulumi:providers:docker:
  b1-docker: 9b51b0bd7cc0de5f
  b2-docker: f3b53fd544a6fee9
  b3-docker: ebdc62d45924f601
  b4-docker: 2add3f1d6ddece40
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
  peer0.org1.example.com-identity-request: 8509e548bc4936aa
  peer0.org1.example.com-tls-request: efd38975f2053b5a
  registry-tls-request: e61e2379b471b581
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
  OrdererOrg-ca-cert: b11b233a1a2d1d36
  OrdererOrg-tlsca-cert: 434ffe50b3111e34
  Org1-ca-cert: f1ac58b753b6bb13
  Org1-tlsca-cert: 13058b65322c9a4a
  Org5-ca-cert: 6773596033c84b59
  Org5-tlsca-cert: 364e0a913f88b8d0
  registry-ca-cert: 9d8a114b8c82592d
