# Servers to plan with: what `npm run lab -- up --names a1,a2,a3,a4 --promise disk=60GiB` would write, without a machine's own keys and size.
# Tests read it in place of .cache/lab/inventory.yaml, which no fresh clone has.
a1:
  address: 10.231.0.11
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexama1AA
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: a
  cpus: 2
  memory: 4GiB
  disk: 60GiB
a2:
  address: 10.231.0.12
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexama2AA
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: b
  cpus: 2
  memory: 4GiB
  disk: 60GiB
a3:
  address: 10.231.0.13
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexama3AA
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: c
  cpus: 2
  memory: 4GiB
  disk: 60GiB
a4:
  address: 10.231.0.14
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexama4AA
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: d
  cpus: 2
  memory: 4GiB
  disk: 60GiB
