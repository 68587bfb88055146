#!/bin/sh
# Runs redis-server as the redis user in /data. Leading options are passed to redis-server.
set -e

case "${1:-}" in
  -* | *.conf) set -- redis-server "$@" ;;
esac

if [ "$1" = redis-server ] && [ "$(id -u)" = 0 ]; then
  find . \! -user redis -exec chown redis '{}' +
  exec su redis -s /bin/sh -c 'exec "$0" "$@"' -- "$0" "$@"
fi

# Protected mode is off in the official build, but on in Debian's.
if [ "$1" = redis-server ]; then
  case " $* " in
    *" --protected-mode "*) ;;
    *) set -- "$@" --protected-mode no ;;
  esac
fi

umask 0077
exec "$@"
