# yaml-language-server: $schema=../../consortium.schema.json
# FISCO BCOS 3.x Air with one sealer on each of four lab hosts.
config:
  consortium:tier: trial
  consortium:data: delete
  consortium:accept: [fisco-missing-fixes]
  # Relative to the project; written by: npm run lab -- up --hosts 4 --promise disk=60GiB
  consortium:inventory: .cache/lab/inventory.yaml
  consortium:images:
    archives: .cache/images
  consortium:fisco:
    version: "3.16.4"
    agencies:
      bank: { nodes: { node0: s1, node1: s2 } }
      insurer: { nodes: { node2: s3, node3: s4 } }
