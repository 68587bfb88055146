command:local:Command:
  bar.org5.example.com-in-sync: 9dcbe065a44cdbb5
  bar.org5.example.com-quorum-check: 9318a15411eeda32
  fabric-genesis: b8f59f29acf3cbad
  fabric-teardown: ff2da45cdc0f8c41
  foo27.org5.example.com-in-sync: 1edb0827dce4ff01
  foo27.org5.example.com-quorum-check: 466f79349bb46c31
  images-push: 6291167cdb3159f7
  images-registry-ready: 17b582a0b45ee1d1
  mycc-23664-mychannel-bar.org5.example.com-ready: 70b28289f6d062cd
  mycc-23664-mychannel-foo27.org5.example.com-ready: 3a994c0e58bf2756
  mycc-23664-mychannel-peer0.org1.example.com-ready: 901e908d3b770369
  mychannel-anchors-Org1: bb8d974588d7f2a1
  mychannel-anchors-Org5: 325cf1e3142c47c3
  mychannel-config: 28c7a976c21ab80a
  mychannel-genesis: c5a05bec2049761d
  mychannel-genesis-hash: 44c08cb613be6dac
  mychannel-join-Org1: f9f73a58e44d08b4
  mychannel-join-Org5: 08675d00bcbab97d
  mychannel-managed: e4d5bf6694eed019
  mychannel-mycc-approve-Org1: 4c4c8b9ad8f9b348
  mychannel-mycc-approve-Org5: ebdcb8e890a41fc5
  mychannel-mycc-commit: 3eae91ff0c237fd9
  mychannel-mycc-install-Org1: f245d5ae79ddbd90
  mychannel-mycc-install-Org5: f16326450cbbfac8
  mychannel-smoke: 4b8691ae7437ef54
  orderer0.example.com-in-sync: 157d94c5012827d5
  orderer0.example.com-quorum-check: 5fa2de039990d396
  orderer0.org1.example.com-in-sync: 8b2370be2ca26de0
  orderer0.org1.example.com-quorum-check: 7ffe7878f102347b
  orderer1.example.com-in-sync: d58ff0a666fd4901
  orderer1.example.com-quorum-check: ea442487a2789a72
  orderers-healthy: dfc150f5499c0980
  orderers-ready: 3e60f09d4010030a
  peer0.org1.example.com-in-sync: 2ebb01dee7b30a9b
  peer0.org1.example.com-quorum-check: 35f0f6729171981a
  peers-Org1-healthy: 1a54bdb0648c8013
  peers-Org1-ready: 19fefee4a5f16cab
  peers-Org5-healthy: 7bdbbb9db6bb748d
  peers-Org5-ready: b184d6a153841b45
  preflight: 8d2fd7767df1b27c
  revision: 0a9fdf977b635c18
  revision-publish: 71f973d9e9693828
  s1-prepare: 19ee68ea529e8003
  s2-prepare: 8a9312bf9d4f3d59
  s3-prepare: 682d6d0a2a51ac59
  s4-load-images: 9a8dc009daf5aef5
  s4-prepare: cc8991fda69e4327
docker:index/container:Container:
  raft-orgs-bar.org5.example.com: 91266f0fc3f13930 spec fa731e7dcac5751f
  raft-orgs-foo27.org5.example.com: ae0a924247969165 spec 83344a4c3a2ef607
  raft-orgs-mycc-23664-mychannel-bar.org5.example.com: 4c975c2229303a9a spec 23e294ce0c7254cb
  raft-orgs-mycc-23664-mychannel-foo27.org5.example.com: 496b7d1e668dfac0 spec 0a0566c7c9da15fd
  raft-orgs-mycc-23664-mychannel-peer0.org1.example.com: 24965378759717a9 spec c760b198c3598a6f
  raft-orgs-orderer0.example.com: 20881397d4e70b73 spec 4ea79afa38e9a74d
  raft-orgs-orderer0.org1.example.com: b8130fcb368c474c spec c6a5117ad1ba309b
  raft-orgs-orderer1.example.com: d3f328bc60685857 spec 6feec95a40fcc9ed
  raft-orgs-peer0.org1.example.com: 05d6efedfbc77e6f spec 2edf42e0dd230ca7
  raft-orgs-registry: 2ebf64f45248f504 spec 2cbda320eebfef02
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
  fabric-orderer-endpoints: 766a87b303aa8fc5
  mychannel-channel-status: cd77a8a3e5a3f056
  mychannel/mycc-chaincode-status: dfa17a3cace60253
  orderers-version-status: 51e3f73a06c5331b
  peers-Org1-version-status: 0038fe967e1f5d8f
  peers-Org5-version-status: 7e38d14c8de571f8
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
