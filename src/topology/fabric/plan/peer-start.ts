/** The script that runs in a peer's container before the peer serves clients. */

/** The mount path of a peer's volume. */
export const peerDataPath = "/var/hyperledger/production";

/** The file in a peer's volume with lines of `CHANNEL HEIGHT`, which it must reach before it serves a client. */
export const awaitedFile = ".consortium-awaited";

/** The file in a peer's volume that describes the progress towards {@link awaitedFile}. It exists only meanwhile. */
export const progressFile = ".consortium-progress";

/** Not 127.0.0.1, to which Kubernetes forwards ports, and on which a stack's only server may have clients. */
const closedAddress = "127.255.0.1";

/** Fabric can neither pause nor resume while the peer runs. A second pause would cancel an interrupted unjoin. */
const pauseChannels = [
  "change() { [ ! -d $d/chains/chains/$c ] || peer node $1 -c $c; }",
  'for c in $(ls $d/paused 2>/dev/null); do case $paused in *" $c "*) ;; *) rm -f $d/paused/$c/done; change resume; rmdir $d/paused/$c ;; esac; done',
  "for c in $paused; do [ -e $d/paused/$c/done ] || { mkdir -p $d/paused/$c; change pause; touch $d/paused/$c/done; }; done",
];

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

/**
 * Returns a start command that first pauses these channels, resumes those that an earlier start has paused, and fetches
 * the blocks that {@link awaitedFile} lists.
 */
export function withStartScript(
  command: readonly string[],
  paused: readonly string[],
  volume = peerDataPath,
): string[] {
  const variables = `set -e; v=${volume}; d=$v/ledgersData; paused=' ${paused.join(" ")} '`;
  const script = [variables, ...pauseChannels, awaitBlocks.trim(), 'exec "$@"'];
  return ["sh", "-c", script.join("\n"), "sh", ...command];
}
