command:local:Command:
  bar.org5.example.com-in-sync: 7327fabba32c315d
  bar.org5.example.com-quorum-check: a59252b28bf2a01e
  fabric-genesis: bdc4dd37c0951cbf
  fabric-teardown: ad1023e94faa1afb
  foo27.org5.example.com-in-sync: e5c20734fd32c104
  foo27.org5.example.com-quorum-check: 647921bc1e26de83
  images-push: 230905532f734a29
  images-registry-ready: 7d6817bda0f386b8
  mycc-23664-mychannel-bar.org5.example.com-ready: 8097a33bf067d5ce
  mycc-23664-mychannel-foo27.org5.example.com-ready: 2463ad502120c2ea
  mycc-23664-mychannel-peer0.org1.example.com-ready: b2514a9b772695a5
  mychannel-anchors-Org1: a4ead5ab4f98ab3f
  mychannel-anchors-Org5: 132a8054e964d36d
  mychannel-config: bf5b9519c5c6c20b
  mychannel-genesis: 7296501d8f11e0e3
  mychannel-genesis-hash: 7a30768dee4d0228
  mychannel-join-Org1: 33de7031a477f7e7
  mychannel-join-Org5: 93117fa98d50e576
  mychannel-managed: 8c74debaaa1fa4e7
  mychannel-mycc-approve-Org1: 0254cf3b513a7154
  mychannel-mycc-approve-Org5: 8ae63561a13aadf6
  mychannel-mycc-commit: 4bf6fc3fb74332b6
  mychannel-mycc-install-Org1: c482e2dd6ebe1df1
  mychannel-mycc-install-Org5: 26717d677c0f13b9
  mychannel-smoke: a684baeb71db02fa
  orderer0.example.com-in-sync: e5be62b503920348
  orderer0.example.com-quorum-check: b5e6724bbed67e2c
  orderer1.example.com-in-sync: 0daa2f3d29a81228
  orderer1.example.com-quorum-check: 3e75c9a77aa227f2
  orderer2.example.com-in-sync: d3a1a1e46c33aaea
  orderer2.example.com-quorum-check: 61fb9a463b535b96
  orderers-formed: e5d9b455e446a1f8
  orderers-ready: 24d45a83f5aa99af
  peer0.org1.example.com-in-sync: 224c51e4b52f5ee5
  peer0.org1.example.com-quorum-check: f40d4a10aa9c6357
  peers-Org1-formed: 37fa5af7bf212f60
  peers-Org1-ready: 61dda4c23eb91c01
  peers-Org5-formed: 7068e8fa927b3041
  peers-Org5-ready: 1a455d32c4142fe9
  preflight: 97861c3fc1cbcb05
  revision: 1ecac6e4c50f1209
  revision-publish: 90b8655aa9c18d36
  s1-load-images: 939563f143269bcc
command:remote:Command:
  s1-prepare: 5e49bde9499c1ed9
  s2-prepare: 1ee07c2f132e037a
  s3-prepare: 0c86d541fffd959b
  s4-prepare: 5f9dbbd39dc46a6e
docker:index/container:Container:
  dev-bar.org5.example.com: 25b77b2baf8814dc spec e86b4f1456dc10fb
  dev-foo27.org5.example.com: 5390c203f1904d9e spec dd1188bcc71462e2
  dev-mycc-23664-mychannel-bar.org5.example.com: 26ee3791b9e2e853 spec 7712e8184136d8d8
  dev-mycc-23664-mychannel-foo27.org5.example.com: 8c7f5e3648b0e60f spec 663cf89645da22d6
  dev-mycc-23664-mychannel-peer0.org1.example.com: f2d721f48893ecec spec dca7c426b14cd97d
  dev-orderer0.example.com: d3030a76fb6e35d0 spec 40a06bf1b5144746
  dev-orderer1.example.com: dc0441222ccb9098 spec 1f8df78b4adbe061
  dev-orderer2.example.com: 75cd54e8026db53a spec 180528596d388d48
  dev-peer0.org1.example.com: fa2070a59f988e8f spec e680c9b9ebca5235
  dev-registry: 795b5aa97f20ca74 spec cbeba82a93fc2749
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
pulumi:providers:docker:
  s1-docker: 204318f5a4c04981
  s2-docker: c44c4c371eaecc49
  s3-docker: 1faaabc4b3d0e329
  s4-docker: 6fd506f4db6683fc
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
