command:local:Command:
  b1-load-images: 9c5de27b475da335
  b1-prepare: 46279034c3471f80
  b2-prepare: ed3fa3d62851ac6d
  b3-prepare: d20bbd9a1305ddd5
  b4-prepare: b2f914225016578f
  bar.org5.example.com-in-sync: 11452cc8dafc2bd0
  bar.org5.example.com-quorum-check: 82df0a3666e2838f
  fabric-genesis: a11ebb0f334dc315
  fabric-teardown: 42358ffdc0c9cb79
  foo27.org5.example.com-in-sync: 5bbbf2256c41dca6
  foo27.org5.example.com-quorum-check: 75a52a8e39ac0cad
  images-push: 114c40fd227951d5
  images-registry-ready: dd0d371665da301f
  kafka-healthy: d12a4a34d8d89253
  kafka-ready: 801d57bf995c8393
  kafka1-in-sync: 7b45976274cd277e
  kafka1-quorum-check: 0547c57963489860
  kafka2-in-sync: 9402cddb25f1535c
  kafka2-quorum-check: b7b421244da622b7
  kafka3-in-sync: 2f14039c8e5bbd99
  kafka3-quorum-check: 5b462bf1992a4998
  kafka4-in-sync: 7f0b3dcc8abe739f
  kafka4-quorum-check: 1b701833a9b06d50
  mycc-23664-mychannel-bar.org5.example.com-ready: 10bc81afb8bd960c
  mycc-23664-mychannel-foo27.org5.example.com-ready: 3a6e79db6548d48d
  mycc-23664-mychannel-peer0.org1.example.com-ready: 83b831348ea093f1
  mychannel-anchors-Org1: 0a3a236f1cfd3cfe
  mychannel-anchors-Org5: ffb57ab10b37a46a
  mychannel-channel: 706fe262153ad424
  mychannel-config: 3bddf2dc82a123a1
  mychannel-genesis-hash: 33071876bd5986a8
  mychannel-join-Org1: a256ac33196ef666
  mychannel-join-Org5: 62e768393f110e6d
  mychannel-managed: 205b3b0942dd0652
  mychannel-mycc-approve-Org1: 87b5c113cb8717d5
  mychannel-mycc-approve-Org5: d8b6a55f2f8ff447
  mychannel-mycc-commit: c11e1fc5db80ec85
  mychannel-mycc-install-Org1: 4dd65591a3cd56bf
  mychannel-mycc-install-Org5: 8199400c4ad0430c
  mychannel-smoke: 1e906fd9dd63dd9e
  orderer0.example.com-in-sync: 2b2729d5d9004c53
  orderer0.example.com-quorum-check: 0bd6893082f985b5
  orderer1.example.com-in-sync: ea38be686f04e074
  orderer1.example.com-quorum-check: 201dea21b8ab715f
  orderer2.example.com-in-sync: a4f361dbef0a4852
  orderer2.example.com-quorum-check: 83b4cc1497636cbd
  orderers-healthy: ad5338ef950f1063
  orderers-ready: b9462236caa2ad6c
  peer0.org1.example.com-in-sync: fa6595590bca60d6
  peer0.org1.example.com-quorum-check: 594efe7d3fbcbccd
  peers-Org1-healthy: 0b4e75756f93b23b
  peers-Org1-ready: c84b656ec995bf8e
  peers-Org5-healthy: d96d7a2affac9c4b
  peers-Org5-ready: fd64684913799c6a
  preflight: 5c7aaa33b97aaa5a
  revision: a5f242e6f15a1150
  revision-publish: 02eecdbe7a7ff1af
  system-channel-config: 80877bd672eaef35
  system-channel-genesis-hash: 65be4b8600f7764d
  system-channel-managed: 685e3502b0fce6f1
  zookeeper-healthy: 1a2bf7888e519321
  zookeeper-ready: ee559d7455748d6c
  zookeeper1-in-sync: d39f93ddf4def74c
  zookeeper1-quorum-check: cca40d229a99d2c8
  zookeeper2-in-sync: d575af3f51e8f772
  zookeeper2-quorum-check: 350470d2ce7d6f38
  zookeeper3-in-sync: 3829a369117d5058
  zookeeper3-quorum-check: 3830f39fe3425674
docker:index/container:Container:
  kafka-bar.org5.example.com: 099ae69faf6b2daf spec bbaec07a198169d5
  kafka-foo27.org5.example.com: e73bee7dc3eec198 spec 06428280d5d2cd5e
  kafka-kafka1: 7c9b551a32063d3b spec cca04f59eefe5fd0
  kafka-kafka2: bf8939d912e10c37 spec 307a16d33ddee8d1
  kafka-kafka3: 3810348098fddb18 spec 940b717652162487
  kafka-kafka4: f402d23e0329799c spec 05529b031d7cf38e
  kafka-mycc-23664-mychannel-bar.org5.example.com: 814c55dfba8518f7 spec 54d7ff46f748ab31
  kafka-mycc-23664-mychannel-foo27.org5.example.com: f030f17040fed700 spec eedf2f6c70ab04b2
  kafka-mycc-23664-mychannel-peer0.org1.example.com: 5c8d4b23164d3320 spec 02afe02ce2bd8b92
  kafka-orderer0.example.com: 0eb83b1a04fe4bc8 spec 8cefeab6280d3461
  kafka-orderer1.example.com: a1e54cddc4c577e5 spec fc2531526ed7759a
  kafka-orderer2.example.com: c5f08c12f46cf2db spec ae7590407ceab5a8
  kafka-peer0.org1.example.com: 52da67a570640c1e spec 45c079641ff95272
  kafka-registry: eb1125dfc870751b spec e41369d1211d5106
  kafka-zookeeper1: d7392d39341abf58 spec 960b87195dcee223
  kafka-zookeeper2: 0e21afe10ecb0709 spec 3774177e5c346760
  kafka-zookeeper3: c815036bb6f5edaf spec a649a0489c6ed418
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
  mychannel-channel-status: e7ab6abfcaa8d351
  mychannel/mycc-chaincode-status: dfa17a3cace60253
  orderers-version-status: cd9ec543ef57b3b9
  peers-Org1-version-status: e2caf8758f3e53a3
  peers-Org5-version-status: a33835affec7004d
  status-format: 29d1372a56187d16
  system-channel-channel-status: 82e3cbb9d47a65fc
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
