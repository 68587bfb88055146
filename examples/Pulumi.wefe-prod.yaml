# yaml-language-server: $schema=../consortium.schema.json
# A WeFe federation for production: a union, three members, and a chain of 4 FISCO BCOS nodes in 4 zones.
# Copy this file to Pulumi.<your stack>.yaml and change the values marked with (*). Validate it with:
#   npx consortium validate --stack wefe-prod
# All keys, defaults and allowed values: docs/reference/configuration.md. Package handling: docs/networks/wefe.md.
config:
  # The union needs 16 CPUs, 32 GiB RAM and a 500 GiB disk; a member needs 64, 128 GiB and 500 GiB. Each needs 100 Mbit/s.
  # The union or a member can override the tier: union: { server: u1, tier: economy }.
  consortium:tier: production
  # Volumes are protected: pulumi destroy fails, and names the command that removes everything else.
  consortium:data: keep
  # (*) Required before the first pulumi up: set up backups (docs/guides/backup.md),
  #   pulumi config set --path consortium:backup.repository s3:https://s3.example.com/BUCKET
  #   pulumi config set --secret --path consortium:backup.password
  # or uncomment this line to run without them.
  # consortium:backup: none

  # (*) Servers by name. The addresses (RFC 5737) and host keys are placeholders. Get your host keys from a trusted
  # source.
  #   arch      arm64-v8.2 or arm64-v8.0 on Arm servers. Below Armv8.2, WeFe needs older MongoDB and ClickHouse versions
  #   dataRoot  Docker's data directory, if the stack installs Docker (default: /data/docker). WeFe does not allow
  #             symbolic links in this path. An existing Docker installation is not changed.
  consortium:servers:
    # Runs the union, one chain node and the console. The union's hardware requirements cover all three.
    u1:
      address: 198.51.100.31
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampu1A
      zone: a
      cpus: 16
      memory: 32GiB
      disk: 500GiB
    # The other nodes. With 4 zones, the chain tolerates the loss of any one zone.
    f1:
      address: 198.51.100.32
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampf1A
      zone: b
      cpus: 4
      memory: 16GiB
      disk: 200GiB
    f2:
      address: 198.51.100.33
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampf2A
      zone: c
      cpus: 4
      memory: 16GiB
      disk: 200GiB
    f3:
      address: 198.51.100.34
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampf3A
      zone: d
      cpus: 4
      memory: 16GiB
      disk: 200GiB
    # Each member needs its own server. The optional services on m1 need additional capacity.
    m1:
      address: 198.51.100.35
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampm1A
      zone: a
      cpus: 80
      memory: 160GiB
      disk: 500GiB
    m2:
      address: 198.51.100.36
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampm2A
      zone: b
      cpus: 64
      memory: 128GiB
      disk: 500GiB
    m3:
      address: 198.51.100.37
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampm3A
      zone: c
      cpus: 64
      memory: 128GiB
      disk: 500GiB

  # (*) The nodes' release, their base image and the registry's image are downloaded. Pin them before the first pulumi up:
  #   npx consortium images pin --stack wefe-prod
  consortium:images:
    # Docker Hub. Replace it with your mirror, as host[:port][/path].
    mirror: docker.io
    # Contains fisco-console.tar. The console has no published image, so you must build it: docs/guides/images.md.
    archives: archives
    # Serves the package's images. It runs on the union's server, because wefe-flow uses port 5000 on members' servers.
    registry: { server: u1 }

  consortium:fisco:
    version: "2.9.1"
    # Applications connect only to their own agency's nodes. The union's services use the console's agency.
    agencies:
      union: { nodes: { node0: u1, node1: f1, node2: f2, node3: f3 } }
    # Used to deploy WeFe's contracts.
    console: { server: u1, agency: union }

  consortium:wefe:
    # (*) The vendor's package and image archives, which you provide. This example uses the lab's
    # fixture (npm run lab -- wefe-package). Pin the files you reviewed with a checksum file in sha256sum format, or
    # with a `sha256` beside each `path`. To print the checksums in both forms, run:
    #   npx consortium images wefe-package vendor/wefe-deploy-v3.8.6.tar --images vendor/x86_64/allImages.tar
    package:
      path: ../.cache/wefe-package/wefe-deploy-v3.8.6-fixture.tar
      checksums: ../.cache/wefe-package/SHA256SUMS
      images:
        amd64:
          - path: ../.cache/wefe-package/x86_64/allImages.tar
      # Services that may run with the host privileges that the package requests. All others are rejected.
      rights: { privileged: [wefe-fusion-service] }
    # Docker subnet on each server, if the package's default conflicts with yours. Changing it recreates all services.
    # subnet: 172.31.0.0/16
    # The manager and the portals have public passwords, so they start closed to other hosts. After the first pulumi up,
    # follow pulumi stack output byHand, which ends each password change with the line that opens that login.
    # For an external union, use { url: http://10.0.0.9:8086/union-service/ } and remove consortium:fisco.
    union: { server: u1 }
    members:
      alpha:
        server: m1
        # Optional services: serving, fusion, flsql, visualfl. The last two require x86_64 and separate packages.
        optional: [serving, fusion]
      beta: { server: m2 }
      gamma:
        server: m3
        # Name of the IAM root organisation. A step writes it to this member's MySQL database.
        rootOrganization: Gamma
        # To use existing middleware: existing: { mysql: 10.0.0.12 }
