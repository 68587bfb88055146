import type { Readable } from "node:stream";
import { limits } from "../../hosts/limits.js";
import { commandLine, dial, type Link } from "../../hosts/ssh/index.js";
import type { ArchiveImage } from "../../topology/images/archive-image.js";
import type { Step } from "../step.js";
import { amount, progress } from "./progress.js";
import { loadStream, plannedImage } from "./source.js";
import type { DeliveryResult, LoadImageSpec } from "./specs.js";

/** Loads images from archives into one server's engine. An image that is present with the same id is not sent. */
export const loadImage: Step<LoadImageSpec> = {
  async run(spec): Promise<DeliveryResult> {
    const link = await dial(spec.server.ssh);
    try {
      return await loadImages(link, spec);
    } finally {
      await link.close();
    }
  },
};

/** Runs the step over an open connection. @throws Error with the server, the image and the engine's last output */
export async function loadImages(link: Link, { server, images }: LoadImageSpec): Promise<DeliveryResult> {
  const pushed: string[] = [];
  const skipped: string[] = [];
  let bytes = 0;
  for (const planned of images) {
    const image = await plannedImage(planned);
    const what = `${server.name}: ${planned.name}`;
    if (await holds(link, server.name, planned.reference, image)) skipped.push(planned.name);
    else if (await holds(link, server.name, image.id, image)) {
      await docker(link, server.name, ["tag", image.id, planned.reference]);
      skipped.push(planned.name);
    } else {
      const started = Date.now();
      progress(`${what}: loading`);
      await docker(
        link,
        server.name,
        ["load", "--quiet"],
        loadStream(planned.archive, image, planned.reference),
      );
      if (!(await holds(link, server.name, planned.reference, image)))
        throw new Error(
          `${what}: docker load succeeded, but ${planned.reference} does not resolve to ${image.id}`,
        );
      progress(`${what}: loaded ${amount(image.bytes, started)}`);
      pushed.push(planned.name);
      bytes += image.bytes;
    }
  }
  return { pushed, skipped, bytes };
}

interface Inspected {
  readonly id: string;
  readonly layers: readonly string[];
}

/**
 * Checks whether a name on the engine refers to this image. Equal layers are not enough, as the configuration could
 * differ. Layers are compared only with the containerd image store, whose IDs are digests of its own manifests.
 */
async function holds(link: Link, server: string, name: string, image: ArchiveImage): Promise<boolean> {
  const found = await inspect(link, server, name);
  if (!found || found.id === image.id) return found !== undefined;
  const layers = image.layers.map(({ diffId }) => diffId);
  return JSON.stringify(found.layers) === JSON.stringify(layers) && (await hasContainerdStore(link, server));
}

async function hasContainerdStore(link: Link, server: string): Promise<boolean> {
  const status = await docker(link, server, ["info", "--format", "{{json .DriverStatus}}"]);
  return status.includes("io.containerd.snapshotter");
}

async function inspect(link: Link, server: string, reference: string): Promise<Inspected | undefined> {
  const command = ["docker", "image", "inspect", "--format", "{{.Id}} {{json .RootFS.Layers}}", reference];
  const { code, stdout, stderr } = await link.exec(commandLine(command));
  if (code !== 0) {
    if (/no such image/i.test(stderr)) return undefined;
    throw new Error(failure(server, command.slice(1), code, stderr));
  }
  const [id = "", layers = "null"] = stdout.trim().split(" ");
  return { id, layers: (JSON.parse(layers) ?? []) as string[] };
}

/** Returns standard output. */
async function docker(
  link: Link,
  server: string,
  words: readonly string[],
  stdin?: Readable,
): Promise<string> {
  let unread: Error | undefined;
  stdin?.once("error", (error) => {
    unread = error;
  });
  const run = link.exec(commandLine(["docker", ...words]), {
    ...(stdin === undefined ? {} : { stdin }),
    timeoutSeconds: limits.transferSeconds,
  });
  const { code, stdout, stderr } = await run.catch((error: unknown) => {
    throw unread ?? error;
  });
  if (code !== 0) throw new Error(failure(server, words, code, stderr || stdout));
  return stdout;
}

function failure(server: string, words: readonly string[], code: number, said: string): string {
  const last = said.trim().split("\n").slice(-5).join("\n  ");
  return `server ${server}: docker ${words.join(" ")} exited with status ${code}:\n  ${last}\nTry on the server: docker info && df -h "$(docker info -f '{{.DockerRootDir}}')"`;
}
