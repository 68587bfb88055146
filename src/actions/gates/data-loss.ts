import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { Runtime } from "../../runtime/runtime.js";
import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";
import type { Action } from "../action.js";
import { volumeState } from "../records/bootstrap-marker.js";
import type { DataLossCheckSpec, GateMember, GuardedVolumes } from "../specs.js";
import { runContainerAction } from "./container-action.js";

/** Checks that a server's services still have their data. See {@link DataLossCheckSpec}. */
export const dataLossCheck: Action<DataLossCheckSpec> = {
  run: ({ server, data }) =>
    ConnectionPool.during(async (connections) => {
      const lost = parseLost(
        await connections.runAsRoot(server, "checking the data volumes", lostScript(data)),
      );
      if (lost.length > 0) throw new Error(lostText({ server, data }, lost));
      return { server: server.name, state: "data is there" };
    }),
};

/**
 * Stops a new container whose volume was deleted after the last check. Docker has then created an empty one, without
 * labels. The driver option that would prevent this needs Docker 26 with Pulumi's provider.
 * @throws Error with the remedy
 */
export async function refuseRecreatedVolumes(
  { name, container, server, volumes }: Pick<GateMember, "name" | "container" | "server" | "volumes">,
  runtime: Runtime,
  remedy: (volume: string) => string,
): Promise<void> {
  if (volumes.length === 0) return;
  const [lost] = (await (await runtime.to({ container, server })).unlabelledVolumes?.(volumes)) ?? [];
  if (!lost) return;
  await runContainerAction("stop", { name, container, server, stopSeconds: 30 }, runtime);
  throw new Error(
    `${lost} was deleted while ${name} was replaced, so ${name} started without its data, and was stopped.\nNext: ${remedy(lost)}`,
  );
}

/** A volume that held data and is now absent or empty. */
export interface LostVolume {
  readonly volume: string;
  readonly is: "absent" | "empty";
}

function markerFile({ stack }: Pick<GuardedVolumes, "stack">, volume: string, root = ""): string {
  return `${storedPaths(stack, root).volumeMarkers}/${volume}`;
}

function acceptanceFile(data: Pick<GuardedVolumes, "stack">, volume: string, root = ""): string {
  return `${markerFile(data, volume, root)}.accept-empty`;
}

/**
 * Returns a script to run once a service is ready. It writes a marker for each volume that holds data, and revokes the
 * operator's consent to start with an empty volume. The markers are stored in the stack's directory on the server,
 * which is removed only after the volumes.
 * @param root prefix of the stack's directory: "" on a server, a temporary directory in tests.
 */
export function markVolumesScript(data: GuardedVolumes, root = ""): string {
  return [
    "set -eu",
    "umask 077",
    ...data.volumes.flatMap((volume) => {
      const stamp = quote(markerFile(data, volume, root));
      return [
        `mkdir -p ${quote(markerFile(data, "", root))}`,
        `case $(${volumeState(volume)}) in`,
        `  data) printf '%s\\n' ${quote(data.network)} >${stamp}.$$; mv ${stamp}.$$ ${stamp} ;;`,
        // The service is ready although this volume is empty, so the volume has no data to lose.
        `  *) rm -f ${stamp} ;;`,
        "esac",
        `rm -f ${quote(acceptanceFile(data, volume, root))}`,
      ];
    }),
    "",
  ].join("\n");
}

/** Returns a script that prints every marked volume that is now absent or empty, unless its loss was accepted. */
export function lostScript(data: GuardedVolumes, root = ""): string {
  return [
    "set -eu",
    // Without this check, every volume would appear absent when Docker Engine does not respond.
    "docker version --format '{{.Server.Version}}' >/dev/null",
    ...data.volumes.flatMap((volume) => [
      `if [ "$(cat ${quote(markerFile(data, volume, root))} 2>/dev/null)" = ${quote(data.network)} ] && [ ! -e ${quote(acceptanceFile(data, volume, root))} ]; then`,
      `  is=$(${volumeState(volume)})`,
      `  [ "$is" = data ] || echo "$is" ${quote(volume)}`,
      "fi",
    ]),
    "",
  ].join("\n");
}

/** Parses the output of {@link lostScript}. */
export function parseLost(printed: string): LostVolume[] {
  return printed
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => {
      const [is, volume = ""] = line.split(" ");
      return { volume, is: is === "absent" ? "absent" : "empty" };
    });
}

/** Formats the error for lost volumes, with remedies. */
export function lostText({ server, data }: DataLossCheckSpec, lost: readonly LostVolume[]): string {
  return [
    `Services on ${server.name} have lost their data; no container was created on the affected volumes.`,
    ...lost.flatMap(({ volume, is }) => [
      `  ${volume} is ${is}`,
      `    If there is a backup, restore it into the volume. If the data is lost, start the service with an empty volume.`,
      `    To accept the data loss, run on ${server.name}: sudo touch ${acceptanceFile(data, volume)}`,
    ]),
    "Then run pulumi up again.",
  ].join("\n");
}
