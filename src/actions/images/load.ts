import type { Readable } from "node:stream";
import { isDeepStrictEqual } from "node:util";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { limits } from "../../runtime/limits.js";
import { logProgress } from "../../runtime/scope.js";
import { type Connection, commandLine } from "../../runtime/ssh/index.js";
import type { ArchiveImage } from "../../topology/plan/images/archive-image.js";
import type { Action } from "../action.js";
import { formatTransfer } from "./progress.js";
import { loadStream, readPlannedImage } from "./source.js";
import type { DeliveryResult, LoadImageSpec } from "./specs.js";

/** Loads images from archives into one server's Docker Engine. An image whose ID is already present is not sent. */
export const loadImage: Action<LoadImageSpec> = {
  run: (spec) => ConnectionPool.during(async (pool) => loadImages(await pool.to(spec.server), spec)),
  isGone: ({ server, images }) =>
    lacksImage(
      [server],
      images.map(({ reference }) => reference),
    ),
};

/** Checks whether a server has lost one of these images, e.g. to a cleanup job. @throws Error if that is unknown */
export function lacksImage(servers: readonly Host[], references: readonly string[]): Promise<boolean> {
  const words = ["image", "inspect", "--format", "{{.Id}}", ...references];
  return ConnectionPool.during(async (pool) => {
    const lacking = servers.map(async (server) => {
      const { code, stderr } = await (await pool.to(server)).exec(commandLine(["docker", ...words]));
      if (code !== 0 && !/no such image/i.test(stderr))
        throw new Error(failure(server.name, words, code, stderr));
      return code !== 0;
    });
    // One server that has lost it suffices, even if another is unreachable.
    const results = await Promise.allSettled(lacking);
    return (
      results.some((one) => one.status === "fulfilled" && one.value) ||
      (await Promise.all(lacking)).includes(true)
    );
  }, failFast);
}

/** Runs the action over an open connection. @throws Error with the server, the image and the engine's last output */
export async function loadImages(
  connection: Connection,
  { server, images }: LoadImageSpec,
): Promise<DeliveryResult> {
  const pushed: string[] = [];
  const skipped: string[] = [];
  let bytes = 0;
  for (const planned of images) {
    const image = await readPlannedImage(planned);
    const what = `${server.name}: ${planned.name}`;
    if (await engineHasImage(connection, server.name, planned.reference, image)) skipped.push(planned.name);
    else if (await engineHasImage(connection, server.name, image.id, image)) {
      await docker(connection, server.name, ["tag", image.id, planned.reference]);
      skipped.push(planned.name);
    } else {
      const started = Date.now();
      logProgress(`${what}: loading`);
      await docker(
        connection,
        server.name,
        ["load", "--quiet"],
        loadStream(planned.archive, image, planned.reference),
      );
      if (!(await engineHasImage(connection, server.name, planned.reference, image)))
        throw new Error(
          `${what}: docker load succeeded, but ${planned.reference} does not resolve to ${image.id}`,
        );
      logProgress(`${what}: loaded ${formatTransfer(image.bytes, started)}`);
      pushed.push(planned.name);
      bytes += image.bytes;
    }
  }
  return { pushed, skipped, bytes };
}

/**
 * Checks whether a name in Docker Engine refers to this image. Image IDs are compared, because images with equal layers
 * can have different configurations. The containerd image store assigns its own IDs, so there the layers are compared.
 */
async function engineHasImage(
  connection: Connection,
  server: string,
  name: string,
  image: ArchiveImage,
): Promise<boolean> {
  const words = ["image", "inspect", "--format", "{{.Id}} {{json .RootFS.Layers}}", name];
  const { code, stdout, stderr } = await connection.exec(commandLine(["docker", ...words]));
  if (code !== 0 && /no such image/i.test(stderr)) return false;
  if (code !== 0) throw new Error(failure(server, words, code, stderr));
  const [id, layers = "null"] = stdout.trim().split(" ");
  if (id === image.id) return true;
  const diffIds = image.layers.map(({ diffId }) => diffId);
  if (!isDeepStrictEqual(JSON.parse(layers) ?? [], diffIds)) return false;
  const status = await docker(connection, server, ["info", "--format", "{{json .DriverStatus}}"]);
  return status.includes("io.containerd.snapshotter");
}

/** Runs a Docker command on the server and returns its standard output. */
async function docker(
  connection: Connection,
  server: string,
  words: readonly string[],
  stdin?: Readable,
): Promise<string> {
  let readError: Error | undefined;
  stdin?.once("error", (error) => {
    readError = error;
  });
  const run = connection.exec(commandLine(["docker", ...words]), {
    ...(stdin === undefined ? {} : { stdin }),
    timeoutSeconds: limits.transferSeconds,
  });
  const { code, stdout, stderr } = await run.catch((error: unknown) => {
    throw readError ?? error;
  });
  if (code !== 0) throw new Error(failure(server, words, code, stderr || stdout));
  return stdout;
}

function failure(server: string, words: readonly string[], code: number, output: string): string {
  const last = output.trim().split("\n").slice(-5).join("\n  ");
  return `server ${server}: docker ${words.join(" ")} exited with status ${code}:\n  ${last}\nTry on the server: docker info && df -h "$(docker info -f '{{.DockerRootDir}}')"`;
}
