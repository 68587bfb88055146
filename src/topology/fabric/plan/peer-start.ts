/** The scripts that run in a peer's container before the peer serves clients. */

declare module "../../plan/context.js" {
  interface Packages {
    /** The peers that run without {@link withAwaited}, and that an unfinished repair must not restart for it. */
    readonly withoutAwaited?: readonly string[];
  }
}

/** The mount path of a peer's volume. */
export const peerDataPath = "/var/hyperledger/production";

/** The file in a peer's volume with lines of `CHANNEL HEIGHT`, which it must reach before it serves a client. */
export const awaitedFile = ".consortium-awaited";

/** The file in a peer's volume that describes the progress towards {@link awaitedFile}. It exists only meanwhile. */
export const progressFile = ".consortium-progress";

/** Not 127.0.0.1, to which Kubernetes forwards ports, and on which a stack's only server may have clients. */
const closedAddress = "127.255.0.1";

/**
 * Runs the peer on a loopback address until it has the awaited blocks. It still fetches blocks and private data, because
 * it dials the orderers and the other peers itself.
 */
const awaitBlocks = `
height() {
  CORE_PEER_ADDRESS=$closed CORE_PEER_TLS_SERVERHOSTOVERRIDE=$CORE_PEER_ID \\
  CORE_PEER_TLS_CLIENTCERT_FILE=$CORE_PEER_TLS_CERT_FILE CORE_PEER_TLS_CLIENTKEY_FILE=$CORE_PEER_TLS_KEY_FILE \\
    peer channel getinfo -c $c 2>/dev/null | sed -n 's/.*"height":\\([0-9]*\\).*/\\1/p'
}
closed=${closedAddress}:\${CORE_PEER_LISTENADDRESS##*:}
pid=
[ ! -e $v/${awaitedFile} ] || while read -r c goal; do
  case $paused in *" $c "*) continue ;; esac
  [ -d $d/chains/chains/$c ] || continue
  if [ -z "$pid" ]; then
    CORE_PEER_LISTENADDRESS=$closed "$@" &
    pid=$!
    trap 'kill $pid; wait $pid; exit' TERM
  fi
  now=0
  while [ "\${now:-0}" -lt "$goal" ]; do
    echo "serves no client until it has the revocations of $c: height \${now:-0} of $goal" >$v/${progressFile}
    kill -0 $pid
    sleep 1
    now=$(height)
  done
done <$v/${awaitedFile}
[ -z "$pid" ] || { kill $pid; wait $pid || :; }
rm -f $v/${awaitedFile} $v/${progressFile}`;

/** Returns a start command that first fetches the blocks that {@link awaitedFile} lists, except those of paused channels. */
export function withAwaited(
  command: readonly string[],
  paused: readonly string[],
  volume = peerDataPath,
): string[] {
  const variables = `set -e; v=${volume}; d=$v/ledgersData; paused=' ${paused.join(" ")} '`;
  return ["sh", "-c", [variables, awaitBlocks.trim(), 'exec "$@"'].join("\n"), "sh", ...command];
}

/**
 * Returns a start command that first pauses these channels, and resumes those that an earlier start has paused. Fabric can do
 * neither while the peer runs. A channel is paused only once, because that would cancel an interrupted unjoin.
 */
export function withPaused(
  command: readonly string[],
  channels: readonly string[],
  data = `${peerDataPath}/ledgersData`,
): string[] {
  const script = [
    `set -e; d=${data}; paused=' ${channels.join(" ")} '`,
    "change() { [ ! -d $d/chains/chains/$c ] || peer node $1 -c $c; }",
    'for c in $(ls $d/paused 2>/dev/null); do case $paused in *" $c "*) ;; *) rm -f $d/paused/$c/done; change resume; rmdir $d/paused/$c ;; esac; done',
    "for c in $paused; do [ -e $d/paused/$c/done ] || { mkdir -p $d/paused/$c; change pause; touch $d/paused/$c/done; }; done",
    'exec "$@"',
  ];
  return ["sh", "-c", script.join("; "), "sh", ...command];
}
