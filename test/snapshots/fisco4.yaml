command:local:Command:
  data-check: 6e0a6126a1508b99
  destroy-check: 79f43a78b2a9a63a
  f1-prepare: d6582cba20426233
  f2-prepare: 49b091cc6ef20b64
  f3-prepare: 52ed6c694e15580b
  f4-prepare: 4b7ce6c125c328b3
  network-teardown: fd7ca5b612af526c
  node0-quorum-check: e800c758ee1220bd
  node1-quorum-check: 5bf439ce0fdc5221
  node2-quorum-check: d016f19d380af335
  node3-quorum-check: aed0efa2a1a9e4de
  records-check: 6e0a6126a1508b99
consortium:fisco:ChainRecord:
  fisco-record: d0ca4619d2425eab
consortium:fisco:Committee:
  fisco-committee: 6bef5d25c1f75592
consortium:fisco:ConsensusMembership:
  fisco-membership: 5e3a9360b9d586eb
consortium:fisco:GenesisRecord:
  fisco-genesis: b4fb791c99354fa4
consortium:gate:Healthy:
  fisco-healthy: c10e14809f4acaa2
consortium:gate:InSync:
  node0-in-sync: 984fc22bc668efee
  node1-in-sync: 0e0209fb0775fcee
  node2-in-sync: 59cd0e6860a5fdb2
  node3-in-sync: 2cb116b079a72fa8
consortium:gate:Preflight:
  preflight: 63065d47dfdab41f
consortium:gate:Ready:
  fisco-ready: ce817db76fa5d310
consortium:gate:Registry:
  images-registry-ready: f09e5971a8cb820a
consortium:gate:Service:
  fisco-console-ready: ef099206444cbfd7
consortium:images:Load:
  f1-load-images: 310126d9852042f6
consortium:images:Push:
  images-push: d2c30921aeb146e3
consortium:index:PublishedRevision:
  revision-publish: 059bd07a078871fa
consortium:index:Revision:
  revision: 7803f2a48386436d
docker:index/container:Container:
  fisco4-fisco-console: 4697966c986621a5 spec 89d0b81baaa9ba1d
  fisco4-node0: 28cad4aa7d0eecc8 spec 1f05c4e845c2d53b
  fisco4-node1: c6f06f7bd1a96f7b spec 1ec6c4b2b34d0fb2
  fisco4-node2: a5680c398cb57a86 spec 9e9ca729d2891bf8
  fisco4-node3: dae7339ab3637375 spec 2d0c17f1af1be5b6
  fisco4-registry: 8ca657a059284bd0 spec 66eeec16fdbbec8b
docker:index/remoteImage:RemoteImage:
  fisco-bcos-9f6b26a0-on-f1: cf75f76284a271f2
  fisco-bcos-9f6b26a0-on-f2: cf75f76284a271f2
  fisco-bcos-9f6b26a0-on-f3: cf75f76284a271f2
  fisco-bcos-9f6b26a0-on-f4: cf75f76284a271f2
  fisco-console-c577f9fc-on-f1: 17e5ef22f2bee90c
  registry-901d86a5-on-f1: 144253919595c437
docker:index/volume:Volume:
  fisco4-fisco-console-account: 5f5b613d07e722dd
  fisco4-node0-data: 6a3a3db49bdac63f
  fisco4-node0-log: 1ac013e6c4b6fd7c
  fisco4-node1-data: a8a331c842d0d489
  fisco4-node1-log: 12d22d99544dd89c
  fisco4-node2-data: a4aa429f373909e7
  fisco4-node2-log: 4690be73696adb8d
  fisco4-node3-data: c80799297f5fb67b
  fisco4-node3-log: a7806fb6d5fee0b8
  fisco4-registry-data: 41b98ab69b065030
pulumi:index:Stash:
  fisco-membership-status: aa6897bcbe2d39bc
  status-format: 6971ffd6e9e0a491
pulumi:providers:docker:
  f1-docker: fefeb91250a720cb
  f2-docker: d2ba8ff47c5e09eb
  f3-docker: 98f9f836aab1c530
  f4-docker: f1787214d7da7222
random:index/randomBytes:RandomBytes:
  fisco-keys-agency-bank: 93d750715791a4a6
  fisco-keys-agency-union: 93d750715791a4a6
  fisco-keys-chain: 93d750715791a4a6
  fisco-keys-node-node0: 93d750715791a4a6
  fisco-keys-node-node1: 93d750715791a4a6
  fisco-keys-node-node2: 93d750715791a4a6
  fisco-keys-node-node3: 93d750715791a4a6
random:index/randomId:RandomId:
  network-id: f81e1c90af57c961
random:index/randomPassword:RandomPassword:
  registry-password: d2a9701b0bdae455
tls:index/certRequest:CertRequest:
  registry-tls-request: e61e2379b471b581
tls:index/locallySignedCert:LocallySignedCert:
  registry-tls-cert: 903cf76be9487104
tls:index/privateKey:PrivateKey:
  fisco-keys-channel-bank: bb9d2595923fb7c9
  fisco-keys-channel-node-node0: bb9d2595923fb7c9
  fisco-keys-channel-node-node1: bb9d2595923fb7c9
  fisco-keys-channel-node-node2: bb9d2595923fb7c9
  fisco-keys-channel-node-node3: bb9d2595923fb7c9
  fisco-keys-channel-union: bb9d2595923fb7c9
  fisco-keys-sdk-bank: bb9d2595923fb7c9
  fisco-keys-sdk-union: bb9d2595923fb7c9
  registry-ca-key: 68b2568b5947d64a
  registry-tls-key: 68b2568b5947d64a
tls:index/selfSignedCert:SelfSignedCert:
  registry-ca-cert: 9d8a114b8c82592d
