import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import { pack } from "tar-stream";
import { readArchive } from "../../artifacts/images/archive.js";
import {
  type ContextFile,
  contextChecksum,
  dockerfileName,
  readBuildContext,
} from "../../artifacts/images/build-context.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { lastLines, type ProcessResult } from "../../runtime/process.js";
import { logProgress } from "../../runtime/scope.js";
import type { BaseImage } from "../../topology/plan/images/build.js";
import { type ReleaseArchive, releaseFileName } from "../../topology/plan/images/build.js";
import type { Action } from "../action.js";
import { type DockerCli, localDocker, remoteDocker } from "./docker-cli.js";
import { lacksImage, loadImages } from "./load.js";
import { readRelease } from "./release.js";
import { loadStream, readPlannedImage } from "./source.js";
import type { BuildImageSpec } from "./specs.js";

/** Servers that are queried or receive an image at the same time. */
const concurrentServers = 8;

/** By builder. Each one runs one build at a time, so that the limits of several builds do not add up. */
const lastBuilds = new Map<string, Promise<void>>();

/**
 * Builds an image from source, and delivers it. An existing tag is never replaced, because it identifies the source.
 * Images are not copied between servers, which may belong to different organisations.
 */
export const buildImage: Action<BuildImageSpec> = {
  run: (spec) =>
    ConnectionPool.during(async (pool) => {
      const { name, reference, build, servers } = spec;
      const dockerOn = async (server: Host) => remoteDocker(await pool.to(server), server.name);
      const present = await inParallel(concurrentServers, servers, async (server) =>
        hasImage(await dockerOn(server), reference),
      );
      const lacking = servers.filter((_, index) => !present[index]);
      if (servers.length > 0 && lacking.length === 0) return { reference };
      const builder = build.builder ? await dockerOn(build.builder) : localDocker;
      const version = await builder.run(["version", "--format", "{{.Server.Version}}"]);
      if (version.code !== 0 && spec.optional) return { reference };
      if (version.code !== 0)
        throw new Error(
          `${name} cannot be built, because no Docker Engine responds on ${builder.location}:\n${lastLines(version.stderr, 3)}\n` +
            "Start Docker there, or set build.server to a server of the stack",
        );
      const start = () => (build.repository === undefined ? ensureBuilt : ensurePushed)(builder, spec);
      const built = (lastBuilds.get(builder.location) ?? Promise.resolve()).then(start, start);
      lastBuilds.set(builder.location, built);
      try {
        await built;
      } catch (error) {
        if (error instanceof UntrustedRegistryError && error.registry === spec.mirrorCa) return { reference };
        throw error;
      }
      if (lacking.length > 0 && !build.releases) await deliver(builder, spec, lacking, pool);
      return { reference };
    }),
  isGone: ({ servers, reference }) => lacksImage(servers, [reference]),
};

async function hasImage(docker: DockerCli, reference: string): Promise<boolean> {
  return (await docker.run(["image", "inspect", "--format", "{{.Id}}", reference])).code === 0;
}

class UntrustedRegistryError extends Error {
  readonly registry: string;

  constructor(registry: string, location: string) {
    super(
      `Docker on ${location} does not trust the certificate of ${registry}. Copy its CA certificate to /etc/docker/certs.d/${registry}/ca.crt there. ` +
        "The stack installs images.mirrorCaFile only on servers that run a service",
    );
    this.registry = registry;
  }
}

/** @param output that of a failed command @throws UntrustedRegistryError */
function requireTrust(location: string, output: string): void {
  const registry = /https:\/\/([\w.:[\]-]+)\/v2\/.*x509: certificate signed by unknown authority/.exec(
    output,
  )?.[1];
  if (registry) throw new UntrustedRegistryError(registry, location);
}

/** @throws Error with the command's last output unless it succeeded */
function requireSuccess(
  { location }: DockerCli,
  what: string,
  { code, stdout, stderr }: ProcessResult,
  remedy = "",
): void {
  if (code === 0) return;
  requireTrust(location, stderr);
  throw new Error(
    `${what} failed on ${location} with exit status ${code}:\n${lastLines(stderr || stdout, 5)}\n${remedy}`.trim(),
  );
}

async function ensurePushed(builder: DockerCli, spec: BuildImageSpec): Promise<void> {
  const { reference, architecture } = spec;
  const remedy = `If the registry requires a login, run docker login ${reference.split("/")[0]} there`;
  const pulled = await builder.run(["pull", "--platform", `linux/${architecture}`, reference]);
  // After any other error the tag may exist, and a second build of the same source can differ.
  if (pulled.code === 0 || !/manifest unknown|name unknown|not found|does not exist/i.test(pulled.stderr))
    return requireSuccess(builder, `docker pull ${reference}`, pulled, remedy);
  await ensureBuilt(builder, spec);
  requireSuccess(builder, `docker push ${reference}`, await builder.run(["push", reference]), remedy);
}

