/** What a storage snapshot does to the volumes of services on servers. */

import type { PlannedService } from "../../src/topology/model/service.js";
import { onHost } from "../e2e/support/hosts.js";

type Service = Pick<PlannedService, "server" | "container">;

const onEach = (services: readonly Service[], script: (container: string) => string) =>
  Promise.all(services.map(({ server, container }) => onHost(server, script(container))));

const forVolumes = (container: string, body: string) =>
  `for volume in $(docker volume ls -q -f name=${container}-); do
  data=$(docker volume inspect -f '{{.Mountpoint}}' $volume) copy=/var/tmp/snapshots/$volume
  ${body}
done`;

/** Copies the volumes at one instant. It replaces their earlier snapshot. */
export async function takeSnapshot(services: readonly Service[]): Promise<void> {
  await onEach(services, (container) => `docker pause ${container}`);
  await onEach(services, (one) => forVolumes(one, "rm -rf $copy; mkdir -p $copy; cp -a $data/. $copy"));
  await onEach(services, (container) => `docker unpause ${container}`);
}

/** Kills the services, and returns their volumes to the snapshot. */
export async function returnToSnapshot(services: readonly Service[]): Promise<void> {
  await onEach(services, (container) => `docker kill ${container} || true`);
  await onEach(services, (one) => forVolumes(one, "find $data -mindepth 1 -delete; cp -a $copy/. $data"));
}

/** Starts the containers as Docker does when a server boots. */
export async function startWithDocker(services: readonly Service[]): Promise<void> {
  await onEach(services, (container) => `docker start ${container} || true`);
}
