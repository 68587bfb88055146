command:local:Command:
  alpha-clickhouse-ready: 6455c99b4ae62642
  alpha-iam-portal-web-ready: 89ac13e4604b7b58
  alpha-iam-web-ready: 8a6bf4eb3d5f1eda
  alpha-mysql-ready: d7e2e6e4f43fa54e
  alpha-nacos-ready: 860205c15a431d64
  alpha-redis-ready: 02604cc26b97f3b2
  alpha-wefe-board-service-ready: 1bcfc2f9e4f564cd
  alpha-wefe-board-website-ready: a32e8aef4b9ccf00
  alpha-wefe-flow-ready: db4400cc120a662c
  alpha-wefe-gateway-ready: 3786a1841a02838d
  alpha-wefe-serving-service-ready: dce72ddadc9f200a
  alpha-wefe-serving-website-ready: 650596dea1ccc5eb
  alpha-welab-gateway-ready: d2758fd5e898dc34
  alpha-welab-iam-ready: 6dcf671e7ed5d723
  fisco-console-ready: aef7c088394f7277
  fisco-healthy: d3435f4aeeb824fd
  fisco-genesis: 4dc4345358230c40
  fisco-membership: 9caf170e13624279
  fisco-ready: 193c1362d16d4ada
  fisco-record: 301e45988d7f2d12
  images-push: b1347f7981bcea3f
  images-registry-ready: aa2b7a7c229b68a3
  m1-prepare: 963f162129c546d7
  m1-wefe-files: 438c4df0a509f18c
  network-teardown: ce80181656de6aaa
  node0-in-sync: 3ff820e9cfa38b33
  node0-quorum-check: 86393c130589aad4
  node1-in-sync: 05cf934b621b0f3e
  node1-quorum-check: 947672ebcf6042af
  preflight: 0aa339b86896e74d
  revision: e2283122794443c4
  revision-publish: a3900e093e46703c
  u1-load-images: a2ef508fccb45ed7
  u1-prepare: a52ff20b8dda376e
  u1-wefe-files: 146a2d423ee9049e
  union-mongo-ready: e0d360d45382548a
  union-wefe-blockchain-data-sync-ready: cd37b5987e25c045
  union-wefe-manager-service-ready: c0dc5d4bda967c92
  union-wefe-manager-website-ready: 15f6d71065e5a896
  union-wefe-union-service-ready: 254c47e03d753652
  wefe-contracts: 5977263b7ef58722
docker:index/container:Container:
  wefe-demo-alpha-clickhouse: cd0e7dc2f4534efc spec b5180c7613c5774e
  wefe-demo-alpha-iam-portal-web: 3f614d94fea32c66 spec 2c2e852d92a773f9
  wefe-demo-alpha-iam-web: e49e812361affafa spec 530379769632e57d
  wefe-demo-alpha-mysql: fcb4d03cc1c71821 spec e4775e5c85874472
  wefe-demo-alpha-nacos: ccd9515f1fcc9b28 spec 287a6a8e1e38704c
  wefe-demo-alpha-redis: 339f453a8775be0a spec 13be26ebd2108709
  wefe-demo-alpha-wefe-board-service: 34cf92862f9985ba spec ef13649ff84ce2b5
  wefe-demo-alpha-wefe-board-website: 366bd5a1ccadad7a spec e6e2f5e790f70140
  wefe-demo-alpha-wefe-flow: 604dea0c405a9a43 spec bd683bcb7c8430c4
  wefe-demo-alpha-wefe-gateway: 1bf335fec517e618 spec 339b44e40aad406a
  wefe-demo-alpha-wefe-serving-service: ba47fcd012511cb4 spec 2f9bf24d9dc75c52
  wefe-demo-alpha-wefe-serving-website: 3f34580114fe66f2 spec 2bd69cf932bf4379
  wefe-demo-alpha-welab-gateway: fa4d8be6c9f73205 spec 44a34d19b1e42d51
  wefe-demo-alpha-welab-iam: c16baa02891f6e12 spec 56282cb9a5ab1d75
  wefe-demo-fisco-console: 267eb6c70c67a92e spec 8a2c97c944c04357
  wefe-demo-node0: 73d5175508411048 spec 8c7ba9ffb6f56c42
  wefe-demo-node1: dfe9805417c5c8b1 spec 386228537eaa8a5a
  wefe-demo-registry: cf8bc9441641d5f6 spec 774d1d0c820f42a4
  wefe-demo-union-mongo: 11400efb53fd1013 spec ed8e01940ae2d85a
  wefe-demo-union-wefe-blockchain-data-sync: b94b5b1f18ebfa62 spec e53d203c1b709bf6
  wefe-demo-union-wefe-manager-service: 20205539cfc52484 spec 4dd828d4637d8724
  wefe-demo-union-wefe-manager-website: 85e5eee08a72f74e spec 34dad1d6e76904e0
  wefe-demo-union-wefe-union-service: 5396d11a7d9605e0 spec b4796fa3e41bc17b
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
  status-format: 29d1372a56187d16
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
