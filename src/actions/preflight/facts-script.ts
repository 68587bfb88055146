import { scaled } from "../../runtime/limits.js";
import { quote } from "../../runtime/ssh/quote.js";
import { labelKey, storedPaths } from "../../runtime/stored-names.js";
import { readOnlyFunction } from "../../topology/health/status/read-only.js";
import { detectEngine, findEnginePackage } from "../server/engine.js";
import type { PreflightSpec } from "../specs.js";
import { behaviourFacts } from "./check-engine-settings.js";
import { limitFacts } from "./check-limits.js";

/** Timeout for connecting to another server. */
export const connectTimeoutSeconds = scaled(4);

/**
 * A command that runs the script from stdin as root if permitted, otherwise as the SSH user. Missing privileges are
 * reported as a finding. The script's arguments are the addresses of the SSH connection, which sudo would not pass on.
 */
export const factsShell = `if [ "$(id -u)" = 0 ]; then sh -s $SSH_CONNECTION
elif said=$(printf : | LC_ALL=C sudo -n sh -s 2>&1); then sudo -n sh -s $SSH_CONNECTION
else printf 'sudo-error %s\\n' "$(printf %s "$said" | tail -n 1)"; sh -s $SSH_CONNECTION
fi`;

/** The commands that the stack's scripts run on a server, besides those of coreutils that every system has. */
export const requiredCommands = [
  "bash",
  "awk",
  "sed",
  "grep",
  "find",
  "tar",
  "timeout",
  "sha256sum",
  "nsenter",
];

/**
 * Prints the kernel's release if it lacks the module without which dockerd does not start (docker/docker-ce-packaging#1340).
 * A server that is itself a container has no modules to look at.
 */
const netfilterFact = `if [ $engine != running ] && [ ! -d /sys/module/xt_addrtype ] && [ -d "/lib/modules/$(uname -r)" ] && has modprobe; then
  modprobe -n -q xt_addrtype || echo "no-addrtype $(uname -r)"
fi
`;

/** Prints the state of Docker Engine, its proxy settings, or the package that would be installed. */
const engineFacts = `${detectEngine()}
${findEnginePackage}
echo "engine-state $engine"
case $engine in
  running)
    echo "running $running"
    stat -L -c 'socket-group %G' /var/run/docker.sock 2>/dev/null
    docker info --format '{{if .HTTPSProxy}}proxy {{.HTTPSProxy}} {{.NoProxy}}{{end}}' 2>/dev/null ;;
  stopped) [ "$(cat "/proc/$(cat /var/run/docker.pid 2>/dev/null)/comm" 2>/dev/null)" != dockerd ] || echo "behaviour socket none"
    dockerd --version 2>/dev/null | sed 's/^Docker version \\([^, ]*\\).*/engine \\1/' ;;
  none)
    find_engine_package
    listed=unlisted
    case $manager in
      apt) ! ls /var/lib/apt/lists/*_Packages* >/dev/null 2>&1 || listed=listed ;;
      dnf) [ -z "$(dnf -q -C repoquery --available bash 2>/dev/null </dev/null)" ] || listed=listed ;;
    esac
    [ -z "$manager" ] || echo "engine-package $manager $listed $package $version" ;;
esac
for name in ${requiredCommands.join(" ")} iptables; do has "$name" || echo "missing $name"; done
[ -d /run/systemd/system ] || echo "missing systemd"
${netfilterFact}`;

/** Prints the CPU features, one line per CPU type. */
const armFeatures = `sed -n 's/^Features[[:space:]]*: */features /p' /proc/cpuinfo | sort -u
`;

/** Prints Docker's data-root and its path with symbolic links resolved. The directory need not exist yet. */
const realPath = `echo "data-root $data"
echo "data-real $(readlink -m "$data")"
`;

/**
 * Prints the file system of the containerd image store, the default since Docker 29, unless it is that of the data-root.
 * A containerd that dockerd starts itself has its root in the data-root.
 */
const imageDisk = `if [ ! -d "$data/containerd/daemon" ] && docker info --format '{{.DriverStatus}}' 2>/dev/null | grep -q io.containerd.snapshotter; then
  store=$(containerd config dump 2>/dev/null </dev/null | sed -n 's/^root = .\\(.*\\).$/\\1/p')
  [ "$(stat -L -c %d "\${store:=/var/lib/containerd}")" = "$(stat -L -c %d "$data")" ] ||
    df -Pk "$store" | awk -v at="$store" 'NR == 2 { print "image-disk-kib", $2, $4, at }'
fi
`;

