# Servers to plan with: what `npm run lab -- up --names f1,f2,f3,f4 --promise disk=60GiB` would write, without a machine's own keys and size.
# Tests read it in place of .cache/lab/inventory.yaml, which no fresh clone has.
f1:
  address: 10.231.0.11
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamf1AA
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: a
  cpus: 2
  memory: 4GiB
  disk: 60GiB
f2:
  address: 10.231.0.12
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamf2AA
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: b
  cpus: 2
  memory: 4GiB
  disk: 60GiB
f3:
  address: 10.231.0.13
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamf3AA
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: c
  cpus: 2
  memory: 4GiB
  disk: 60GiB
f4:
  address: 10.231.0.14
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamf4AA
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: d
  cpus: 2
  memory: 4GiB
  disk: 60GiB
