#!/bin/sh
# Sets the official image's owner and modes on configuration and data, then switches to the couchdb user.
set -e
[ "$(id -u)" = 0 ] || exec "$@"

find /opt/couchdb/etc -type f -user root -exec chmod 0644 '{}' +
find /opt/couchdb/etc /opt/couchdb/data \! -user couchdb -exec chown couchdb:couchdb '{}' +
exec su couchdb -s /bin/sh -c 'exec "$0" "$@"' -- "$@"
