# Servers to plan with: what `npm run lab -- up --hosts 13` would write, without a machine's own keys and size.
# Tests read it in place of .cache/lab/inventory.yaml, which no fresh clone has.
zk1:
  address: 10.231.0.11
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamzk1A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: a
  cpus: 2
  memory: 4GiB
  disk: 20GiB
zk2:
  address: 10.231.0.12
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamzk2A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: b
  cpus: 2
  memory: 4GiB
  disk: 20GiB
zk3:
  address: 10.231.0.13
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexamzk3A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: c
  cpus: 2
  memory: 4GiB
  disk: 20GiB
k1:
  address: 10.231.0.14
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampk1A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: a
  cpus: 2
  memory: 4GiB
  disk: 20GiB
k2:
  address: 10.231.0.15
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampk2A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: b
  cpus: 2
  memory: 4GiB
  disk: 20GiB
k3:
  address: 10.231.0.16
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampk3A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: c
  cpus: 2
  memory: 4GiB
  disk: 20GiB
k4:
  address: 10.231.0.17
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampk4A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: d
  cpus: 2
  memory: 4GiB
  disk: 20GiB
o1:
  address: 10.231.0.18
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampo1A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: a
  cpus: 2
  memory: 4GiB
  disk: 20GiB
o2:
  address: 10.231.0.19
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampo2A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: b
  cpus: 2
  memory: 4GiB
  disk: 20GiB
o3:
  address: 10.231.0.20
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampo3A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: c
  cpus: 2
  memory: 4GiB
  disk: 20GiB
p1:
  address: 10.231.0.21
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampp1A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: a
  cpus: 2
  memory: 4GiB
  disk: 20GiB
p2:
  address: 10.231.0.22
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampp2A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: b
  cpus: 2
  memory: 4GiB
  disk: 20GiB
p3:
  address: 10.231.0.23
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampp3A
  ssh: { user: root, port: 22 }
  arch: amd64
  zone: c
  cpus: 2
  memory: 4GiB
  disk: 20GiB
