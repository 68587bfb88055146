/** A restore in place on servers. The previous data moves to a volume on the same disk, so nothing is copied. */

import { requireLease } from "../../actions/records/lease.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { limits } from "../../runtime/limits.js";
import { quote } from "../../runtime/ssh/quote.js";
import { labelKey, storedPaths } from "../../runtime/stored-names.js";
import { createCopyVolume, removeVolume, volumeDirectory } from "../../runtime/volume-directory.js";
import { savedServices } from "../../topology/backup.js";
import type { Plan } from "../../topology/model/plan.js";
import type { PlannedVolume } from "../../topology/model/service.js";
import type { PreviousData } from "../target-operations.js";

const suffix = "-before-restore";

/** Runs a script on each server that has Docker, with the volumes that a backup saves there. */
function onServers(
  plan: Plan,
  what: string,
  script: (volumes: readonly PlannedVolume[]) => readonly string[],
) {
  return ConnectionPool.during((connections) =>
    inParallel(plan.servers.length, plan.servers, (server) => {
      const volumes = savedServices(plan).flatMap((one) => (one.server === server.name ? one.volumes : []));
      const lines = [
        "set -eu",
        "command -v docker >/dev/null || exit 0",
        "all=$(docker volume ls -q)",
        'has() { echo "$all" | grep -qxF "$1"; }',
        ...script(volumes),
        "",
      ];
      requireLease();
      return connections.runAsRoot(server, what, lines.join("\n"), limits.transferSeconds);
    }),
  );
}

const ofNetwork = (network: string) => `--filter ${quote(`label=${labelKey.network}=${network}`)}`;

/** Stops them first, so that the previous data is that of a clean shutdown. */
const removeContainers = (network: string) =>
  `left=$(docker ps -aq ${ofNetwork(network)}); [ -z "$left" ] || { docker stop $left || true; docker rm -f -v $left; }`;

function move(from: string, to: string): string {
  return `from=$(${volumeDirectory(from)}); to=$(${volumeDirectory(to)})
if [ -d "$from" ]; then
  [ -d "$to" ] || mkdir "$to"
  chown --reference "$from" "$to"; chmod --reference "$from" "$to"
  find "$from" -mindepth 1 -maxdepth 1 -exec mv -t "$to" {} +
  sync -f "$to"
fi`;
}

export function previousData(plan: Plan): PreviousData {
  return {
    async exists() {
      const printed = await onServers(plan, "listing volumes", (volumes) =>
        volumes.map(({ name }) => `! has ${quote(name + suffix)} || echo yes`),
      );
      return printed.join("") !== "";
    },
    setAside: (network) =>
      onServers(plan, "keeping the previous data", (volumes) => [
        removeContainers(network),
        ...volumes.flatMap(({ name, directory }) => [
          `if has ${quote(name)}; then`,
          `${createCopyVolume(plan.stack, network)} ${directory ? `-o type=none -o o=bind -o ${quote(`device=${directory}${suffix}`)}` : ""} ${quote(name + suffix)}`,
          move(name, name + suffix),
          "fi",
        ]),
      ]),
    moveBack: () =>
      onServers(plan, "returning the previous data", (volumes) =>
        volumes.map(({ name }) => `if has ${quote(name + suffix)}; then ${move(name + suffix, name)}; fi`),
      ),
    remove: () =>
      onServers(plan, "deleting the previous data", (volumes) =>
        volumes.map(({ name }) => `v=${quote(name + suffix)}; ${removeVolume("")}`),
      ),
  };
}

/** Deletes a network's containers, volumes and records, except the previous data, the leases, their log and the journal. */
export function discardNetwork(plan: Plan, network: string): Promise<unknown> {
  const directory = quote(storedPaths(plan.stack).directory);
  return onServers(plan, "deleting the network", () => [
    removeContainers(network),
    `nets=$(docker network ls -q ${ofNetwork(network)}); [ -z "$nets" ] || docker network rm $nets`,
    `names=$(docker volume ls -q ${ofNetwork(network)})`,
    `for v in $names; do case $v in *${suffix}) ;; *) ${removeVolume("")} ;; esac; done`,
    `[ ! -d ${directory} ] || find ${directory} -mindepth 1 -maxdepth 1 ! -name owner ! -name '*lease*' ! -name events.jsonl ! -name journal.json -exec rm -rf {} +`,
  ]);
}
