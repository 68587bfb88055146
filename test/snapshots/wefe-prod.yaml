command:local:Command:
  alpha-clickhouse-ready: 6059245b6e99ed0e
  alpha-iam-portal-web-ready: a2c9906fbace8640
  alpha-iam-web-ready: c7876e62429daeef
  alpha-mysql-ready: bac58dea4d206d82
  alpha-nacos-ready: 3dc046ba0044c92a
  alpha-redis-ready: c7ef03fc7ff19700
  alpha-wefe-board-service-ready: 85de571178f7ebfc
  alpha-wefe-board-website-ready: 06ff231f968170f2
  alpha-wefe-flow-ready: 8326d3c5c6f15a2a
  alpha-wefe-fusion-service-ready: 21eeab6dc36cc690
  alpha-wefe-fusion-website-ready: 6d6970f02b12460b
  alpha-wefe-gateway-ready: 6dde332af5a5efe2
  alpha-wefe-serving-service-ready: c9909dac55fe45cf
  alpha-wefe-serving-website-ready: b1ae99a81a9fec59
  alpha-welab-gateway-ready: 35564b419563743a
  alpha-welab-iam-ready: b4108d55514878ba
  beta-clickhouse-ready: d34c9da133f8aba2
  beta-iam-portal-web-ready: bde50e9f4663a8f8
  beta-iam-web-ready: ad11d8b18856f787
  beta-mysql-ready: 1364b71d6c580753
  beta-nacos-ready: 9cd2da7ce220e2cd
  beta-redis-ready: 2869af59df151906
  beta-wefe-board-service-ready: 5707efbe01d80954
  beta-wefe-board-website-ready: 3b2951521939c5a8
  beta-wefe-flow-ready: f1ba1ee6001a83b1
  beta-wefe-gateway-ready: e7936381f2547a6c
  beta-welab-gateway-ready: aa484a137e79e1ca
  beta-welab-iam-ready: a857348ddae10af0
  f1-prepare: 88480265406d76b7
  f2-prepare: 61beee43c14d761e
  f3-prepare: d08b05909daef00a
  fisco-console-ready: 987b1d7ff5e13834
  fisco-healthy: ef0ea23b368853e1
  fisco-genesis: e6766770c19df055
  fisco-membership: c0742cee0ac1161e
  fisco-ready: eb4f8f2b2cbb5d2e
  fisco-record: def0fa56fd09c0aa
  gamma-clickhouse-ready: b241124579b011b4
  gamma-iam-portal-web-ready: 4deb391be4af1d70
  gamma-iam-web-ready: 371eb16697ca6dec
  gamma-mysql-ready: 51254328954205ae
  gamma-nacos-ready: 4734b411c4ea0953
  gamma-redis-ready: aaa0d5d94ca6b8bc
  gamma-root-organization: 8b1b62c8dc1f9704
  gamma-wefe-board-service-ready: 64cacc4535c10b8b
  gamma-wefe-board-website-ready: 8a80008e1f144bc0
  gamma-wefe-flow-ready: 87edc803ae0a4100
  gamma-wefe-gateway-ready: a653503e325429e2
  gamma-welab-gateway-ready: e353a81801e54470
  gamma-welab-iam-ready: d39d6ec52c154496
  images-push: a449d576e242ecb4
  images-registry-ready: ad38e97e43d68a85
  m1-prepare: 16033db0a4a0ad96
  m1-wefe-files: 547b262195c5a1d1
  m2-prepare: 46ba0e8974b3c45f
  m2-wefe-files: a6eced59d30bc17f
  m3-prepare: c2b0970ec5470c62
  m3-wefe-files: 15708ad8049fed64
  network-teardown: 78603a70082ec91b
  node0-in-sync: c705724320b49725
  node0-quorum-check: b06a90ba18dbe396
  node1-in-sync: 124cbddb3831049a
  node1-quorum-check: 45c561df06dea3db
  node2-in-sync: b6de039759b810ac
  node2-quorum-check: 08495b0ac8a99b95
  node3-in-sync: 15b445d7a2f63bed
  node3-quorum-check: 03f6edc1e4c69dd8
  preflight: a6be01c5b969287d
  revision: a50a24c83cf04e65
  revision-publish: 777d8dab348676d4
  u1-prepare: 3376f6fead152a6a
  u1-wefe-files: c865d77bbbcd31cc
  union-mongo-ready: 76e14b6b2ea078c1
  union-wefe-blockchain-data-sync-ready: b6b7aca4963a2d64
  union-wefe-manager-service-ready: 06573d32b5d7d767
  union-wefe-manager-website-ready: 8fe9c2bff536fd49
  union-wefe-union-service-ready: 3c7def67cde16ffd
  wefe-contracts: cf3672a0002588ef
