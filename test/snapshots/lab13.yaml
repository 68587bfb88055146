command:local:Command:
  bar.org5.example.com-in-sync: 4c534df541ca5aec
  bar.org5.example.com-quorum-check: 031e7bc90e6290b4
  fabric-genesis: 5877a1dcc80c3cb2
  fabric-teardown: 9c84231abd77afe6
  foo27.org5.example.com-in-sync: 9336f355f010d4d5
  foo27.org5.example.com-quorum-check: 1e763cae9c2fe916
  images-push: c05e948a92a7ff9c
  images-registry-ready: 83edfb82f28ffb98
  k1-prepare: a070e8b942388c51
  k2-prepare: 1fe83204b270137f
  k3-prepare: 6a821f7f5db2afcf
  k4-prepare: 08f4c8f41a3a9609
  kafka-healthy: 4b46fab785f55dd3
  kafka-ready: 3e8af8551804a5c1
  kafka-acls: 8e398c8b8adbc5ae
  kafka1-in-sync: b40be9cb506a96bc
  kafka1-quorum-check: 60b7b8e186d63917
  kafka2-in-sync: 2915eba9c635a15f
  kafka2-quorum-check: f658ded82eb597cd
  kafka3-in-sync: 80fcc336f53719bf
  kafka3-quorum-check: 71fddb8b9301caaa
  kafka4-in-sync: ae3b697f9016351c
  kafka4-quorum-check: 588111d7967810b8
  mycc-23664-mychannel-bar.org5.example.com-ready: 8ac729419f00a887
  mycc-23664-mychannel-foo27.org5.example.com-ready: 9efa949bbde10b6e
  mycc-23664-mychannel-peer0.org1.example.com-ready: 6173edf58656d67c
  mychannel-anchors-Org1: 30de85599a304b9f
  mychannel-anchors-Org5: daa33513fe649450
  mychannel-channel: 32dfef1083fd429f
  mychannel-config: b234295272214729
  mychannel-genesis-hash: 12cbdd199c51e9c5
  mychannel-join-Org1: 991dd820197bd9f9
  mychannel-join-Org5: a1b934e8476d15b6
  mychannel-managed: 61be56b45eac4872
  mychannel-mycc-approve-Org1: 0d8622c5583c7bef
  mychannel-mycc-approve-Org5: d3aa0031ced89645
  mychannel-mycc-commit: 0f9a4a131473e4f5
  mychannel-mycc-install-Org1: f26212ff01eb9e21
  mychannel-mycc-install-Org5: a56e1d09fed2adea
  mychannel-smoke: b2402c9f062cb9f4
  o1-load-images: 4375efdcc596439a
  o1-prepare: 079e54eea0b81394
  o2-prepare: 9586e27728e0d30a
  o3-prepare: c7f3ea8103fff3ab
  orderer0.example.com-in-sync: 300f1df2443c01fb
  orderer0.example.com-quorum-check: c8c6ac18d81253d7
  orderer1.example.com-in-sync: c352641f66a73dc7
  orderer1.example.com-quorum-check: 54a813eccfac7aa5
  orderer2.example.com-in-sync: 299552ea51994050
  orderer2.example.com-quorum-check: 9da923d2c762a2d2
  orderers-healthy: 5afae54ec1132d18
  orderers-ready: bb1faab7789bbe54
  p1-prepare: 0edbd6db50f644f2
  p2-prepare: 86bbda19414b460e
  p3-prepare: 8324bfdbb85a4927
  peer0.org1.example.com-in-sync: cfd95618e13af9f5
  peer0.org1.example.com-quorum-check: 30dadbfd83e48f20
  peers-Org1-healthy: 1292cf16d1fd4ed7
  peers-Org1-ready: e6ea15268118f722
  peers-Org5-healthy: 63763523771682b4
  peers-Org5-ready: d33c8612f94d8110
  preflight: 5ef1306d3f117842
  revision: 27cd1c4578125f1c
  revision-publish: 4b21157dcc622902
  system-channel-config: 60fa3d3e7c4900bc
  system-channel-genesis-hash: dbb2b7a60cbfc39f
  system-channel-managed: 685e3502b0fce6f1
  zk1-prepare: 8db4a987a0afb254
  zk2-prepare: 860b57339d0207b7
  zk3-prepare: 7f91ae1a8886efaf
  zookeeper-healthy: db36cfa975e7df96
  zookeeper-ready: 711eb9bff9be2de4
  zookeeper1-in-sync: 3bd0df8b0ab13ced
  zookeeper1-quorum-check: a735c79127e7c47b
  zookeeper2-in-sync: 58b0f39c3ef38324
  zookeeper2-quorum-check: 5a641f0586f6470d
  zookeeper3-in-sync: 9b28a29d61396e63
  zookeeper3-quorum-check: a66654fac96a49d7
docker:index/container:Container:
  lab13-bar.org5.example.com: 55f590a161f70c59 spec 1e18484e85190874
  lab13-foo27.org5.example.com: 9d0cdde32f8ea099 spec f3b687804da9aeae
  lab13-kafka1: 7a4aee25ed6be761 spec 59798c412388f19e
  lab13-kafka2: 54b4acedc9519c78 spec 16f1272014388f4b
  lab13-kafka3: 88eb40e81a9fc739 spec b804d86411e64a6b
  lab13-kafka4: 13777bf0feaf66c1 spec f605000b498ef488
  lab13-mycc-23664-mychannel-bar.org5.example.com: 316eedc8b9cd3feb spec f064436e38ccccd1
  lab13-mycc-23664-mychannel-foo27.org5.example.com: 15fe05cde83f1336 spec e84ce7375699f19d
  lab13-mycc-23664-mychannel-peer0.org1.example.com: f5dab1fcdd38ac33 spec dec39baeea2cf8ac
  lab13-orderer0.example.com: a3d0dda6c6725a77 spec 7085e79d2a385642
  lab13-orderer1.example.com: 99299cdbae196800 spec 225aa2441dee9910
  lab13-orderer2.example.com: d0f00060a1b8f61f spec f1acb34d4085f0cf
  lab13-peer0.org1.example.com: b65eba47cc4b3c4f spec 986bcf4929d0bcae
  lab13-registry: 0309de613fc64d32 spec 9431d170f6699744
  lab13-zookeeper1: 7a43e696a25c5fa4 spec de4b045552b655cf
  lab13-zookeeper2: 5dbaf90c1712a431 spec 0b171abe459e9f42
  lab13-zookeeper3: 3cd330bdd7454dd1 spec 9b70ab23dd1e4f49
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
  mychannel-channel-status: e7ab6abfcaa8d351
  mychannel/mycc-chaincode-status: dfa17a3cace60253
  orderers-version-status: a1fa35c6314b7a99
  peers-Org1-version-status: a3e4e43725b84591
  peers-Org5-version-status: ea57b7104e7d0ad4
  status-format: 29d1372a56187d16
  system-channel-channel-status: 82e3cbb9d47a65fc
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
