command:local:Command:
  b1-prepare: 7ff47b9b4e3dfef7
  b2-prepare: 99c608191e5996b8
  b3-prepare: b26076f6b71b7d9b
  b4-prepare: 6b4b99b16992cb7c
  bar.org5.example.com-quorum-check: a2717ea009b39f65
  data-check: be93a6fcb8a3c791
  destroy-check: f7b0834243550318
  fabric-teardown: 16d34f911eb2600b
  foo27.org5.example.com-quorum-check: f32152ab5bf318e2
  kafka1-quorum-check: 1113133bfa07ac2b
  kafka2-quorum-check: 69cf2baf70b8bfff
  kafka3-quorum-check: 9c5cbe956a41c814
  kafka4-quorum-check: 8d9c03a20d4fe5fe
  orderer0.example.com-quorum-check: d42cca08fbb5d4a8
  orderer1.example.com-quorum-check: 449ddb2806ae33d7
  orderer2.example.com-quorum-check: 1a784ec22c878fbb
  peer0.org1.example.com-quorum-check: 2edde39932faf2ce
  records-check: be93a6fcb8a3c791
  zookeeper1-quorum-check: 758930c8bac40c02
  zookeeper2-quorum-check: dc4f97be14bb415f
  zookeeper3-quorum-check: fc9e2a63584caede
consortium:fabric:AnchorPeers:
  mychannel-anchors-Org1: 51e44991df33a48a
  mychannel-anchors-Org5: f210ebe75299183c
consortium:fabric:ChaincodeApproval:
  mychannel-mycc-approve-Org1: f3051b4de196c21b
  mychannel-mycc-approve-Org5: 136e498728d7d409
consortium:fabric:ChaincodeDefinition:
  mychannel-mycc-commit: 07d394e5942c99a9
consortium:fabric:ChaincodePackage:
  mychannel-mycc-install-Org1: ca9059e6f79142fa
  mychannel-mycc-install-Org5: dd8b1d98bf32d7cd
consortium:fabric:ChaincodeRelease:
  mychannel-mycc-release: b718ddfc4d874b7f
consortium:fabric:ChannelConfig:
  mychannel-config: 9dd1a43118b031cf
  system-channel-config: d829d9aa3e434b76
consortium:fabric:ChannelCreation:
  mychannel-channel: 2726ea336b2d18af
consortium:fabric:ChannelMembership:
  mychannel-join-Org1: 7bb3af436b16eb60
  mychannel-join-Org5: fc5039742108506a
consortium:fabric:GenesisHash:
  mychannel-genesis-hash: 307fb01900f11950
  system-channel-genesis-hash: 0db4e9114b458e31
consortium:fabric:GenesisRecord:
  fabric-genesis: 4c86f26891121df5
consortium:fabric:KafkaAcls:
  kafka-acls: f5c70bcd1dbe3e79
consortium:fabric:ManagedSettings:
  mychannel-managed: c35dbc72993c1df4
  system-channel-managed: cb20064c26f9a847
consortium:gate:Healthy:
  kafka-healthy: 7495ca8cf5b7b042
  orderers-healthy: aeebbb9da035dca0
  peers-Org1-healthy: 691cab6b54e6471a
  peers-Org5-healthy: 667bbb2d23c7d83f
  zookeeper-healthy: a20d309236536eff
consortium:gate:InSync:
  bar.org5.example.com-in-sync: 2b5a17e54f5b573b
  foo27.org5.example.com-in-sync: 6b060facde79d8a0
  kafka1-in-sync: 8caa87f6324e9c52
  kafka2-in-sync: b2791d7fd165a1b2
  kafka3-in-sync: 54590279cf749fc5
  kafka4-in-sync: 191a70ab518514c1
  orderer0.example.com-in-sync: 339ad83bab2cf77b
  orderer1.example.com-in-sync: daf520a4e3b95bec
  orderer2.example.com-in-sync: 46a2948fade2c00a
  peer0.org1.example.com-in-sync: c5fa85b321301cd5
  zookeeper1-in-sync: cda583b36c5a82f1
  zookeeper2-in-sync: 622d611c44884bee
  zookeeper3-in-sync: 2a681581ceb5e16e
