command:local:Command:
  bar.org5.example.com-quorum-check: 4c6206997cc796d6
  data-check: 3ed509d02c9f0fde
  destroy-check: 474189c0eed41373
  fabric-teardown: ed45a2eef31b6862
  foo27.org5.example.com-quorum-check: 0c360f680c6e8e57
  orderer0.example.com-quorum-check: e4a79a3f4d9a2ea3
  orderer1.example.com-quorum-check: 9cb1be783748c8c5
  orderer2.example.com-quorum-check: b9dafbfea725b0b2
  peer0.org1.example.com-quorum-check: 59703b3190bec9b4
  records-check: 3ed509d02c9f0fde
  s1-prepare: 3552d7196ec9dd86
  s2-prepare: b4bb7cf13ef3f95e
  s3-prepare: dd786565c67067b5
  s4-prepare: d46eb938f44fd8db
consortium:fabric:AnchorPeers:
  mychannel-anchors-Org1: dcc28c7987c6c8e0
  mychannel-anchors-Org5: 678c0eb37b04e8f7
consortium:fabric:ChaincodeApproval:
  mychannel-mycc-approve-Org1: 63ebd36fb8e5d8f6
  mychannel-mycc-approve-Org5: ea248539e0f9f825
consortium:fabric:ChaincodeDefinition:
  mychannel-mycc-commit: "6629469079577730"
consortium:fabric:ChaincodePackage:
  mychannel-mycc-install-Org1: dac368e3dbcd565a
  mychannel-mycc-install-Org5: d4677aecdccd8550
consortium:fabric:ChaincodeRelease:
  mychannel-mycc-release: 79384a5948731424
consortium:fabric:ChannelConfig:
  mychannel-config: 23eb3de5531148d4
consortium:fabric:ChannelMembership:
  mychannel-join-Org1: 886fe0f2db7d07a1
  mychannel-join-Org5: 3868d8eda98f2297
consortium:fabric:GenesisBlock:
  mychannel-genesis: d51e3b250e119379
consortium:fabric:GenesisHash:
  mychannel-genesis-hash: 74e70e189380a74b
consortium:fabric:GenesisRecord:
  fabric-genesis: d984dca25e3a273c
consortium:fabric:ManagedSettings:
  mychannel-managed: 86fb006c2afcb255
consortium:gate:Healthy:
  orderers-healthy: e2247e17c7a42950
  peers-Org1-healthy: 2e9a28a4f8bdf190
  peers-Org5-healthy: 6bc9198d56089401
consortium:gate:InSync:
  bar.org5.example.com-in-sync: e8ac34b7aa1dfccd
  foo27.org5.example.com-in-sync: 72148dd30e1b2872
  orderer0.example.com-in-sync: 39f2477f58f21c47
  orderer1.example.com-in-sync: 9ce12fd57812eb9b
  orderer2.example.com-in-sync: e04213af6814b4c3
  peer0.org1.example.com-in-sync: 514e7002170aa5e3
consortium:gate:Preflight:
  preflight: b5669bddad12d616
consortium:gate:Ready:
  orderers-ready: db80c740c64d463b
  peers-Org1-ready: 0afdaa327b13e352
  peers-Org5-ready: b70b99e3610506dc
consortium:gate:Registry:
  images-registry-ready: 6a85ef0cac3bbaec
consortium:gate:Service:
  mycc-23664-mychannel-bar.org5.example.com-ready: cf8d39491e170934
  mycc-23664-mychannel-foo27.org5.example.com-ready: a1fc8b1b02dd9227
  mycc-23664-mychannel-peer0.org1.example.com-ready: d065d7f38e230810
consortium:gate:SmokeTest:
  mychannel-smoke: 98c4e59d41915b96
consortium:images:Load:
  s1-load-images: 97910ca3584fdbd9
consortium:images:Push:
  images-push: 94f0f6161fd3e88e
consortium:index:PublishedRevision:
  revision-publish: e27adef6cdafa36e
consortium:index:Revision:
  revision: 55510feb932a3df9
consortium:server:HostsFile:
  s1-hosts: e167a411803656a7
  s2-hosts: 70b69bae8741eb20
  s3-hosts: fb6f9e72dc7132a1
  s4-hosts: ef3d15a791a58d35
