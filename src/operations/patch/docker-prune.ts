/**
 * Docker's prune commands delete stopped containers, and then the volumes that no container uses. A patch runs the
 * operator's command while the services are stopped, so a cleanup that is harmless at other times could delete a ledger.
 */

import { quote } from "../../runtime/ssh/quote.js";
import { labelKey } from "../../runtime/stored-names.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { UsageError } from "../errors.js";
import type { JobSite } from "./job.js";

const filter = `label!=${labelKey.stack}`;

/** @throws UsageError if the command itself would prune the stopped services */
export function requirePruneFilter(command: string): void {
  const prunes = command.match(/\bdocker\s+(system|container)\s+prune\b[^;&|\n]*/g) ?? [];
  const unfiltered = prunes.find((one) => !one.includes(filter));
  if (unfiltered)
    throw new UsageError(
      `--run: ${unfiltered.trim()} would delete the services that the patch has stopped; add --filter "${filter}" to it`,
    );
}

/** Returns why no command may run while these services have no container, from which {@link holdVolumes} takes the volumes. */
export function unheldVolumes(absent: readonly PlannedService[]): string[] {
  return absent
    .filter(({ volumes }) => volumes.length > 0)
    .map(
      ({ name, server }) =>
        `${name} has no container on ${server}, so a prune in the command would delete its data. First run npx consortium status, which names the repair`,
    );
}

/** Names the container that keeps another one's volumes in use. */
export const holderOf = (container: string): string => `${container}-held`;

const ownLabel = (stack: string) => quote(`consortium.patch=${stack}`);

/**
 * Keeps the volumes and images of these services in use, for a prune in a script that the command calls. Docker starts
 * the containers again if the command restarts it. `status` and `drift` ignore them, because of their role.
 */
export async function holdVolumes(
  { stack, server, connections }: JobSite,
  services: readonly PlannedService[],
): Promise<void> {
  const options = `--restart always --label ${ownLabel(stack)} --label ${quote(`${labelKey.stack}=${stack}`)} --label ${labelKey.role}=admin --network none --log-driver none --no-healthcheck --stop-signal KILL --cap-drop ALL --security-opt no-new-privileges`;
  const holders = services
    .filter(({ volumes }) => volumes.length > 0)
    .map(({ container }) => {
      const image = `"$(docker inspect --type container --format '{{.Image}}' ${quote(container)})"`;
      const create = `docker run --detach --name ${quote(holderOf(container))} ${options} --volumes-from ${quote(`${container}:ro`)} --entrypoint sleep ${image} ${2 ** 31 - 1}`;
      // After an interruption, the command may still be running, so an existing one must stay.
      return `docker start ${quote(holderOf(container))} 2>/dev/null || ${create}\n`;
    });
  await connections.runAsRoot(server, "protecting the volumes", `set -eu\n${holders.join("")}`);
}

/** Removes the containers of {@link holdVolumes}, which would prevent the deletion of a volume. */
export async function releaseVolumes({ stack, server, connections }: JobSite): Promise<void> {
  const script = `set -eu
holders=$(docker ps -aq --filter label=${ownLabel(stack)})
[ -z "$holders" ] || docker rm -f $holders
`;
  await connections.runAsRoot(server, "releasing the volumes", script);
}
