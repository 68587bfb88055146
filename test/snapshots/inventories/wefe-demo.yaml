# Servers to plan with: what `npm run lab -- up --names u1,m1 --promise cpus=9,memory=36GiB,disk=300GiB` would write, without
# a machine's own keys. Tests read it in place of .cache/lab/inventory.yaml, which no fresh clone has.
u1:
  address: 10.231.0.11
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamu1AA
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: a
  cpus: 9
  memory: 36GiB
  disk: 300GiB
m1:
  address: 10.231.0.12
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamm1AA
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: b
  cpus: 9
  memory: 36GiB
  disk: 300GiB
