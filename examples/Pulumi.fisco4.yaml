# yaml-language-server: $schema=../consortium.schema.json
# FISCO BCOS 2.9 on four lab hosts with one sealer each. One sealer may fail. The lab's node and console are stubs.
config:
  consortium:tier: trial
  consortium:data: delete
  # Relative to the project; written by: npm run lab -- up --names f1,f2,f3,f4 --promise disk=60GiB
  consortium:inventory: ../.cache/lab/inventory.yaml
  consortium:images:
    # Stubs, built by: npm run lab -- images fisco
    archives: ../.cache/images
    registry: {server: f1}
  consortium:fisco:
    version: "2.9.1"
    agencies:
      union: {nodes: {node0: f1, node1: f2}}
      bank: {nodes: {node2: f3, node3: f4}}
    console: {server: f1, agency: union}
