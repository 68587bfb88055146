command:local:Command:
  bar.org5.example.com-in-sync: 95cbabf71ec8e7a4
  bar.org5.example.com-quorum-check: ab78987eaca0c5ff
  fabric-genesis: 3a418c586324c2f1
  fabric-teardown: "2981717049115409"
  foo27.org5.example.com-in-sync: afe76cfaf992b522
  foo27.org5.example.com-quorum-check: 70d8c0f3d125487d
  k1-prepare: 2876f0228bb8893c
  k2-prepare: be5d62a69a6f92cf
  k3-prepare: f6649c676b46413b
  k4-prepare: 01c07f4839fccc24
  kafka-healthy: 8adb7d52319265c9
  kafka-ready: c88f4eefc773d780
  kafka-acls: 8f983ebe4c80f12b
  kafka1-in-sync: 2767249027c205d7
  kafka1-quorum-check: 06e04c2593941d1b
  kafka2-in-sync: af0492875a1f937d
  kafka2-quorum-check: 0533405f41dc2a31
  kafka3-in-sync: a54fbff33326bb79
  kafka3-quorum-check: 505f9bd0b624c5e1
  kafka4-in-sync: b3972a118bc2a8de
  kafka4-quorum-check: 09eba45c61949687
  mycc-29140-mychannel-bar.org5.example.com-ready: 6e359dd2cb5f4248
  mycc-29140-mychannel-foo27.org5.example.com-ready: 1927280c374e5f97
  mycc-29140-mychannel-peer0.org1.example.com-ready: 76564128f4a965ad
  mychannel-anchors-Org1: 176d241fa1774b5a
  mychannel-anchors-Org5: 467bdd4f2802e05d
  mychannel-channel: 7c4a4de1de82f255
  mychannel-config: 084c873a376861f0
  mychannel-genesis-hash: 6d98e7d7301a4996
  mychannel-join-Org1: 43c9eadbae731e3e
  mychannel-join-Org5: b1454338aca9c266
  mychannel-managed: 11420b59fa5f5eb0
  mychannel-mycc-approve-Org1: de6f0d48fcc26df6
  mychannel-mycc-approve-Org5: d441fff2249be456
  mychannel-mycc-commit: 9b2658c186fe2733
  mychannel-mycc-install-Org1: 3012c0eba098a5d7
  mychannel-mycc-install-Org5: c76d2fe8daf39709
  mychannel-smoke: 2f89ea092dcd97c9
  o1-prepare: 1be2870ce917b528
  o2-prepare: 76156a3f8fd054a1
  o3-prepare: 7b60831663f97d72
  orderer0.example.com-in-sync: 00d2d1265a4a01be
  orderer0.example.com-quorum-check: 3d5a7e2a4b732420
  orderer1.example.com-in-sync: 00fd98c282009b33
  orderer1.example.com-quorum-check: b47df90dd8f2e688
  orderer2.example.com-in-sync: 78d8a55d15266477
  orderer2.example.com-quorum-check: 72192272a5d4e6d7
  orderers-healthy: 66309b33ab0949af
  orderers-ready: ee62aa195ee5ca58
  p1-load-images: b1d0dc9047f5ddf9
  p1-prepare: 0e13cf553b2be2cd
  p2-load-images: 6fd63c945ea3b712
  p2-prepare: 25e956940ef7a213
  p3-load-images: 577dda7f47a70a39
  p3-prepare: f9e1a2a61423b792
  peer0.org1.example.com-in-sync: a754d7d496a95417
  peer0.org1.example.com-quorum-check: 72d620f07c2c413b
  peers-Org1-healthy: 74f2afa3fe58c666
  peers-Org1-ready: fd7e31efdebc1cdf
  peers-Org5-healthy: e35c9fc7722e165a
  peers-Org5-ready: a4228a3f545443e6
  preflight: 489c66fdd6307030
  revision: 3b21c954c2862ba0
  revision-publish: f40b701a631f53da
  system-channel-config: 2d7f419ec3826da8
  system-channel-genesis-hash: a353493e91440b21
  system-channel-managed: b646c722c93b40c9
  zk1-prepare: 759b05acb2042b02
  zk2-prepare: 4a095fd85ca2b980
  zk3-prepare: 349e45fdfe891a07
  zookeeper-healthy: c2a27332a7afac6e
  zookeeper-ready: d76587f5803e5264
  zookeeper1-in-sync: 4135507b904cd2ec
  zookeeper1-quorum-check: a873fc1276cfd1b6
  zookeeper2-in-sync: eef5ed4b3db0fb37
  zookeeper2-quorum-check: 8827dac8ecd08bb5
  zookeeper3-in-sync: 37d79efd1f25dba8
  zookeeper3-quorum-check: cea8ec9377b8ff14