docker:index/container:Container:
  wefe-prod-alpha-clickhouse: c408ac14152f1ca9 spec b55c615972042606
  wefe-prod-alpha-iam-portal-web: 8d058322460d567a spec bcdf3b81756bbacd
  wefe-prod-alpha-iam-web: 3867b45b0e144f88 spec 88d0016391cf7096
  wefe-prod-alpha-mysql: 2f7f0b8a9129c383 spec aaacf6d75ef92f25
  wefe-prod-alpha-nacos: 8c45cce9f453908d spec a42f7bd18af33980
  wefe-prod-alpha-redis: 9f727b04183f11c6 spec d7a3811ed7eb68f7
  wefe-prod-alpha-wefe-board-service: 934e50cfcdbc4fa8 spec 341949f94c5f2352
  wefe-prod-alpha-wefe-board-website: 1780687fd748a73f spec a6aa3dbbde175e5a
  wefe-prod-alpha-wefe-flow: de51cdc28dbc8a97 spec 92d217b0b84dfc44
  wefe-prod-alpha-wefe-fusion-service: 6380d9061678620f spec d193414f49ea9523
  wefe-prod-alpha-wefe-fusion-website: 182287c3809c8bf1 spec 2aa938e87234777b
  wefe-prod-alpha-wefe-gateway: 6e9736d99511be54 spec fbbf2b989ac4e166
  wefe-prod-alpha-wefe-serving-service: f38a127e04f85b1f spec b6f01eef60a83312
  wefe-prod-alpha-wefe-serving-website: becc16a59326085e spec 2b4b4c40c6368823
  wefe-prod-alpha-welab-gateway: 7543e8edf2f1edd6 spec 2ea8f6009f9ae582
  wefe-prod-alpha-welab-iam: bcdc0a040bcec0b6 spec ab4a5e2d8b6ea6bf
  wefe-prod-beta-clickhouse: e2a37e6fca547eaa spec 7c7542508ee99a62
  wefe-prod-beta-iam-portal-web: d2f783b569fd818e spec 44d90e474a06d23b
  wefe-prod-beta-iam-web: d71e982bdb384a1b spec 546219c4538fd9fb
  wefe-prod-beta-mysql: 023eaf20ebdf6cbd spec 5260f3eeb0fab6de
  wefe-prod-beta-nacos: 783c7f4c4d3226f5 spec 7ead7c9cd616d3aa
  wefe-prod-beta-redis: c3fed7bd6b3fb63b spec af485bfab82b17d5
  wefe-prod-beta-wefe-board-service: 764beb3ef0947ad4 spec 180e1b93ee20a3fb
  wefe-prod-beta-wefe-board-website: de47bed0be660ae0 spec 750aa7ea8489c7f6
  wefe-prod-beta-wefe-flow: 3c465e2875bc6177 spec f5e84f5f1ff789b2
  wefe-prod-beta-wefe-gateway: fb5a6b4af1d4f615 spec 578d70a20bb2fc4c
  wefe-prod-beta-welab-gateway: 2949b6d73718a2db spec 216256c3644810db
  wefe-prod-beta-welab-iam: 19cc74765c6ae342 spec 7d926ceab4f414a3
  wefe-prod-fisco-console: 846c417298b7def7 spec f84d22692b97e5cc
  wefe-prod-gamma-clickhouse: 4de4e868ace68e2f spec 7137c83aaaae40d3
  wefe-prod-gamma-iam-portal-web: bcb30e4835773617 spec b58f480b6e514a82
  wefe-prod-gamma-iam-web: c2da5e2365b710d0 spec 77f6102e5886ecc2
  wefe-prod-gamma-mysql: f2bc62f3543ee0d2 spec 287c42866287dd9a
  wefe-prod-gamma-nacos: 5c897c3cd699ef2a spec ea7b181aa5d23c38
  wefe-prod-gamma-redis: 17b5bf816811a076 spec 39265dd8104ff750
  wefe-prod-gamma-wefe-board-service: 4994a7a7d5734c1f spec cba7553c0af5972c
  wefe-prod-gamma-wefe-board-website: 7a0d3996b8957310 spec b4a646ec224c579f
  wefe-prod-gamma-wefe-flow: 0f6879b6ce69a5cf spec 996789e365eb51c8
  wefe-prod-gamma-wefe-gateway: 0d1efecd37904867 spec 1b350aeb1eb71dbc
  wefe-prod-gamma-welab-gateway: a35020f32ee0b058 spec 338330f59ab5f333
  wefe-prod-gamma-welab-iam: d077f818848dbba3 spec f8b08eb231326ea8
  wefe-prod-node0: 7c3cefa889bbf453 spec f8677e0e267347b8
  wefe-prod-node1: 20e3a238eb486132 spec 5ab5aca8386d7656
  wefe-prod-node2: e0d1c948b053a942 spec 3a53fa2625fcbf6f
  wefe-prod-node3: 9299f5fe8a0ea937 spec e6520e8abe5fe19c
  wefe-prod-registry: 67e662f0a768df72 spec bb66211e8033748d
  wefe-prod-union-mongo: da7832ddbd91c700 spec e6fa1cf101687d4e
  wefe-prod-union-wefe-blockchain-data-sync: 1cb7904934d4c426 spec e062ddb67559f9d0
  wefe-prod-union-wefe-manager-service: e570a01449c0ce2b spec 780ca29c9ed0e372
  wefe-prod-union-wefe-manager-website: ea3cc38072e896d1 spec cc0d851c45578dc1
  wefe-prod-union-wefe-union-service: bd53ea7fef88c382 spec 5c40fd826dd387b1
