#!/bin/sh
# Gives configuration and data to the couchdb user, with the modes of the official image, and goes on as that user.
set -e
[ "$(id -u)" = 0 ] || exec "$@"

find /opt/couchdb/etc -type f -user root -exec chmod 0644 '{}' +
find /opt/couchdb/etc /opt/couchdb/data \! -user couchdb -exec chown couchdb:couchdb '{}' +
exec su couchdb -s /bin/sh -c 'exec "$0" "$@"' -- "$@"
