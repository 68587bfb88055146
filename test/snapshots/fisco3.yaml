command:local:Command:
  a1-load-images: 71efef37a2095474
  a1-prepare: 4dbf8f4935f52e22
  a2-prepare: 823f8a8a28eff593
  a3-prepare: aa193babb1ffb23f
  a4-prepare: c50725b056237a62
  fisco-healthy: acc5e486bbe5bff0
  fisco-genesis: 87bbfbdc91247811
  fisco-membership: 1e7a62aca11aaba0
  fisco-ready: 66df92994d862367
  fisco-record: b6e91dd45edb872e
  images-push: 12f2bc11c7efa077
  images-registry-ready: 3b9075c1127bfefb
  network-teardown: 87d78b273c49462d
  node0-in-sync: 7aea26941651a06b
  node0-quorum-check: 2b5393580c747cec
  node1-in-sync: 15ea13dacbb6ed0c
  node1-quorum-check: 3d90b18c37348f5c
  node2-in-sync: ed66f69f234039fa
  node2-quorum-check: fcd8eb66f69726f6
  node3-in-sync: a31331927dee76ce
  node3-quorum-check: 5e2bbb42f6ef76c1
  node4-in-sync: 13c10ff2b00711f7
  node4-quorum-check: c664308d2ab7161a
  preflight: f7fcb1f09b308960
  revision: 0c380cd87d888871
  revision-publish: a939cc5f95b2c3d2
docker:index/container:Container:
  fisco3-node0: 3d90d7e0d7d70de0 spec 1c75ffb37f3dd495
  fisco3-node1: 0505649fe49da6bd spec 5897f66bec8bf4cc
  fisco3-node2: f48f05cc7fb11ec3 spec b652e6c2439fc816
  fisco3-node3: 52dcbd8f845926d5 spec 7d37437aa817619d
  fisco3-node4: 714f30644077138c spec 272294b311cd5bb6
  fisco3-registry: cc110cd83ee28ef6 spec 57622ce08d690f77
docker:index/remoteImage:RemoteImage:
  fisco-bcos-air-ee026edd-on-a1: 4ae54f077c4a1cd3
  fisco-bcos-air-ee026edd-on-a2: 4ae54f077c4a1cd3
  fisco-bcos-air-ee026edd-on-a3: 4ae54f077c4a1cd3
  fisco-bcos-air-ee026edd-on-a4: 4ae54f077c4a1cd3
  registry-901d86a5-on-a1: 144253919595c437
docker:index/volume:Volume:
  fisco3-node0-data: 04abcd5dd4f8c880
  fisco3-node0-log: 56425d1c7c034918
  fisco3-node1-data: 593a75fbfa25d698
  fisco3-node1-log: de059ffb074aa920
  fisco3-node2-data: 98d7ef89591e89b4
  fisco3-node2-log: 576757c32fdb4c87
  fisco3-node3-data: a7b3525fad707348
  fisco3-node3-log: 5b87eb33b3953aa8
  fisco3-node4-data: b475c2460d1b641c
  fisco3-node4-log: 867bd451aff324e8
  fisco3-registry-data: 242022c069fe7419
pulumi:index:Stash:
  status-format: 29d1372a56187d16
pulumi:providers:docker:
  a1-docker: dbcffcf32ed42be4
  a2-docker: 3a6edf68e65f29f4
  a3-docker: ff07fe6eba74b565
  a4-docker: 0960ca4fa671576c
random:index/randomBytes:RandomBytes:
  fisco-keys-admin: 93d750715791a4a6
  fisco-keys-node-node0: 93d750715791a4a6
  fisco-keys-node-node1: 93d750715791a4a6
  fisco-keys-node-node2: 93d750715791a4a6
  fisco-keys-node-node3: 93d750715791a4a6
  fisco-keys-node-node4: 93d750715791a4a6
random:index/randomId:RandomId:
  network-id: f81e1c90af57c961
random:index/randomPassword:RandomPassword:
  registry-password: d2a9701b0bdae455
tls:index/certRequest:CertRequest:
  registry-tls-request: e61e2379b471b581
tls:index/locallySignedCert:LocallySignedCert:
  registry-tls-cert: 903cf76be9487104
tls:index/privateKey:PrivateKey:
  fisco-keys-agency-bank: bb9d2595923fb7c9
  fisco-keys-agency-insurer: bb9d2595923fb7c9
  fisco-keys-chain: bb9d2595923fb7c9
  fisco-keys-sdk-bank: bb9d2595923fb7c9
  fisco-keys-sdk-insurer: bb9d2595923fb7c9
  fisco-keys-tls-node0: bb9d2595923fb7c9
  fisco-keys-tls-node1: bb9d2595923fb7c9
  fisco-keys-tls-node2: bb9d2595923fb7c9
  fisco-keys-tls-node3: bb9d2595923fb7c9
  fisco-keys-tls-node4: bb9d2595923fb7c9
  registry-ca-key: 68b2568b5947d64a
  registry-tls-key: 68b2568b5947d64a
tls:index/selfSignedCert:SelfSignedCert:
  registry-ca-cert: 9d8a114b8c82592d
