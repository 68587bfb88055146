#!/usr/bin/env bash
# Like up.sh, for the network of stack-6.yaml: Raft orderers, which join the channel via their admin ports. The recipe
# also provides the channel's genesis block and the anchor peer updates. Usage: up-raft.sh RECIPE
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
recipe=$(cd "$1" && pwd)
. "$here/servers.sh"
. "$here/steps.sh"

join_orderer() { # HOST: the admin port listens on loopback, so curl is tunnelled through the open SSH connection
  local container name
  container=$(basename "$recipe/$1"/orderer/*)
  name=${container#*-} # without the stack's name
  ssh "${options[@]}" -O forward -L "$sockets/$1.admin:127.0.0.1:7053" "${address[$1]}"
  curl --silent --show-error --fail --output /dev/null --unix-socket "$sockets/$1.admin" \
    --cacert "$recipe/admin/orderer-tls-ca.pem" --cert "$recipe/operator/cert.pem" --key "$recipe/operator/key.pem" \
    --form "config-block=@$recipe/admin/channel.block" "https://$name:7053/participation/v1/channels"
}

orderers=(s1 s2 s3) peers=(s4 s5 s6)
for host in "${hosts[@]}"; do install_script "$host" & done
everyone

phase orderer
phase peer
phase chaincode
for host in "${orderers[@]}"; do on "$host" wait_until connects 127.0.0.1 7053 & done
everyone
for host in "${orderers[@]}"; do join_orderer "$host" & done
everyone
gate orderer_follows "${orderers[@]}"
gate peer_serves "${peers[@]}"

cp "$here/../common/admin.sh" "$recipe/admin/"
send_admin "${peers[@]}"
use_channel "${peers[@]}"
