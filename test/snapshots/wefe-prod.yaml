command:local:Command:
  destroy-check: a4a3ee2b65b45946
  f1-prepare: cd85b9ea3d760191
  f2-prepare: 89cbfcf6b457847a
  f3-prepare: 6582969f952938db
  m1-prepare: 6ab71d97abc36bb4
  m1-wefe-files: 916788bc3e82595b
  m2-prepare: b37a7fdfa8771b88
  m2-wefe-files: ded60ce19f298099
  m3-prepare: abf265dd6b6b2620
  m3-wefe-files: 051cb3d03901fc18
  network-teardown: 3449b41cc759b909
  node0-quorum-check: f7443e0c75d0909e
  node1-quorum-check: 9bfda290b3f2e330
  node2-quorum-check: ecc3bac1ce5a5fa5
  node3-quorum-check: 35b36f63c7e9a727
  u1-prepare: 2913343010029df9
  u1-wefe-files: d4ce5bf69a3616ac
consortium:fisco:ChainRecord:
  fisco-record: 90b07e41d87b36ab
consortium:fisco:Committee:
  fisco-committee: a7ae3e742dbccbfa
consortium:fisco:ConsensusMembership:
  fisco-membership: 511f767a21aadda4
consortium:fisco:Contracts:
  wefe-contracts: 1921248a4b074edb
consortium:fisco:GenesisRecord:
  fisco-genesis: 8ec2d69ec6cbc187
consortium:gate:Healthy:
  fisco-healthy: a81fd89dbdd44406
consortium:gate:InSync:
  node0-in-sync: 2d3d2eeb47138b02
  node1-in-sync: 74fdaba35935abf3
  node2-in-sync: 7c896a405cc5924f
  node3-in-sync: a97a4771fc6377ab
consortium:gate:Preflight:
  preflight: 162199677ef89b84
consortium:gate:Ready:
  fisco-ready: f5a87eb54d71c4b6
consortium:gate:Registry:
  images-registry-ready: 9b8be2116a7a74be
consortium:gate:Service:
  alpha-clickhouse-ready: e00291fa0f037ac5
  alpha-iam-portal-web-ready: 0a29a338dea52764
  alpha-iam-web-ready: 49c1fc23474e0fcc
  alpha-mysql-ready: 67726bb373b8abcf
  alpha-nacos-ready: 258143f257ca8393
  alpha-redis-ready: 290a523eb04ec1ea
  alpha-wefe-board-service-ready: 1539ea6cbd9e8320
  alpha-wefe-board-website-ready: 7acdb5f0a839337d
  alpha-wefe-flow-ready: ab3ec0dd6a3e86e6
  alpha-wefe-fusion-service-ready: 606a5b1f22c2a41e
  alpha-wefe-fusion-website-ready: 877d5458b8ae120c
  alpha-wefe-gateway-ready: 640c97e9ca28d926
  alpha-wefe-serving-service-ready: 9fe797d1137aa968
  alpha-wefe-serving-website-ready: 16407e21202db41f
  alpha-welab-gateway-ready: 7f2eebd961cbfdb6
  alpha-welab-iam-ready: f7a633487b3e3a96
  beta-clickhouse-ready: 40f451b80afeed19
  beta-iam-portal-web-ready: 8e61a6adc983da82
  beta-iam-web-ready: be474b2afd43c8fe
  beta-mysql-ready: d5f7881bd2e95782
  beta-nacos-ready: 97d6597c8fb01082
  beta-redis-ready: 76b84602beffd1fd
  beta-wefe-board-service-ready: f7750c0ba5bcfa5d
  beta-wefe-board-website-ready: 7c08d7a747e547df
  beta-wefe-flow-ready: 5dd1f78c238d45b4
  beta-wefe-gateway-ready: 8d13bd7b7a93a372
  beta-welab-gateway-ready: b187d3d9769e2048
  beta-welab-iam-ready: df27e747bcc6873f
  fisco-console-ready: 8122c2ecdd6bce35
  gamma-clickhouse-ready: d5ae2e60f130c09a
  gamma-iam-portal-web-ready: 2168da071dc8d3ac
  gamma-iam-web-ready: 66a001d2979653e2
  gamma-mysql-ready: 001d1196e9543c61
  gamma-nacos-ready: 3a114c834f194a5c
  gamma-redis-ready: 3f3e49cf7d51d959
  gamma-wefe-board-service-ready: 1a5954a08d0408c0
  gamma-wefe-board-website-ready: f12a46589751de8f
  gamma-wefe-flow-ready: 9f1fdbd10c8b3f1f
  gamma-wefe-gateway-ready: bbb78b19ba694033
  gamma-welab-gateway-ready: 440709c4a78e5c7b
  gamma-welab-iam-ready: 10c53410d78d19f5
  union-mongo-ready: 33aa4ac1a8097ee8
  union-wefe-blockchain-data-sync-ready: 1c1276bd1f3bd484
  union-wefe-manager-service-ready: c4e1dc20f3a6671a
  union-wefe-manager-website-ready: 718b615f8cb62128
  union-wefe-union-service-ready: 19295f8336090ba6
