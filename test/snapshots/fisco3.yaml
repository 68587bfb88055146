command:local:Command:
  a1-prepare: e06ff39f7723a469
  a2-prepare: d547b24dd80e4bb5
  a3-prepare: c3944f6a1adb1299
  a4-prepare: 7ae996a7242341cf
  data-check: badef56b54aff021
  destroy-check: cbfe162c71c664a6
  network-teardown: 1cae543cb1132ad9
  node0-quorum-check: 632fa8958554d5a0
  node1-quorum-check: 51dfec62494743fc
  node2-quorum-check: fda5572b8d4d07e1
  node3-quorum-check: 9305372923e4fd02
  node4-quorum-check: 7030597b982b2900
  records-check: badef56b54aff021
consortium:fisco:ChainRecord:
  fisco-record: a5a9a2ccda42f722
consortium:fisco:ConsensusMembership:
  fisco-membership: 25c354c0ca874d3c
consortium:fisco:GenesisRecord:
  fisco-genesis: c80bd4da09404a89
consortium:gate:Healthy:
  fisco-healthy: 6e5d91f53eaf88a1
consortium:gate:InSync:
  node0-in-sync: fa8da634627cd161
  node1-in-sync: 5b1a848db3530303
  node2-in-sync: a1688d3d9bd2169a
  node3-in-sync: 6e07636521251f1e
  node4-in-sync: 37a06bdc001449f7
consortium:gate:Preflight:
  preflight: b467fd581f4447a3
consortium:gate:Ready:
  fisco-ready: 1b57783721eeb405
consortium:gate:Registry:
  images-registry-ready: aa36f258cc226894
consortium:images:Load:
  a1-load-images: 6f0280c83d10031b
consortium:images:Push:
  images-push: 2c3f092770a53365
consortium:index:PublishedRevision:
  revision-publish: 9224033ead1f4dda
consortium:index:Revision:
  revision: 11aac864138ef5e8
docker:index/container:Container:
  fisco3-node0: 3112fd5e59de0210 spec e72e6cfe3d387e0a
  fisco3-node1: f963727c16d5869d spec 5fc3b03a0b8942e4
  fisco3-node2: 47aeb990e00a2b3d spec aad6f62bba3cafc4
  fisco3-node3: c62cfe68cc888820 spec 31885cf37e52cdd9
  fisco3-node4: 32a4ea53fc39336a spec e256b92e04846790
  fisco3-registry: 6d5c2b651900bd52 spec f25544e9c593a1d2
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
  fisco-membership-status: aa6897bcbe2d39bc
  status-format: 6971ffd6e9e0a491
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