/** Returns a script that prints every Docker network with its subnets and device, and the stack's published ports. */
function bridgeFacts(stack: string): string {
  const label = (name: string) => `{{index .Labels "consortium.${name}"}}`;
  const device = `{{index .Options "com.docker.network.bridge.name"}}`;
  return `  for id in $(docker network ls -q --no-trunc); do
    docker network inspect --format 'network {{.Id}}|{{.Name}}|${label("stack")}|${label("network")}|${device}|{{range .IPAM.Config}}{{.Subnet}} {{end}}' "$id" 2>/dev/null
  done
  for id in $(docker ps -q --no-trunc --filter ${quote(`label=${labelKey.stack}=${stack}`)}); do
    docker container inspect --format '{{$id := .Id}}{{range $port, $bound := .NetworkSettings.Ports}}{{range $bound}}published {{$id}} {{.HostIp}} {{.HostPort}}{{"\\n"}}{{end}}{{end}}' "$id" 2>/dev/null
  done
`;
}

/** Returns a script that prints the size, free space and mount point of a directory's file system, if it exists. */
function directoryFacts(path: string): string {
  return `[ -d ${quote(path)} ] && df -Pk ${quote(path)} | awk -v at=${quote(path)} 'NR == 2 { print "directory-kib", $2, $4, $6, at }'\n`;
}

/** Returns a line that prints a directory if it exists and cannot be written. @param path a shell word */
const readOnlyFact = (path: string) =>
  `[ "$(id -u)" != 0 ] || [ ! -d ${path} ] || { [ -w ${path} ] && ! read_only "$(stat -L -c %m ${path})"; } || echo read-only ${path}\n`;

/** Returns a line that prints the used share of a file system's inodes, unless it has no fixed number. @param path a shell word */
const inodeFact = (path: string) =>
  `df -Pi ${path} 2>/dev/null | awk -v at=${path} 'NR == 2 && $2 > 0 { print "inodes", $5 + 0, at }'\n`;

/** Prints sshd's options for this login. OpenSSH 9.2 writes their names in lower case, and 10.5 does not. */
const sshdFacts = `{ sshd -T -C "user=$user,$login" || sshd -T; } 2>/dev/null | tr A-Z a-z |
  sed -n -E 's/^(allowtcpforwarding|allowstreamlocalforwarding|disableforwarding|permitopen) /sshd &/p'
`;

/** Prints the kernel's IPv4 routing table, without relying on tools that a server may lack. */
const routes = `awk 'NR > 1 { print "route", $1, $2, $8 }' /proc/net/route
`;

/**
 * Connects, sends 8 KiB as one TLS record, and waits until the other kernel has acknowledged them or closed the connection.
 * That works whatever the service answers.
 */
const sendLargePackets = `exec 3<>"/dev/tcp/$1/$2" || exit
echo connected
socket=$(stat -L -c %i /proc/$$/fd/3)
env printf '\\026\\003\\001\\040\\000%8192s' '' >&3
while awk -v socket="$socket" '$10 == socket && $4 == "01" && $5 !~ /^0+:/ { waits = 1 } END { exit !waits }' /proc/net/tcp; do sleep 0.1; done`;

/** The result of a connection that opens, but does not carry full packets. */
export const largePacketsLost = "loses large packets";

/** Returns a line that tests whether a server with a separate listen address reaches its own advertised address. */
function reachSelf({ server: { name, address, listenAddress }, services }: PreflightSpec): string {
  const own = services.flatMap(({ ports }) => ports).find((port) => port.address === listenAddress);
  return own ? `reach ${quote(name)} ${quote(address)} ${own.port} &\n` : "";
}

/** Returns a line that prints the source address of connections to an address. */
const sourceFact = (address: string) =>
  `ip route get ${quote(address)} 2>/dev/null | awk -v to=${quote(address)} '{ for (i = 1; i < NF; i++) if ($i == "src") print "source", to, $(i + 1) }'\n`;

