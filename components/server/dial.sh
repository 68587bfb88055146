#!/usr/bin/env bash
# ProxyCommand for ssh. A server with too many pending logins disconnects before it sends its banner (sshd's
# MaxStartups, 10:30:100 by default). The Docker client does not retry, so this script does.
#
#   dial.sh tcp HOST PORT           connect directly
#   dial.sh through COMMAND ARG …   use a command such as `ssh -W`, which exits with 0 when the server disconnects
#
# Exit status: 0 if the connection was closed, 255 if it failed. It must work with bash 3.2, which macOS has.
set -u
export LC_ALL=C

# The Docker client's ConnectTimeout is 30 s. A burst of 40 logins completes within that time.
deadline=$((SECONDS + 28))
way=$1
shift
# The jump host's `ssh` runs this script again.
export CONSORTIUM_DIAL=$BASH_SOURCE

# Prints why the connection to $1 port $2 failed. The first line of bash's error message ends with the reason.
explain() {
  local line reason=
  while IFS= read -r line; do : "${reason:=${line##*: }}"; done
  [ -z "$reason" ] || echo "no connection to $1 port $2: $reason"
}

# Opens descriptor 3 to read from the server and 4 to write to it.
connect() {
  if [ "$way" = tcp ]; then
    # Wait for the reason to be printed before exiting (works in bash 4.4 or later).
    { exec 3<>"/dev/tcp/$1/$2"; } 2> >(explain "$@" >&2) || { wait; exit 255; }
    exec 4>&3
  else
    pipes=$(mktemp -d) && mkfifo "$pipes/in" "$pipes/out" || exit 255
    # The command inherits standard error, so a rejected login is shown.
    "$@" <"$pipes/in" >"$pipes/out" &
    command=$!
    # Opening a FIFO waits for its other end, so both sides use the same order.
    exec 4>"$pipes/in" 3<"$pipes/out"
    rm -r "$pipes"
  fi
}

# Closes both descriptors. Exits unless it was the server that disconnected.
disconnect() {
  exec 3<&- 4>&-
  [ "$way" = tcp ] || wait "$command" || exit 255
}

# Reads the SSH banner, skipping any lines before it.
greeting() {
  while IFS= read -r -t 30 line <&3; do
    case $line in SSH-*) return 0 ;; esac
  done
  return 1
}

connect "$@"
until greeting; do
  disconnect
  if [ "$SECONDS" -ge "$deadline" ]; then
    echo "the server closed every connection for 28 s: after failed logins, sshd blocks their address for up to 10 minutes (PerSourcePenalties). Otherwise, check its MaxStartups setting and its log" >&2
    exit 255
  fi
  # Add jitter between retries.
  sleep "0.$((RANDOM % 9 + 1))"
  connect "$@"
done

printf '%s\n' "$line"
# After a rejected login, ssh sends HUP and exits. An orphaned reader would hold one of the server's MaxStartups slots
# until LoginGraceTime expires. So ignore HUP, relay the rest of ssh's output, and then kill the reader.
trap : HUP
cat <&3 &
reader=$!
# Only the reader now holds the pipe to ssh, so ssh notices when the server disconnects.
exec >&4 3<&- 4>&-
cat
kill "$reader" 2>/dev/null
exit 0
