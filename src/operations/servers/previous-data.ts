/** A restore in place on servers. The previous data moves to a volume on the same disk, so nothing is copied. */

import { requireLease } from "../../actions/records/lease.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { noLimit } from "../../runtime/limits.js";
import { quote } from "../../runtime/ssh/quote.js";
import { labelKey, storedPaths } from "../../runtime/stored-names.js";
import { createCopyVolume, directoryFormat, removeVolume } from "../../runtime/volume-directory.js";
import { exportPrefix } from "../../topology/health/exports.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { BackupOperations } from "../target-operations.js";

const suffix = "-before-restore";

/**
 * Returns the scripts of a restore in place. They select volumes by label, because the stack file of a backup may lack later nodes.
 * @param rebuilt the volumes that the update fills before a rollback returns the others
 * @param root prefix of the stack's directory: "" on a server
 */
export function inPlaceScripts(stack: string, network: string, rebuilt: readonly string[], root = "") {
  const { directory, bootstrapMarkers, volumeMarkers, signals } = storedPaths(stack, root);
  const filter = `--filter ${quote(`label=${labelKey.network}=${network}`)}`;
  const script = (...lines: string[]) => `set -eu
command -v docker >/dev/null || exit 0
names=$(docker volume ls -q ${filter})
current=$(echo "$names" | sed '/${suffix}$/d'); previous=$(echo "$names" | sed -n '/${suffix}$/p')
move() {
  from=$(docker volume inspect --format ${directoryFormat} "$1")
  [ -d "$from" ] || return 0
  case $from in
    */"$1") ${createCopyVolume(stack, network)} -o type=none -o o=bind -o "device=\${from%/*}/$2" "$2" ;;
    *) ${createCopyVolume(stack, network)} "$2" ;;
  esac
  to=$(docker volume inspect --format ${directoryFormat} "$2")
  [ -d "$to" ] || mkdir "$to"
  chown --reference "$from" "$to"; chmod --reference "$from" "$to"
  find "$from" -mindepth 1 -maxdepth 1 -exec mv -t "$to" {} +
  sync -f "$to"
}
${lines.join("\n")}
`;
  // They stop first, so that the previous data is that of a clean shutdown.
  const removeContainers = `left=$(docker ps -aq ${filter}); [ -z "$left" ] || { docker stop $left || true; docker rm -f -v $left; }`;
  // Without its markers, a member that had lost its data would start empty after a rollback.
  const forMarkers = (command: string) =>
    `for m in ${quote(bootstrapMarkers)} ${quote(volumeMarkers)}; do ${command}; done`;
  return {
    list: script('printf %s "$previous"'),
    setAside: script(
      removeContainers,
      forMarkers(`[ ! -d "$m" ] || cp -aT "$m" "$m${suffix}"`),
      `for v in $current; do move "$v" "$v${suffix}"; done`,
    ),
    moveBack: script(
      forMarkers(`[ ! -d "$m${suffix}" ] || cp -aT "$m${suffix}" "$m"`),
      `for v in $previous; do own=\${v%${suffix}}; case ${quote(` ${rebuilt.join(" ")} `)} in *" $own "*) ;; *) move "$v" "$own" ;; esac; done`,
    ),
    remove: script(forMarkers(`rm -rf "$m${suffix}"`), `for v in $previous; do ${removeVolume("")}; done`),
    discard: script(
      removeContainers,
      `nets=$(docker network ls -q ${filter}); [ -z "$nets" ] || docker network rm $nets`,
      `for v in $current; do ${removeVolume("")}; done`,
      `[ ! -d ${quote(directory)} ] || find ${quote(directory)} -mindepth 1 -maxdepth 1 ! -name owner ! -name markers ! -name '*lease*' ! -name events.jsonl ! -name journal.json ! -name revocations.json ! -name signals ! -name '*${suffix}' -exec rm -rf {} +`,
      `[ ! -d ${quote(signals)} ] || find ${quote(signals)} -mindepth 1 ! -name '${exportPrefix}*' -delete`,
    ),
  };
}

/** Returns the operations of a restore in place. `discard` retains the previous data, the leases, their log, the journal, the exports and the markers of uploaded files. */
export function restoreInPlace({
  stack,
  servers,
  services,
}: Plan): Pick<BackupOperations, "previousData" | "discard"> {
  const rebuilt = services.flatMap(({ role, volumes }) =>
    role === "registry" ? volumes.map(({ name }) => name) : [],
  );
  const onServers = (what: string, name: keyof ReturnType<typeof inPlaceScripts>) => (network: string) =>
    ConnectionPool.during((connections) =>
      inParallel(servers.length, servers, (server) => {
        requireLease();
        return connections.runAsRoot(server, what, inPlaceScripts(stack, network, rebuilt)[name], noLimit);
      }),
    );
  return {
    discard: onServers("deleting the network", "discard"),
    previousData: {
      exists: async (network) => (await onServers("listing volumes", "list")(network)).join("") !== "",
      setAside: onServers("keeping the previous data", "setAside"),
      moveBack: onServers("returning the previous data", "moveBack"),
      remove: onServers("deleting the previous data", "remove"),
    },
  };
}