async function ensureBuilt(
  builder: DockerCli,
  { name, reference, architecture, build }: BuildImageSpec,
): Promise<void> {
  if (await hasImage(builder, reference)) return;
  const release = build.releases?.[architecture];
  const directory = build.context.directory ?? release?.location;
  const files = await readBuildContext(".", build.context);
  if (contextChecksum(files) !== build.checksum)
    throw new Error(`${directory} changed after planning. Run pulumi up again`);
  if (release)
    files.push({ name: releaseFileName, kind: "file", content: await readOnce(reference, release) });
  for (const base of Object.values(build.bases)) await loadBaseImage(builder, base);
  const args = [
    ...Object.entries(build.args),
    ...Object.entries(build.bases).map(([argument, base]) => [argument, base.reference]),
  ];
  const { limits } = build;
  const words = [
    ...[
      "build",
      "--force-rm",
      "--file",
      dockerfileName,
      "--tag",
      reference,
      "--platform",
      `linux/${architecture}`,
    ],
    ...(build.network === undefined ? [] : ["--network", build.network]),
    ...(limits ? [`--memory=${limits.memoryBytes}`, `--memory-swap=${limits.memoryBytes}`] : []),
    ...(limits ? ["--cpu-period=100000", `--cpu-quota=${Math.round(limits.cpus * 100_000)}`] : []),
    ...args.flatMap((entry) => ["--build-arg", entry.join("=")]),
    "-",
  ];
  // BuildKit ignores the limits. A user's own Dockerfile may need it nevertheless.
  const env = limits && "text" in build.context.dockerfile ? { DOCKER_BUILDKIT: "0" } : {};
  const started = Date.now();
  const elapsed = () => `${Math.round((Date.now() - started) / 1000)} s`;
  logProgress(`${name}: building ${directory} on ${builder.location}`);
  const log: string[] = [];
  let step = "";
  const onLine = (written: string) => {
    const line = stripVTControlCharacters(written);
    step = /^(?:Step |#\d+ \[)((?:\w+ +)?\d+\/\d+)/.exec(line)?.[1] ?? step;
    if (!/^\s*(--->|Removing intermediate|$)/.test(line) && log.push(line) > logLines) log.shift();
  };
  const progress = setInterval(
    () => logProgress(`${name}: ${elapsed()}${step && `, step ${step}`}: ${log.at(-1)?.slice(0, 100) ?? ""}`),
    progressSeconds * 1000,
  );
  const { code } = await builder
    .run(words, { stdin: tarOf(files), onLine, env })
    .finally(() => clearInterval(progress));
  if (code === 0) return logProgress(`${name}: built in ${elapsed()}`);
  const output = log.join("\n");
  requireTrust(builder.location, output);
  const isKilled = limits && /code: 137|\bkilled\b|out of memory|daemon disappeared/i.test(output);
  throw new Error(
    `the build of ${directory} failed on ${builder.location}:\n${lastLines(output, logLines)}` +
      (isKilled
        ? `\nIt may need more than ${limits.memoryBytes / 1024 ** 2} MiB of memory. Raise build.memory`
        : ""),
  );
}

const progressSeconds = 10;

/** The release archives by image reference. All servers of an update share one download. */
const releases = new Map<string, Promise<Buffer>>();

function readOnce(reference: string, release: ReleaseArchive): Promise<Buffer> {
  const content = releases.get(reference) ?? readRelease(release, ".");
  releases.set(reference, content);
  return content;
}

/** Lines of a failed build's output to show. BuildKit ends with about 20 lines that follow the compiler's messages. */
const logLines = 40;

async function loadBaseImage(builder: DockerCli, { name, reference, archived }: BaseImage): Promise<void> {
  if (!archived || (await hasImage(builder, reference))) return;
  const stdin = loadStream(archived.archive, await readPlannedImage({ name, ...archived }), reference);
  requireSuccess(builder, `loading ${archived.archive}`, await builder.run(["load", "--quiet"], { stdin }));
}

function tarOf(files: readonly ContextFile[]): Readable {
  const archive = pack();
  for (const { name, kind, content } of files) {
    // BuildKit skips a file whose size and time equal those in an earlier context, so the time must not be constant.
    const header = { name, mtime: new Date(), mode: kind === "file" ? 0o644 : 0o755 };
    if (kind === "symlink") archive.entry({ ...header, type: "symlink", linkname: content.toString() });
    else archive.entry(header, content);
  }
  archive.finalize();
  return Readable.from(archive as AsyncIterable<Buffer>, { objectMode: false });
}

/** Loads the built image into servers. The archive is repacked, so that a builder cannot set other tags on them. */
async function deliver(
  builder: DockerCli,
  { name, reference, architecture, build }: BuildImageSpec,
  servers: readonly Host[],
  pool: ConnectionPool,
): Promise<void> {
  await using folder = await mkdtempDisposable(join(tmpdir(), "consortium-image-"));
  const archive = join(folder.path, "image.tar");
  requireSuccess(builder, `docker save ${reference}`, await builder.save(reference, archive));
  const image = await readArchive(archive);
  if (image.architecture !== architecture)
    throw new Error(
      `${name} was built for ${image.architecture}, but the servers are ${architecture}. Use base images for ${architecture}, or set build.server to such a server`,
    );
  const images = [{ name, id: image.id, reference, archive }];
  const others = servers.filter((server) => server.name !== build.builder?.name);
  await inParallel(concurrentServers, others, async (server) =>
    loadImages(await pool.to(server), { server, images }),
  );
}
