command:local:Command:
  data-check: 43f36127ddc8afb6
  destroy-check: 5b09cb20c7d86de9
  m1-prepare: 558b4e4aa6144503
  m1-wefe-files: de6ea1d1d26f0b98
  network-teardown: 981d285a3cea2f6d
  node0-quorum-check: 3a1bc804c2c35299
  node1-quorum-check: b3a542a2d568adba
  records-check: 43f36127ddc8afb6
  u1-prepare: 2283c149be8df645
  u1-wefe-files: 645807b90a76f74a
consortium:fisco:ChainRecord:
  fisco-record: 459f5fbad5e340f9
consortium:fisco:Committee:
  fisco-committee: ec39f774cc9ffb17
consortium:fisco:ConsensusMembership:
  fisco-membership: 1d068fcb33f73754
consortium:fisco:Contracts:
  wefe-contracts: 398d13561fc80822
consortium:fisco:GenesisRecord:
  fisco-genesis: 71d8ba77ae4d6cde
consortium:gate:Healthy:
  fisco-healthy: 32e49e1c2ef33dba
consortium:gate:InSync:
  node0-in-sync: b30a21a2e4106bd0
  node1-in-sync: 7c732b1c7eff0fe7
consortium:gate:Preflight:
  preflight: 16e0ff314a3b639b
consortium:gate:Ready:
  fisco-ready: a16fe0b262f97555
consortium:gate:Registry:
  images-registry-ready: a63d5f2af6cac05d
consortium:gate:Service:
  alpha-clickhouse-ready: 4f8c3cd9c2e6e05a
  alpha-iam-portal-web-ready: c604b7b5499763b6
  alpha-iam-web-ready: 848e1419b3c66bc4
  alpha-mysql-ready: 2834656a5bc06402
  alpha-nacos-ready: aac5d9d7ba602849
  alpha-redis-ready: 2270fe501f80240e
  alpha-wefe-board-service-ready: dd18101cf8df2c25
  alpha-wefe-board-website-ready: 1c59793b92c4be87
  alpha-wefe-flow-ready: b061205c979c1dae
  alpha-wefe-gateway-ready: be1b4f03e961f421
  alpha-wefe-serving-service-ready: 1b84bc3be622e571
  alpha-wefe-serving-website-ready: 775d9ead9de79485
  alpha-welab-gateway-ready: 579f58fb1290d4b9
  alpha-welab-iam-ready: 7598037ac316138f
  fisco-console-ready: 793eabe701c31f28
  union-mongo-ready: 6332b5ceeb5c6c00
  union-wefe-blockchain-data-sync-ready: bdb38061e18033b4
  union-wefe-manager-service-ready: 4c9e15c08a897674
  union-wefe-manager-website-ready: 2c192a151bed9440
  union-wefe-union-service-ready: a24076dc4979eaf9
consortium:images:Load:
  u1-load-images: a14cf741551051f7
consortium:images:Push:
  images-push: ee2b760ff192662c
consortium:index:PublishedRevision:
  revision-publish: bf8a7756c291b390
consortium:index:Revision:
  revision: 1adcfb59962fbb27
docker:index/container:Container:
  wefe-demo-alpha-clickhouse: cc435917e5db2290 spec 9f299f58e0b52636
  wefe-demo-alpha-iam-portal-web: 1902a7ec8cfe8f54 spec a715420f7241376d
  wefe-demo-alpha-iam-web: a703530e3fc345bf spec 2ed9d3fb7d4d86d6
  wefe-demo-alpha-mysql: 472332bcef1fae17 spec 5300bfc7865a6e75
  wefe-demo-alpha-nacos: 67ff7e2210afead7 spec 438bb7f14f3b0223
  wefe-demo-alpha-redis: d55a19a285f3b208 spec 0b7eaaa8f5210e4c
  wefe-demo-alpha-wefe-board-service: 6c4b57df47fa47da spec ba90064220789a6e
  wefe-demo-alpha-wefe-board-website: 2ef11dbd68de9338 spec 6df784d314d6d91a
  wefe-demo-alpha-wefe-flow: 110dcdc3e0d8c6ca spec 1f6697a09bc6887d
  wefe-demo-alpha-wefe-gateway: d4da104e9e64c591 spec 5f727bcfa1ac0697
  wefe-demo-alpha-wefe-serving-service: 8de7fefc51d2c6e9 spec ebfcb3f7dd5f0447
  wefe-demo-alpha-wefe-serving-website: 8e5007b501a5de8c spec 50e761f7169f855c
  wefe-demo-alpha-welab-gateway: c7da0468823869b0 spec 317446e6f41dc512
  wefe-demo-alpha-welab-iam: e3868ceae95405e3 spec 5a8283069f302449
  wefe-demo-fisco-console: f7e1acac50198e32 spec 650dd8fd23816f6f
  wefe-demo-node0: f1fff828a91d7a58 spec abd1abe257b795e5
  wefe-demo-node1: bffbb1b2c99bde86 spec faa819e6c6319620
  wefe-demo-registry: a81b4c38770b082e spec eea24d79bc772bc7
  wefe-demo-union-mongo: b7e1a8ee44dbe1dc spec 66fb19e0fb9dfbb4
  wefe-demo-union-wefe-blockchain-data-sync: 707da1d9e43c996a spec 952126cd4b98fe16
  wefe-demo-union-wefe-manager-service: c8097a3f45c4ede6 spec 40a08b5ea18b4255
  wefe-demo-union-wefe-manager-website: 2ae9d662bd5862df spec 136ac5085af02271
  wefe-demo-union-wefe-union-service: b7f13a8216310548 spec a6cb95bf03c688ca
