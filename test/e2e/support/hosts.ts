import { execInHost } from "../../../dev/lab/docker.js";
import { containerOf, currentLab } from "../../../dev/lab/lab.js";
import { referenceHostNames } from "../../../dev/lab/names.js";
import { acceptedLogins } from "../../../dev/lab/status.js";

/** A container on a lab host. */
export interface ObservedContainer {
  readonly host: string;
  readonly id: string;
  /** Creation time in milliseconds. */
  readonly created: number;
  readonly status: string;
}

const lab = currentLab();

/** Runs a shell script on a lab host, bypassing SSH. */
export function onHost(host: string, script: string): Promise<string> {
  return execInHost(containerOf(lab, host), script);
}

/** Runs a shell script on hosts (default: all 13). @returns the output by host */
export async function onHosts(
  script: string,
  hosts: readonly string[] = referenceHostNames,
): Promise<Record<string, string>> {
  const outputs = await Promise.all(hosts.map(async (host) => [host, await onHost(host, script)] as const));
  return Object.fromEntries(outputs);
}

/** Returns the containers, volumes, networks, images and files left on each host. A clean host has an empty string. */
export function findLeftovers(
  hosts: readonly string[] = referenceHostNames,
): Promise<Record<string, string>> {
  const folders = ["/opt/wefe", "/var/lib/consortium", "/etc/docker/certs.d"];
  return onHosts(
    [
      "docker ps -aq; docker volume ls -q; docker network ls -q --filter type=custom; docker images -q",
      `ls ${folders.join(" ")} 2>/dev/null || true`,
    ].join("; "),
    hosts,
  );
}

/** Returns the stack's containers by name, including stopped ones. */
export async function containers(
  stack: string,
  hosts: readonly string[] = referenceHostNames,
): Promise<Record<string, ObservedContainer>> {
  const format = "{{.Name}} {{.Id}} {{.Created}} {{.State.Status}}";
  const outputs = await onHosts(
    `ids=$(docker ps -aq --no-trunc --filter label=consortium.stack=${stack}); [ -z "$ids" ] || docker inspect --format '${format}' $ids`,
    hosts,
  );
  return Object.fromEntries(
    Object.entries(outputs).flatMap(([host, text]) =>
      text
        .split("\n")
        .filter((line) => line !== "")
        .map((line) => {
          const [name = "", id = "", created = "", status = ""] = line.replace(/^\//, "").split(" ");
          return [name.replace(`${stack}-`, ""), { host, id, created: Date.parse(created), status }];
        }),
    ),
  );
}

/** Returns the names of the containers that were added, removed or replaced. */
export function changedContainers(
  before: Record<string, ObservedContainer>,
  after: Record<string, ObservedContainer>,
): string[] {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])]
    .filter((name) => before[name]?.id !== after[name]?.id)
    .sort();
}

/** Counts the SSH logins that each host has accepted since its creation. */
export async function countLogins(
  hosts: readonly string[] = referenceHostNames,
): Promise<Record<string, number>> {
  const counts = await Promise.all(
    hosts.map(async (host) => [host, await acceptedLogins(lab, host)] as const),
  );
  return Object.fromEntries(counts);
}

/** Returns the new logins by host between two counts, omitting hosts without any. */
export function newLogins(
  before: Record<string, number>,
  after: Record<string, number>,
): Record<string, number> {
  return Object.fromEntries(
    Object.keys(after)
      .map((host) => [host, (after[host] ?? 0) - (before[host] ?? 0)] as const)
      .filter(([, count]) => count > 0),
  );
}

/** A container's downtime, from its exit until a container with the same name starts. Times are in milliseconds. */
export interface Downtime {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** Returns the downtimes of the stack's containers since a given time, in start order, from Docker events. */
export async function readDowntimes(
  stack: string,
  since: Date,
  hosts: readonly string[],
): Promise<Downtime[]> {
  const format = "{{.TimeNano}} {{.Action}} {{.Actor.Attributes.name}}";
  const from = Math.floor(since.getTime() / 1000);
  const outputs = await onHosts(
    `docker events --since ${from} --until "$(date +%s)" --filter type=container --filter event=die --filter event=start --format '${format}'`,
    hosts,
  );
  return Object.values(outputs)
    .flatMap((text) => {
      const died = new Map<string, number>();
      return text
        .split("\n")
        .filter((line) => line !== "")
        .flatMap((line): Downtime[] => {
          const [nanoseconds = "", action, container = ""] = line.split(" ");
          const name = container.replace(`${stack}-`, "");
          const at = Number(nanoseconds) / 1e6;
          if (action === "die") died.set(name, at);
          const left = died.get(name);
          if (action !== "start" || left === undefined) return [];
          died.delete(name);
          return [{ name, from: left, to: at }];
        });
    })
    .sort((a, b) => a.from - b.from);
}

/** A file on a host that holds private keys. */
export interface KeyFile {
  /** `container:path` for a file in a container. A plain path for a file in a volume or a managed directory. */
  readonly path: string;
  /** Number of keys in the file. */
  readonly keys: number;
  readonly sha256: string;
}

/** Returns all files on a host that contain a PEM private key, excluding image content. */
export async function keyFiles(host: string): Promise<KeyFile[]> {
  const begin = "'^-----BEGIN ([A-Z]+ )?PRIVATE KEY-----'";
  const output = await onHost(
    host,
    `tell() {
  grep -rlIE ${begin} "$1" 2>/dev/null | while read -r file; do
    echo "$2\${file#"$3"} $(grep -cE ${begin} "$file") $(sha256sum <"$file" | cut -d ' ' -f 1)"
  done
}
for id in $(docker ps -aq); do
  name=$(docker inspect --format '{{.Name}}' "$id")
  upper=$(docker inspect --format '{{.GraphDriver.Data.UpperDir}}' "$id")
  [ -d "$upper" ]
  tell "$upper" "\${name#/}:" "$upper"
done
for folder in /var/lib/docker/volumes /var/lib/consortium; do tell "$folder" "" ""; done`,
  );
  return output
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => {
      const [path = "", keys = "", sha256 = ""] = line.split(" ");
      return { path, keys: Number(keys), sha256 };
    })
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}