docker:index/container:Container:
  prod-bar.org5.example.com: cbb617df8e83246b spec b300b9066fa66422
  prod-foo27.org5.example.com: 672f168e66e7b4f7 spec 532c0cd5a12de500
  prod-kafka1: f913ce6739faf566 spec a85697066ca99bc5
  prod-kafka2: 257cb6df1a6d7ef6 spec 01d546b3f65d9ed1
  prod-kafka3: 232df71732dd231e spec ba1809a0c2a942c1
  prod-kafka4: 61221cca023cd460 spec 6deb93d89a6d4fbe
  prod-mycc-29140-mychannel-bar.org5.example.com: ec3bf8627460c75a spec 4fc28eeea242ab3a
  prod-mycc-29140-mychannel-foo27.org5.example.com: 85b5d47405ae9f0e spec 372551a05bab0984
  prod-mycc-29140-mychannel-peer0.org1.example.com: ed3367a91a928b35 spec df5ada481f3e4f23
  prod-orderer0.example.com: cf993c0adf9d63c8 spec 0fc6d4a33dbc938f
  prod-orderer1.example.com: d70ebe22d76f83f2 spec 0a83c9083feb6d5d
  prod-orderer2.example.com: aa471b934fdb7b13 spec 9af113166af53b53
  prod-peer0.org1.example.com: 0fbb45fba279a54e spec 76996e3c8755c980
  prod-zookeeper1: 288ef5b1b4ab3ef3 spec 97707d572f0685b9
  prod-zookeeper2: e716b8d87b3f0f2d spec 7f4b3c74d128aaf4
  prod-zookeeper3: 7e9328c2efcaaad4 spec 35df2fa63cabac77
docker:index/network:Network:
  prod-chaincode-on-p1: a1868cb727015e4d
  prod-chaincode-on-p2: a1868cb727015e4d
  prod-chaincode-on-p3: a1868cb727015e4d
docker:index/remoteImage:RemoteImage:
  fabric-orderer-87c31847-on-o1: 7603cf65e965ce5f
  fabric-orderer-87c31847-on-o2: 7603cf65e965ce5f
  fabric-orderer-87c31847-on-o3: 7603cf65e965ce5f
  fabric-peer-11ceb261-on-p1: 4b1b02ebfbadc58a
  fabric-peer-11ceb261-on-p2: 4b1b02ebfbadc58a
  fabric-peer-11ceb261-on-p3: 4b1b02ebfbadc58a
  kafka-95fec66b-on-k1: 05bc91d7b00e7155
  kafka-95fec66b-on-k2: 05bc91d7b00e7155
  kafka-95fec66b-on-k3: 05bc91d7b00e7155
  kafka-95fec66b-on-k4: 05bc91d7b00e7155
  mycc-44d4969e-on-p1: 5021b8bdfef10f9a
  mycc-44d4969e-on-p2: 5021b8bdfef10f9a
  mycc-44d4969e-on-p3: 5021b8bdfef10f9a
  zookeeper-91a3e44e-on-zk1: 9810c05318e7fd81
  zookeeper-91a3e44e-on-zk2: 9810c05318e7fd81
  zookeeper-91a3e44e-on-zk3: 9810c05318e7fd81
