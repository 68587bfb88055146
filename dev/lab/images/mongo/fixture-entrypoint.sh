#!/bin/sh
# The fixture's Compose file starts the server with the command `mongo`, which would otherwise run the shell.
[ "$*" != mongo ] || set -- mongod
exec docker-entrypoint.sh "$@"
