/** No container uses the restic image between backups, so `docker image prune --all` deletes it. */

import { resolve } from "node:path";
import { loadImages } from "../../actions/images/load.js";
import { limits } from "../../runtime/limits.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote } from "../../runtime/ssh/index.js";
import type { StateExport } from "../../state/export.js";
import { type DeliveredImage, readDeliveredImages } from "../../state/image-sources.js";
import { statusIn } from "../../state/status.js";
import { imageName, registryHost } from "../../topology/plan/images/reference.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { UsageError } from "../errors.js";
import { programFolderOf } from "../stack/project.js";
import { exportState, withSharedState } from "../stack/state.js";
import type { ImageSite } from "../target-operations.js";

/** Returns a server with its restic image. @throws UsageError if it has none */
export function resticOn(plan: Plan, state: StateExport, name: string | undefined) {
  const stored = statusIn(state).resticImages.find(({ server }) => server.name === name);
  if (!stored) throw new UsageError(`${name} has no restic image yet; run pulumi up`);
  // The state of a backup may have an earlier address or host key.
  return { image: stored.image, server: plan.servers.find((one) => one.name === name) ?? stored.server };
}

/**
 * Delivers the restic image again if a server has lost it, from the source that the state records. An update would also
 * recreate whatever else was pruned, and cannot run during a restore.
 * @throws UsageError
 */
export async function deliverRestic(
  plan: Plan,
  name: string | undefined,
  { stackRef, state, connections }: ImageSite,
): Promise<void> {
  const { server, image } = resticOn(plan, state, name);
  const inspect = `docker image inspect --format '{{.Id}}' ${quote(image)} 2>/dev/null || docker info >/dev/null`;
  const isPresent = async () =>
    (await connections.runAsRoot(server, "inspecting the restic image", inspect)).trim() !== "";
  if (await isPresent()) return;
  logProgress(`${server.name} has lost the restic image; delivering it again`);
  const sourceIn = (one: StateExport) =>
    statusIn(one)
      .part(readDeliveredImages)
      .find((delivered) => delivered.server === server.name && delivered.id === image);
  try {
    // The state of a backup is encrypted, so only the current one has the logins.
    const source = sourceIn(await exportState(withSharedState(stackRef))) ?? sourceIn(state);
    if (!source) throw new Error("the state does not record its source");
    if (source.archived) {
      const archive = resolve(programFolderOf(stackRef.folder), source.archived.archive);
      await loadImages(await connections.to(server), { server, images: [{ ...source.archived, archive }] });
    } else await connections.runAsRoot(server, "pulling it", pullScript(source), limits.transferSeconds);
    if (!(await isPresent())) throw new Error(`${source.reference} is now another image`);
  } catch (error) {
    throw new UsageError(
      `the restic image cannot be delivered to ${server.name}: ${messageOf(error)}\nNext: make its archive or registry available, and run the command again`,
    );
  }
}

/** printf is built into the shell, and /run is in memory, so the login is in no process list and on no disk. */
function pullScript({ reference, logins }: DeliveredImage): string {
  const host = registryHost(imageName(reference)?.registry ?? "docker.io");
  const auths = logins
    .filter(({ address }) => registryHost(address) === host)
    .map(({ username, password }) => [
      host === "docker.io" ? "https://index.docker.io/v1/" : host,
      { auth: Buffer.from(`${username}:${password}`).toString("base64") },
    ]);
  return `set -eu
config=$(mktemp -d -p /run)
trap 'rm -r "$config"' EXIT
printf %s ${quote(JSON.stringify({ auths: Object.fromEntries(auths) }))} >"$config/config.json"
docker --config "$config" pull --quiet ${quote(reference)}`;
}
