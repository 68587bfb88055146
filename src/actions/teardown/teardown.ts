import { ConnectionPool, interactiveDialPolicy } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { noLimit } from "../../runtime/limits.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { DialPolicy } from "../../runtime/ssh/index.js";
import { quote } from "../../runtime/ssh/quote.js";
import { labelKey } from "../../runtime/stored-names.js";
import { removeVolume } from "../../runtime/volume-directory.js";
import type { TeardownSpec } from "../../state/deployment.js";
import type { Action } from "../action.js";
import { removeScript } from "./remove-script.js";

/**
 * Returns an idempotent script, for `sh -s` as root, that removes this network's containers and Docker networks from a
 * server. With `data: delete`, it kills the containers, and also removes the volumes and the delivered images.
 */
export function removeObjectsScript({ stack, network, data, images }: TeardownSpec, server: string): string {
  const filters = [`${labelKey.stack}=${stack}`, `${labelKey.network}=${network}`]
    .map((label) => `--filter ${quote(`label=${label}`)}`)
    .join(" ");
  // Each list is assigned to a variable first, because `set -e` ignores a failed command substitution in an argument.
  const onContainers = (command: string) =>
    `left=$(docker ps -aq ${filters}); [ -z "$left" ] || docker ${command} $left`;
  const workloads = [
    // Docker refuses a second removal while that of a killed destroy is in progress.
    `${onContainers("rm -f -v")} || { sleep 5; ${onContainers("rm -f -v")}; }`,
    `nets=$(docker network ls -q ${filters}); [ -z "$nets" ] || docker network rm $nets`,
  ];
  const volumes = `names=$(docker volume ls -q ${filters}); for v in $names; do ${removeVolume("")}; done`;
  return [
    "set -eu",
    // Output to a lost connection would end the script between a volume and its directory.
    "exec >/dev/null",
    // The first update may have failed before it installed Docker.
    "command -v docker || [ -S /var/run/docker.sock ] || exit 0",
    ...(data === "keep"
      ? [onContainers("stop"), ...workloads]
      : [...workloads, volumes, ...(images?.[server] ?? []).map(removeImage)]),
    "",
  ].join("\n");
}

/** Ignores an image that is already gone, and one that another stack uses, which Docker calls a conflict. */
function removeImage(reference: string): string {
  return `error=$(docker rmi ${quote(reference)} 2>&1) || case $error in *"No such image"* | *conflict:*) ;; *) echo "$error" >&2; exit 1 ;; esac`;
}

function cleanUp(spec: TeardownSpec, server: Host, policy?: DialPolicy): Promise<void> {
  return ConnectionPool.during(async (connections) => {
    const script = removeObjectsScript(spec, server.name);
    await connections.runAsRoot(server, "removing the stack's Docker objects", script, noLimit);
    const remaining = await connections.runAsRoot(server, "removing the stack's files", removeScript(spec));
    if (remaining !== "") logProgress(`${server.name}: ${remaining.trim()}`);
  }, policy);
}

/**
 * Runs when the stack is destroyed, on all servers in parallel. It removes containers also with `data: keep`: after an
 * interrupted change of that setting, the engine still leaves some of them to the teardown.
 */
export const teardown: Action<TeardownSpec> = {
  async run(spec) {
    const isMachine = ({ name }: Host) => spec.machines?.includes(name) === true;
    const cleanUpMachine = (server: Host) =>
      cleanUp(spec, server, interactiveDialPolicy).catch((error: unknown) =>
        logWarning(
          `${server.name} was not cleaned up, which matters only if its machine stays: ${messageOf(error)}`,
        ),
      );
    const results = await Promise.allSettled(
      spec.servers.map((server) => (isMachine(server) ? cleanUpMachine(server) : cleanUp(spec, server))),
    );
    const failures = results.flatMap((one, index) =>
      one.status === "rejected"
        ? `${spec.servers[index]?.name} was not cleaned up: ${messageOf(one.reason)}`
        : [],
    );
    if (failures.length > 0)
      throw new Error(
        [
          ...failures,
          "The teardown is not finished. Fix the cause, then run pulumi destroy again.",
          'If a server is permanently lost, see "Finish an interrupted destroy" in docs/guides/teardown.md.',
        ].join("\n"),
      );
    // A former server may have been decommissioned, which must not prevent the teardown.
    await Promise.all(
      (spec.formerServers ?? []).map((server) =>
        cleanUp(spec, server, interactiveDialPolicy).catch((error: unknown) =>
          logWarning(
            `former server ${server.name} was not cleaned up: ${messageOf(error)}\n` +
              `If it still exists, list its volumes there: docker volume ls --filter label=${labelKey.network}=${spec.network}`,
          ),
        ),
      ),
    );
  },
};
