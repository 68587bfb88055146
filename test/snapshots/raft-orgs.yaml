command:local:Command:
  bar.org5.example.com-quorum-check: 1399f0427c9907de
  data-check: 59ac45dd0d628763
  destroy-check: 31ec29a9eeaffb45
  fabric-teardown: 860ecbd509fa2e6c
  foo27.org5.example.com-quorum-check: 78cdca7e49296894
  orderer0.example.com-quorum-check: c3a368e58e5d3b85
  orderer0.org1.example.com-quorum-check: 7808c22ab83701bf
  orderer1.example.com-quorum-check: a12a898f8f640995
  peer0.org1.example.com-quorum-check: 755bf8f1e5ab7ff5
  records-check: 59ac45dd0d628763
  s1-prepare: 35c79943c8c6b976
  s2-prepare: d814c5eb41944f55
  s3-prepare: 13c55362fdce126a
  s4-prepare: 4d93b88efa598273
consortium:fabric:AnchorPeers:
  mychannel-anchors-Org1: d72489ce6ba25cb9
  mychannel-anchors-Org5: 27714047ac0204d1
consortium:fabric:ChaincodeApproval:
  mychannel-mycc-approve-Org1: b63d9511c290f877
  mychannel-mycc-approve-Org5: ec15dcc5e538130f
consortium:fabric:ChaincodeDefinition:
  mychannel-mycc-commit: b0fb5763b9904a01
consortium:fabric:ChaincodePackage:
  mychannel-mycc-install-Org1: dec31dccf1519582
  mychannel-mycc-install-Org5: a3bf7364801f8385
consortium:fabric:ChaincodeRelease:
  mychannel-mycc-release: 6954bd894f1122f7
consortium:fabric:ChannelConfig:
  mychannel-config: 0192b45d57292dbf
consortium:fabric:ChannelMembership:
  mychannel-join-Org1: cc64c87f25358ef9
  mychannel-join-Org5: b57358804fc382e0
consortium:fabric:GenesisBlock:
  mychannel-genesis: 75dd1e2bbaf8d92b
consortium:fabric:GenesisHash:
  mychannel-genesis-hash: 3922c2c5c82c16ae
consortium:fabric:GenesisRecord:
  fabric-genesis: 8a1a22c0712fb5d3
consortium:fabric:ManagedSettings:
  mychannel-managed: 231ee4ba80b4ebb7
consortium:gate:Healthy:
  orderers-healthy: fc69e65732939ce3
  peers-Org1-healthy: 4fa452f40dc49b56
  peers-Org5-healthy: 1d133a537948d474
consortium:gate:InSync:
  bar.org5.example.com-in-sync: 77c1e3950a200662
  foo27.org5.example.com-in-sync: ed87cda3f038742e
  orderer0.example.com-in-sync: 1205bffd9fd3f948
  orderer0.org1.example.com-in-sync: 3c5fdd6acce85a3a
  orderer1.example.com-in-sync: 500af7dad54f7a28
  peer0.org1.example.com-in-sync: 0298d7504dba449a
consortium:gate:Preflight:
  preflight: 94085fb03d02d7a2
consortium:gate:Ready:
  orderers-ready: bae67a413392bfc2
  peers-Org1-ready: a189a98d6c7d6ffd
  peers-Org5-ready: 2f3546add48b790a
consortium:gate:Registry:
  images-registry-ready: 246b73195ecbd004
consortium:gate:Service:
  mycc-23664-mychannel-bar.org5.example.com-ready: 5a6d0e32e438f906
  mycc-23664-mychannel-foo27.org5.example.com-ready: 230207fc158f134c
  mycc-23664-mychannel-peer0.org1.example.com-ready: 74dc21f14b3d2896
consortium:gate:SmokeTest:
  mychannel-smoke: 6d22f876050a0d8d
consortium:images:Load:
  s4-load-images: 11f1ad5beb9706f7
consortium:images:Push:
  images-push: 9c93762efefd0cdb
consortium:index:PublishedRevision:
  revision-publish: 04147b846052c7fe
consortium:index:Revision:
  revision: 50a971d3d5b3478c
docker:index/container:Container:
  raft-orgs-bar.org5.example.com: 14a64d76f1a4f276 spec 9348f1c74c86d50b
  raft-orgs-foo27.org5.example.com: 85df98d1f21c1ecf spec 33b441f359e2710d
  raft-orgs-mycc-23664-mychannel-bar.org5.example.com: 55f587b1eb687c6b spec d23bacb6c69ec700
  raft-orgs-mycc-23664-mychannel-foo27.org5.example.com: 22b0e2e9fae1f6b3 spec fb97b78cb0c77b60
  raft-orgs-mycc-23664-mychannel-peer0.org1.example.com: a29e57764a47b1e9 spec 893417aa656501ae
  raft-orgs-orderer0.example.com: 8676122b720fa73c spec 5c9d6e51cfdd14a2
  raft-orgs-orderer0.org1.example.com: 8550d40191a3d55f spec e44e8ccc901abbd3
  raft-orgs-orderer1.example.com: 5a505d8858d5759f spec 43948c933d514574
  raft-orgs-peer0.org1.example.com: 2f01ab3289345480 spec e21f80921b4e8a78
  raft-orgs-registry: beb76c172177d668 spec 87ef9df8ef6ad143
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
  mychannel-channel-status: 68d9542748875642
  mychannel/mycc-chaincode-status: 04799532ca6e3f25
  mychannel/mycc-sequence-status: 9f959a2a1454e0d3
  orderers-version-status: d9438f9db7575cbd
  peers-Org1-version-status: 3394eaf333208c05
  peers-Org5-version-status: 858ade2764ea96f6
  status-format: 6971ffd6e9e0a491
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