docker:index/network:Network:
  wefe-prod-wefe-on-m1: 6d32e23221830b0c
  wefe-prod-wefe-on-m2: 6d32e23221830b0c
  wefe-prod-wefe-on-m3: 6d32e23221830b0c
  wefe-prod-wefe-on-u1: 6d32e23221830b0c
docker:index/remoteImage:RemoteImage:
  clickhouse-stand-in-22.8-7cd88acb-on-m1: 91c33fd891793c19
  clickhouse-stand-in-22.8-7cd88acb-on-m2: 91c33fd891793c19
  clickhouse-stand-in-22.8-7cd88acb-on-m3: 91c33fd891793c19
  fisco-console-ccafed54-on-u1: 511b33d6b7606b0e
  fiscobcos-d603528f-on-f1: 1941d9ffe0a3a04f
  fiscobcos-d603528f-on-f2: 1941d9ffe0a3a04f
  fiscobcos-d603528f-on-f3: 1941d9ffe0a3a04f
  fiscobcos-d603528f-on-u1: 1941d9ffe0a3a04f
  mariadb-10.11-86cd5ef1-on-m1: b0062ebb2b651174
  mariadb-10.11-86cd5ef1-on-m2: b0062ebb2b651174
  mariadb-10.11-86cd5ef1-on-m3: b0062ebb2b651174
  mongo-stand-in-5.0.21-3407f724-on-u1: 39a974122b55eac1
  nacos-stand-in-2.2-3c5e0e17-on-m1: "3378290794015264"
  nacos-stand-in-2.2-3c5e0e17-on-m2: "3378290794015264"
  nacos-stand-in-2.2-3c5e0e17-on-m3: "3378290794015264"
  nginx-1.22-c92b8c3d-on-m1: 8d5b96c62c61cfd1
  nginx-1.22-c92b8c3d-on-m2: 8d5b96c62c61cfd1
  nginx-1.22-c92b8c3d-on-m3: 8d5b96c62c61cfd1
  nginx-1.22-c92b8c3d-on-u1: 8d5b96c62c61cfd1
  redis-7.0-e7c055dc-on-m1: 9f4a69f1cdb702d6
  redis-7.0-e7c055dc-on-m2: 9f4a69f1cdb702d6
  redis-7.0-e7c055dc-on-m3: 9f4a69f1cdb702d6
  registry-e3ef446c-on-u1: 4929ad0dde01a657
  wefe-blockchain-data-sync-stand-in-3.8.3-47094650-on-u1: 365b8e020ad01481
  wefe-board-service-stand-in-3.8.3-61067fd6-on-m1: b7fbbd1a44ddd636
  wefe-board-service-stand-in-3.8.3-61067fd6-on-m2: b7fbbd1a44ddd636
  wefe-board-service-stand-in-3.8.3-61067fd6-on-m3: b7fbbd1a44ddd636
  wefe-flow-stand-in-3.8.3-4943b057-on-m1: 8dd8e211543f183f
  wefe-flow-stand-in-3.8.3-4943b057-on-m2: 8dd8e211543f183f
  wefe-flow-stand-in-3.8.3-4943b057-on-m3: 8dd8e211543f183f
  wefe-fusion-service-stand-in-3.8.3-5c78c9a0-on-m1: eb6275771b26cc5c
  wefe-gateway-stand-in-3.8.3-31791152-on-m1: 5247a864c342b245
  wefe-gateway-stand-in-3.8.3-31791152-on-m2: 5247a864c342b245
  wefe-gateway-stand-in-3.8.3-31791152-on-m3: 5247a864c342b245
  wefe-manager-service-stand-in-3.8.3-529c5468-on-u1: c8c2f6530b808718
  wefe-serving-service-stand-in-3.8.3-fffc0d7e-on-m1: 881d7f041227ec51
  wefe-union-service-stand-in-3.8.3-a1b2a85d-on-u1: a307a9b1ed94b8d0
  welab-gateway-stand-in-3.8.3-164f39fb-on-m1: 031fa12a39c16570
  welab-gateway-stand-in-3.8.3-164f39fb-on-m2: 031fa12a39c16570
  welab-gateway-stand-in-3.8.3-164f39fb-on-m3: 031fa12a39c16570
  welab-iam-stand-in-3.8.3-a0e1f735-on-m1: a9110ccdc6af8372
  welab-iam-stand-in-3.8.3-a0e1f735-on-m2: a9110ccdc6af8372
  welab-iam-stand-in-3.8.3-a0e1f735-on-m3: a9110ccdc6af8372
