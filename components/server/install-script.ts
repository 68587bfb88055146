import { dirname } from "node:path/posix";
import {
  detectEngine,
  findEnginePackage,
  installationPaths,
  snapRefusal,
} from "../../src/actions/server/engine.js";
import { quote } from "../../src/runtime/ssh/quote.js";
import { oldestUnpatchedEngine } from "../../src/topology/plan/engine-range.js";
import type { DockerInstallation } from "../../src/topology/plan/model/server.js";

export interface InstallArgs {
  /** The SSH user, who needs access to Docker's socket. */
  readonly user: string;
  /** Docker's data-root. An existing engine keeps its own. */
  readonly dataRoot?: string | undefined;
  readonly docker?: DockerInstallation | undefined;
  /** The stack's registry, `host:port`. */
  readonly registry?: string | undefined;
}

/** The directory of the static binaries. In /usr/bin, they would overwrite another program's containerd and runc. */
const binaries = "/opt/docker/bin";

/**
 * Returns commands that install Docker Engine if the server has none, start it and give the SSH user access. They set
 * `$held` to the package that apt holds, and `$configured` if they wrote daemon.json. They call `fail MESSAGE`.
 * @param root prefix of every path: "" on a server, a temporary directory in tests.
 */
export function installCommands(args: InstallArgs, root: string): string {
  const at = (path: string) => quote(`${root}${path}`);
  const unfinished = quote(installationPaths(root).directory);
  const user = quote(args.user);
  return [
    detectEngine(root),
    `has_systemd() { [ -d ${at("/run/systemd/system")} ]; }`,
    "case $engine in",
    `  podman) fail "the docker command runs Podman, which is not supported. Remove podman-docker" ;;`,
    `  snap) fail "${snapRefusal.found}; ${snapRefusal.remedy}" ;;`,
    `  no-client) fail "Docker Engine is installed, but root has no docker command. Install the client, e.g. docker-cli" ;;`,
    "esac",
    'if [ "$engine" = none ]; then',
    `mkdir -p ${unfinished}`,
    // If nothing was installed, an engine that the administrator installs later must not count as unfinished.
    `trap ${quote(`has dockerd || rm -rf ${unfinished}`)} EXIT`,
    ...Object.entries(engineFiles(args, root)).map(([path, text]) =>
      writeIfMissing(path, text, "configured=yes"),
    ),
    ...useProxy(args, root),
    args.docker?.archive === undefined ? fromPackages : fromArchive(root),
    "if has_systemd; then systemctl enable docker >&2; fi",
    "fi",
    `rm -rf ${unfinished}`,
    "responds() { docker version --format '{{.Server.Version}}' >/dev/null 2>&1; }",
    "start_engine() {",
    "  if ! has_systemd; then service docker start; return; fi",
    // After three failures, systemd refuses to start the unit for a minute.
    "  systemctl reset-failed docker 2>/dev/null || :",
    "  systemctl start docker",
    "}",
    "fail_with_log() {",
    `  if has_systemd; then journalctl -q -t dockerd -n 4 -o cat; else tail -n 4 ${at("/var/log/docker.log")}; fi >&2 </dev/null || :`,
    `  fail "$1. Its last log lines are above; for more, see journalctl -u docker or /var/log/docker.log"`,
    "}",
    "if ! responds; then",
    `  start_engine >&2 || fail_with_log "Docker Engine does not start"`,
    "  left=${start_seconds:=60}",
    "  until responds; do",
    `    [ "$left" -gt 0 ] || fail_with_log "Docker Engine was started, but does not respond after $start_seconds s"`,
    "    left=$((left - 1))",
    "    sleep 1",
    "  done",
    "fi",
    ...(args.user === "root"
      ? []
      : [
          `if [ "$(stat -L -c %G ${at("/var/run/docker.sock")})" = docker ]; then`,
          // Unlike usermod, gpasswd also accepts the users of a directory service.
          `  case " $(id -nG ${user}) " in *" docker "*) ;; *) gpasswd -a ${user} docker >/dev/null; echo 'added the SSH user to the docker group' ;; esac`,
          "fi",
        ]),
  ].join("\n");
}

/** Returns the configuration files of a new installation that `drift` compares. */
export function engineFiles({ dataRoot }: InstallArgs, root: string): Record<string, string> {
  if (dataRoot === undefined) return {};
  // The containerd image store, the default since Docker 29, is in /var/lib/containerd whatever data-root says.
  const settings = { "data-root": dataRoot, features: { "containerd-snapshotter": false } };
  return { [`${root}/etc/docker/daemon.json`]: `${JSON.stringify(settings)}\n` };
}

function writeIfMissing(path: string, text: string, then = ":"): string {
  const file = quote(path);
  return `if [ ! -e ${file} ]; then mkdir -p ${quote(dirname(path))}; printf %s ${quote(text)} >${file}.$$; mv ${file}.$$ ${file}; ${then}; fi`;
}