/** Returns a script that prints the architecture and the sizes. It sets `data` to the directory that it has measured. */
export function hardwareFacts({
  dataRoot,
  vendorPackage,
}: Pick<PreflightSpec, "dataRoot" | "vendorPackage">): string {
  return `echo "arch $(uname -m)"
echo "cpus $(nproc)"
echo "memory-kib $(sed -n 's/^MemTotal: *\\([0-9]*\\) kB/\\1/p' /proc/meminfo)"
data=$(docker info --format '{{.DockerRootDir}}' 2>/dev/null) || data=
[ -n "$data" ] || data=${quote(dataRoot ?? "/var/lib/docker")}
${vendorPackage === undefined ? "" : realPath}until [ -e "$data" ]; do data=$(dirname "$data"); done
df -Pk "$data" | awk -v at="$data" 'NR == 2 { print "disk-kib", $2, $4, at }'
`;
}

/** Returns a read-only script that prints facts about a server, one per line. Unavailable facts are omitted. */
export function factsScript(spec: PreflightSpec): string {
  const volumes = spec.services.flatMap((service) => service.volumes.map(({ name }) => name));
  const directories = [...new Set(spec.services.flatMap((service) => service.directories ?? []))];
  return `export LC_ALL=C
${readOnlyFunction}
user=\${SUDO_USER:-$(id -un)} login="host=\${1:-},addr=\${1:-},laddr=\${3:-},lport=\${4:-22}"
echo "user $user"
[ "$(id -u)" = 0 ] && echo "root yes"
echo "groups $(id -nG "$user")"
( . /etc/os-release && echo "os $ID \${VERSION_ID:-}" ) 2>/dev/null
echo "kernel $(uname -s)"
${spec.armLevel === undefined ? "" : armFeatures}
${engineFacts}${limitFacts}${hardwareFacts(spec)}${imageDisk}${directories.map(directoryFacts).join("")}${['"$data"', ...directories.map(quote)].map((path) => readOnlyFact(path) + inodeFact(path)).join("")}
awk '/32 host LOCAL/ { print "address", above } { above = $2 }' /proc/net/fib_trie 2>/dev/null
${(spec.verifiedBy ?? []).map(sourceFact).join("")}if command -v ss >/dev/null; then
  echo "listeners known"
  ss -Hltnp | while read -r state received sent local peer users; do
    pid=\${users#*pid=}; pid=\${pid%%,*}
    name=\${users#*'(("'}; name=\${name%%'"'*}
    id=$(grep -o '[0-9a-f]\\{64\\}' "/proc/$pid/cgroup" 2>/dev/null | tail -n 1)
    echo "listen $local \${name:-?} \${id:--}"
  done
fi

if [ -n "$running" ]; then
  docker ps -a --no-trunc --format 'container {{.ID}}|{{.Names}}|{{.State}}|{{.Label "${labelKey.stack}"}}|{{.Label "${labelKey.network}"}}'
  docker volume inspect --format 'volume {{.Name}} {{json .Labels}}' $( (docker volume ls -q --filter ${quote(`label=${labelKey.stack}=${spec.stack}`)}; printf '%s\\n' ${volumes.map(quote).join(" ")}) | sort -u) 2>/dev/null
${spec.bridges === undefined ? "" : bridgeFacts(spec.stack)}${behaviourFacts(spec)}fi
${spec.bridges === undefined ? "" : routes}owner=${quote(storedPaths(spec.stack).owner)}
[ -r "$owner" ] && echo "owner $(head -n 1 "$owner")"
${sshdFacts}
reach() {
  said=$(timeout ${connectTimeoutSeconds} bash -c ${quote(sendLargePackets)} reach "$2" "$3" 2>&1)
  case $?:$said in
    124:connected*) echo "reach $1 ${largePacketsLost}" ;;
    *:connected*) echo "reach $1 open" ;;
    124:*) echo "reach $1 timeout" ;;
    *refused*) echo "reach $1 refused" ;;
    *) echo "reach $1 \${said##*: }" ;;
  esac
}
${spec.dials.flatMap(({ name, address, ports }) => ports.map(({ port }) => `reach ${quote(`${name}:${port}`)} ${quote(address)} ${port} &`)).join("\n")}
${reachSelf(spec)}wait
echo complete
`;
}
