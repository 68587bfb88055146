#!/bin/sh
# Runs mongod as the mongodb user. Root credentials in the environment enable authentication, but the root user is
# created only in an empty data directory.
set -eu

data=/data/db

fail() { echo "entrypoint: ERROR: $*" >&2; exit 1; }

case "${1:-}" in -*) set -- mongod "$@" ;; esac
[ "${1:-}" = mongod ] || exec "$@"

if [ "$(id -u)" = 0 ]; then
  find "$data" /data/configdb \! -user mongodb -exec chown mongodb '{}' +
  exec su mongodb -s /bin/sh -c 'exec "$0" "$@"' -- "$0" "$@"
fi

if [ -n "${MONGO_INITDB_ROOT_USERNAME:-}${MONGO_INITDB_ROOT_PASSWORD:-}" ]; then
  [ -n "${MONGO_INITDB_ROOT_USERNAME:-}" ] && [ -n "${MONGO_INITDB_ROOT_PASSWORD:-}" ] \
    || fail "set both MONGO_INITDB_ROOT_USERNAME and MONGO_INITDB_ROOT_PASSWORD, or neither"
  if [ ! -e "$data/WiredTiger" ] && [ ! -e "$data/journal" ] && [ ! -e "$data/storage.bson" ]; then
    echo "entrypoint: creating the root user"
    # --fork returns when the server accepts connections.
    mongod --bind_ip 127.0.0.1 --fork --logpath /tmp/init.log || fail "$(tail /tmp/init.log)"
    mongo --quiet --norc admin --eval 'db.createUser({
      user: _getEnv("MONGO_INITDB_ROOT_USERNAME"),
      pwd: _getEnv("MONGO_INITDB_ROOT_PASSWORD"),
      roles: ["root"],
    })'
    mongod --shutdown
  fi
  case " $* " in *" --auth "*) ;; *) set -- "$@" --auth ;; esac
fi

case " $* " in *" --bind_ip"*) ;; *) set -- "$@" --bind_ip_all ;; esac
exec "$@"
