import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { Runtime } from "../../runtime/runtime.js";
import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";
import type { Action } from "../action.js";
import { volumeState } from "../records/bootstrap-marker.js";
import type { DataLossCheckSpec, GateMember, GuardedVolumes } from "../specs.js";
import { runContainerAction } from "./container-action.js";
import { emptyStartId, emptyStartRemedies } from "./empty-start.js";

/** Checks that a server's services still have their data. See {@link DataLossCheckSpec}. */
export const dataLossCheck: Action<DataLossCheckSpec> = {
  run: (spec, _secrets, _previous, acceptedFor) =>
    ConnectionPool.during(async (connections) => {
      const printed = await connections.runAsRoot(
        spec.server,
        "checking the data volumes",
        lostScript(spec.data),
      );
      refuseLost(spec, parseLost(printed), acceptedFor(spec.data.stack));
    }),
};

/**
 * Runs before volumes that were in use are created again. They have no marker if their server is new, or if they were
 * empty when their service was last checked.
 */
export const markLostVolumes: Action<Omit<DataLossCheckSpec, "owners">> = {
  run: ({ server, data }) =>
    ConnectionPool.during(async (connections) => {
      await connections.runAsRoot(server, "marking the lost volumes", markLostScript(data));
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

/**
 * Returns a script that removes those of these volumes that are empty and have no labels. Docker creates such a volume for
 * any container that mounts a deleted one. A refresh would keep it, and {@link refuseRecreatedVolumes} would refuse it.
 */
export function removeRecreatedScript(volumes: readonly string[]): string {
  const remove = (volume: string) => `v=${quote(volume)}
if [ "$(${volumeState(volume)})" = empty ] && [ -n "$(docker volume inspect --format '{{if not .Labels}}{{.Name}}{{end}}' "$v")" ]; then
  for id in $(docker ps -aq --filter "volume=$v"); do docker rm -f -v "$id" >/dev/null; done
  docker volume rm "$v" >/dev/null
fi
`;
  return volumes.map(remove).join("");
}

/** A volume that held data and is now absent or empty. */
export interface LostVolume {
  readonly volume: string;
  readonly is: "absent" | "empty";
}

function markerFile({ stack }: Pick<GuardedVolumes, "stack">, volume: string, root = ""): string {
  return `${storedPaths(stack, root).volumeMarkers}/${volume}`;
}

/** Without this check, every volume would appear absent when Docker Engine does not respond. */
const requireEngine = "docker version --format '{{.Server.Version}}' >/dev/null";

function writeMarker(data: GuardedVolumes, volume: string, root: string): string {
  const marker = quote(markerFile(data, volume, root));
  return `mkdir -p ${quote(markerFile(data, "", root))}; printf '%s\\n' ${quote(data.network)} >${marker}.$$; mv ${marker}.$$ ${marker}`;
}

/** Returns a script that writes a marker for each absent volume, so that it is reported after it has been recreated. */
export function markLostScript(data: GuardedVolumes, root = ""): string {
  return [
    "set -eu",
    "umask 077",
    requireEngine,
    ...data.volumes.map(
      (volume) => `if [ "$(${volumeState(volume)})" = absent ]; then ${writeMarker(data, volume, root)}; fi`,
    ),
    "",
  ].join("\n");
}

/**
 * Returns a script to run once a service is ready or restored. It writes a marker for each volume that holds data. The
 * markers are stored in the stack's directory on the server, which is removed only after the volumes.
 * @param root prefix of the stack's directory: "" on a server, a temporary directory in tests.
 */
export function markVolumesScript(data: GuardedVolumes, root = ""): string {
  return [
    "set -eu",
    "umask 077",
    ...data.volumes.flatMap((volume) => [
      `case $(${volumeState(volume)}) in`,
      `  data) ${writeMarker(data, volume, root)} ;;`,
      // The service is ready although this volume is empty, so the volume has no data to lose.
      `  *) rm -f ${quote(markerFile(data, volume, root))} ;;`,
      "esac",
    ]),
    "",
  ].join("\n");
}

/** Returns a script that prints every marked volume that is now absent or empty. */
export function lostScript(data: GuardedVolumes, root = ""): string {
  return [
    "set -eu",
    requireEngine,
    ...data.volumes.flatMap((volume) => [
      `if [ "$(cat ${quote(markerFile(data, volume, root))} 2>/dev/null)" = ${quote(data.network)} ]; then`,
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

/** Fails if a volume is lost, unless the operator lets its owner start empty. @throws Error with the remedies */
export function refuseLost(
  { server, data, owners }: DataLossCheckSpec,
  lost: readonly LostVolume[],
  accepted: readonly string[],
): void {
  const ownerOf = ({ volume }: LostVolume) => owners[volume] ?? volume;
  const refused = lost.filter((one) => !accepted.includes(emptyStartId(ownerOf(one))));
  if (refused.length === 0) return;
  throw new Error(
    [
      `Services on ${server.name} have lost their data; no container was created on the affected volumes.`,
      ...refused.map(({ volume, is }) => `  ${volume} is ${is}`),
      ...emptyStartRemedies(data.stack, refused.map(ownerOf), accepted),
    ].join("\n"),
  );
}
