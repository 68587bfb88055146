command:local:Command:
  bar.org5.example.com-in-sync: e28c02940ccf224c
  bar.org5.example.com-quorum-check: 440e3d09d0b83f2c
  fabric-genesis: 2fb20dcd8ae4819d
  fabric-teardown: 6c029daa36e4c9c5
  foo27.org5.example.com-in-sync: 1204d159b8605eff
  foo27.org5.example.com-quorum-check: c273dc1fdede9cbd
  images-push: 6924cb465af323a2
  images-registry-ready: ab352877f3c93a8b
  mycc-23664-mychannel-bar.org5.example.com-ready: 59aea0180d7377f9
  mycc-23664-mychannel-foo27.org5.example.com-ready: 8ede2476b6e2b4ff
  mycc-23664-mychannel-peer0.org1.example.com-ready: 65cd236b9469c302
  mychannel-anchors-Org1: c5c20fb7a0cd3e14
  mychannel-anchors-Org5: 997540466806b3ec
  mychannel-config: c473b3674215bf36
  mychannel-genesis: 2c030a6e86ea19ee
  mychannel-genesis-hash: 599f245444ae41b0
  mychannel-join-Org1: 9a4f57d0b597e198
  mychannel-join-Org5: f509ec078b1bbf15
  mychannel-managed: fbef829ac14b24b5
  mychannel-mycc-approve-Org1: 07eec840c4bb5b0f
  mychannel-mycc-approve-Org5: 8e5a3921c45d2287
  mychannel-mycc-commit: 4f01093bc845b974
  mychannel-mycc-install-Org1: 2b7688919c5a357d
  mychannel-mycc-install-Org5: 280c226e487493b7
  mychannel-smoke: 18f096b610429b3f
  orderer0.example.com-in-sync: 825d4af17964331c
  orderer0.example.com-quorum-check: d383ea2445d31522
  orderer0.org1.example.com-in-sync: 30e4e83d9781a6b8
  orderer0.org1.example.com-quorum-check: 653f3ae83a4a1f53
  orderer1.example.com-in-sync: fbd4aae4a32f5529
  orderer1.example.com-quorum-check: 6c5e94a49852456f
  orderers-formed: 97018324cf2e8a4a
  orderers-ready: ed81a0c39322fde0
  peer0.org1.example.com-in-sync: 7723a42b3fec3fa9
  peer0.org1.example.com-quorum-check: a35c08744ad6376e
  peers-Org1-formed: 13be83b71afa0d9b
  peers-Org1-ready: d302ebcd6f63582e
  peers-Org5-formed: e6b95e0cd3285a09
  peers-Org5-ready: f85567d84f3d84eb
  preflight: c2d4386724a7a260
  revision: 6435fedfac9a7a85
  revision-publish: 4f8bc60408e3c3b6
  s4-load-images: 2c041a28e1e2e301
command:remote:Command:
  s1-prepare: 5079bb13bd117472
  s2-prepare: 61a4c0429a882601
  s3-prepare: a508b15dc98662bf
  s4-prepare: 996bfb458f27267b
docker:index/container:Container:
  raft-orgs-bar.org5.example.com: aae38143ee7b99a4 spec 6f45a9df8da04505
  raft-orgs-foo27.org5.example.com: 2f3286614f158bca spec b77e575d2b7ef851
  raft-orgs-mycc-23664-mychannel-bar.org5.example.com: 55fabfbc84e3577e spec 0e8f7607779ead37
  raft-orgs-mycc-23664-mychannel-foo27.org5.example.com: fc029c8b0ba6bc3b spec 7dc2a7a353b2dd1c
  raft-orgs-mycc-23664-mychannel-peer0.org1.example.com: ab8e59bfeb2b5a1e spec 29c96ff131023200
  raft-orgs-orderer0.example.com: 9f87bf57cf43b96c spec cd1dd55f9e73accb
  raft-orgs-orderer0.org1.example.com: c0af1adc71da490b spec f9da8e6f8f1425d5
  raft-orgs-orderer1.example.com: e68624e0aab4c3d6 spec b96cfad28b2ee9ea
  raft-orgs-peer0.org1.example.com: 4064fae7477ed83b spec be7aacc6b14a3695
  raft-orgs-registry: 05d605fce444c66a spec fd717acde251bb72
