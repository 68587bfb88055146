command:local:Command:
  a1-prepare: 27a521facb06d10e
  a2-prepare: cc662752857fab66
  auditor0-quorum-check: 0def166a93920042
  auditor1-quorum-check: 2d9b2c4c75256dae
  b1-prepare: 265ddd35e64b12fb
  b2-prepare: 2ed1c3877474ec75
  bank0-quorum-check: d26689e3e96bc329
  bank1-quorum-check: 87d7df65eeed3b28
  c1-prepare: 6074f36154e18e51
  c2-prepare: cdd434fd978c208e
  d1-prepare: 7e99bc25c96818fc
  d2-prepare: 6b391cb9d2924c88
  exchange0-quorum-check: 3d333480f32b3a35
  exchange1-quorum-check: 044835bcffdbf408
  insurer0-quorum-check: 17e2c657b17e0b74
  insurer1-quorum-check: c7dadd0c585f7a35
  network-teardown: 8c57ad5fbbef3a24
consortium:fisco:ChainRecord:
  fisco-record: b19a322be334d6fc
consortium:fisco:ConsensusMembership:
  fisco-membership: 12feb95be87ade46
consortium:fisco:GenesisRecord:
  fisco-genesis: 28c67f437eb1f54b
consortium:gate:Healthy:
  fisco-healthy: e156a7a3be3adb69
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
  preflight: dc92761bd9507ec8
consortium:gate:Ready:
  fisco-ready: d476a4a5b1cf9ca5
consortium:images:Build:
  a1-build-fisco-bcos-air: bc74ef1f8d5fe273
  a2-build-fisco-bcos-air: 30e2bc144d768b0f
  b1-build-fisco-bcos-air: 095edb13d796b536
  b2-build-fisco-bcos-air: 0a541a0b597adbc7
  c1-build-fisco-bcos-air: 87e57847ed25f711
  c2-build-fisco-bcos-air: 4a5dff5e9e208a38
  d1-build-fisco-bcos-air: fb96d4a1ccc21ce2
  d2-build-fisco-bcos-air: 41cc6dc779e4c452
consortium:index:PublishedRevision:
  revision-publish: 6cce9760e2fb4bc5
consortium:index:Revision:
  revision: e755ccbd3587cc54
docker:index/container:Container:
  fisco3-prod-auditor0: 2e417a6da3b4e34f spec cbdda06c6d636ff0
  fisco3-prod-auditor1: f12dbf79fb1e5b64 spec c5717e81267971cc
  fisco3-prod-bank0: 1b91bea2502ec945 spec 38aa927a7c6249c0
  fisco3-prod-bank1: 179e31a8070f3631 spec 1eb5501563dc3da0
  fisco3-prod-exchange0: 9c37626f965f715d spec 6842cf3ad4c68d23
  fisco3-prod-exchange1: 1052dec69f5e0963 spec d4d53cb7c23f8fb6
  fisco3-prod-insurer0: 98e13c3f832243f7 spec a9c6dcdded352455
  fisco3-prod-insurer1: 7017fc37fd398142 spec e78887195a96b643
docker:index/remoteImage:RemoteImage:
  fisco-bcos-air-c9f58bb3-on-a1: 08e652b10279a3d0
  fisco-bcos-air-c9f58bb3-on-a2: 08e652b10279a3d0
  fisco-bcos-air-c9f58bb3-on-b1: 08e652b10279a3d0
  fisco-bcos-air-c9f58bb3-on-b2: 08e652b10279a3d0
  fisco-bcos-air-c9f58bb3-on-c1: 08e652b10279a3d0
  fisco-bcos-air-c9f58bb3-on-c2: 08e652b10279a3d0
  fisco-bcos-air-c9f58bb3-on-d1: 08e652b10279a3d0
  fisco-bcos-air-c9f58bb3-on-d2: 08e652b10279a3d0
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
  status-format: c10b4eeeb7f05f13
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
