command:local:Command:
  bar.org5.example.com-in-sync: 5ab681b26d93cab7
  bar.org5.example.com-quorum-check: 5efe0f1f42ca1889
  fabric-genesis: d104f04122faeb99
  fabric-teardown: 29fee691ae7836ba
  foo27.org5.example.com-in-sync: 7f9817280d34ef4a
  foo27.org5.example.com-quorum-check: 620d3beae216da69
  images-push: 6c0c2658a65fe2ba
  images-registry-ready: 4a05988a5a398610
  kafka-formed: d536160d79e90e5c
  kafka-ready: 3d0b5d5c095362b4
  kafka-rights: fcc77b192df9f7b9
  kafka1-in-sync: 19a1432f53abfbc7
  kafka1-quorum-check: 8009fcb17c37d8b8
  kafka2-in-sync: 878f42fc3853cfa5
  kafka2-quorum-check: f19b6ec5a44e5b4f
  kafka3-in-sync: 825e7fb97327d00c
  kafka3-quorum-check: 9191cb0d46b5a393
  kafka4-in-sync: be9631f859ea4d69
  kafka4-quorum-check: eb9a333dcca0c1b6
  mycc-23664-mychannel-bar.org5.example.com-ready: a078bdc86772a911
  mycc-23664-mychannel-foo27.org5.example.com-ready: 442ebeda3abe38ea
  mycc-23664-mychannel-peer0.org1.example.com-ready: 4bee129dd5dd1225
  mychannel-anchors-Org1: 4a4be1fd94379b1b
  mychannel-anchors-Org5: 07c4582d630ff51d
  mychannel-channel: c2eedbc5c1c92a6f
  mychannel-config: cac312c144372ae7
  mychannel-genesis-hash: 46842db754596472
  mychannel-join-Org1: bb20e61df998c5c1
  mychannel-join-Org5: 424adb67a642aeb5
  mychannel-managed: b4d3dbc1c23c5810
  mychannel-mycc-approve-Org1: 249593eb9be6fe3c
  mychannel-mycc-approve-Org5: c1b9437523f8db72
  mychannel-mycc-commit: 8aad5bfbd6f89dc9
  mychannel-mycc-install-Org1: e0c8c68f42f931bb
  mychannel-mycc-install-Org5: b22b00b3cf405761
  mychannel-smoke: 327511e305a99b5e
  o1-load-images: 55cf9e43f3c0e9d4
  orderer0.example.com-in-sync: dd74b08fbf3fdd35
  orderer0.example.com-quorum-check: 3b6234f1b078f997
  orderer1.example.com-in-sync: 3c6a000fe167fac0
  orderer1.example.com-quorum-check: c3b61a36d30c685f
  orderer2.example.com-in-sync: 8ab7863775cddbc6
  orderer2.example.com-quorum-check: fbe0b7b9352a2259
  orderers-formed: a62bcce3a7edc3cf
  orderers-ready: a141c0bc778e4bfd
  peer0.org1.example.com-in-sync: f923e140b59fbf89
  peer0.org1.example.com-quorum-check: eefa7bec169a852f
  peers-Org1-formed: b706be41e271d06c
  peers-Org1-ready: cf8ec658fe398a7e
  peers-Org5-formed: 59e0500afe94fa25
  peers-Org5-ready: f16479d381d05797
  preflight: 3f05fc41a26c32f5
  revision: bbe1eeb7a9c9b002
  revision-publish: ab058b4f1dddd5e2
  system-channel-config: 943f74e2aed1fb23
  system-channel-genesis-hash: e487b7ddcc7b7fb1
  system-channel-managed: 1cdb339cb0abd0ca
  zookeeper-formed: b18592e55a638da7
  zookeeper-ready: 1cbd23ab4a881792
  zookeeper1-in-sync: cb25610f2158c739
  zookeeper1-quorum-check: 067c9edc8171b4a3
  zookeeper2-in-sync: 8edc5a6eeb657041
  zookeeper2-quorum-check: 17394abb24a9d23c
  zookeeper3-in-sync: 7a9ebd63b1bc3a4e
  zookeeper3-quorum-check: 38173ad2e8453b5a
command:remote:Command:
  k1-prepare: 2fd49274efb2c695
  k2-prepare: 83f5cc6cca52ba71
  k3-prepare: c5a6a8cadae07d6d
  k4-prepare: 88190b4fb8f35e90
  o1-prepare: 610e4ce879591285
  o2-prepare: 5baa2a3457aa34e7
  o3-prepare: 7f6419e3188d8131
  p1-prepare: 72ca13bf9990f3e7
  p2-prepare: "6575561757571436"
  p3-prepare: 3ef5545949f259c3
  zk1-prepare: 2efaa4d036888c87
  zk2-prepare: 4e20bbdc996330b8
  zk3-prepare: b51c1d6b3ddf5fb4
docker:index/container:Container:
  lab13-bar.org5.example.com: ae41317d18ab9ec1 spec 3ea6b6c313e80ba9
  lab13-foo27.org5.example.com: a0bce2ff9966dc48 spec d8779e525daf30f4
  lab13-kafka1: e98a30f73b1d8b0e spec 44a2458c3ed312a7
  lab13-kafka2: d520c5d7e92245a1 spec e8f5edb83a372f2b
  lab13-kafka3: a07b4485d5e0fecb spec b7625602e32a04fb
  lab13-kafka4: 811d647b22f3610b spec 49b7e12815d87eab
  lab13-mycc-23664-mychannel-bar.org5.example.com: 7c300ed3292b8030 spec 5c85f192f4de56ba
  lab13-mycc-23664-mychannel-foo27.org5.example.com: 1c4fac68b4bd8a54 spec 72611c145dfe3f1d
  lab13-mycc-23664-mychannel-peer0.org1.example.com: 50ff270b91efc8f8 spec 60261fe2e5260a3f
  lab13-orderer0.example.com: 841dc86e66dfdbaf spec cfff17aa81162d8b
  lab13-orderer1.example.com: f561e9fbad319668 spec a65d5371b6e8115b
  lab13-orderer2.example.com: d41d640a1707311c spec 1bc2b8a349393447
  lab13-peer0.org1.example.com: b6928ab87bfb2461 spec 2eb20a9bfac4acc1
  lab13-registry: 11eee5009cfdbaaa spec 1ca991296f1c86b1
  lab13-zookeeper1: f15747b49a6cd9c9 spec fb4b57a991324011
  lab13-zookeeper2: 905c468a4cdce148 spec 28a1678dc0a003e1
  lab13-zookeeper3: 6108cb1d8fb61133 spec c6484beff9266bd1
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
pulumi:providers:docker:
  k1-docker: c6cee2417e014b31
  k2-docker: da0bb39ac8a28e0e
  k3-docker: c5d381b86a30fa68
  k4-docker: 7cea252459e06776
  o1-docker: 6f781375d1b14065
  o2-docker: 24c0d0e07422b6ae
  o3-docker: 22f2275fcf4376a9
  p1-docker: 00cf9674e6133b95
  p2-docker: 316bd8a04cdd1f76
  p3-docker: 5050918d1bd3f11a
  zk1-docker: ca9f3a6910e6a0da
  zk2-docker: c7d57e053ee63b31
  zk3-docker: aaaca7dcd80a41a3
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