docker:index/network:Network:
  raft-orgs-chaincode-on-s1: 7395b9f133dad976
  raft-orgs-chaincode-on-s3: 7395b9f133dad976
  raft-orgs-chaincode-on-s4: 7395b9f133dad976
docker:index/remoteImage:RemoteImage:
  fabric-orderer-f5cd66af-on-s1: f97af58f2a5a74d9
  fabric-orderer-f5cd66af-on-s2: f97af58f2a5a74d9
  fabric-orderer-f5cd66af-on-s3: f97af58f2a5a74d9
  fabric-peer-4d32944d-on-s1: 63781504878f5941
  fabric-peer-4d32944d-on-s3: 63781504878f5941
  fabric-peer-4d32944d-on-s4: 63781504878f5941
  mycc-822d8daa-on-s1: 6c239e57dbe0214c
  mycc-822d8daa-on-s3: 6c239e57dbe0214c
  mycc-822d8daa-on-s4: 6c239e57dbe0214c
  registry-901d86a5-on-s4: 144253919595c437
docker:index/volume:Volume:
  raft-orgs-bar.org5.example.com-ledger: cfbae3ebe532380b
  raft-orgs-foo27.org5.example.com-ledger: d3e3cf8d7173b352
  raft-orgs-orderer0.example.com-ledger: 34f749c29afeddc8
  raft-orgs-orderer0.org1.example.com-ledger: bb1ab0bce336ce5a
  raft-orgs-orderer1.example.com-ledger: f87cf57faac32b70
  raft-orgs-peer0.org1.example.com-ledger: 514c64839540ae92
  raft-orgs-registry-data: 76b7d1e1c9f2ecf4
pulumi:index:Stash:
  fabric-ca-database: f21c54928562aa30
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
  orderer0.org1.example.com-identity-request: 674f9241eb0538e5
  orderer0.org1.example.com-tls-request: 4db5fe3ed41da194
  orderer1.example.com-identity-request: f2c90c0c16b5bce0
  orderer1.example.com-tls-request: 48850406e65e77a5
  OrdererOrg-operator-request: 6ecff973b10832b5
  Org1-operator-request: f560824682128f72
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
  orderer0.org1.example.com-identity-cert: 4e13ad065d80782d
  orderer0.org1.example.com-tls-cert: dd51395c531be946
  orderer1.example.com-identity-cert: 75e9a3e7b2ee19b6
  orderer1.example.com-tls-cert: f3e3a4ce4a27fe31
  OrdererOrg-operator-cert: 153df1ded784f248
  Org1-operator-cert: 13404ca6fa5284d8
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
  orderer0.org1.example.com-identity-key: 68b2568b5947d64a
  orderer0.org1.example.com-tls-key: 68b2568b5947d64a
  orderer1.example.com-identity-key: 68b2568b5947d64a
  orderer1.example.com-tls-key: 68b2568b5947d64a
  OrdererOrg-adminca-key: 68b2568b5947d64a
  OrdererOrg-ca-key: 68b2568b5947d64a
  OrdererOrg-operator-key: 68b2568b5947d64a
  OrdererOrg-tlsca-key: 68b2568b5947d64a
  Org1-adminca-key: 68b2568b5947d64a
  Org1-ca-key: 68b2568b5947d64a
  Org1-operator-key: 68b2568b5947d64a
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
  Org1-adminca-cert: 4bcbbc5d0b6f6bea
  Org1-ca-cert: f1ac58b753b6bb13
  Org1-tlsca-cert: 13058b65322c9a4a
  Org5-ca-cert: 6773596033c84b59
  Org5-tlsca-cert: 364e0a913f88b8d0
  registry-ca-cert: 9d8a114b8c82592d
