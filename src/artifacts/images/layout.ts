import type { FileHandle } from "node:fs/promises";
import { formatLimit, inputLimits } from "../../files/limits.js";
import { listTar, readRange } from "./tar.js";

/** A blob in the archive, with its digest if the layout provides it. */
export interface LocatedBlob {
  readonly offset: number;
  readonly size: number;
  readonly digest?: string;
}

/** The locations of an image's blobs in an archive. */
export interface LocatedImage {
  readonly config: LocatedBlob;
  readonly layers: readonly LocatedBlob[];
}

/** An image listed in an archive. Its blobs have not been located yet. */
export interface NamedImage {
  /** The tags that `docker save` wrote, such as `mysql:5.7.24`. Empty for an untagged image. */
  readonly tags: readonly string[];
  /** Locates the image's blobs. @throws Error when one is missing. */
  locate(): Promise<LocatedImage>;
}

interface OciDescriptor {
  readonly mediaType?: string;
  readonly digest: string;
  readonly platform?: { readonly os: string; readonly architecture: string };
  readonly annotations?: Readonly<Record<string, string>>;
}

interface DockerImage {
  readonly Config: string;
  readonly RepoTags?: readonly string[] | null;
  readonly Layers: readonly string[] | null;
}

/** The OCI index annotation that holds an image's full name. */
const nameAnnotation = "io.containerd.image.name";

/**
 * Lists the images of an archive: from `manifest.json`, which `docker save` writes in both of its layouts, otherwise
 * from `index.json` (OCI layout of other tools).
 * @throws Error when the file is not an image archive.
 */
export async function listNamedImages(file: FileHandle): Promise<NamedImage[]> {
  const byPath = new Map((await listTar(file)).map((member) => [member.path, member]));
  const blobAt = (path: string): LocatedBlob => {
    let member = byPath.get(path);
    // `docker save` writes a repeated layer as a link to its first copy.
    for (let hops = 0; member?.linksTo !== undefined && hops < 10; hops++)
      member = byPath.get(member.linksTo);
    if (!member || member.linksTo !== undefined) throw new Error(`the archive is missing the entry ${path}`);
    const hex = /^(?:blobs\/sha256\/)?([0-9a-f]{64})(?:\.json)?$/.exec(path)?.[1];
    return {
      offset: member.offset,
      size: member.size,
      ...(hex === undefined ? {} : { digest: `sha256:${hex}` }),
    };
  };
  const json = async (path: string): Promise<unknown> => {
    const { offset, size } = blobAt(path);
    if (size > inputLimits.imageIndex.most)
      throw new Error(`${path} is larger than ${formatLimit(inputLimits.imageIndex)}`);
    return JSON.parse((await readRange(file, offset, size)).toString());
  };

  if (byPath.has("manifest.json")) {
    const images = (await json("manifest.json")) as readonly DockerImage[];
    return images.map(({ Config, RepoTags, Layers }) => ({
      tags: RepoTags ?? [],
      locate: async () => ({ config: blobAt(Config), layers: (Layers ?? []).map(blobAt) }),
    }));
  }
  if (!byPath.has("index.json"))
    throw new Error("the file is not an image archive (it has neither manifest.json nor index.json)");

  const blobPath = (digest: string) => `blobs/${digest.replace(":", "/")}`;
  const manifestsOf = async (path: string, above: readonly string[]): Promise<TaggedDescriptor[]> => {
    const { manifests } = (await json(path)) as { manifests: readonly OciDescriptor[] };
    const nested = await Promise.all(
      manifests.map((m) => {
        const name = m.annotations?.[nameAnnotation];
        const tags = name === undefined ? above : [name];
        return /index|manifest\.list/.test(m.mediaType ?? "")
          ? manifestsOf(blobPath(m.digest), tags)
          : [{ ...m, tags }];
      }),
    );
    // Build attestations are listed beside images, as manifests for the platform unknown/unknown.
    return nested.flat().filter(({ platform }) => platform?.os !== "unknown");
  };
  return (await manifestsOf("index.json", [])).map(({ digest, tags }) => ({
    tags,
    locate: async () => {
      const manifest = (await json(blobPath(digest))) as {
        config: OciDescriptor;
        layers: readonly OciDescriptor[];
      };
      return {
        config: blobAt(blobPath(manifest.config.digest)),
        layers: manifest.layers.map((layer) => blobAt(blobPath(layer.digest))),
      };
    },
  }));
}

/** A manifest in an index, with its tags from the index. */
type TaggedDescriptor = OciDescriptor & { readonly tags: readonly string[] };