docker:index/volume:Volume:
  prod-bar.org5.example.com-ledger: e9636a600cc2c405
  prod-foo27.org5.example.com-ledger: 7151880f82c0f467
  prod-kafka1-data: ec387deee40d48be
  prod-kafka2-data: 9708ece841d055d3
  prod-kafka3-data: 91ba4e0f8c11c1c4
  prod-kafka4-data: 2e520f5c37b4317f
  prod-orderer0.example.com-ledger: c8853b4f61a0bef5
  prod-orderer1.example.com-ledger: 17841487aae68ef5
  prod-orderer2.example.com-ledger: 5d0022f4e47d3a48
  prod-peer0.org1.example.com-ledger: 91b8c7a966ed41da
  prod-zookeeper1-data: 3d13385663aba29d
  prod-zookeeper1-datalog: 9724d6e108710e1d
  prod-zookeeper2-data: d30435a332ed44c0
  prod-zookeeper2-datalog: 72af4126c08d058f
  prod-zookeeper3-data: bb528778284c348d
  prod-zookeeper3-datalog: 7cab17d70f8ead40
pulumi:index:Stash:
  fabric-ca-database: aec9820e9b8e329e
  fabric-orderer-endpoints: 87bbbc52cb6c8736
  mychannel-channel-status: e7ab6abfcaa8d351
  mychannel/mycc-chaincode-status: dfa17a3cace60253
  orderers-version-status: a1fa35c6314b7a99
  peers-Org1-version-status: a3e4e43725b84591
  peers-Org5-version-status: ea57b7104e7d0ad4
  status-format: 29d1372a56187d16
  system-channel-channel-status: 82e3cbb9d47a65fc
pulumi:providers:docker:
  k1-docker: 8d9fe073ebed78fe
  k2-docker: e5e17e9cd782b547
  k3-docker: 4d7e62b49a4580b8
  k4-docker: d413d48fde232e81
  o1-docker: 2972668703f8c4ed
  o2-docker: 66a726e69d285eca
  o3-docker: 986d5b8707925013
  p1-docker: 858b01a477a67049
  p2-docker: bd1f7bbe910e771d
  p3-docker: e240a9a78ffcb4fd
  zk1-docker: 8e01313f86625434
  zk2-docker: c9fa075d724e530a
  zk3-docker: b3997119a6751544
random:index/randomId:RandomId:
  fabric-id: f81e1c90af57c961
tls:index/certRequest:CertRequest:
  Admin@example.com-request: 465e57a9dce86f2b
  Admin@org1.example.com-request: b8a1799997eab104
  Admin@org5.example.com-request: efe45af937b121db
  bar.org5.example.com-identity-request: 7edae79c0f3b525e
  bar.org5.example.com-tls-request: 6eae0701ba2d8558
  foo27.org5.example.com-identity-request: de9dfa0091b4bbde
  foo27.org5.example.com-tls-request: 61f18ea8a2b4b21e
  messaging-kafka-kafka1-request: e0c4bd3afbbbcc90
  messaging-kafka-kafka2-request: 73a5ab87d0d4642d
  messaging-kafka-kafka3-request: cf93e61f189d5ecd
  messaging-kafka-kafka4-request: 977906d8500f8255
  messaging-kafka-operator-request: b5a7d594e6ad6e7c
  messaging-kafka-orderer0.example.com-request: a0389770a9cee096
  messaging-kafka-orderer1.example.com-request: 7934d442b5099e82
  messaging-kafka-orderer2.example.com-request: d381d9f222980f83
  messaging-zookeeper-kafka1-request: 5eb85f2a67a5927e
  messaging-zookeeper-kafka2-request: ae4148445e9fd438
  messaging-zookeeper-kafka3-request: 288d21d67f1944c6
  messaging-zookeeper-kafka4-request: 7b7f5fb859edb0cc
  messaging-zookeeper-operator-request: 56be1a131684270d
  messaging-zookeeper-zookeeper1-request: ad72f94d8da3f5cc
  messaging-zookeeper-zookeeper2-request: 1a574e707957c9b4
  messaging-zookeeper-zookeeper3-request: 881c1d27a0dd90da
  orderer0.example.com-identity-request: 5c0d46dc980c9501
  orderer0.example.com-tls-request: 1cc04e5affa6e5b8
  orderer1.example.com-identity-request: f2c90c0c16b5bce0
  orderer1.example.com-tls-request: c35aa02bf9cd15d7
  orderer2.example.com-identity-request: 142a79480fa42b43
  orderer2.example.com-tls-request: 9d45cc21f712c9b2
  peer0.org1.example.com-identity-request: 8509e548bc4936aa
  peer0.org1.example.com-tls-request: 46c363522c2fd4b8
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
