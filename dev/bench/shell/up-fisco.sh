#!/usr/bin/env bash
# Deploys the chain of stack-4-fisco.yaml on all servers in parallel: generates keys and files, loads the image, starts
# one sealer per server and waits until all are connected. Usage: up-fisco.sh RECIPE STACK ARCHIVE VERSION
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
recipe=$(cd "$1" && pwd)
stack=$2 archive=$3 version=$4
. "$here/servers.sh"
rm -rf "$recipe/chain"
mkdir "$recipe/chain"
cd "$recipe/chain"

remote() { ssh "${options[@]}" "${address[$1]}" "${@:2}"; } # HOST COMMAND…

certificate() { # PATH NAME: writes PATH.key and PATH.crt
  openssl req -newkey rsa:2048 -nodes -keyout "$1.key" -out "$1.crt" -subj "/CN=$2" -days 3650 -CA ca.crt -CAkey ca.key \
    -addext basicConstraints=CA:FALSE -addext keyUsage=digitalSignature,keyEncipherment 2> /dev/null
}

node_keys() { # HOST
  mkdir -p "$1/conf"
  cp ca.crt "$1/conf/"
  certificate "$1/conf/ssl" "$1"
  openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:secp256k1 -out "$1/conf/node.pem"
  openssl pkey -in "$1/conf/node.pem" -pubout -outform DER | tail -c 64 | od -An -v -tx1 | tr -d ' \n' > "$1/conf/node.nodeid"
}

all_keys() {
  local host pids=()
  openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -subj /CN=chain -days 3650 2> /dev/null
  for host in "${hosts[@]}"; do node_keys "$host" & pids+=($!); done
  certificate sdk sdk
  for pid in "${pids[@]}"; do wait "$pid"; done
}

# Like build_chain.sh with -a, the script takes the address of an existing admin account.
genesis() {
  printf '%s\n' '[chain]' sm_crypto=false group_id=group0 chain_id=chain0 \
    '[consensus]' consensus_type=pbft block_tx_count_limit=1000 consensus_timeout=3000 leader_period=1
  for index in "${!hosts[@]}"; do echo "node.$index=$(< "${hosts[$index]}/conf/node.nodeid"): 1"; done
  printf '%s\n' '[version]' "compatibility_version=$version" '[tx]' gas_limit=3000000000 '[executor]' is_wasm=false \
    is_auth_check=true auth_admin_account=0x00000000000000000000000000000000000a0001 is_serial_execute=true
}

config() { # HOST
  printf '%s\n' '[p2p]' "listen_ip=${address[$1]}" listen_port=30300 sm_ssl=false nodes_path=./ nodes_file=nodes.json \
    '[rpc]' "listen_ip=${address[$1]}" listen_port=20200 thread_count=4 sm_ssl=false \
    '[cert]' ca_path=./conf ca_cert=ca.crt node_key=ssl.key node_cert=ssl.crt \
    '[security]' private_key_path=conf/node.pem '[consensus]' min_seal_time=500 \
    '[storage]' data_path=data enable_cache=true key_page_size=10240 '[txpool]' limit=15000 \
    '[log]' enable=true log_path=./log level=info max_log_file_size=200
}

start() { # HOST
  local peers
  peers=$(printf '"%s:30300",' "${address[@]}")
  echo "{\"nodes\":[${peers%,}]}" > "$1/nodes.json"
  genesis > "$1/config.genesis"
  config "$1" > "$1/config.ini"
  tar -C "$1" -cf - . | remote "$1" "set -e
    id=\$(docker create --label consortium.stack=$stack --network host --restart unless-stopped --cpu-shares 1024 --memory 1g \
      --volume $stack-data:/data --workdir /data --entrypoint /usr/local/bin/fisco-bcos \$(docker images -q) \
      -c config.ini -g config.genesis)
    docker cp - \$id:/data
    docker start \$id > /dev/null"
}

wait_until_connected() { # HOST: five times a second, for two minutes
  local request='{"jsonrpc":"2.0","id":1,"method":"getConsensusStatus","params":["group0",""]}' status
  for _ in {1..600}; do
    status=$(curl --silent --max-time 5 --noproxy '*' --cacert ca.crt --cert sdk.crt --key sdk.key \
      --resolve "$1:20200:${address[$1]}" --data "$request" "https://$1:20200") || true
    [[ ! $status =~ connectedNodeList[^0-9]+${#hosts[@]}, ]] || return 0
    sleep 0.2
  done
  echo "$1: not connected to all nodes after 120 s: $status" >&2
  return 1
}

for host in "${hosts[@]}"; do remote "$host" docker load --quiet < "$archive" > /dev/null & done
all_keys &
everyone
for host in "${hosts[@]}"; do start "$host" && wait_until_connected "$host" & done
everyone
