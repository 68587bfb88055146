# Servers to plan with: what `npm run lab -- up` would write, without a machine's own keys and size.
# Tests read it in place of .cache/lab/inventory.yaml, which no fresh clone has.
s1:
  address: 10.231.0.11
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamps1A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: a
  cpus: 2
  memory: 4GiB
  disk: 20GiB
s2:
  address: 10.231.0.12
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamps2A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: b
  cpus: 2
  memory: 4GiB
  disk: 20GiB
s3:
  address: 10.231.0.13
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamps3A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: c
  cpus: 2
  memory: 4GiB
  disk: 20GiB
s4:
  address: 10.231.0.14
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamps4A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: d
  cpus: 2
  memory: 4GiB
  disk: 20GiB
