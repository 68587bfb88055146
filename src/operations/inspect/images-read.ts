import { z } from "zod";
import { inspectContainersCommand, toObservedContainer } from "../../runtime/docker/inspect.js";
import { quote } from "../../runtime/ssh/quote.js";

/** An image on a server. */
export interface ServerImage {
  /** `sha256:…`: checksum of its configuration or, with containerd's image store, of its manifest. */
  readonly id: string;
  /** Uncompressed size, including layers that it shares with other images. */
  readonly bytes: number;
  /** Go architecture name: `amd64`, `arm64`. */
  readonly architecture: string;
  /**
   * The references it was pulled by, such as `10.0.0.1:5000/fabric-peer@sha256:…`. Empty for a loaded image.
   */
  readonly digests: readonly string[];
  readonly tags: readonly string[];
}

/** The images that a server's containers use. */
export interface ServerImages {
  /** Image id by container. */
  readonly containers: ReadonlyMap<string, string>;
  /** Images by id. An image that was removed while its container existed is missing. */
  readonly images: ReadonlyMap<string, ServerImage>;
}

/** Returns a read-only POSIX script that prints the images of the stack's containers, including stopped ones. */
export function imagesScript(stack: string): string {
  return [
    "set -u",
    "export LC_ALL=C",
    `containers=$(${inspectContainersCommand(stack)}) || exit 1`,
    `printf '%s\\n' "$containers"`,
    // A missing image makes the command fail, but the others are printed.
    `printf '%s\\n' "$containers" | grep -o '"Image":"sha256:[0-9a-f]*"' | cut -d'"' -f4 | sort -u | xargs -r docker image inspect --format ${quote(imageFormat)}`,
    "exit 0",
    "",
  ].join("\n");
}

const imageFormat =
  'image {"id":{{json .Id}},"bytes":{{.Size}},"architecture":{{json .Architecture}},"digests":{{json .RepoDigests}},"tags":{{json .RepoTags}}}';

/** Go prints `null` for an empty list. */
const names = z
  .array(z.string())
  .nullable()
  .transform((list) => list ?? []);
const printedImage = z.object({
  id: z.string(),
  bytes: z.number(),
  architecture: z.string(),
  digests: names,
  tags: names,
});

/** Parses the output of {@link imagesScript}. @throws Error on an unexpected line */
export function parseImages(printed: string): ServerImages {
  const containers = new Map<string, string>();
  const images = new Map<string, ServerImage>();
  for (const line of printed.split("\n").filter((one) => one !== "")) {
    const [word, ...rest] = line.split(" ");
    if (word === "container") {
      const { name, image } = toObservedContainer(JSON.parse(rest.join(" ")));
      containers.set(name, image);
    } else if (word === "image") {
      const image = printedImage.parse(JSON.parse(rest.join(" ")));
      images.set(image.id, image);
    } else throw new Error(`unexpected line in the image listing: ${line.slice(0, 80)}`);
  }
  return { containers, images };
}
