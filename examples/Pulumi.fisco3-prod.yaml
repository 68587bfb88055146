# yaml-language-server: $schema=../consortium.schema.json
# A FISCO BCOS 3.x Air chain for production: 4 agencies in 4 zones, each with a sealer and an observer. The chain
# tolerates the loss of any one zone.
# Copy this file to Pulumi.<your stack>.yaml and change the values marked with (*). Validate it with:
#   npx consortium validate --stack fisco3-prod
# All keys, defaults and allowed values: docs/reference/configuration.md.
config:
  # Each node gets 8 CPUs, 28 GiB RAM and 500 GiB of disk space. The server's system needs additional capacity.
  consortium:tier: production
  # Volumes are protected: pulumi destroy fails, and names the command that removes everything else.
  consortium:data: keep
  # (*) Required before the first pulumi up: set up backups (docs/guides/backup.md),
  #   pulumi config set --path consortium:backup.repository s3:https://s3.example.com/BUCKET
  #   pulumi config set --secret --path consortium:backup.password
  # or uncomment this line to run without them.
  # consortium:backup: none

  # (*) Servers by name. The addresses (RFC 5737) and host keys are placeholders. Get your host keys from a trusted
  # source. A zone may hold at most one of 4 sealers, and any number of observers.
  consortium:servers:
    a1:
      address: 198.51.100.41
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampa1A
      zone: a
      cpus: 8
      memory: 32GiB
      disk: 600GiB
    a2:
      address: 198.51.100.42
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampa2A
      zone: a
      cpus: 8
      memory: 32GiB
      disk: 600GiB
    b1:
      address: 198.51.100.43
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampb1A
      zone: b
      cpus: 8
      memory: 32GiB
      disk: 600GiB
    b2:
      address: 198.51.100.44
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampb2A
      zone: b
      cpus: 8
      memory: 32GiB
      disk: 600GiB
    c1:
      address: 198.51.100.45
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampc1A
      zone: c
      cpus: 8
      memory: 32GiB
      disk: 600GiB
    c2:
      address: 198.51.100.46
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampc2A
      zone: c
      cpus: 8
      memory: 32GiB
      disk: 600GiB
    d1:
      address: 198.51.100.47
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampd1A
      zone: d
      cpus: 8
      memory: 32GiB
      disk: 600GiB
    d2:
      address: 198.51.100.48
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampd2A
      zone: d
      cpus: 8
      memory: 32GiB
      disk: 600GiB

  # The image is built from upstream's release of `version`. Pin its checksum before the first pulumi up:
  #   npx consortium images pin --stack fisco3-prod
  # Mirrors, your own images and air-gapped sites: docs/guides/images.md.
  # consortium:images: { mirror: HOST/PATH }

  consortium:fisco:
    # The newest release without a known security defect. It is untested: see docs/networks/fisco-3.md.
    version: "3.17.1"
    # (*) A node is a sealer with weight 1 by default. An agency's applications send transactions to its sealer.
    # To keep a ledger on its own disk: { server: a1, dataDirectory: /mnt/disk2 }
    agencies:
      bank:
        nodes:
          bank0: a1
          bank1: { server: a2, role: observer }
      insurer:
        nodes:
          insurer0: b1
          insurer1: { server: b2, role: observer }
      exchange:
        nodes:
          exchange0: c1
          exchange1: { server: c2, role: observer }
      auditor:
        nodes:
          auditor0: d1
          auditor1: { server: d2, role: observer }
