command:local:Command:
  bar.org5.example.com-quorum-check: 074ae8d83b9e9c33
  destroy-check: 55b4a5344adeca65
  fabric-teardown: 8e00d1247804aa37
  foo27.org5.example.com-quorum-check: 8013f1120cc8c3ff
  k1-prepare: 8afcc50ecef0be96
  k2-prepare: 92d6d0864c267352
  k3-prepare: d721643191004932
  k4-prepare: 701752b581f2c788
  kafka1-quorum-check: 01353266bf4ffea5
  kafka2-quorum-check: 5096b4f447b83ab2
  kafka3-quorum-check: 73a323f744c49175
  kafka4-quorum-check: ed713556bf6f556c
  o1-prepare: 8a65469c9fa238f9
  o2-prepare: 16bf654d416e3637
  o3-prepare: e79379b69dac4f82
  orderer0.example.com-quorum-check: 2ba5ad6f6e365bde
  orderer1.example.com-quorum-check: 2c4ac20acabe8d4f
  orderer2.example.com-quorum-check: 330dd2b18dca4bee
  p1-prepare: 342bd8efb42a3c54
  p2-prepare: 33287c271d142935
  p3-prepare: 87cebe8b1f40859b
  peer0.org1.example.com-quorum-check: 0fb9d0b84f73870e
  zk1-prepare: 2e7dbf05675cc2a8
  zk2-prepare: a580452771d21f56
  zk3-prepare: a6ff76ccdb7714c6
  zookeeper1-quorum-check: e5b2124c318a37c5
  zookeeper2-quorum-check: a01009380cd05932
  zookeeper3-quorum-check: fe1a719370caca36
consortium:fabric:AnchorPeers:
  mychannel-anchors-Org1: 9a1b74399d5866f2
  mychannel-anchors-Org5: 4cf15a06b8678cea
consortium:fabric:ChaincodeApproval:
  mychannel-mycc-approve-Org1: b10a48e2af1d6bac
  mychannel-mycc-approve-Org5: 7fdbfd9430f0054a
consortium:fabric:ChaincodeDefinition:
  mychannel-mycc-commit: 7679dd57bb242579
consortium:fabric:ChaincodePackage:
  mychannel-mycc-install-Org1: 17bd950f3d26f4be
  mychannel-mycc-install-Org5: 6bc11cb903ce4c05
consortium:fabric:ChaincodeRelease:
  mychannel-mycc-release: 82eb12cc64b4a5dc
consortium:fabric:ChannelConfig:
  mychannel-config: 7e8f41608939a828
  system-channel-config: d42b95b69880457d
consortium:fabric:ChannelCreation:
  mychannel-channel: da58985852d9bc03
consortium:fabric:ChannelMembership:
  mychannel-join-Org1: 8f645e175c3c5db0
  mychannel-join-Org5: bce4cf1cd509c665
consortium:fabric:GenesisHash:
  mychannel-genesis-hash: f41c1e1c37fbcc58
  system-channel-genesis-hash: 7137c2ba41541332
consortium:fabric:GenesisRecord:
  fabric-genesis: ca2292670efbe0c8
consortium:fabric:KafkaAcls:
  kafka-acls: df6330ead8882e3a
consortium:fabric:ManagedSettings:
  mychannel-managed: 1fcc02bf3859bc63
  system-channel-managed: 1236920bd0d917be
consortium:gate:Healthy:
  kafka-healthy: 0e2a81c559022fa0
  orderers-healthy: 1b089dbc198ff147
  peers-Org1-healthy: 8641c5ba7b0571c6
  peers-Org5-healthy: ccfa4defcfb2a2b7
  zookeeper-healthy: bb790f7c08389771
