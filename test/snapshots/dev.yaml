command:local:Command:
  bar.org5.example.com-in-sync: fbb0042d9a0d7cb9
  bar.org5.example.com-quorum-check: 590a57bc8685b025
  fabric-genesis: e572fc60e0f8eaa8
  fabric-teardown: 2a022d899a6cc479
  foo27.org5.example.com-in-sync: 885d430108460537
  foo27.org5.example.com-quorum-check: 0837872dddcbded0
  images-push: da6a4438142f88c4
  images-registry-ready: 1c9402a4ed4ba55c
  mycc-23664-mychannel-bar.org5.example.com-ready: 1d31fcf6507a6714
  mycc-23664-mychannel-foo27.org5.example.com-ready: c05ee0f89d9ac600
  mycc-23664-mychannel-peer0.org1.example.com-ready: 253085bb4d8e0bf7
  mychannel-anchors-Org1: c848cafb7f03aea3
  mychannel-anchors-Org5: ec036095f6df4580
  mychannel-config: fb86b8f2aa703e6e
  mychannel-genesis: ac764917840f4326
  mychannel-genesis-hash: 78c25da2bdbbafb2
  mychannel-join-Org1: 7ba1670767ed798e
  mychannel-join-Org5: 23ad4fd74568369f
  mychannel-managed: 073a27e165572ca7
  mychannel-mycc-approve-Org1: da4430c01e1cdd79
  mychannel-mycc-approve-Org5: 9ffbf2cd64d7febc
  mychannel-mycc-commit: 520003cbaadf94dd
  mychannel-mycc-install-Org1: 72df0a7e900ac2b3
  mychannel-mycc-install-Org5: 5f86314d9a865e2e
  mychannel-smoke: 749fa6cbea72d103
  orderer0.example.com-in-sync: c0a9fe6b1e3fd8f4
  orderer0.example.com-quorum-check: 78db8c1ec3b90981
  orderer1.example.com-in-sync: 575ae9bdc0b355c7
  orderer1.example.com-quorum-check: f2fdb396f808d5a6
  orderer2.example.com-in-sync: eb1b6e459a59459f
  orderer2.example.com-quorum-check: e003015a602a66dd
  orderers-healthy: c1f6d657a83800bd
  orderers-ready: 6e85d2b7f76e7cd4
  peer0.org1.example.com-in-sync: 5c64d5874d75e0aa
  peer0.org1.example.com-quorum-check: c2e6cf6a3d3decfb
  peers-Org1-healthy: 6566d29c205a686f
  peers-Org1-ready: 77b033c5a4d0cf79
  peers-Org5-healthy: c69169c90854756d
  peers-Org5-ready: 48e4ab86adc221ee
  preflight: 6c64a8a83f1add81
  revision: e67ac829bd4c1ad4
  revision-publish: 4ecc47127fe884c9
  s1-hosts: aca5e7792788be67
  s1-load-images: 5d2205728ec07232
  s1-prepare: bc41ebe69a6e3408
  s2-hosts: 30c52a33259650ed
  s2-prepare: 20df1d13c5aa8d78
  s3-hosts: 4d2575f44e29893c
  s3-prepare: 33fcb8a891e27d7e
  s4-hosts: 1fe0356160ed01c0
  s4-prepare: 7beadd07b227ec53
docker:index/container:Container:
  dev-bar.org5.example.com: 2030515eb454824b spec 5754a4844ce9064f
  dev-foo27.org5.example.com: b3fc381175cd5e7f spec 540327db12a1aa42
  dev-mycc-23664-mychannel-bar.org5.example.com: bef16dec56c1ba32 spec 12d046165f70c104
  dev-mycc-23664-mychannel-foo27.org5.example.com: 7d250979d8848929 spec e8e20500257cc57b
  dev-mycc-23664-mychannel-peer0.org1.example.com: cd33dc3370a0049d spec d61d3906989b8d14
  dev-orderer0.example.com: 242afec441a23cee spec a8ec7ca6139fe5d0
  dev-orderer1.example.com: 0365d74f033b2f7c spec 92e0a840a35afb83
  dev-orderer2.example.com: 503e94e6a8b5f245 spec b9d602a126b43b80
  dev-peer0.org1.example.com: 2e14b0595e382bba spec 9e9739264035d4b1
  dev-registry: 463df2032afdd5cc spec bb631728a4c51bdf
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
  mychannel-channel-status: a9a465794ec10b06
  mychannel/mycc-chaincode-status: dfa17a3cace60253
  orderers-version-status: 51e3f73a06c5331b
  peers-Org1-version-status: b45ac4787d470cdd
  peers-Org5-version-status: 7e38d14c8de571f8
  status-format: 29d1372a56187d16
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
