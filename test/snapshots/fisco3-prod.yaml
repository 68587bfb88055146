command:local:Command:
  a1-prepare: 1308b130f246230e
  a2-prepare: 51dd7cc90f68861c
  auditor0-quorum-check: 0def166a93920042
  auditor1-quorum-check: 2d9b2c4c75256dae
  b1-prepare: d113507d9c5f4980
  b2-prepare: 2cccd5bd8afe6c14
  bank0-quorum-check: d26689e3e96bc329
  bank1-quorum-check: 87d7df65eeed3b28
  c1-prepare: d4ca7e5197b5a833
  c2-prepare: 8a6bba94144c1fef
  d1-prepare: 02cf72436bec9040
  d2-prepare: 80919fc87128ca55
  exchange0-quorum-check: 3d333480f32b3a35
  exchange1-quorum-check: 044835bcffdbf408
  insurer0-quorum-check: 17e2c657b17e0b74
  insurer1-quorum-check: c7dadd0c585f7a35
  network-teardown: 8c57ad5fbbef3a24
consortium:fisco:ChainRecord:
  fisco-record: 39ea5fac7a1eea62
consortium:fisco:ConsensusMembership:
  fisco-membership: 4f3111341b310809
consortium:fisco:GenesisRecord:
  fisco-genesis: 57825c5b5ef93ce8
consortium:gate:Healthy:
  fisco-healthy: 0516e1f85cf3945d
consortium:gate:InSync:
  auditor0-in-sync: 28a8fa4e3fda2288
  auditor1-in-sync: 154b4bf88f89e040
  bank0-in-sync: 5b5fa9e20e9a9df0
  bank1-in-sync: 952879a5da07facc
  exchange0-in-sync: 5095a4ddc15908d2
  exchange1-in-sync: 97129aab3a0937cc
  insurer0-in-sync: b213de37334e8656
  insurer1-in-sync: 0a77c04db41e3c6e
consortium:gate:Preflight:
  preflight: dd90ddcb94218219
consortium:gate:Ready:
  fisco-ready: d92cd7d40624f82c
consortium:index:PublishedRevision:
  revision-publish: 6cce9760e2fb4bc5
consortium:index:Revision:
  revision: e755ccbd3587cc54
docker:index/container:Container:
  fisco3-prod-auditor0: 94919fb1fdbf1240 spec 847d51d1cf14f418
  fisco3-prod-auditor1: befaf32118b73c98 spec f25567b223f5761b
  fisco3-prod-bank0: 9d974358a1a6fe32 spec 498f8b61f3009e82
  fisco3-prod-bank1: 0731ed92e06013a3 spec 8710645c4d88828b
  fisco3-prod-exchange0: a505f7a5ba460183 spec 20c0d4e7669a2a5b
  fisco3-prod-exchange1: 9ec9b70193ea3594 spec 6e65b9ad6d779560
  fisco3-prod-insurer0: 52272e097e25fbe1 spec c8e8df8289dab928
  fisco3-prod-insurer1: f5affbfe517915f4 spec 9506f92524a7c918
docker:index/remoteImage:RemoteImage:
  fiscobcos-2c188c1b-on-a1: e3231dc58bf93f5e
  fiscobcos-2c188c1b-on-a2: e3231dc58bf93f5e
  fiscobcos-2c188c1b-on-b1: e3231dc58bf93f5e
  fiscobcos-2c188c1b-on-b2: e3231dc58bf93f5e
  fiscobcos-2c188c1b-on-c1: e3231dc58bf93f5e
  fiscobcos-2c188c1b-on-c2: e3231dc58bf93f5e
  fiscobcos-2c188c1b-on-d1: e3231dc58bf93f5e
  fiscobcos-2c188c1b-on-d2: e3231dc58bf93f5e
docker:index/volume:Volume:
  fisco3-prod-auditor0-data: 0b42686cc506bae9
  fisco3-prod-auditor0-log: 4b901f90ba6938d9
  fisco3-prod-auditor1-data: c7fe40e052272b68
  fisco3-prod-auditor1-log: 832ef15955773e6b
  fisco3-prod-bank0-data: 5e3407776d4c9666
  fisco3-prod-bank0-log: a5488f8733a05b67
  fisco3-prod-bank1-data: c1941bcac254c954
  fisco3-prod-bank1-log: b5cba3d296d0757d
  fisco3-prod-exchange0-data: ed4d799892e53c45
  fisco3-prod-exchange0-log: 60e7b58d6b95873e
  fisco3-prod-exchange1-data: 5b3c03ea4f20be80
  fisco3-prod-exchange1-log: 7801440ef3abf10e
  fisco3-prod-insurer0-data: 9d9d3006015c7ba8
  fisco3-prod-insurer0-log: 81bc790af04ea307
  fisco3-prod-insurer1-data: 0e62b75eefe3bea0
  fisco3-prod-insurer1-log: 289d7cecc4dab1df
pulumi:index:Stash:
  status-format: c65c7d9b27dd4045
pulumi:providers:docker:
  a1-docker: 33b86695b3826419
  a2-docker: 2612e09eeb037ba3
  b1-docker: 03acc6e60513c24c
  b2-docker: 1be3ca5f1494735f
  c1-docker: 646b8b52f80cdd0c
  c2-docker: 4b08f0fdfe592aac
  d1-docker: a668e0af21b0d11e
  d2-docker: c8e4e45215f90ff3
random:index/randomBytes:RandomBytes:
  fisco-keys-admin: 93d750715791a4a6
  fisco-keys-node-auditor0: 93d750715791a4a6
  fisco-keys-node-auditor1: 93d750715791a4a6
  fisco-keys-node-bank0: 93d750715791a4a6
  fisco-keys-node-bank1: 93d750715791a4a6
  fisco-keys-node-exchange0: 93d750715791a4a6
  fisco-keys-node-exchange1: 93d750715791a4a6
  fisco-keys-node-insurer0: 93d750715791a4a6
  fisco-keys-node-insurer1: 93d750715791a4a6
random:index/randomId:RandomId:
  network-id: f81e1c90af57c961
tls:index/privateKey:PrivateKey:
  fisco-keys-agency-auditor: bb9d2595923fb7c9
  fisco-keys-agency-bank: bb9d2595923fb7c9
  fisco-keys-agency-exchange: bb9d2595923fb7c9
  fisco-keys-agency-insurer: bb9d2595923fb7c9
  fisco-keys-chain: bb9d2595923fb7c9
  fisco-keys-sdk-auditor: bb9d2595923fb7c9
  fisco-keys-sdk-bank: bb9d2595923fb7c9
  fisco-keys-sdk-exchange: bb9d2595923fb7c9
  fisco-keys-sdk-insurer: bb9d2595923fb7c9
  fisco-keys-tls-auditor0: bb9d2595923fb7c9
  fisco-keys-tls-auditor1: bb9d2595923fb7c9
  fisco-keys-tls-bank0: bb9d2595923fb7c9
  fisco-keys-tls-bank1: bb9d2595923fb7c9
  fisco-keys-tls-exchange0: bb9d2595923fb7c9
  fisco-keys-tls-exchange1: bb9d2595923fb7c9
  fisco-keys-tls-insurer0: bb9d2595923fb7c9
  fisco-keys-tls-insurer1: bb9d2595923fb7c9