/** Sets the proxy for the package manager and the engine. The `proxies` key of daemon.json would need Docker 23. */
function useProxy(
  { docker: { httpProxy, noProxy = [] } = {}, registry }: InstallArgs,
  root: string,
): string[] {
  if (httpProxy === undefined) return [];
  const direct = ["localhost", "127.0.0.1", "::1", ...(registry ? [registry] : []), ...noProxy].join(",");
  const unit = `[Service]\nEnvironment="HTTP_PROXY=${httpProxy}" "HTTPS_PROXY=${httpProxy}" "NO_PROXY=${direct}"\n`;
  return [
    `export http_proxy=${quote(httpProxy)} https_proxy=${quote(httpProxy)} no_proxy=${quote(direct)}`,
    writeIfMissing(`${root}/etc/systemd/system/docker.service.d/http-proxy.conf`, unit),
  ];
}

/** cloud-init and apt-daily hold apt's locks on a new server. `DPkg::Lock::Timeout` would cover only one of the three. */
const whenUnlocked = `when_unlocked() {
  left=\${lock_seconds:=300}
  until said=$("$@" 2>&1 </dev/null); do
    case $said in
      *"Could not get lock"*|*"locked by another process"*) ;;
      *) printf '%s\\n' "$said" >&2; return 1 ;;
    esac
    [ "$left" -gt 0 ] || fail "$said
Another program has kept $1 locked for $lock_seconds s. When it has ended, run pulumi up again"
    left=$((left - 1))
    sleep 1
  done
}`;

// The package managers get no standard input, which holds the rest of the script.
const fromPackages = `${findEnginePackage}
offline="Behind a proxy, set docker.httpProxy. Without a package repository, set docker.archive"
${whenUnlocked}
if has apt-get; then
  # The docker.io package pulls in needrestart, which must not restart unrelated services.
  export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l
  if has dockerd; then when_unlocked dpkg --configure -a; fi
  when_unlocked apt-get -qq update || fail "apt-get update failed. $offline"
elif has dnf; then
  dnf -q -y makecache >&2 </dev/null || fail "dnf makecache failed. $offline"
fi
find_engine_package
[ -n "$package" ] || fail "no configured apt or dnf repository has Docker Engine. $offline"
if [ "$manager" = apt ]; then
  client=
  # Since Debian 13, docker.io only recommends the client.
  if [ "$package" = docker.io ] && [ -n "$(apt_version docker-cli)" ]; then client=docker-cli; fi
  when_unlocked apt-get -qq -y install "$package" $client || fail "apt-get could not install $package. $offline"
  when_unlocked apt-mark hold "$package"
  held=$package
else
  dnf -q -y install "$package" >&2 </dev/null || fail "dnf could not install $package. $offline"
fi`;

/** Installs Docker's static binaries. The archive is checked before anything is copied. */
function fromArchive(root: string): string {
  const at = (path: string) => quote(`${root}${path}`);
  const { directory, archive } = installationPaths(root);
  const unpacked = quote(`${directory}/docker`);
  const unit = [
    "[Unit]",
    "Description=Docker Engine (static binaries, installed by consortium)",
    "After=network-online.target firewalld.service nftables.service",
    "Wants=network-online.target",
    "",
    "[Service]",
    "Type=notify",
    `Environment=PATH=${binaries}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`,
    `ExecStart=${binaries}/dockerd`,
    "ExecReload=/bin/kill -s HUP $MAINPID",
    "TimeoutStartSec=0",
    "Restart=always",
    "RestartSec=2",
    "LimitNOFILE=1048576",
    "TasksMax=infinity",
    "Delegate=yes",
    "KillMode=process",
    "",
    "[Install]",
    "WantedBy=multi-user.target",
    "",
  ].join("\n");
  return `has_systemd || fail "installing docker.archive requires systemd"
[ -f ${quote(archive)} ] || fail "Docker Engine is missing, and docker.archive was not uploaded. Run pulumi up with --replace for this server's prepare resource"
tar -xzf ${quote(archive)} --no-same-owner -C ${quote(directory)} || fail "docker.archive is not a .tgz file"
for name in docker dockerd containerd runc; do
  [ -f ${unpacked}/$name ] || fail "docker.archive has no docker/$name. Use Docker's archive of static binaries"
done
version=$(${unpacked}/dockerd --version) || fail "dockerd of docker.archive does not run on this server. Use the archive for $(uname -m)"
version=\${version#Docker version }
[ "$(printf '%s\\n' ${oldestUnpatchedEngine} "$version" | sort -V | head -n 1)" = ${oldestUnpatchedEngine} ] || fail "docker.archive has Docker \${version%%,*}. Use ${oldestUnpatchedEngine} or later"
mkdir -p ${at(binaries)} ${at("/usr/bin")}
cp -f ${unpacked}/* ${at(binaries)}
if has restorecon; then restorecon -R ${at(dirname(binaries))}; fi
getent group docker >/dev/null || groupadd --system docker
${writeIfMissing(`${root}/etc/systemd/system/docker.service`, unit)}
for name in docker dockerd; do [ -e ${at("/usr/bin")}/$name ] || ln -sf ${at(binaries)}/$name ${at("/usr/bin")}/$name; done
systemctl daemon-reload`;
}