consortium:images:Build:
  f1-build-fisco-bcos: 69a87e1442240183
  f2-build-fisco-bcos: 34383584b2440396
  f3-build-fisco-bcos: 2f52f02d01cb7397
  u1-build-fisco-bcos: 32c8a296722367cb
consortium:images:Push:
  images-push: 6132384fd6303557
consortium:index:PublishedRevision:
  revision-publish: d6acfc4806d822ad
consortium:index:Revision:
  revision: 963dac69f158cf3f
consortium:wefe:RootOrganization:
  gamma-root-organization: 3b988a2e1bf9b926
docker:index/container:Container:
  wefe-prod-alpha-clickhouse: f23fa07615e2639b spec c8c37c748ce58d6b
  wefe-prod-alpha-iam-portal-web: 8a4d587989b52ff1 spec 54539b1a7a986c0c
  wefe-prod-alpha-iam-web: ba497a26bae2e1df spec 68876e6ac2deab48
  wefe-prod-alpha-mysql: bdf5967b924514ed spec 545ad88967b6895f
  wefe-prod-alpha-nacos: 6bd921860ce1c976 spec 952cb6b5881ff362
  wefe-prod-alpha-redis: 86d4b15a4e1c7d03 spec b7ba8f81e820e2de
  wefe-prod-alpha-wefe-board-service: 35d41edbd2ad8c3c spec b0cd2a8636d47436
  wefe-prod-alpha-wefe-board-website: af25fc5d134914c9 spec 13bc18e9eeb498ad
  wefe-prod-alpha-wefe-flow: cda29d07cd3a66dd spec ab119c0c3c21df6b
  wefe-prod-alpha-wefe-fusion-service: 9923b546bb26a236 spec f01b021ac48a712f
  wefe-prod-alpha-wefe-fusion-website: 94462efd3cb7c4c5 spec 4ad02de297eab545
  wefe-prod-alpha-wefe-gateway: d91959e2b3af0235 spec 1bb4e23fa68c6b4b
  wefe-prod-alpha-wefe-serving-service: f98ceb7c12177816 spec af2bb78d48f1c4f6
  wefe-prod-alpha-wefe-serving-website: e7e20bdb6dfdcba0 spec e0d75a099bddf16c
  wefe-prod-alpha-welab-gateway: 58d8f22a3980dc2b spec 05fb1358e672287f
  wefe-prod-alpha-welab-iam: 941cc42478a0478c spec 14a8b61a78e42de2
  wefe-prod-beta-clickhouse: e85831abfeff4b6d spec c75d0bfa132abfab
  wefe-prod-beta-iam-portal-web: d62db8cec47d7032 spec efd23d31c8c58ac1
  wefe-prod-beta-iam-web: 14dbcfacabf1914c spec 7cac850bc8d05f12
  wefe-prod-beta-mysql: f9489a0846f3e622 spec 176c241c49c5c9ce
  wefe-prod-beta-nacos: 1074c169c4b70035 spec b18b76fe1441f57b
  wefe-prod-beta-redis: fefe17be70d207cc spec bf4821a173d9e9da
  wefe-prod-beta-wefe-board-service: fc1c3dc6f5bb783b spec f865c281bb7c9378
  wefe-prod-beta-wefe-board-website: d0719cd86fc71de7 spec 1dab3d43fd1b804c
  wefe-prod-beta-wefe-flow: 38265cf08136625a spec 84b340a8477d622e
  wefe-prod-beta-wefe-gateway: 08a4e6919f76e039 spec 8904a29fab40ae36
  wefe-prod-beta-welab-gateway: 68e5d1d4e61802dd spec 83f0ec4521dd0113
  wefe-prod-beta-welab-iam: 57d762ac85b5f978 spec f6fdf6e00dd99d0e
  wefe-prod-fisco-console: d8f34e6ee594662b spec 33e7ad14bc2e9866
  wefe-prod-gamma-clickhouse: 2ee5b10317065432 spec b4ab5cf320c433c5
  wefe-prod-gamma-iam-portal-web: 8f0942bd534fdd74 spec 123411dc0fe42af7
  wefe-prod-gamma-iam-web: 2aeac4c4eac79da7 spec 7f3fc75cd56381d3
  wefe-prod-gamma-mysql: b90983ce78a3a918 spec 1297c315748ea060
  wefe-prod-gamma-nacos: 7435f93f4248b09e spec ade2ed1a8adf0853
  wefe-prod-gamma-redis: 6ee31ea6adf83cfe spec 615fc1a0a6442136
  wefe-prod-gamma-wefe-board-service: af90bd1be2ecedf5 spec 5dd3056bd6070280
  wefe-prod-gamma-wefe-board-website: 01a317f113df384a spec 2a594cad5d0e4d63
  wefe-prod-gamma-wefe-flow: f58e67a76711a541 spec bea16ff07666f746
  wefe-prod-gamma-wefe-gateway: 2812ae95282fcd0d spec 616ec56642ef8e81
  wefe-prod-gamma-welab-gateway: e30adc24d68cec7c spec 7185a7e8adc80773
  wefe-prod-gamma-welab-iam: 5882599480643c2e spec e843e4577d839ffe
  wefe-prod-node0: eb60c9ff76e21905 spec 6ed4c3a1bfac8407
  wefe-prod-node1: 67992b7dde82b297 spec 7c4d9983f9942e0d
  wefe-prod-node2: 1e0d7c052d100c51 spec a94d48b5d7adca4b
  wefe-prod-node3: 1ac69ac3c776dcbc spec 0d29a5377fd981c4
  wefe-prod-registry: 8eccf32b60907bdd spec 9317a8bb281b8106
  wefe-prod-union-mongo: f263deac735e7fee spec 9f2913e648704294
  wefe-prod-union-wefe-blockchain-data-sync: 9ca61ece7a34a678 spec 03bf7f0553224d5a
  wefe-prod-union-wefe-manager-service: cd56f0501364ef5f spec 093b5881ffd684b4
  wefe-prod-union-wefe-manager-website: b474ec37298e5536 spec 50c7426b84443a5b
  wefe-prod-union-wefe-union-service: 9ec31fc725357c81 spec 57c67347abdefd2f
