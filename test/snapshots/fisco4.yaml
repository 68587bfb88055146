command:local:Command:
  f1-load-images: 709ffaa1a0aa27a8
  f1-prepare: 94aa8723b4f86eb2
  f2-prepare: 3f29af50248c3ecb
  f3-prepare: f68b7fab5d8ba2aa
  f4-prepare: dc65d4ca6f28f1b3
  fisco-console-ready: e69c99cf49d898e3
  fisco-healthy: 87069a8a687064d0
  fisco-genesis: 04c3883155da384e
  fisco-membership: c4e853f3455e9762
  fisco-ready: 8c71216f4a507e4e
  fisco-record: b203131c16b8db40
  images-push: 4de526eb47f3dbce
  images-registry-ready: fdc784f48a9f2650
  network-teardown: 8c3f584b58bf1b30
  node0-in-sync: cf7e05210bc0b5f9
  node0-quorum-check: a2a5cfa5c2f84b74
  node1-in-sync: 4cd8ac412b4e2c89
  node1-quorum-check: 50555b795761900f
  node2-in-sync: 14db25b1c8a41514
  node2-quorum-check: b9f1ae6d8860bdc9
  node3-in-sync: d07892cce11325ee
  node3-quorum-check: 9f9ed6941a6b6bb2
  preflight: bcb2879edc4a7415
  revision: 26fd09ec209c8e46
  revision-publish: b7432c6b0d1c7c79
docker:index/container:Container:
  fisco4-fisco-console: 844a7226414d966d spec bbfa1607dd2b8774
  fisco4-node0: 0ef381e66542e9d0 spec 2361dba2436cf944
  fisco4-node1: 1bc83da218fe15fd spec 5d3f475ecdc34632
  fisco4-node2: 009e916b499ec89e spec 188ca2e531554150
  fisco4-node3: 273856e9654ca980 spec 15e4c3e4cf10df90
  fisco4-registry: 33b89d28fc3a75d2 spec 9fda0faf3ee35504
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
  status-format: 29d1372a56187d16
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
