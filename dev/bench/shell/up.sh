#!/usr/bin/env bash
# Deploys the recipe's containers on all servers in parallel, with the same gates as consortium, then the channel and
# chaincode. The recipe provides keys, certificates and the genesis block. The servers are not checked first.
# Usage: up.sh RECIPE   (the directory that recipe.ts writes)
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
recipe=$(cd "$1" && pwd)
. "$here/servers.sh"
. "$here/steps.sh"

zookeepers=(zk1 zk2 zk3) brokers=(k1 k2 k3 k4) orderers=(o1 o2 o3) peers=(p1 p2 p3)
for host in "${hosts[@]}"; do install_script "$host" & done
everyone

phase zookeeper
gate zookeeper_serves "${zookeepers[@]}"
phase kafka
gate broker_is_registered "${brokers[@]}"
for host in "${orderers[@]}"; do
  for broker in "${brokers[@]}"; do on "$host" wait_until connects "${address[$broker]}" 9092 & done
done
everyone
phase orderer
gate orderer_serves "${orderers[@]}"
phase peer
phase chaincode
gate peer_serves "${peers[@]}"

bash "$here/../common/channel.sh" "$recipe"
send_admin "${peers[@]}"
admin p1 create
use_channel "${peers[@]}"
