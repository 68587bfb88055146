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

/** The line in {@link awaitedFile} with which a start within the hour awaits nothing. It is not a valid channel name. */
export const acceptedLine = "ACCEPTED";

/** The file in a peer's volume that describes the progress towards {@link awaitedFile}. It exists only meanwhile. */
export const progressFile = ".consortium-progress";

/**
 * Has a directory for each channel, with `orderers` (lines of `HOST:PORT TLS_NAME`), their `ca.pem`, and `block` 0 if the
 * next start must join the channel. It is in the volume, because a change to a container's files would restart the peer.
 */
const channelsDirectory = ".consortium-channels";

/** Not 127.0.0.1, to which Kubernetes forwards ports, and on which a stack's only server may have clients. */
const closedAddress = "127.255.0.1";

const variables = (volume: string) =>
  `set -e; v=${volume}; d=$v/ledgersData; channels=$v/${channelsDirectory}`;

/**
 * `ask` reads the latest configuration of `$c` from its orderers. It takes the median, so that a minority can neither hide a
 * revocation nor hold the peer. It sets `goal`, and keeps the last two lines of each CRL, which have its signature.
 * `lacks FILE...` checks whether one of those lines is in none of the files.
 */
const readCrls = `
t=$(mktemp -d); trap 'rm -rf $t' EXIT
ask() {
  number=$(while read -r address name; do
    ! grep -qsxF -e "$address" $t/down || continue
    if FABRIC_LOGGING_SPEC=info timeout 20 peer channel fetch config $t/block -c $c --bestEffort -o "$address" \\
      --tls --ordererTLSHostnameOverride "$name" --cafile $channels/$c/ca.pem \\
      --clientauth --certfile $CORE_PEER_TLS_CERT_FILE --keyfile $CORE_PEER_TLS_KEY_FILE </dev/null >$t/log 2>&1
    then n=$(sed -n 's/.*last config block: \\([0-9]\\{1,15\\}\\).*/\\1/p' $t/log); cat $t/block >>$t/$c.$n; echo $n
    else grep -q 'got status' $t/log || echo "$address" >>$t/down; echo "$address: $(tail -n 1 $t/log)" >$t/error
    fi
  done <$channels/$c/orderers | sort -n | awk '{ all[NR] = $1 } END { print all[int(NR / 2) + 1] }')
  [ -n "$number" ] || { echo "no orderer of $c has delivered its revocations. $(cat $t/error)" >&2; return 1; }
  goal=$((number + 1))
  tr -c 'A-Za-z0-9+/= -' '\\n' <$t/$c.$number | awk '/END X509 CRL/ { print b; print a } NF { b = a; a = $0 }' >$t/$c.crls
}
lacks() {
  while read -r line; do grep -qsF -e "$line" "$@" || return 0; done <$t/$c.crls
  return 1
}`;

/**
 * Adds what the orderers report to {@link awaitedFile}. The peer has a CRL if its newest block file has it, or if an earlier
 * start has recorded it. If no orderer responds, the peer cannot know what it lacks, and a cold start must not wait.
 */
const learnGoals = `
asked= joining=
grep -qsx ${acceptedLine} $(find $v/${awaitedFile} -mmin -60 2>/dev/null) /dev/null || for c in $(ls $channels 2>/dev/null); do
  case $paused in *" $c "*) continue ;; esac
  [ -e $channels/$c/block ] || [ -d $d/chains/chains/$c ] || continue
  ask || continue
  asked="$asked $c"
  if [ -e $channels/$c/block ]; then joining="$joining $c"
  else lacks $d/crls/$c $(ls $d/chains/chains/$c/* | tail -n 1) || continue
  fi
  grep -qsxF "$c $goal" $v/${awaitedFile} || echo "$c $goal" >>$v/${awaitedFile}
done`;

/**
 * Runs the peer on a loopback address. It still fetches blocks and private data, because it dials the orderers and the other
 * peers itself. Only a local admin may join it, and no admin's key reaches a server. So for a join, this one process gets a
 * local MSP in which the peer is its own admin.
 */
