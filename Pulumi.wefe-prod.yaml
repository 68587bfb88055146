# yaml-language-server: $schema=./consortium.schema.json
# A WeFe federation for production: a union, three members, and a chain of 4 FISCO BCOS nodes in 4 zones.
# Copy it to Pulumi.<your stack>.yaml, then change what is marked with (*). Check it with:
#   ./consortium validate Pulumi.wefe-prod.yaml
# Every key, its default and what is allowed: docs/reference/configuration.md. What becomes of the package: docs/networks/wefe.md.
config:
  # The manual's table: union 16 processors, 32 GiB, 500 GiB; members 64, 128 GiB, 500 GiB; 100 Mbit/s each. A side may have
  # a tier of its own: union: { server: u1, tier: economy }.
  consortium:tier: production
  # Volumes are protected: pulumi destroy is refused, pulumi destroy --exclude-protected takes down the rest.
  consortium:data: keep

  # (*) The servers by name. The addresses are of the range for documentation (RFC 5737) and the host keys are no
  # keys: take yours from a source you trust.
  #   arch      arm64-v8.2 or arm64-v8.0 for ARM: before v8.2 the manual's older MongoDB and ClickHouse run (7.9, 7.10)
  #   dataRoot  where Docker keeps its data if we install it: /data/docker unless you say otherwise. No link may lead
  #             there (manual 2.2). An engine that is there is kept as it is.
  consortium:servers:
    # The union, with one node of the chain and its console; they have their room in the union's row.
    u1:
      address: 198.51.100.31
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampu1A
      zone: a
      cpus: 16
      memory: 32GiB
      disk: 500GiB
    # The other nodes. 4 zones: the loss of any one leaves the chain working.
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
    # A member each; two on one server are refused. The optional parts of m1's member come on top of the row.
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

  # (*) Images of the chain by digest. The package's come from its own archives, through a registry of ours: on the union's
  # server, since wefe-flow has port 5000 on a member's.
  consortium:images:
    references:
      fisco-bcos: registry.example.com/fiscoorg/fiscobcos:v2.9.1@sha256:6db33b18a34c1fe943a191ffc0bae1510921c4afdcb5d784366f35a878d4949d
      fisco-console: registry.example.com/fiscoorg/console:v2.9.2@sha256:e62fe32b9339e3591551bf66f274edd38251b2485c07ac2cdce88c9e0c010238
      registry: registry.example.com/library/registry@sha256:08c102a2e47473de0b5da32a7ab2166186b21775ac8583a823dfb8e925ae05c9
    registry: { server: u1 }
  # (*) Take this out: the package's logins are public. Change them after the first login (By hand in the plan), then put it back.
  consortium:accept: [wefe-default-credentials]

  consortium:fisco:
    version: "2.9.1"
    # Applications reach the nodes of their own agency only; the union's services use the console's.
    agencies:
      union: { nodes: { node0: u1, node1: f1, node2: f2, node3: f3 } }
    # The contracts of WeFe are deployed through it.
    console: { server: u1, agency: union }

  consortium:wefe:
    # (*) The vendor's package and archives, which you bring; here the lab's fixture of them (npm run lab -- wefe-package),
    # of which plans/wefe-prod was made. The file of checksums pins what you reviewed, as sha256sum writes it; a `sha256`
    # beside each `path` does it, too. Both are printed by
    #   ./consortium wefe-package vendor/wefe-deploy-v3.8.6.tar --images vendor/x86_64/allImages.tar
    package:
      path: .cache/wefe-package/wefe-deploy-v3.8.6-fixture.tar
      checksums: .cache/wefe-package/SHA256SUMS
      images:
        amd64:
          - path: .cache/wefe-package/x86_64/allImages.tar
      # Services whose containers have power over their server, as the package asks for it. Any other is refused.
      rights: { privileged: [wefe-fusion-service] }
    # Docker's network on each server, where the package's clashes with yours (manual 7.12). A change makes all services anew.
    # subnet: 172.31.0.0/16
    # A union that somebody else runs: { url: http://10.0.0.9:8086/union-service/ }, then without consortium:fisco.
    union: { server: u1 }
    members:
      alpha:
        server: m1
        # serving, fusion; flsql and visualfl on x86_64 only, from packages of their own.
        optional: [serving, fusion]
      beta: { server: m2 }
      gamma:
        server: m3
        # Name of IAM's root organisation: a step writes it into this member's MySQL (manual 7.5).
        rootOrganization: Gamma
        # Middleware that is there already: existing: { mysql: 10.0.0.12 }
