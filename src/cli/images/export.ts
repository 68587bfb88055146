import { createReadStream, createWriteStream, readFileSync } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { Option } from "commander";
import { writePublicFile } from "../../artifacts/exchanged-file.js";
import { readArchive } from "../../artifacts/images/archive.js";
import { parseCpuType } from "../../config/cpu-type.js";
import { formatPath } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { UsageError } from "../../operations/errors.js";
import { fileStartsWith, requireReplaceable } from "../../operations/output-file.js";
import { joinLines } from "../../operations/text/lines.js";
import { sizeText } from "../../operations/text/size.js";
import { table } from "../../operations/text/table.js";
import { blockBytes, fileHeader } from "../../protocols/formats/tar-header.js";
import { type Descriptor, digestOf } from "../../topology/plan/images/manifest.js";
import { registrySources, releaseArchives, requiredImages } from "../../topology/plan/images/sources.js";
import type { CliCommand } from "../command.js";
import { loadStackImages, pinImages, pinReleases, writeLock } from "./lock.js";
import type { Manifest, RemoteImage } from "./remote-image.js";

const details = `
Downloads every published or referenced image of the stack to DIRECTORY/NAME.tar, for a site without access to a
registry. Use the directory there as images.archives. The archives also work with docker load and ctr images import.
For an image that is built from a release archive, the command writes that archive and the base image.

Images are downloaded by the digests in the lock file; images without an entry are pinned first. Archives that are up
to date are skipped, so you can rerun the command after a failure. It replaces no archive that it has not written, and
accesses registries like images pin.

Examples:
  npx consortium images export --stack prod archives
  npx consortium images export --stack prod --arch arm64 archives-arm64

Exit status:
  0  every image was exported
  2  an image could not be exported`;

export const exportImages: CliCommand<{ readonly arch?: string }> = {
  name: "export",
  summary: "Download the images as archives for an air-gapped site",
  details,
  needs: "stack",
  configure: (command) =>
    command
      .argument("<directory>", "output directory")
      .addOption(
        new Option("--arch <arch>", "CPU architecture (default: that of the servers)").choices([
          "amd64",
          "arm64",
        ]),
      ),
  dryRun: "list the archives without downloading them",
  json: "print the archives as JSON [{name, image, file, bytes}]",
  async run({ stackRef, options, show }, directory: string) {
    const stack = await loadStackImages(stackRef);
    const arch = options.arch ?? architectureOf(stack.settings);
    const sources = registrySources(stack.settings);
    const pinned = await pinImages(stack, sources);
    const archives = await Promise.all(
      pinned.map(async ({ source, manifests }) => {
        const digest = manifests.get(arch);
        if (digest === undefined)
          throw new UsageError(
            `${source.image} has no ${arch} image. Build one (docs/guides/images.md), or pass another --arch`,
          );
        const remote = stack.open(source);
        // An image that a service references directly has no name of its own.
        const name = source.name.replace(/^.*\/|[:@].*$/g, "");
        return {
          name,
          source,
          remote,
          manifest: await remote.manifest(digest),
          file: join(directory, `${name}.tar`),
        };
      }),
    );
    const twice = archives.find(
      (one, index) => archives.findIndex(({ file }) => file === one.file) !== index,
    );
    if (twice)
      throw new UsageError(
        `two images would be written to ${twice.file}. Give ${twice.source.image} another name in images.references`,
      );
    const report = archives.map(({ name, source, manifest, file }) => {
      const bytes = manifest.layers.reduce((sum, { size }) => sum + size, manifest.config.size);
      return { name, image: source.image, file, bytes };
    });
    const releases = await pinReleases(
      stack,
      releaseArchives(stack.settings).filter(({ architecture }) => architecture === arch),
    );
    const fileOf = (key: string) => join(directory, `${key.replaceAll(" ", "-")}.tar.gz`);
    for (const { name, key, location, content } of releases)
      report.push({ name, image: location, file: fileOf(key), bytes: content.length });
    for (const { key, content } of releases)
      requireReplaceable(fileOf(key), (path) => readFileSync(path).equals(content));
    const upToDate = new Set<string>();
    for (const { manifest, file } of archives) {
      const present = await readArchive(file).catch(() => undefined);
      if (present?.id === manifest.config.digest) upToDate.add(file);
      else requireReplaceable(file, isExportedArchive);
    }
    const rows = report.map(({ file, image, bytes }) => [file, image.replace(/@.*/, ""), sizeText(bytes)]);
    const apply = async () => {
      writeLock(stack, pinned, releases);
      await mkdir(directory, { recursive: true });
      for (const { key, content } of releases) writePublicFile(fileOf(key), content);
      for (const { source, remote, manifest, file } of archives) {
        const current = upToDate.has(file);
        if (!current) await writeArchive(file, source.image, remote, manifest);
        show(`${file}: ${current ? "up to date" : `downloaded ${source.image}`}\n`);
      }
      const { mirror, references } = stack.settings.images;
      const text = joinLines(
        "",
        `To use the ${arch} archives, copy ${directory} to the site and change the stack file there:`,
        "  set images.archives to the directory",
        releases.map(({ path, key }) => `  set ${formatPath([...path, arch])} to ${fileOf(key)}`),
        mirror !== undefined && "  remove images.mirror and any images.mirrorCaFile",
        Object.keys(references).length > 0 && "  remove images.references",
        archives.flatMap(({ name, source }) =>
          name === source.name ? [] : [`  replace ${source.name} with ${name}`],
        ),
        requiredImages(stack.settings)
          .filter(({ name }) => ![...sources, ...releases].some((source) => source.name === name))
          .map(({ name }) => `  add your own ${name}.tar, which is in no registry`),
      );
      return { report, text };
    };
    const text = joinLines(table([["FILE", "IMAGE", "SIZE"], ...rows]));
    return { report, text, change: { confirm: false, audit: { arch }, apply } };
  },
};

