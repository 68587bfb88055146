command:local:Command:
  a1-prepare: 73402d2653e4c076
  a2-prepare: cbc695d93b9a4e27
  auditor0-quorum-check: 0def166a93920042
  auditor1-quorum-check: 2d9b2c4c75256dae
  b1-prepare: cde4784c02f34c57
  b2-prepare: 0ad9ba12d5e2be3d
  bank0-quorum-check: d26689e3e96bc329
  bank1-quorum-check: 87d7df65eeed3b28
  c1-prepare: e055022c41daccdf
  c2-prepare: 0907e2d2f3cb8214
  d1-prepare: a29b13010b0c3500
  d2-prepare: b6db8edee2124f78
  destroy-check: c31e9699e51d3866
  exchange0-quorum-check: 3d333480f32b3a35
  exchange1-quorum-check: 044835bcffdbf408
  insurer0-quorum-check: 17e2c657b17e0b74
  insurer1-quorum-check: c7dadd0c585f7a35
  network-teardown: 8c57ad5fbbef3a24
consortium:fisco:ChainRecord:
  fisco-record: 4981e509f4177223
consortium:fisco:ConsensusMembership:
  fisco-membership: 8182618d402fb5a9
consortium:fisco:GenesisRecord:
  fisco-genesis: d0ae6a5031cad16b
consortium:gate:Healthy:
  fisco-healthy: 306ec49a23ef109e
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
  preflight: 764eb73cef73eb58
consortium:gate:Ready:
  fisco-ready: 33fb8a6c29c8254f
consortium:images:Build:
  a1-build-fisco-bcos-air: 7d4e2a8a70b5fe61
  a2-build-fisco-bcos-air: 6740e0ffc026bb4c
  b1-build-fisco-bcos-air: fcbb1392360cf6fe
  b2-build-fisco-bcos-air: 698e8af5b8224fcd
  c1-build-fisco-bcos-air: 930d0e0436ec234e
  c2-build-fisco-bcos-air: 098dcae8bf2b8487
  d1-build-fisco-bcos-air: 70f4c376e3d6f699
  d2-build-fisco-bcos-air: f64a05c8840c9d5c
consortium:index:PublishedRevision:
  revision-publish: 6cce9760e2fb4bc5
consortium:index:Revision:
  revision: e755ccbd3587cc54
docker:index/container:Container:
  fisco3-prod-auditor0: 1470bc074b0fd424 spec 8c773887799ba3e6
  fisco3-prod-auditor1: 96fdd89d29e5335a spec 1657e22f0a1d6936
  fisco3-prod-bank0: f961be9b6fbdd532 spec 7c8f0d00158c3bd4
  fisco3-prod-bank1: 18765f53c855482c spec 7795b75374be66e9
  fisco3-prod-exchange0: 87c1e4fa7ce4f2fd spec d3400682a6c98c85
  fisco3-prod-exchange1: e76db399fa2a47a3 spec 7f5a420fbdcda0db
  fisco3-prod-insurer0: 4761704eaf37eec9 spec b8848f67bdd2c189
  fisco3-prod-insurer1: 4f6e30b15225bf73 spec 31a03a8370605dac
docker:index/remoteImage:RemoteImage:
  fisco-bcos-air-6eb6df44-on-a1: 7c57dafbf6fcd3a6
  fisco-bcos-air-6eb6df44-on-a2: 7c57dafbf6fcd3a6
  fisco-bcos-air-6eb6df44-on-b1: 7c57dafbf6fcd3a6
  fisco-bcos-air-6eb6df44-on-b2: 7c57dafbf6fcd3a6
  fisco-bcos-air-6eb6df44-on-c1: 7c57dafbf6fcd3a6
  fisco-bcos-air-6eb6df44-on-c2: 7c57dafbf6fcd3a6
  fisco-bcos-air-6eb6df44-on-d1: 7c57dafbf6fcd3a6
  fisco-bcos-air-6eb6df44-on-d2: 7c57dafbf6fcd3a6
  ubuntu-23233ab5-on-a1: 44dfdb2821b6fccd
  ubuntu-23233ab5-on-a2: 44dfdb2821b6fccd
  ubuntu-23233ab5-on-b1: 44dfdb2821b6fccd
  ubuntu-23233ab5-on-b2: 44dfdb2821b6fccd
  ubuntu-23233ab5-on-c1: 44dfdb2821b6fccd
  ubuntu-23233ab5-on-c2: 44dfdb2821b6fccd
  ubuntu-23233ab5-on-d1: 44dfdb2821b6fccd
  ubuntu-23233ab5-on-d2: 44dfdb2821b6fccd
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
  fisco-membership-status: aa6897bcbe2d39bc
  status-format: 6971ffd6e9e0a491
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
