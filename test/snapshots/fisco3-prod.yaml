command:local:Command:
  a1-prepare: bb5711ea81158fd9
  a2-prepare: 780f2f3f078b419b
  auditor0-in-sync: a6356302c4d79e96
  auditor0-quorum-check: 28fe3387ef77a33d
  auditor1-in-sync: 58d997dae3a42fe7
  auditor1-quorum-check: fdc05fd7e1294294
  b1-prepare: f8fc06046ad42a79
  b2-prepare: da32439d975132a8
  bank0-in-sync: 96329e7974318f62
  bank0-quorum-check: 2e552629e081f683
  bank1-in-sync: 8cb3ea48be259074
  bank1-quorum-check: 3416c237dcdadc9c
  c1-prepare: b6df3c14861e645b
  c2-prepare: 477456c62d03db6f
  d1-prepare: ecfd6e65d726a7d2
  d2-prepare: 38e79c927747a022
  exchange0-in-sync: 08c337c7c845458a
  exchange0-quorum-check: 6d79970f121e2d6f
  exchange1-in-sync: e07bcdb442679abe
  exchange1-quorum-check: a875d6172f70c81c
  fisco-healthy: d13c78ba5232ae7c
  fisco-genesis: a6bf2ed4ce62b96e
  fisco-membership: ef92781cdc4aa5dd
  fisco-ready: 8618f703074f5a06
  fisco-record: b2dc449249c1690c
  insurer0-in-sync: 75a92214bc40793d
  insurer0-quorum-check: 7b4e0ae253af21ed
  insurer1-in-sync: 888677916f02d6db
  insurer1-quorum-check: 348ee11582ed0668
  network-teardown: 07aa59142056c600
  preflight: 22652d449b2f3841
  revision: 2d017f38087a628c
  revision-publish: e0c2db940fbffdee
docker:index/container:Container:
  fisco3-prod-auditor0: cd3bb5b0db87e7c4 spec 792f16220cd12f38
  fisco3-prod-auditor1: afd05827215dfbb3 spec 04a12f04ec0ebb6c
  fisco3-prod-bank0: 00180c430ee0e95a spec f6b6cdb663ba542a
  fisco3-prod-bank1: 33617d6d60572107 spec d9d4a166a04109b6
  fisco3-prod-exchange0: d8fa404a06fc2b54 spec 1fb6143f9a1bd84b
  fisco3-prod-exchange1: 88c6bde4694fff0c spec c907d6ef5d631f95
  fisco3-prod-insurer0: f27b0f7193330d66 spec 402c85db1f3c3239
  fisco3-prod-insurer1: 2284ed49fe5e118f spec e732bec748a5b89c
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
  status-format: 29d1372a56187d16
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
