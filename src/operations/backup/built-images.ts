/**
 * Saves and restores the images that the stack built and loaded over SSH, so that a restore needs no package registry.
 * Each server gets back only its own copy, because servers may belong to different organisations.
 */

import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadImages } from "../../actions/images/load.js";
import { readArchive } from "../../artifacts/images/archive.js";
import { limits } from "../../runtime/limits.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote } from "../../runtime/ssh/index.js";
import { volumeDirectory } from "../../runtime/volume-directory.js";
import { type Status, statusIn } from "../../state/status.js";
import { servingBuilds } from "../../topology/changes/deployed.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { Manifest } from "./catalog.js";
import { type JobSite, VolumeJob } from "./restic.js";

type Snapshot = Manifest["snapshots"][number];

/** Saves each built image from each server that runs it. @param options for `restic backup` @throws Error */
export async function saveBuiltImages(site: JobSite, options: readonly string[], signal: AbortSignal) {
  const saved: (Snapshot & { readonly addedBytes: number })[] = [];
  const status = statusIn(site.state);
  for (const { spec } of status.builds)
    for (const { name: server } of spec.servers) {
      const service = site.plan.services.find((one) => one.server === server && one.image === spec.name);
      if (!service) continue;
      const reference = servingReference(spec, status);
      logProgress(`${service.name}: saving its image`);
      const snapshot = await withArchive(service, site, async (job, shell) => {
        await shell(saveScript(reference));
        return { repository: job.repository.name, ...(await job.save(options, { signal })) };
      });
      saved.push({ ...snapshot, services: [], imageOf: service.name });
    }
  return saved;
}

/** Requires three times the image's size: `docker save` writes it twice, and the running nodes need a margin. */
function saveScript(reference: string): string {
  return [
    `needed=$(($(docker image inspect --format '{{.Size}}' ${quote(reference)}) * 3 / 1048576))`,
    `free=$(df -Pk "$at" | awk 'END { print int($4 / 1024) }')`,
    '[ "$free" -ge "$needed" ] || { echo "too little disk space: $free MiB are free, $needed MiB are needed" >&2; exit 1; }',
    `docker save ${quote(reference)} --output "$at/image.tar"`,
  ].join("\n");
}

/**
 * Loads the saved images of these servers' services. A server chooses what it saves, so this machine repacks each archive
 * with only the planned tag. The next update builds an image that cannot be loaded.
 */
export async function restoreBuiltImages(
  { plan, connections, store }: JobSite,
  { snapshots }: Manifest,
  saved: Status,
  servers: ReadonlySet<string>,
): Promise<void> {
  for (const { id, repository, imageOf } of snapshots) {
    const service = plan.services.find(({ name }) => name === imageOf);
    const server = plan.servers.find(({ name }) => name === service?.server && servers.has(name));
    const build = saved.builds.find(({ spec }) => spec.name === service?.image)?.spec;
    if (!service || !server || !build) continue;
    logProgress(`${service.name}: loading its image`);
    await using directory = await mkdtempDisposable(join(tmpdir(), "consortium-image-"));
    const archive = join(directory.path, "image.tar");
    try {
      await store.repository(repository).run(["dump", "--no-lock", id, "/0/image.tar", "--target", archive]);
      const image = { name: build.name, id: (await readArchive(archive)).id, archive };
      const reference = servingReference(build, saved);
      await loadImages(await connections.to(server), { server, images: [{ ...image, reference }] });
    } catch (error) {
      logWarning(`the image of ${service.name} must be built again: ${messageOf(error)}`);
    }
  }
}

/** After a failed upgrade, the last build is not the one that serves. */
function servingReference(
  { name, reference, build }: Status["builds"][number]["spec"],
  status: Status,
): string {
  return reference.replace(build.id, servingBuilds({}, status)[name] ?? build.id);
}

/** Runs `work` with a temporary volume. `shell` runs a script on the server, with its directory in `$at`. */
async function withArchive<T>(
  service: PlannedService,
  site: JobSite,
  work: (job: VolumeJob, shell: (script: string) => Promise<unknown>) => Promise<T>,
): Promise<T> {
  const { plan, connections } = site;
  const server = plan.servers.find(({ name }) => name === service.server);
  if (!server) throw new Error(`the stack file lacks server ${service.server}`);
  const name = `${plan.stack}-image-archive`;
  const run = (script: string) =>
    connections.runAsRoot(server, `copying the image of ${service.name}`, script, limits.transferSeconds);
  const shell = (script: string) => run(`set -e; at=$(${volumeDirectory(name)})\n${script}`);
  const removal = `docker volume rm --force ${quote(name)}`;
  // A killed command leaves its job and the volume.
  await run(
    `docker ps --all --quiet --filter ${quote(`volume=${name}`)} | xargs -r docker rm --force; ${removal} && docker volume create ${quote(name)}`,
  );
  try {
    const withVolume = { ...service, volumes: [{ name, path: "/", frozen: {} }] };
    return await VolumeJob.during([withVolume], "running", site, ([job]) => work(job as VolumeJob, shell));
  } finally {
    await run(removal).catch(() => {});
  }
}
