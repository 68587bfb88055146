command:local:Command:
  destroy-check: a4a3ee2b65b45946
  f1-prepare: 8ec6e026df440c4c
  f2-prepare: a1226e97751a268a
  f3-prepare: 09bb43ef7617ea16
  m1-prepare: ed6e36530aea7b1b
  m1-wefe-files: 916788bc3e82595b
  m2-prepare: c4db0fb49734a2c7
  m2-wefe-files: ded60ce19f298099
  m3-prepare: 5de14f30b3998810
  m3-wefe-files: 051cb3d03901fc18
  network-teardown: 3449b41cc759b909
  node0-quorum-check: f7443e0c75d0909e
  node1-quorum-check: 9bfda290b3f2e330
  node2-quorum-check: ecc3bac1ce5a5fa5
  node3-quorum-check: 35b36f63c7e9a727
  u1-prepare: 4969d93f04a5f041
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
  preflight: e2e26cfbcc072d66
consortium:gate:Ready:
  fisco-ready: f5a87eb54d71c4b6
consortium:gate:Registry:
  images-registry-ready: 9b8be2116a7a74be
consortium:gate:Service:
  alpha-clickhouse-ready: 41e19a5315cd08f8
  alpha-iam-portal-web-ready: 17f05c07870f0195
  alpha-iam-web-ready: 0e6e71a65eb2afaf
  alpha-mysql-ready: 01eaf24cf02573ed
  alpha-nacos-ready: 90919b8928dfb941
  alpha-redis-ready: 7216943c58bb2bf1
  alpha-wefe-board-service-ready: b96e937739d59e5f
  alpha-wefe-board-website-ready: b7dbd39337999a1b
  alpha-wefe-flow-ready: 120da0c58866f2d2
  alpha-wefe-fusion-service-ready: 7312565d2112e816
  alpha-wefe-fusion-website-ready: 58fa10b95c0024d2
  alpha-wefe-gateway-ready: 906e6998e2590b0a
  alpha-wefe-serving-service-ready: dea73805d995413e
  alpha-wefe-serving-website-ready: 548bd3a9a289a05b
  alpha-welab-gateway-ready: 81f66c5fb2b6d3f8
  alpha-welab-iam-ready: fb21938c78d6d382
  beta-clickhouse-ready: a0c89e3ee14b155d
  beta-iam-portal-web-ready: d5c95e8fb52ba934
  beta-iam-web-ready: 86b835778ab7967d
  beta-mysql-ready: 27f176e0cee7887b
  beta-nacos-ready: 50c3650ccdaeb7b9
  beta-redis-ready: 117a30e8778f47a6
  beta-wefe-board-service-ready: 0cf6fa13c9264fc3
  beta-wefe-board-website-ready: 4a0679a3f8db2f73
  beta-wefe-flow-ready: 72a4c28090f4b24b
  beta-wefe-gateway-ready: ad7d8835841ff88a
  beta-welab-gateway-ready: b62e9d5f2a43a06f
  beta-welab-iam-ready: 11cde80219b1cf3d
  fisco-console-ready: 8122c2ecdd6bce35
  gamma-clickhouse-ready: 46cca312952ce660
  gamma-iam-portal-web-ready: 821bc08a76bf9312
  gamma-iam-web-ready: e79659277f6e0531
  gamma-mysql-ready: 160ae61205894a3b
  gamma-nacos-ready: fd2ea45d554b97b4
  gamma-redis-ready: 2207f4d2195d72d8
  gamma-wefe-board-service-ready: fd2f64db615d7faf
  gamma-wefe-board-website-ready: cbda10ced11b2556
  gamma-wefe-flow-ready: d627e8f32f0f144f
  gamma-wefe-gateway-ready: 962161bc9bfa1f3e
  gamma-welab-gateway-ready: 6c4724acc8058842
  gamma-welab-iam-ready: 3dc5b271a633dc5e
  union-mongo-ready: 6ce7f5c15e831d82
  union-wefe-blockchain-data-sync-ready: d68aa73da6a11a72
  union-wefe-manager-service-ready: 5d64d2ad7c42848d
  union-wefe-manager-website-ready: b290e4f52ad66fa4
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
  wefe-prod-alpha-clickhouse: b734aa0fb16acefb spec 7b345e04505d8546
  wefe-prod-alpha-iam-portal-web: 71845c6a60a1ef2d spec 3f9ab0bac8c65955
  wefe-prod-alpha-iam-web: 9b77a2a633db6afb spec e3c320e26ccd6948
  wefe-prod-alpha-mysql: b827ef99a4981449 spec b5e18aa5058527fe
  wefe-prod-alpha-nacos: 05bd490d7258b421 spec 57d547a7e6a7d597
  wefe-prod-alpha-redis: 8e0abf47d00a9530 spec 0fb450a54712a27e
  wefe-prod-alpha-wefe-board-service: abd1044b4dbb99d4 spec 0620a68106cc4e7d
  wefe-prod-alpha-wefe-board-website: 52844982103edc75 spec f78dc76e5ae55026
  wefe-prod-alpha-wefe-flow: b582c12f1b5b637d spec 6d3e14ccf0e17f48
  wefe-prod-alpha-wefe-fusion-service: f2594502a29af3d2 spec d38c10ac18b942b5
  wefe-prod-alpha-wefe-fusion-website: 12103ff5f7473ad9 spec 35ad00612047845e
  wefe-prod-alpha-wefe-gateway: d3d7790c000a4533 spec 05a3fdae9f75c7ce
  wefe-prod-alpha-wefe-serving-service: ee6d5725011e3353 spec 452264b5c7b440e4
  wefe-prod-alpha-wefe-serving-website: be34b08a1848e9c2 spec 5c0b8abde04494f9
  wefe-prod-alpha-welab-gateway: 5cfac3e558d18948 spec a9cee803c1eb8615
  wefe-prod-alpha-welab-iam: 2051e24781eda8e3 spec 25dd4fcb277979b2
  wefe-prod-beta-clickhouse: 35a54e359618ca05 spec 5c937b9a5baba0f0
  wefe-prod-beta-iam-portal-web: d2fcf52d48fd007b spec e6fcc6d374b3329b
  wefe-prod-beta-iam-web: 104c426be6d33b45 spec 794bee74df4e818c
  wefe-prod-beta-mysql: 51840e3fc2283e7a spec f53d29636f7e947b
  wefe-prod-beta-nacos: d46b010c0f067833 spec 3a00847d570ba06b
  wefe-prod-beta-redis: 9d37266be1c00e2c spec ac89573b6afd5a0d
  wefe-prod-beta-wefe-board-service: a857bfe76a16ecc3 spec 7c1cf8d4a7f5319e
  wefe-prod-beta-wefe-board-website: 5291bd927f3c3b04 spec 90615bb2f3cceba7
  wefe-prod-beta-wefe-flow: fb6969fcbc487ce8 spec 912ff84ae8cf54d0
  wefe-prod-beta-wefe-gateway: 60bc08f6c4910a5a spec 08630db4938f709f
  wefe-prod-beta-welab-gateway: 53ef4530563ab55e spec b09ae5b23ad32d5a
  wefe-prod-beta-welab-iam: 5120bcd356cd0052 spec b0db560098982e23
  wefe-prod-fisco-console: d8f34e6ee594662b spec 33e7ad14bc2e9866
  wefe-prod-gamma-clickhouse: a1bdd8f3fde1f058 spec 93a1a481d7276188
  wefe-prod-gamma-iam-portal-web: bd6f5348c960e7c8 spec 59f6ea11cdad97e8
  wefe-prod-gamma-iam-web: 3e2de43d4937322e spec 6f4ef93b9338ce2f
  wefe-prod-gamma-mysql: d2a8868a0dc7d2d5 spec 5c2c7c7ea00e2b94
  wefe-prod-gamma-nacos: dd97e215843c498f spec 1c0711f1e42b3a02
  wefe-prod-gamma-redis: edf9b8c9106664ba spec c2bd27d1fa8a94a6
  wefe-prod-gamma-wefe-board-service: f11cd72b064a4553 spec 848ad067723f8ef4
  wefe-prod-gamma-wefe-board-website: db708708ae8d5722 spec e98110bb22839790
  wefe-prod-gamma-wefe-flow: 5ca5ca45e1848dab spec 95df671e258f7b39
  wefe-prod-gamma-wefe-gateway: 503fcfcfb35ddd6f spec e4cb949b58b75ceb
  wefe-prod-gamma-welab-gateway: abeb88382b52406b spec cea73dbb2c8b4f01
  wefe-prod-gamma-welab-iam: d8e1465224a7bb8b spec e86308b7143c1577
  wefe-prod-node0: eb60c9ff76e21905 spec 6ed4c3a1bfac8407
  wefe-prod-node1: 67992b7dde82b297 spec 7c4d9983f9942e0d
  wefe-prod-node2: 1e0d7c052d100c51 spec a94d48b5d7adca4b
  wefe-prod-node3: 1ac69ac3c776dcbc spec 0d29a5377fd981c4
  wefe-prod-registry: 8eccf32b60907bdd spec 9317a8bb281b8106
  wefe-prod-union-mongo: 6ec67a676c01b69d spec 6bc1967562ba3705
  wefe-prod-union-wefe-blockchain-data-sync: cfb83c79e4dff214 spec fb89badd5ea68a5d
  wefe-prod-union-wefe-manager-service: 6f9cbab2a97b237f spec ae235bd8e940d8fb
  wefe-prod-union-wefe-manager-website: 3e32bd73fbb45293 spec 167ab9512354ed34
  wefe-prod-union-wefe-union-service: 2c85a7f3070de527 spec c17e3d1c810cb093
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