docker:index/container:Container:
  dev-bar.org5.example.com: 81b0311d4128ea78 spec 1019deb8fecd8212
  dev-foo27.org5.example.com: 63538b4088b0b6b0 spec 8f8ecfcd0c54244a
  dev-mycc-23664-mychannel-bar.org5.example.com: 3c9ad86d26cfed9b spec 0c6b8b3d94b83a0b
  dev-mycc-23664-mychannel-foo27.org5.example.com: b85b968ed78b2f51 spec 416e0fcf8d7ba96f
  dev-mycc-23664-mychannel-peer0.org1.example.com: 392bfd68aeb9f698 spec 884452661ec7ff5b
  dev-orderer0.example.com: 275c28e50e7351e2 spec 254ac85d21b6a47f
  dev-orderer1.example.com: 1e3a51af928ae031 spec fd9d3196e1424655
  dev-orderer2.example.com: 37d4c44f793bd529 spec 13801ae8e46168eb
  dev-peer0.org1.example.com: 9888db0c42186195 spec 5b28fe4985c089cb
  dev-registry: a3bf7acea3e3ff4e spec b9d8a181f90f7624
docker:index/network:Network:
  dev-chaincode-on-s2: 64de3d4c8fdc52ff
  dev-chaincode-on-s3: 64de3d4c8fdc52ff
  dev-chaincode-on-s4: 64de3d4c8fdc52ff
docker:index/remoteImage:RemoteImage:
  fabric-orderer-f5ddcfb5-on-s1: f9307a2462af7877
  fabric-orderer-f5ddcfb5-on-s2: f9307a2462af7877
  fabric-orderer-f5ddcfb5-on-s3: f9307a2462af7877
  fabric-peer-3c512ad9-on-s2: 15e42df2cefa0b1e
  fabric-peer-3c512ad9-on-s3: 15e42df2cefa0b1e
  fabric-peer-3c512ad9-on-s4: 15e42df2cefa0b1e
  mycc-07dcfade-on-s2: caf332f3f0398f4f
  mycc-07dcfade-on-s3: caf332f3f0398f4f
  mycc-07dcfade-on-s4: caf332f3f0398f4f
  registry-901d86a5-on-s1: 144253919595c437
docker:index/volume:Volume:
  dev-bar.org5.example.com-ledger: e8cd68f88cbd0a83
  dev-foo27.org5.example.com-ledger: 86d39fceef646fb1
  dev-orderer0.example.com-ledger: a865fe0f929e30f4
  dev-orderer1.example.com-ledger: 5a6dd341c38ee104
  dev-orderer2.example.com-ledger: d3003d75e12fd14f
  dev-peer0.org1.example.com-ledger: f94821f1b282726e
  dev-registry-data: b6c4dbcd58f1d014
pulumi:index:Stash:
  fabric-ca-database: aec9820e9b8e329e
  fabric-orderer-endpoints: 1e15e31d886747ed
  mychannel-channel-status: fcc1cc1a5a92724f
  mychannel/mycc-chaincode-status: 04799532ca6e3f25
  mychannel/mycc-sequence-status: 9f959a2a1454e0d3
  orderers-version-status: a710c7327d432f46
  peers-Org1-version-status: b6a147f1e87e7272
  peers-Org5-version-status: ebfddb13dacc4563
  status-format: 6971ffd6e9e0a491
pulumi:providers:docker:
  s1-docker: cf9fbc86470daab9
  s2-docker: 5ccd30eb45942d83
  s3-docker: 000c872483dbd86c
  s4-docker: 528d9c81c7f9273c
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
  OrdererOrg-operator-request: 6ecff973b10832b5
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
  OrdererOrg-operator-cert: 153df1ded784f248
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
  OrdererOrg-adminca-key: 68b2568b5947d64a
  OrdererOrg-ca-key: 68b2568b5947d64a
  OrdererOrg-operator-key: 68b2568b5947d64a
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
  OrdererOrg-adminca-cert: e1e1c0b871621c5b
  OrdererOrg-ca-cert: b11b233a1a2d1d36
  OrdererOrg-tlsca-cert: 434ffe50b3111e34
  Org1-ca-cert: f1ac58b753b6bb13
  Org1-tlsca-cert: 13058b65322c9a4a
  Org5-ca-cert: 6773596033c84b59
  Org5-tlsca-cert: 364e0a913f88b8d0
  registry-ca-cert: 9d8a114b8c82592d
