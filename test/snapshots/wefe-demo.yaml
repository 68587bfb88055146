command:local:Command:
  data-check: 43f36127ddc8afb6
  destroy-check: 5b09cb20c7d86de9
  m1-prepare: c22719c72e708bef
  m1-wefe-files: de6ea1d1d26f0b98
  network-teardown: 981d285a3cea2f6d
  node0-quorum-check: 3a1bc804c2c35299
  node1-quorum-check: b3a542a2d568adba
  records-check: 43f36127ddc8afb6
  u1-prepare: 09b70548d098f747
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
  preflight: 4c29ca1a57f1e759
consortium:gate:Ready:
  fisco-ready: a16fe0b262f97555
consortium:gate:Registry:
  images-registry-ready: a63d5f2af6cac05d
consortium:gate:Service:
  alpha-clickhouse-ready: 9981bd5acced3444
  alpha-iam-portal-web-ready: e5bf0abe7eeeda41
  alpha-iam-web-ready: 14909bd972d25f2a
  alpha-mysql-ready: b0b891906506aeba
  alpha-nacos-ready: fc06d21845fe0d73
  alpha-redis-ready: 88ca01b2d3098a87
  alpha-wefe-board-service-ready: 45196de5ad14c256
  alpha-wefe-board-website-ready: 0dbe65a457ebf38a
  alpha-wefe-flow-ready: 6b357953d2672d07
  alpha-wefe-gateway-ready: 9986bfe5db73abda
  alpha-wefe-serving-service-ready: 9a0c43c7c38c09dd
  alpha-wefe-serving-website-ready: f5a97237c591bf7c
  alpha-welab-gateway-ready: d163e29bed4e4e27
  alpha-welab-iam-ready: 58fd43b2a8386438
  fisco-console-ready: 793eabe701c31f28
  union-mongo-ready: e161660e419d8240
  union-wefe-blockchain-data-sync-ready: 6c3deeb856d02fde
  union-wefe-manager-service-ready: 2c85c3153aa576c9
  union-wefe-manager-website-ready: d53c9d3a6d43a093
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
  wefe-demo-alpha-clickhouse: 063c213af7c5432d spec 5308562bfba83a14
  wefe-demo-alpha-iam-portal-web: d365cb74aeceab5c spec a58600146d46f2ee
  wefe-demo-alpha-iam-web: 3790251b1595945b spec be5b70f1b3e0610d
  wefe-demo-alpha-mysql: ddab6739d534cd12 spec 2956a53e389b2a89
  wefe-demo-alpha-nacos: 46585f9cf034b5fe spec db0ebfae54f392fe
  wefe-demo-alpha-redis: 374f9fa5ac069e96 spec 62847dc29dcccfe9
  wefe-demo-alpha-wefe-board-service: 70fe96e98eb60a05 spec ce3f1f42ecff68f9
  wefe-demo-alpha-wefe-board-website: 46ea2b48c53dbd7f spec 1f04d52c67d7eb4e
  wefe-demo-alpha-wefe-flow: 7fa8c18382278ad4 spec c97106d773956529
  wefe-demo-alpha-wefe-gateway: 51888def7579ebd3 spec 70a6503392477d8b
  wefe-demo-alpha-wefe-serving-service: 3c3c0cc094a03cb9 spec 414e3dd98c0106cb
  wefe-demo-alpha-wefe-serving-website: 150538ea4d26aa8f spec 32e3e37b3bfa6b9f
  wefe-demo-alpha-welab-gateway: cd56732b2804ef4a spec 725c61807a7c0cf3
  wefe-demo-alpha-welab-iam: e828a38c36727aa4 spec 6a6b7b027095fb3d
  wefe-demo-fisco-console: f7e1acac50198e32 spec 650dd8fd23816f6f
  wefe-demo-node0: f1fff828a91d7a58 spec abd1abe257b795e5
  wefe-demo-node1: bffbb1b2c99bde86 spec faa819e6c6319620
  wefe-demo-registry: a81b4c38770b082e spec eea24d79bc772bc7
  wefe-demo-union-mongo: 282973d915434937 spec f7ff682b46975736
  wefe-demo-union-wefe-blockchain-data-sync: 87fbaf4d2c0c2481 spec c87900188c5e2dbf
  wefe-demo-union-wefe-manager-service: 55bf04cff1b043da spec 6f1c2f73c18c2043
  wefe-demo-union-wefe-manager-website: 970421fc7c0579f9 spec 1cd2579284f3cca7
  wefe-demo-union-wefe-union-service: 6431130dbcb46ae6 spec 04f150efa5a507db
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