docker:index/volume:Volume:
  wefe-prod-alpha-clickhouse-data-clickhouse-16757d: 5ed4f233b4713e27
  wefe-prod-alpha-mysql-data-mysql-f0174f: 8d0f2de1922662eb
  wefe-prod-alpha-nacos-data-nacos-b12062: 8186988fe2a84cd8
  wefe-prod-alpha-redis-redis-redis-data: bdf059dab11b9b10
  wefe-prod-alpha-wefe-board-service-data-logs-wefe-board-service-8f1190: 133a336fe6bfa64a
  wefe-prod-alpha-wefe-board-service-data-wefe_file_upload_dir-eebfc6: df128e429c86aff5
  wefe-prod-alpha-wefe-flow-data-logs-wefe-flow-b0667f: 4d2dbafc816f7d47
  wefe-prod-alpha-wefe-fusion-service-data-logs-wefe-fusion-service-ab78ce: b01a5c7aa9867e25
  wefe-prod-alpha-wefe-gateway-data-logs-wefe-gateway-30bce3: 593a311e6fa8f722
  wefe-prod-alpha-wefe-serving-service-data-logs-wefe-serving-service-3594f8: a60e359ac8ab6ec9
  wefe-prod-alpha-welab-gateway-data-logs-welab-gateway-9e54a8: f362a1981653dae7
  wefe-prod-alpha-welab-iam-data-logs-welab-iam-b61384: 65ab481fffa042fc
  wefe-prod-beta-clickhouse-data-clickhouse-16757d: 203e39d1ded603f2
  wefe-prod-beta-mysql-data-mysql-f0174f: eb3471c06d0795f8
  wefe-prod-beta-nacos-data-nacos-b12062: 87823533f0009ba9
  wefe-prod-beta-redis-redis-redis-data: cf27c0d540480327
  wefe-prod-beta-wefe-board-service-data-logs-wefe-board-service-8f1190: 400420cdb10daca8
  wefe-prod-beta-wefe-board-service-data-wefe_file_upload_dir-eebfc6: d59a4b2535c763bb
  wefe-prod-beta-wefe-flow-data-logs-wefe-flow-b0667f: d0cf64941c4846dc
  wefe-prod-beta-wefe-gateway-data-logs-wefe-gateway-30bce3: 23cc40af7a459bd8
  wefe-prod-beta-welab-gateway-data-logs-welab-gateway-9e54a8: 8f1956205d261451
  wefe-prod-beta-welab-iam-data-logs-welab-iam-b61384: 4e8620250b02ffab
  wefe-prod-fisco-console-account: c441e21ba53d3a7b
  wefe-prod-gamma-clickhouse-data-clickhouse-16757d: 1360e02121a30627
  wefe-prod-gamma-mysql-data-mysql-f0174f: 01887647d8242250
  wefe-prod-gamma-nacos-data-nacos-b12062: ee887ce4f25ab28c
  wefe-prod-gamma-redis-redis-redis-data: f1cc613df009aabe
  wefe-prod-gamma-wefe-board-service-data-logs-wefe-board-service-8f1190: 7392f68b807e9b32
  wefe-prod-gamma-wefe-board-service-data-wefe_file_upload_dir-eebfc6: 14e78e54aea35942
  wefe-prod-gamma-wefe-flow-data-logs-wefe-flow-b0667f: 6ffb46b06ebd08bd
  wefe-prod-gamma-wefe-gateway-data-logs-wefe-gateway-30bce3: 7205e2d8c1675e79
  wefe-prod-gamma-welab-gateway-data-logs-welab-gateway-9e54a8: 196dc78fc0f67118
  wefe-prod-gamma-welab-iam-data-logs-welab-iam-b61384: 60751519ee84921f
  wefe-prod-node0-data: 9b35698f46c2e417
  wefe-prod-node0-log: d305fd7a45d8cd8d
  wefe-prod-node1-data: 4a114ba8d5af7d92
  wefe-prod-node1-log: 578928bb1ef0f737
  wefe-prod-node2-data: 765a1156bd4b4574
  wefe-prod-node2-log: 19c90b71cd50b582
  wefe-prod-node3-data: 62e740bbc33e5d15
  wefe-prod-node3-log: 2751ab5e4d8d3cef
  wefe-prod-registry-data: 8796f802dcbd03dd
  wefe-prod-union-mongo-data-mongo-122b02: 61c9841f7fc791f7
  wefe-prod-union-wefe-blockchain-data-sync-data-logs-wefe-blockchain-data-sync-b2c067: 3f6d933e8119db9d
  wefe-prod-union-wefe-manager-service-data-logs-wefe-manager-service-4b6b35: d32986e57904fa52
  wefe-prod-union-wefe-union-service-data-logs-wefe-union-service-3dfe96: e49034ba13785c45