consortium:gate:Preflight:
  preflight: fc2159ba0816463c
consortium:gate:Ready:
  kafka-ready: 1402bbddeaf0712a
  orderers-ready: 55dca6d522c9b2de
  peers-Org1-ready: a8284b76f6e30ece
  peers-Org5-ready: a1f11ff294bdd7bb
  zookeeper-ready: 2b80eb7c1b63a7c4
consortium:gate:Registry:
  images-registry-ready: 43395c14326b600b
consortium:gate:Service:
  mycc-23664-mychannel-bar.org5.example.com-ready: 6af46aa29235a79c
  mycc-23664-mychannel-foo27.org5.example.com-ready: 9d560ea89de7ef66
  mycc-23664-mychannel-peer0.org1.example.com-ready: 90c5e6b1f0324437
consortium:gate:SmokeTest:
  mychannel-smoke: 8820db585123cfaa
consortium:images:Load:
  b1-load-images: 3b0074f671b388ab
consortium:images:Push:
  images-push: ebdc6187d48f768b
consortium:index:PublishedRevision:
  revision-publish: df637ba9d5d1202b
consortium:index:Revision:
  revision: 14f1294acff7a3ce
docker:index/container:Container:
  kafka-bar.org5.example.com: 623c6745047293a8 spec 198cdc94ab3baa3e
  kafka-foo27.org5.example.com: bd05bd0676f24ebb spec 91e174344a61735f
  kafka-kafka1: 1686f347712dc208 spec 8181e5a6b25a9685
  kafka-kafka2: 8cb7c9fc19d6db07 spec 57c73665c9619ee7
  kafka-kafka3: 3e258f8c038ecafd spec dd7c5047e4233caa
  kafka-kafka4: 3f616d48caee4064 spec 3abf6696da413182
  kafka-mycc-23664-mychannel-bar.org5.example.com: 1a7c94107b2d2e3a spec 47679157a9623f19
  kafka-mycc-23664-mychannel-foo27.org5.example.com: ddc03d831bd1f8b1 spec 39dbc6690f5c5e31
  kafka-mycc-23664-mychannel-peer0.org1.example.com: 964d50d16d7e4b7b spec e9cdd8c8f1c288fa
  kafka-orderer0.example.com: ac753690388f4de5 spec f5031561a28de986
  kafka-orderer1.example.com: 6ff7a55ab5429446 spec a420502f104e209c
  kafka-orderer2.example.com: 0758352f4e91f297 spec c91e59bea04a4a7c
  kafka-peer0.org1.example.com: 7e2b8b145a989254 spec 889b310fc1abe07f
  kafka-registry: c63c02b51afed428 spec 9c66c1b50ddbb18e
  kafka-zookeeper1: dc7e2ce1e7daffc3 spec a29cfea3305f7321
  kafka-zookeeper2: 74e6c83a05a39916 spec 457798d61bc74e3c
  kafka-zookeeper3: 2b9880c959065100 spec 45b3998f4fdcb5b7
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
  fabric-orderer-endpoints: 87bbbc52cb6c8736
  mychannel-channel-status: 73879557b38b1619
  mychannel/mycc-chaincode-status: 04799532ca6e3f25
  mychannel/mycc-sequence-status: 9f959a2a1454e0d3
  orderers-version-status: f8196344294d362c
  peers-Org1-version-status: d8f30890f72c1088
  peers-Org5-version-status: 728ff1ddbae55cc3
  status-format: 6971ffd6e9e0a491
  system-channel-channel-status: 42a22dd4f8b0d986
pulumi:providers:docker:
  b1-docker: a49be1e25bdddb9c
  b2-docker: 021d5e763d984f03
  b3-docker: b905e6078c44bb47
  b4-docker: 375b3855bb6866df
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
  messaging-kafka-kafka1-request: 6128a4294873ced7
  messaging-kafka-kafka2-request: 8acbd8e9214292e0
  messaging-kafka-kafka3-request: 0ae39998572216cc
  messaging-kafka-kafka4-request: 36d62a19a7129ea2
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