const startClosed = `
closed=${closedAddress}:\${CORE_PEER_LISTENADDRESS##*:} msp=$CORE_PEER_MSPCONFIGPATH pid=
call() {
  CORE_PEER_ADDRESS=$closed CORE_PEER_TLS_SERVERHOSTOVERRIDE=$CORE_PEER_ID \\
  CORE_PEER_TLS_CLIENTCERT_FILE=$CORE_PEER_TLS_CERT_FILE CORE_PEER_TLS_CLIENTKEY_FILE=$CORE_PEER_TLS_KEY_FILE \\
    peer channel "$@" </dev/null 2>&1
}
start() {
  CORE_PEER_MSPCONFIGPATH=$msp CORE_PEER_LISTENADDRESS=$closed "$@" &
  pid=$!
  trap 'kill $pid; wait $pid; exit' TERM
}
report() {
  mib=$(awk '/^rchar/ { print int($2 / 8388608) * 8 }' /proc/$pid/io 2>/dev/null) || :
  echo "serves no client until it has the revocations of $c: \${1:-has read \${mib:-0} MiB}" >$v/${progressFile}
  kill -0 $pid
  sleep 1
}
if [ -n "$joining" ]; then
  mkdir $t/msp; ln -s $msp/* $t/msp; rm $t/msp/config.yaml; ln -s signcerts $t/msp/admincerts; msp=$t/msp
  start "$@"
  for c in $joining; do
    until call list >/dev/null; do report; done
    call join -b $channels/$c/block || :
    rm $channels/$c/block
  done
fi`;

/**
 * Waits for the heights in {@link awaitedFile}. A peer refuses to tell its height before the block that admits it, and
 * always if an ACL says so. The CRLs in its block files then count instead.
 */
const awaitGoals = `
hasCrls() {
  [ -e $t/$c.crls ] || return 1
  files=$(ls -r $d/chains/chains/$c/* | awk -v first="$unread" '$0 >= first')
  unread=$(echo "$files" | head -n 1)
  ! lacks $files
}
[ ! -e $v/${awaitedFile} ] || while read -r c goal; do
  case $paused in *" $c "*) continue ;; esac
  [ -d $d/chains/chains/$c ] || continue
  [ -n "$pid" ] || start "$@"
  unread=
  while :; do
    info=$(call getinfo -c $c) || :
    now=$(echo "$info" | sed -n 's/.*"height":\\([0-9]*\\).*/\\1/p')
    [ "\${now:-0}" -lt "$goal" ] || break
    case $info in *"access denied"*) ! hasCrls || break ;; esac
    report "\${now:+height $now of $goal}"
  done
done <$v/${awaitedFile}
[ -z "$pid" ] || { kill $pid; wait $pid || :; }
for c in $asked; do mkdir -p $d/crls && cp $t/$c.crls $d/crls/$c || :; done
rm -rf $t $v/${awaitedFile} $v/${progressFile} $channels/*/block`;

const scriptOf = (...parts: readonly string[]) => parts.map((part) => part.trim()).join("\n");

/** Returns a start command that serves no client until the peer has its channels' revocations, except in paused channels. */
export function withAwaited(
  command: readonly string[],
  paused: readonly string[],
  volume = peerDataPath,
): string[] {
  const script = scriptOf(
    `${variables(volume)}; paused=' ${paused.join(" ")} '; trap 'exit 143' TERM`,
    readCrls,
    learnGoals,
    startClosed,
    awaitGoals,
    'exec "$@"',
  );
  return ["sh", "-c", script, "sh", ...command];
}

/** Returns a command for a running peer that stores its input as a file of {@link channelsDirectory}. */
export function storeCommand(
  channel: string,
  file: "orderers" | "ca.pem" | "block",
  volume = peerDataPath,
): string[] {
  const script = `${variables(volume)}; mkdir -p "$channels/$1"; cd "$channels/$1"; cat >new; sync new; mv new $2`;
  return ["sh", "-c", script, "sh", channel, file];
}

/** Returns a command for a running peer that prints the names of its ledgers. */
export function ledgersCommand(volume = peerDataPath): string[] {
  return ["sh", "-c", `${variables(volume)}; [ ! -d $d/chains/chains ] || ls $d/chains/chains`];
}

/** Returns a command for a running peer that prints `lacks` if a channel has a CRL that the block on its input does not. */
export function lacksCrlsCommand(channel: string, volume = peerDataPath): string[] {
  const script = scriptOf(
    variables(volume),
    readCrls,
    "c=$1; cat >$t/first; ask; ! lacks $t/first || echo lacks",
  );
  return ["sh", "-c", script, "sh", channel];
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