consortium:gate:InSync:
  bar.org5.example.com-in-sync: 6a9e36bb4d1fe373
  foo27.org5.example.com-in-sync: f158a37a9785ef8a
  kafka1-in-sync: 99b52d9f9bfda914
  kafka2-in-sync: 2f4af90e0d5dd971
  kafka3-in-sync: f69dc302b8f08b9e
  kafka4-in-sync: 0546724a6b8fbd90
  orderer0.example.com-in-sync: 1a3eae483de291b8
  orderer1.example.com-in-sync: b5ab225c1b10aaa4
  orderer2.example.com-in-sync: 335412904393b600
  peer0.org1.example.com-in-sync: 424fe27fdd745940
  zookeeper1-in-sync: 1937a9a765dc966b
  zookeeper2-in-sync: 05903ab80e18bc8e
  zookeeper3-in-sync: fed90a8e2316a1d6
consortium:gate:Preflight:
  preflight: eb2d65446052766c
consortium:gate:Ready:
  kafka-ready: 45adef91cfb0ffec
  orderers-ready: d7fbce9a870eef88
  peers-Org1-ready: 726d6eb0fa1de030
  peers-Org5-ready: 0b25d6df30d19677
  zookeeper-ready: 851b30523e3fecbe
consortium:gate:Service:
  mycc-29140-mychannel-bar.org5.example.com-ready: 53deedd2ccbe7c2f
  mycc-29140-mychannel-foo27.org5.example.com-ready: 3faf067bd3b42453
  mycc-29140-mychannel-peer0.org1.example.com-ready: b1352f0844f8e359
consortium:gate:SmokeTest:
  mychannel-smoke: 5d542f42ac068da9
consortium:images:Load:
  p1-load-images: d8b634c62588987c
  p2-load-images: 4fd40ea1687eea12
  p3-load-images: a6b8304bef07e91b
consortium:index:PublishedRevision:
  revision-publish: 00fc9289bfb05a92
consortium:index:Revision:
  revision: ef6803d8d7f293ac
docker:index/container:Container:
  prod-bar.org5.example.com: b3a7885509e3f1b8 spec 973567ee920c6f11
  prod-foo27.org5.example.com: d231f0f60930bfb6 spec c68b9bcd25e7754e
  prod-kafka1: 365ab3a20bc2d55b spec a9e05dfdb58f61e5
  prod-kafka2: 145510806a63843a spec b26ff997c4dc0347
  prod-kafka3: 3d11bdd05e2ce66b spec 8ae13f3110155de0
  prod-kafka4: e793a93609f56134 spec 0d3fe271c62f0d98
  prod-mycc-29140-mychannel-bar.org5.example.com: 5ddea69c2a0bd271 spec 0fbe15b265e730b2
  prod-mycc-29140-mychannel-foo27.org5.example.com: 8127f9eec1a0a824 spec 3187c6dd879a00e0
  prod-mycc-29140-mychannel-peer0.org1.example.com: 7c3130f992565ad9 spec fa6774f97bc78968
  prod-orderer0.example.com: f1a5f3350fecb886 spec 3eb2fe78bf800266
  prod-orderer1.example.com: 1a4dbf77b0c33712 spec 70eef32866926bf8
  prod-orderer2.example.com: abfe7af1a9a08516 spec aebd42dc62361b0f
  prod-peer0.org1.example.com: a853f89706492da1 spec a92c40e52f2d5f7b
  prod-zookeeper1: 2785bae4ca26fec6 spec b2931b39a21c9838
  prod-zookeeper2: a02f0fef3c114265 spec 64fa91115ccb5d32
  prod-zookeeper3: ed13de238173ffd2 spec 006273f755d7ae3b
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
  zookeeper-0bb959f4-on-zk1: ee23dc776fecd4a3
  zookeeper-0bb959f4-on-zk2: ee23dc776fecd4a3
  zookeeper-0bb959f4-on-zk3: ee23dc776fecd4a3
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
  mychannel-channel-status: 5fa5f2791f951aab
  mychannel/mycc-chaincode-status: 6b17b4b29b43001a
  mychannel/mycc-sequence-status: 9f959a2a1454e0d3
  orderers-version-status: cf50e857417d6b59
  peers-Org1-version-status: 287322a82283fbfb
  peers-Org5-version-status: 8020db4e2daf20aa
  status-format: 6971ffd6e9e0a491
  system-channel-channel-status: bc21ce8809ad46d8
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
