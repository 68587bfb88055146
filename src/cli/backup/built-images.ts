/**
 * Saves and restores the images that the stack built and loaded over SSH, so that a restore needs no package registry.
 * Each server gets back only its own copy, because servers may belong to different organisations.
 */
import { limits } from "../../runtime/limits.js";
import { quote } from "../../runtime/ssh/index.js";
import { volumeDirectory } from "../../runtime/volume-directory.js";
import type { BuildImageSpec } from "../../steps/images/specs.js";
import type { PlannedService } from "../../topology/model/service.js";
import { storedSteps } from "../../topology/model/state.js";
import { resourcesOf } from "../operations/state.js";
import { logProgress } from "../output/output.js";
import { operationsOf } from "../target.js";
import type { Manifest } from "./catalog.js";
import { type JobSite, VolumeJob } from "./restic.js";

type Snapshot = Manifest["snapshots"][number];

/** Saves each built image from each server that runs it. @param options for `restic backup` @throws Error */
export async function saveBuiltImages(site: JobSite, options: readonly string[], signal: AbortSignal) {
  const saved: (Snapshot & { readonly addedBytes: number })[] = [];
  for (const { spec } of storedSteps<BuildImageSpec>(resourcesOf(site.state), "build-image"))
    for (const { name: server } of spec.servers) {
      const service = site.plan.services.find((one) => one.server === server && one.image === spec.name);
      if (!service) continue;
      logProgress(`${service.name}: saving its image`);
      const snapshot = await withArchive(service, "running", site, async (job, docker) => {
        await docker(`save ${quote(spec.reference)} --output`);
        return { repository: job.repository.name, ...(await job.save(options, { signal })) };
      });
      saved.push({ ...snapshot, services: [], imageOf: service.name });
    }
  return saved;
}

/** Loads the saved images of the services that are still in the stack file. @throws Error */
export async function restoreBuiltImages(site: JobSite, { snapshots }: Manifest): Promise<void> {
  for (const { id, imageOf } of snapshots) {
    const service = site.plan.services.find(({ name }) => name === imageOf);
    if (!service) continue;
    logProgress(`${service.name}: loading its image`);
    await withArchive(service, "restore", site, async (job, docker) => {
      await job.restore(id);
      await job.complete();
      await docker("load --quiet --input");
    });
  }
}

/** Runs `work` with a temporary volume. `docker` runs a command whose last argument is the archive in that volume. */
async function withArchive<T>(
  service: PlannedService,
  pass: "running" | "restore",
  site: JobSite,
  work: (job: VolumeJob, docker: (command: string) => Promise<unknown>) => Promise<T>,
): Promise<T> {
  const { plan, connections } = site;
  const server = plan.servers.find(({ name }) => name === service.server);
  if (!server) throw new Error(`the stack file lacks server ${service.server}`);
  const name = `${service.container}-image`;
  const run = (script: string) =>
    connections.runAsRoot(server, `copying the image of ${service.name}`, script, limits.transferSeconds);
  const docker = (command: string) =>
    run(`set -e; at=$(${volumeDirectory(name)}); docker ${command} "$at/image.tar"`);
  const removal = `docker volume rm --force ${quote(name)}`;
  // A killed command leaves its job and the volume.
  await (await operationsOf(plan).backup()).removeJob(service, connections);
  await run(`${removal} && docker volume create ${quote(name)}`);
  try {
    const withVolume = { ...service, volumes: [{ name, path: "/", frozen: {} }] };
    return await VolumeJob.during([withVolume], pass, site, ([job]) => work(job as VolumeJob, docker));
  } finally {
    await run(removal).catch(() => {});
  }
}