pulumi:index:Stash:
  status-format: 29d1372a56187d16
pulumi:providers:docker:
  f1-docker: e293897589beac72
  f2-docker: e0daae44ff6dcc00
  f3-docker: e923212c77cfc336
  m1-docker: 9acb4528c344092d
  m2-docker: b2b02673c0e95992
  m3-docker: 66853861fee1402c
  u1-docker: 736ebb002f4badad
random:index/randomBytes:RandomBytes:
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
  registry-tls-request: 20fc5ed674b5740f
tls:index/locallySignedCert:LocallySignedCert:
  registry-tls-cert: 903cf76be9487104
tls:index/privateKey:PrivateKey:
  fisco-keys-channel-node-node0: bb9d2595923fb7c9
  fisco-keys-channel-node-node1: bb9d2595923fb7c9
  fisco-keys-channel-node-node2: bb9d2595923fb7c9
  fisco-keys-channel-node-node3: bb9d2595923fb7c9
  fisco-keys-channel-union: bb9d2595923fb7c9
  fisco-keys-sdk-union: bb9d2595923fb7c9
  registry-ca-key: 68b2568b5947d64a
  registry-tls-key: 68b2568b5947d64a
tls:index/selfSignedCert:SelfSignedCert:
  registry-ca-cert: 9d8a114b8c82592d
