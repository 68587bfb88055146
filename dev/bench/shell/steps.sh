# Deployment steps shared by the scripts. Source this file after servers.sh.

phase() { # ROLE: creates the role's containers on all their servers in parallel
  local host
  for host in "${hosts[@]}"; do
    [ -d "$recipe/$host/$1" ] || continue
    tar -C "$recipe/$host/$1" -cf - . | on "$host" make &
  done
  everyone
}

gate() { # CONDITION HOST…: waits for a condition on several servers in parallel
  local condition=$1 host
  shift
  for host in "$@"; do on "$host" wait_until "$condition" "${address[$host]}" &
  done
  everyone
}

admin() { on "$1" admin "$2" "${@:3}"; } # HOST OPERATION ARGUMENT…: as the organisation's admin, in its peer's container

send_admin() { # HOST…: uploads the files for channel operations
  local host
  for host in "$@"; do tar -C "$recipe/admin" -cf - . | on "$host" receive_admin & done
  everyone
}

use_channel() { # HOST…: joins these peers (Org1's first, then Org5's) and deploys the chaincode
  local host
  for host in "$@"; do admin "$host" join & done
  everyone
  if [ ! -e "$recipe/anchors-in-block-0" ]; then
    admin "$1" anchors
    admin "$2" anchors
  fi
  for host in "$@"; do admin "$host" install & done
  everyone
  admin "$1" approve &
  admin "$2" approve &
  everyone
  admin "$1" commit
  admin "$1" init
  for host in "$@"; do admin "$host" query & done
  everyone
}
