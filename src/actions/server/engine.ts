/** Shell code that the preflight and the preparation share, so that they agree on whether a server has Docker Engine. */
import { quote } from "../../runtime/ssh/quote.js";
import { stateDirectory } from "../../runtime/stored-names.js";

/** The values of `$engine`. `no-client` is an engine without a `docker` command on root's PATH. */
export const engineStates = ["running", "stopped", "no-client", "podman", "snap", "none"] as const;
export type EngineState = (typeof engineStates)[number];

/** Under the snap's AppArmor profile, a container with `no-new-privileges` cannot execute anything (snapd bug 1908448). */
export const snapRefusal = {
  found: "Docker is a snap, which cannot run containers with no-new-privileges",
  remedy:
    "run snap remove docker, which also deletes its containers and volumes. pulumi up then installs Docker Engine",
} as const;

/**
 * Returns the paths that an installation uses. The directory exists until the installation is complete, so that the
 * next run repeats an interrupted one.
 * @param root prefix of every path: "" on a server, a temporary directory in tests.
 */
export function installationPaths(root = "") {
  const directory = `${root}${stateDirectory}-install`;
  return { directory, archive: `${directory}/docker.tgz` } as const;
}

/** Returns read-only commands that set `$engine` to an {@link EngineState}, and `$running` to the engine's version. */
export function detectEngine(root = ""): string {
  const at = (path: string) => quote(`${root}${path}`);
  return `export LC_ALL=C PATH="$PATH":${at("/usr/sbin")}:${at("/sbin")}
has() { command -v "$1" >/dev/null 2>&1; }
engine=none running=
case $(docker --version 2>/dev/null) in *[Pp]odman*) engine=podman ;; esac
if [ $engine = podman ]; then :
elif running=$(docker version --format '{{.Server.Version}}' 2>/dev/null); then engine=running
elif [ -d ${quote(installationPaths(root).directory)} ]; then running=
elif has dockerd || [ -e ${at("/usr/local/bin/dockerd")} ] ||
  [ "$(cat "/proc/$(cat ${at("/var/run/docker.pid")} 2>/dev/null)/comm" 2>/dev/null)" = dockerd ]; then
  running= engine=no-client
  if has docker; then engine=stopped; fi
else running=
fi
if [ -e ${at("/snap/bin/docker")} ]; then
  if [ $engine = running ]; then
    case $(docker info --format '{{.OperatingSystem}} {{.DockerRootDir}}' 2>/dev/null) in "Ubuntu Core"*|*" /var/snap/"*) engine=snap ;; esac
  elif ! has dockerd; then engine=snap
  fi
fi`;
}

/**
 * Defines `find_engine_package`, which sets `$manager`, `$package` and `$version` from the cached package lists. No
 * repository is added. dnf is queried by name, because on RHEL `dnf install docker` installs Podman.
 */
export const findEnginePackage: string = `apt_version() { apt-cache policy "$1" 2>/dev/null | sed -n 's/^ *Candidate: *\\([0-9]*:\\)\\{0,1\\}\\([0-9]\\)/\\2/p' | head -n 1; }
dnf_version() { dnf -q -C repoquery --qf '%{name} %{version}\\n' "$1" 2>/dev/null </dev/null | sed -n "s/^$1 //p" | sort -V | tail -n 1; }
find_engine_package() {
  manager= package= version= names=
  if has apt-get; then manager=apt names="docker-ce docker.io"
  elif has dnf; then manager=dnf names="docker-ce moby-engine docker-engine docker"
  fi
  for name in $names; do
    version=$("\${manager}_version" "$name")
    if [ -n "$version" ]; then package=$name; break; fi
  done
}`;
