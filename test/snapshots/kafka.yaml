command:local:Command:
  b1-load-images: 53a77e68023c0e96
  bar.org5.example.com-in-sync: 1183737b77774cc9
  bar.org5.example.com-quorum-check: 8fd4023cda69534d
  fabric-genesis: e5719e81469c60fe
  fabric-teardown: 5bbcf97d2d7865c3
  foo27.org5.example.com-in-sync: 8f3ada0fa6036bfb
  foo27.org5.example.com-quorum-check: fc9e3f43f3064bb6
  images-push: 7841be80bdba71c9
  images-registry-ready: d92db5e55981456a
  kafka-formed: b94f324499cbefdf
  kafka-ready: 4751961449ae465c
  kafka1-in-sync: 8b9f3817aaa81185
  kafka1-quorum-check: d4a7020ec58145a6
  kafka2-in-sync: c68a0563fb27a934
  kafka2-quorum-check: 8ef3deca7c69f865
  kafka3-in-sync: bd850d026eab6ec5
  kafka3-quorum-check: 576d3e7ee50a1b45
  kafka4-in-sync: f9f75e0fa1a21d6c
  kafka4-quorum-check: f68f5484171c4995
  mycc-23664-mychannel-bar.org5.example.com-ready: 0e044362fb65e397
  mycc-23664-mychannel-foo27.org5.example.com-ready: 60e0f0bf44a48eb3
  mycc-23664-mychannel-peer0.org1.example.com-ready: 274bd52d60c1604f
  mychannel-anchors-Org1: d12b3dfab6e2b914
  mychannel-anchors-Org5: 39beb3e375ef574a
  mychannel-channel: 605e7ec5536c6cc7
  mychannel-config: 154bb6fb28638975
  mychannel-genesis-hash: 83b0adbf91671e24
  mychannel-join-Org1: e334cb8b7dfc3060
  mychannel-join-Org5: 3fe2d2b6b1afd12a
  mychannel-managed: fb2fb128702570b1
  mychannel-mycc-approve-Org1: 8e8b3ff716cdfb04
  mychannel-mycc-approve-Org5: 8a7956cb3a8ea0ab
  mychannel-mycc-commit: ba44508fe3cf4c5e
  mychannel-mycc-install-Org1: 6105cc19609d4dd8
  mychannel-mycc-install-Org5: 9986088835fcf02b
  mychannel-smoke: 765ec6c1eec9a9dc
  orderer0.example.com-in-sync: 72cd75481933352f
  orderer0.example.com-quorum-check: 35aa7da3b6a3d5b9
  orderer1.example.com-in-sync: 2b419b4e611d91ce
  orderer1.example.com-quorum-check: 8d73f5df06c3374e
  orderer2.example.com-in-sync: aa77592a8cfa5317
  orderer2.example.com-quorum-check: 2bb51b18185482b7
  orderers-formed: 503bdf458554ce61
  orderers-ready: 34f645615da37711
  peer0.org1.example.com-in-sync: 23f5ea63e5dd4dfa
  peer0.org1.example.com-quorum-check: b2ea06635b2a4f9c
  peers-Org1-formed: 252e6f892881a65f
  peers-Org1-ready: 9e139c6fb156f364
  peers-Org5-formed: acb3c79317dae9ff
  peers-Org5-ready: 5286e89d9505cc95
  preflight: e84dc2b71e13d5b4
  revision: d168818083af8b27
  revision-publish: 1af97bda22ab0138
  system-channel-config: d6f6c528751c118d
  system-channel-genesis-hash: 9085ddccf648cd5f
  system-channel-managed: 1cdb339cb0abd0ca
  zookeeper-formed: 8c12885fcbf6f0c6
  zookeeper-ready: 827f9a55a43b9225
  zookeeper1-in-sync: 16f488b079d9d4b0
  zookeeper1-quorum-check: 3cbe37258fde9159
  zookeeper2-in-sync: 4f89e1ab7f717df9
  zookeeper2-quorum-check: a32ff7bbe87f3f3d
  zookeeper3-in-sync: ac3ed0262ade83cd
  zookeeper3-quorum-check: 0a95a670d7c30ef1
command:remote:Command:
  b1-prepare: c88ef302c0a4d41b
  b2-prepare: ddb5597932597d4b
  b3-prepare: 498fb5473da29c47
  b4-prepare: 97ed47d361441a08
docker:index/container:Container:
  kafka-bar.org5.example.com: a724fbf4c3d38884 spec 03fa3477f0b17274
  kafka-foo27.org5.example.com: 4ec161caa2256610 spec 4b4f0db560a449b7
  kafka-kafka1: 45eee8511f738d5f spec c860ed203ccf0154
  kafka-kafka2: 1c8504f74359b32c spec ac2e5673301a4779
  kafka-kafka3: 74cc823eed41b754 spec 4b74bf54bd586d31
  kafka-kafka4: f17d5e758337e917 spec f9d5a4cafa936775
  kafka-mycc-23664-mychannel-bar.org5.example.com: b956c4f2f7dcb6d4 spec dd2ea7f4046a56a5
  kafka-mycc-23664-mychannel-foo27.org5.example.com: 35e63d795b670278 spec 1c9c72e907c705e2
  kafka-mycc-23664-mychannel-peer0.org1.example.com: 3fa3f00472c7e433 spec e694edb3d70d0028
  kafka-orderer0.example.com: 7237d92d3e76c3ad spec 82a50fdfa092327d
  kafka-orderer1.example.com: fcc32d23466340dc spec de876051da0deb89
  kafka-orderer2.example.com: 42aedaad60350b74 spec 1ba432a6f0818b2d
  kafka-peer0.org1.example.com: fc3ea66054fd24fc spec 5d210b769af76d07
  kafka-registry: df38b49d69b6db74 spec 834055ffe291b2b8
  kafka-zookeeper1: 1ba593e7bfbeb53e spec ac993eb03ce8b2bb
  kafka-zookeeper2: c83f561953fce181 spec 4bbf9e0b8e6cdd62
  kafka-zookeeper3: 26a4e584d33453b0 spec 43fdb2520a4b28d9
docker:index/network:Network:
  kafka-chaincode-on-b2: 95f9435b99f3d71c
  kafka-chaincode-on-b3: 95f9435b99f3d71c
  kafka-chaincode-on-b4: 95f9435b99f3d71c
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
pulumi:index:Stash:
  fabric-ca-database: aec9820e9b8e329e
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