docker:index/network:Network:
  wefe-demo-wefe-on-m1: eb9c2ebcf000ed7d
  wefe-demo-wefe-on-u1: eb9c2ebcf000ed7d
docker:index/remoteImage:RemoteImage:
  clickhouse-stand-in-22.8-b2666b81-on-m1: d94a70f53d6f6fe2
  fisco-bcos-9f6b26a0-on-u1: cf75f76284a271f2
  fisco-console-c577f9fc-on-u1: 17e5ef22f2bee90c
  mariadb-10.11-6c03a631-on-m1: 7638e1e3c3ab01fd
  mongo-stand-in-5.0.21-cea3b3ce-on-u1: c434dc5835d1b1e4
  nacos-stand-in-2.2-a705c238-on-m1: df83baeb7ab07838
  nginx-1.22-9e47d020-on-m1: 974aadbaa5972d49
  nginx-1.22-9e47d020-on-u1: 974aadbaa5972d49
  redis-7.0-13f1a0d9-on-m1: f1be901d030a4140
  registry-901d86a5-on-u1: 144253919595c437
  wefe-blockchain-data-sync-stand-in-3.8.3-eade888a-on-u1: 940ee2c2a1781418
  wefe-board-service-stand-in-3.8.3-152d6c78-on-m1: 1227d4c2df321f4a
  wefe-flow-stand-in-3.8.3-84370475-on-m1: fd49783258af9f39
  wefe-gateway-stand-in-3.8.3-9ff26551-on-m1: 4abeaeb28d274793
  wefe-manager-service-stand-in-3.8.3-28fdadc6-on-u1: f77229fc2c794832
  wefe-serving-service-stand-in-3.8.3-1635ebfc-on-m1: 48fad0cb4fa49b13
  wefe-union-service-stand-in-3.8.3-d580fa80-on-u1: e610ed937bda12da
  welab-gateway-stand-in-3.8.3-e8226c1c-on-m1: 34971a08592b4113
  welab-iam-stand-in-3.8.3-383e6bf0-on-m1: 4ec3b65d01a04d67
docker:index/volume:Volume:
  wefe-demo-alpha-clickhouse-data-clickhouse-16757d: 3a333578d3df5ea6
  wefe-demo-alpha-mysql-data-mysql-f0174f: 8985c9170b5263eb
  wefe-demo-alpha-nacos-data-nacos-b12062: a147dc42e4f988ee
  wefe-demo-alpha-redis-redis-redis-data: 9da84ad9ad90b775
  wefe-demo-alpha-wefe-board-service-data-logs-wefe-board-service-8f1190: ce5d21320c325dff
  wefe-demo-alpha-wefe-board-service-data-wefe_file_upload_dir-eebfc6: db80a37bdfacd786
  wefe-demo-alpha-wefe-flow-data-logs-wefe-flow-b0667f: 1c4e86b3ab9bfbf9
  wefe-demo-alpha-wefe-gateway-data-logs-wefe-gateway-30bce3: 8554925f1e4c638a
  wefe-demo-alpha-wefe-serving-service-data-logs-wefe-serving-service-3594f8: 28a312408c6e9ba4
  wefe-demo-alpha-welab-gateway-data-logs-welab-gateway-9e54a8: 5711851c722920ef
  wefe-demo-alpha-welab-iam-data-logs-welab-iam-b61384: 969ce6868a2bf6ff
  wefe-demo-fisco-console-account: fd69937d5cf29c56
  wefe-demo-node0-data: 3847373089c12b5f
  wefe-demo-node0-log: d1d1c31be2639453
  wefe-demo-node1-data: 5b8afc043d74b1a8
  wefe-demo-node1-log: d021c57e479508a0
  wefe-demo-registry-data: 2f0d64d834eed2d9
  wefe-demo-union-mongo-data-mongo-122b02: 8b43dacf65d3cfc2
  wefe-demo-union-wefe-blockchain-data-sync-data-logs-wefe-blockchain-data-sync-b2c067: c59d3615e42069c1
  wefe-demo-union-wefe-manager-service-data-logs-wefe-manager-service-4b6b35: fb0b919491d46729
  wefe-demo-union-wefe-union-service-data-logs-wefe-union-service-3dfe96: 03ac98e71df7db0f
pulumi:index:Stash:
  fisco-membership-status: aa6897bcbe2d39bc
  status-format: 6971ffd6e9e0a491
pulumi:providers:docker:
  m1-docker: 9d1b921a773a5624
  u1-docker: d974e61548cd6d5c
random:index/randomBytes:RandomBytes:
  fisco-keys-agency-union: 93d750715791a4a6
  fisco-keys-chain: 93d750715791a4a6
  fisco-keys-node-node0: 93d750715791a4a6
  fisco-keys-node-node1: 93d750715791a4a6
random:index/randomId:RandomId:
  network-id: f81e1c90af57c961
random:index/randomPassword:RandomPassword:
  registry-password: d2a9701b0bdae455
tls:index/certRequest:CertRequest:
  registry-tls-request: e61e2379b471b581
tls:index/locallySignedCert:LocallySignedCert:
  registry-tls-cert: 903cf76be9487104
tls:index/privateKey:PrivateKey:
  fisco-keys-channel-node-node0: bb9d2595923fb7c9
  fisco-keys-channel-node-node1: bb9d2595923fb7c9
  fisco-keys-channel-union: bb9d2595923fb7c9
  fisco-keys-sdk-union: bb9d2595923fb7c9
  registry-ca-key: 68b2568b5947d64a
  registry-tls-key: 68b2568b5947d64a
tls:index/selfSignedCert:SelfSignedCert:
  registry-ca-cert: 9d8a114b8c82592d