docker:index/network:Network:
  wefe-prod-wefe-on-m1: 6d32e23221830b0c
  wefe-prod-wefe-on-m2: 6d32e23221830b0c
  wefe-prod-wefe-on-m3: 6d32e23221830b0c
  wefe-prod-wefe-on-u1: 6d32e23221830b0c
docker:index/remoteImage:RemoteImage:
  clickhouse-stand-in-22.8-7cd88acb-on-m1: 91c33fd891793c19
  clickhouse-stand-in-22.8-7cd88acb-on-m2: 91c33fd891793c19
  clickhouse-stand-in-22.8-7cd88acb-on-m3: 91c33fd891793c19
  fisco-bcos-b3add77a-on-f1: 8e04bd46c8b52b5a
  fisco-bcos-b3add77a-on-f2: 8e04bd46c8b52b5a
  fisco-bcos-b3add77a-on-f3: 8e04bd46c8b52b5a
  fisco-bcos-b3add77a-on-u1: 8e04bd46c8b52b5a
  fisco-console-ccafed54-on-u1: 511b33d6b7606b0e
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
  registry-9b389e51-on-u1: 0015e63b3c74a837
  ubuntu-23233ab5-on-f1: 44dfdb2821b6fccd
  ubuntu-23233ab5-on-f2: 44dfdb2821b6fccd
  ubuntu-23233ab5-on-f3: 44dfdb2821b6fccd
  ubuntu-23233ab5-on-u1: 44dfdb2821b6fccd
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
  fisco-membership-status: aa6897bcbe2d39bc
  status-format: 6971ffd6e9e0a491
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
