/** What a storage snapshot does to the volumes of services. */

import { controlPlane } from "../../dev/lab/kubernetes/machines.js";
import { runOnMachine } from "../../dev/lab/kubernetes/on-machine.js";
import { status } from "../../dev/lab/kubernetes/status.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { onHost } from "../e2e/support/hosts.js";
import { kubectlInNamespace, podNamed } from "./cluster.js";

type Service = Pick<PlannedService, "name" | "server" | "container">;

const copyVolume = "rm -rf $copy; mkdir -p $copy; cp -a $data/. $copy";
const returnVolume = "find $data -mindepth 1 -delete; cp -a $copy/. $data";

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
  await onEach(services, (one) => forVolumes(one, copyVolume));
  await onEach(services, (container) => `docker unpause ${container}`);
}

/** Kills the services, and returns their volumes to the snapshot. */
export async function returnToSnapshot(services: readonly Service[]): Promise<void> {
  await onEach(services, (container) => `docker kill ${container} || true`);
  await onEach(services, (one) => forVolumes(one, returnVolume));
}

/** Starts the containers as Docker does when a server boots. */
export async function startWithDocker(services: readonly Service[]): Promise<void> {
  await onEach(services, (container) => `docker start ${container} || true`);
}

/** Stops the pods of these services, and runs a command for each PersistentVolume of the lab cluster. */
async function forStoppedVolumes(services: readonly Service[], body: string): Promise<void> {
  await kubectlInNamespace("scale statefulset --all --replicas=0");
  const pods = services.map(({ name }) => podNamed(name)).join(" ");
  await kubectlInNamespace(`wait --for=delete --timeout=90s ${pods}`);
  for (const { name } of (await status()).filter((one) => one.name !== controlPlane))
    await runOnMachine(
      name,
      `for data in $(find /var/lib/volumes -mindepth 1 -maxdepth 1 -type d); do copy=/var/lib/snapshots/\${data##*/}; ${body}; done`,
    );
}

/** Like {@link takeSnapshot}, on the lab cluster. The pods restart. */
export async function takeClusterSnapshot(services: readonly Service[]): Promise<void> {
  await forStoppedVolumes(services, copyVolume);
  await kubectlInNamespace("scale statefulset --all --replicas=1");
}

/** Like {@link returnToSnapshot}, on the lab cluster. */
export const returnToClusterSnapshot = (services: readonly Service[]): Promise<void> =>
  forStoppedVolumes(services, returnVolume);