function architectureOf({ servers }: LoadedSettings): string {
  const [arch, other] = new Set(Object.values(servers).map((server) => parseCpuType(server.arch).arch));
  if (arch === undefined || other !== undefined)
    throw new UsageError(
      `the stack has ${other ? "servers of two architectures" : "no servers"}; pass --arch amd64 or --arch arm64`,
    );
  return arch;
}

const ociLayout = Buffer.from(JSON.stringify({ imageLayoutVersion: "1.0.0" }));

/** `docker save` starts with another entry, so an image that the user has built is not mistaken for an export. */
const isExportedArchive = (path: string) => fileStartsWith(path, fileHeader("oci-layout", ociLayout.length));

/** Writes an archive in the layout of `docker save` since Docker Engine 25. It gets its name only when it is complete. */
async function writeArchive(
  file: string,
  image: string,
  remote: RemoteImage,
  manifest: Manifest,
): Promise<void> {
  const partial = `${file}.partial`;
  const download = `${file}.blob`;
  const { config, layers, bytes, mediaType = "application/vnd.oci.image.manifest.v1+json" } = manifest;
  const name = image.replace(/@.*/, "");
  const tags = /:[^/]+$/.test(name) ? [name] : [];
  const pathOf = ({ digest }: Descriptor) => `blobs/${digest.replace(":", "/")}`;
  const own = { digest: digestOf(bytes), size: bytes.length };
  const annotations = Object.fromEntries(tags.map((tag) => ["io.containerd.image.name", tag]));
  const json = (value: unknown) => Buffer.from(JSON.stringify(value));
  const documents = {
    "oci-layout": ociLayout,
    "index.json": json({ schemaVersion: 2, manifests: [{ mediaType, ...own, annotations }] }),
    "manifest.json": json([{ Config: pathOf(config), RepoTags: tags, Layers: layers.map(pathOf) }]),
    [pathOf(own)]: bytes,
  };
  const padding = (size: number) => Buffer.alloc((blockBytes - (size % blockBytes)) % blockBytes);
  async function* content(): AsyncGenerator<Buffer> {
    for (const [path, document] of Object.entries(documents))
      yield Buffer.concat([fileHeader(path, document.length), document, padding(document.length)]);
    for (const [path, blob] of new Map([config, ...layers].map((one) => [pathOf(one), one]))) {
      await remote.download(blob, download);
      yield fileHeader(path, blob.size);
      yield* createReadStream(download);
      yield padding(blob.size);
    }
    yield Buffer.alloc(2 * blockBytes);
  }
  try {
    await pipeline(content, createWriteStream(partial));
    await readArchive(partial).catch((error: { readonly problem?: string }) => {
      throw new UsageError(
        `${image} cannot be used as an archive: ${error.problem}. Rebuild it for Linux with gzip layers`,
      );
    });
    await rename(partial, file);
  } finally {
    await Promise.all([partial, download].map((path) => rm(path, { force: true })));
  }
}
