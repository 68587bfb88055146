# yaml-language-server: $schema=../consortium.schema.json
# FISCO BCOS 3.x Air on four lab hosts, with one sealer each and one observer. One sealer may fail. The lab's node is a stub.
config:
  consortium:tier: trial
  consortium:data: delete
  # Relative to the project; written by: npm run lab -- up --names a1,a2,a3,a4 --promise disk=60GiB
  consortium:inventory: ../.cache/lab/inventory.yaml
  consortium:images:
    # Built by: npm run lab -- images fisco3
    archives: ../.cache/images
    registry: {server: a1}
  consortium:fisco:
    version: "3.16.4"
    agencies:
      bank: {nodes: {node0: a1, node1: a2}}
      insurer: {nodes: {node2: a3, node3: a4, node4: {server: a4, role: observer}}}
