command:local:Command:
  alpha-clickhouse-ready: e0d324a185675501
  alpha-iam-portal-web-ready: cf4092c9caec7814
  alpha-iam-web-ready: 5b7af90a85b1e3bd
  alpha-mysql-ready: b05620be78252c26
  alpha-nacos-ready: 43b93654d352a150
  alpha-redis-ready: 6a230c0fc7f47528
  alpha-wefe-board-service-ready: 48d02fc1448c4b87
  alpha-wefe-board-website-ready: 8e8785a292e0adda
  alpha-wefe-flow-ready: 47483a0af91746f9
  alpha-wefe-fusion-service-ready: f81caae17e4ff35c
  alpha-wefe-fusion-website-ready: 6c16aa10f142dbeb
  alpha-wefe-gateway-ready: 1a0bcf0aff2a6775
  alpha-wefe-serving-service-ready: 07d8164fc5cb57eb
  alpha-wefe-serving-website-ready: 5c5c3e5269ad973c
  alpha-welab-gateway-ready: 63a476ec612688ba
  alpha-welab-iam-ready: 464eb5a62a7b210f
  beta-clickhouse-ready: 12c0e91d50261763
  beta-iam-portal-web-ready: 70983ff901cb63b2
  beta-iam-web-ready: 2b1f26439efa1820
  beta-mysql-ready: 84fb271445af1941
  beta-nacos-ready: 0674d669e96b9b7e
  beta-redis-ready: ec1e71590fb15e2c
  beta-wefe-board-service-ready: e18b35611476a4b8
  beta-wefe-board-website-ready: 928c02e40bcf8a9f
  beta-wefe-flow-ready: 9157c2f35fb9e2ff
  beta-wefe-gateway-ready: a22930a10010c1a1
  beta-welab-gateway-ready: f38a43ddeaee87e8
  beta-welab-iam-ready: 11cfee947fa07302
  fisco-console-ready: a29d8d02594bb316
  fisco-formed: 7a7be9d54c2c4074
  fisco-founding: 911974140edeeb1f
  fisco-ready: 2837f98da170f69d
  gamma-clickhouse-ready: 58ec49f980178de9
  gamma-iam-portal-web-ready: 1d5c493c166531d8
  gamma-iam-web-ready: 29624a9e7bfd31e9
  gamma-mysql-ready: 6041137972320c24
  gamma-nacos-ready: 0159fcfbf76d70d7
  gamma-redis-ready: 52e02ba72ad1a67e
  gamma-root-organization: 72c33478fb5b3243
  gamma-wefe-board-service-ready: b8ad71fc23a52be0
  gamma-wefe-board-website-ready: d8cfbde297d534b7
  gamma-wefe-flow-ready: 7432072fafb1bc56
  gamma-wefe-gateway-ready: 635fd8010fb75540
  gamma-welab-gateway-ready: 1346515a1712ce65
  gamma-welab-iam-ready: 6ba667aa0b977e49
  images-push: 2b3ceb6d10d17425
  images-registry-ready: a717c9daeece19c2
  m1-wefe-files: 9252cff8f9871a57
  m2-wefe-files: 65780a96499420fc
  m3-wefe-files: d71dccc136e87c15
  network-teardown: 406e4b40d2f6daae
  node0-in-sync: adf3bf6450660539
  node0-quorum-check: 0e8028d69c0ebee9
  node1-in-sync: d0ae88fb10981146
  node1-quorum-check: e3677fee6babdb56
  node2-in-sync: a9149245df82d180
  node2-quorum-check: 899f281e103acb27
  node3-in-sync: 646cc7c072460251
  node3-quorum-check: 10ea35d94d035a0f
  preflight: dc9ce0eb14d4b632
  revision: 9ca722ce9d6ae6ba
  revision-publish: c087dee844ecaef3
  u1-wefe-files: c37e26cc14117524
  union-mongo-ready: d65e0d372fe5da2d
  union-wefe-blockchain-data-sync-ready: b0673a236cfa2b39
  union-wefe-manager-service-ready: 37d083d8939a88b2
  union-wefe-manager-website-ready: e3cd5b1bf6f1d398
  union-wefe-union-service-ready: 13374c8d3a18a967
  wefe-contracts: a6191c915bf01c79
command:remote:Command:
  f1-prepare: 5cbc3b60447e0a68
  f2-prepare: 8443874b31472708
  f3-prepare: ca2d95403e3ba708
  m1-prepare: 5638274ad3a65c1c
  m2-prepare: 59efc60448472141
  m3-prepare: 9cf9abc0742bcedd
  u1-prepare: f8dfd5d2262f6b86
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
  wefe-prod-fisco-console: 092b54b366d51517 spec d9af618164caa645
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
  wefe-prod-node0: b5b0e30b8d0df59a spec b99059512a7044f5
  wefe-prod-node1: bda35f744ebc7fee spec 1c1da61d12d5978c
  wefe-prod-node2: 05265ce6742f5d26 spec b81573726c7fea0c
  wefe-prod-node3: 39ec258d091878de spec 3c56650eddf2bf6e
  wefe-prod-registry: c81c8a595642db18 spec 9ae938ca713373f8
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
  console-4061bd13-on-u1: 718a5d570ec3c064
  fiscobcos-be9e25be-on-f1: db661719c9a9c9ef
  fiscobcos-be9e25be-on-f2: db661719c9a9c9ef
  fiscobcos-be9e25be-on-f3: db661719c9a9c9ef
  fiscobcos-be9e25be-on-u1: db661719c9a9c9ef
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
  registry-8c2743a9-on-u1: 964a99158d5f4f21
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
pulumi:providers:docker:
  f1-docker: 57c4172ccb331921
  f2-docker: a4d83fb3d7f71b69
  f3-docker: b8b3285b237d908e
  m1-docker: 073c10369c01829c
  m2-docker: 65822a4a9af5cd28
  m3-docker: 29632179855ac9aa
  u1-docker: b74dee56d9ba695c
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
