import { createReadStream, createWriteStream } from "node:fs";
import { pipeline } from "node:stream/promises";
import { extract, pack } from "tar-stream";
import { z } from "zod";

const manifest = z.array(
  z.object({ Config: z.string(), RepoTags: z.array(z.string()), Layers: z.array(z.string()) }),
);

/** A lab image archive and its tags in the combined archive. */
export interface Part {
  readonly file: string;
  readonly tags: readonly string[];
}

/**
 * Writes a reproducible multi-image archive, like `docker save A B C`. Shared layers are stored once.
 */
export async function writeImages(target: string, parts: readonly Part[]): Promise<void> {
  const archive = pack();
  const written = pipeline(archive, createWriteStream(target));
  const observed = new Set<string>();
  const add = (name: string, content: Buffer) =>
    new Promise<void>((resolve, reject) => {
      const header = { name, mtime: new Date(0), mode: 0o644, uid: 0, gid: 0 };
      archive.entry(header, content, (error) => (error ? reject(error) : resolve()));
    });
  const images: z.infer<typeof manifest> = [];
  for (const { file, tags } of parts) {
    const entries = await readTarEntries(file);
    const [image, ...more] = manifest.parse(
      JSON.parse(entries.get("manifest.json")?.toString("utf8") ?? "[]"),
    );
    if (!image || more.length > 0) throw new Error(`${file}: not a single-image archive`);
    images.push({ ...image, RepoTags: [...tags] });
    for (const name of [...image.Layers, image.Config]) {
      const content = entries.get(name);
      if (!content) throw new Error(`${file}: ${name} is missing from the archive`);
      if (observed.has(name)) continue;
      observed.add(name);
      await add(name, content);
    }
  }
  await add("manifest.json", Buffer.from(JSON.stringify(images)));
  archive.finalize();
  await written;
}

async function readTarEntries(file: string): Promise<ReadonlyMap<string, Buffer>> {
  const entries = new Map<string, Buffer>();
  const reader = extract();
  reader.on("entry", (header, stream, next) => {
    const pieces: Buffer[] = [];
    stream.on("data", (piece: unknown) => {
      if (piece instanceof Uint8Array) pieces.push(Buffer.from(piece));
    });
    stream.on("end", () => {
      entries.set(header.name, Buffer.concat(pieces));
      next();
    });
  });
  await pipeline(createReadStream(file), reader);
  return entries;
}
