/** The one way to copy a stopped service's volume: staged, verified and resumable. */

import { isDeepStrictEqual } from "node:util";
import type { ConnectionPool } from "../runtime/connection-pool.js";
import type { Host } from "../runtime/host.js";
import { limits, noLimit } from "../runtime/limits.js";
import { reportIntervalMs } from "../runtime/poll.js";
import { Meter } from "../runtime/progress.js";
import { logProgress } from "../runtime/scope.js";
import { quote } from "../runtime/ssh/quote.js";
import type { VolumeShell } from "../runtime/volume.js";
import { withVolumes } from "../runtime/volume.js";
import { stagingDirectory } from "../runtime/volume-directory.js";
import { requireLease } from "./records/lease.js";

/** A volume in a copy. */
export interface CopiedVolume {
  /** For messages. */
  readonly name: string;
  readonly shell: VolumeShell;
  /** Volumes on the same server are copied there. Otherwise the data passes through this machine. */
  readonly server: string;
}

const chunkMiB = 32;
/** Commands per script, which keeps it below Linux's limit of 128 KiB for one argument. */
const batchSize = 100;
const unlimited = { timeoutSeconds: noLimit };
const findData = `find . \\( -path ./${stagingDirectory} -o -path './.replaced-*' -o -path ./lost+found \\) -prune -o`;

/**
 * Makes `target` equal to `source`. Its data changes only after the staged copy is verified. A repeated call transfers
 * only the files that differ.
 * @param previous whether the target's other data is moved to `.replaced-TIME` in its volume, or deleted
 * @throws Error
 */
export async function copyVolume(
  source: CopiedVolume,
  target: CopiedVolume,
  previous: "keep" | "delete",
): Promise<void> {
  const write = exclusiveShell(target);
  const entries = await listEntries(source);
  logProgress(`comparing ${target.name} with ${source.name}`);
  await write(`mkdir -p ${stagingDirectory}`);
  const [desired, present, staged] = await Promise.all([
    checksums(source.shell, "."),
    checksums(write, "."),
    checksums(write, stagingDirectory),
  ]);
  const has = (sums: ReadonlyMap<string, string>, path: string) => sums.get(path) === desired.get(path);
  const unstaged = entries.filter(({ path }) => desired.has(path) && !has(staged, path));
  const missing = unstaged.filter(({ path }) => !has(present, path));
  await runBatched(write, [
    ...[...staged.keys()].filter((path) => !has(staged, path)).map((path) => `rm -f ${stagedPath(path)}`),
    ...entries.filter(({ isDirectory }) => isDirectory).map(({ path }) => `mkdir -p ${stagedPath(path)}`),
    ...unstaged
      .filter(({ path }) => has(present, path))
      .map(({ path }) => `ln ${quote(path)} ${stagedPath(path)}`),
  ]);
  await transferFiles(source, target, missing);
  logProgress(`verifying the copy in ${target.name}`);
  if (!isDeepStrictEqual(await checksums(write, stagingDirectory), desired))
    throw new Error(`${target.name}: the checksum of the copy differs from the original's`);
  // In a pod, the files belong to its only user already.
  if (String(await write("id -u")).trim() === "0")
    await runBatched(
      write,
      entries.map(
        ({ path, owner, mode }) =>
          `at=${path === "." ? "." : stagedPath(path)}; chown ${owner} "$at"; chmod ${mode} "$at"`,
      ),
    );
  const old = `.replaced-${Date.now()}`;
  const isKept = previous === "keep" && [...present.keys()].some((path) => !has(present, path));
  await write(`${isKept ? `mkdir ${old}` : ""}
find . -mindepth 1 -maxdepth 1 ! -name ${stagingDirectory} ! -name '.replaced-*' ! -name lost+found -exec ${isKept ? `sh -c 'mv "$@" ${old}' sh` : "rm -rf"} {} +
find ${stagingDirectory} -mindepth 1 -maxdepth 1 -exec sh -c 'mv "$@" .' sh {} +
sync -f .; rmdir ${stagingDirectory}`);
}

function stagedPath(path: string): string {
  return quote(`${stagingDirectory}/${path}`);
}

/** Returns a shell that needs the lease, and waits for a killed command's script that may still be running. */
function exclusiveShell({ shell }: CopiedVolume): VolumeShell {
  return (script, options) => {
    requireLease();
    return shell(`if command -v flock >/dev/null; then exec 9<.; flock 9; fi\n${script}`, {
      ...unlimited,
      ...options,
    });
  };
}

async function runBatched(shell: VolumeShell, commands: readonly string[]): Promise<void> {
  for (let at = 0; at < commands.length; at += batchSize)
    await shell(commands.slice(at, at + batchSize).join("\n"));
}

/** Copies files into the target's staging directory, and reports the progress. @throws Error if they do not fit */
async function transferFiles(
  source: CopiedVolume,
  target: CopiedVolume,
  files: readonly { readonly path: string; readonly bytes: number }[],
): Promise<void> {
  const write = exclusiveShell(target);
  const neededKiB = files.reduce((sum, { bytes }) => sum + Math.ceil(bytes / 1024), 0);
  const freeKiB = Number(String(await write("df -Pk . | awk 'NR == 2 { print $4 }'")));
  if (freeKiB < neededKiB)
    throw new Error(`${target.name}: the copy needs ${neededKiB} KiB, but only ${freeKiB} KiB are free`);
  const totalMiB = Math.ceil(neededKiB / 1024);
  logProgress(`copying ${totalMiB} MiB to ${target.name}`);
  const meter = new Meter(0, totalMiB);
  let copiedMiB = 0;
  let reportedAt = Date.now();
  const report = (bytes: number) => {
    copiedMiB += bytes / 1024 ** 2;
    meter.update(copiedMiB, totalMiB);
    if (Date.now() - reportedAt < reportIntervalMs) return;
    reportedAt = Date.now();
    logProgress(`${target.name}: ${Math.floor(copiedMiB)} of ${totalMiB} MiB${meter.estimate("MiB")}`);
  };
  if (source.server === target.server) {
    const root = String(await source.shell("pwd")).trim();
    for (let at = 0; at < files.length; at += batchSize) {
      const batch = files.slice(at, at + batchSize);
      await runBatched(
        write,
        batch.map(({ path }) => `cp -p ${quote(`${root}/${path}`)} ${stagedPath(path)}`),
      );
      report(batch.reduce((sum, { bytes }) => sum + bytes, 0));
    }
  } else
    for (const { path, bytes } of files)
      for (let skip = 0; skip === 0 || skip * 1024 ** 2 < bytes; skip += chunkMiB) {
        const limit = { timeoutSeconds: limits.transferSeconds };
        const stdin = await source.shell(
          `dd if=${quote(path)} bs=1048576 skip=${skip} count=${chunkMiB} | gzip -1`,
          limit,
        );
        await write(`head -c ${stdin.length} | gunzip >>${stagedPath(path)}`, { ...limit, stdin });
        report(Math.min(chunkMiB * 1024 ** 2, bytes - skip * 1024 ** 2));
      }
}

/** Returns the SHA-256 of each file in a directory of a volume, by path. */
export async function checksums(shell: VolumeShell, directory: string): Promise<Map<string, string>> {
  const printed = await shell(`cd ${directory}; ${findData} -type f -exec sha256sum {} +`, unlimited);
  return new Map(
    [...String(printed).matchAll(/^(\w{64}) {2}(.+)$/gm)].map(([, sum = "", path = ""]) => [path, sum]),
  );
}

/** Accepts only files and directories with plain paths, because one server's listing is used as root on others. */
async function listEntries({ name, shell }: CopiedVolume) {
  const printed = await shell(`${findData} -exec stat -c '%A %a %s %u:%g %n' {} +`, unlimited);
  return String(printed)
    .trimEnd()
    .split("\n")
    .map((line) => {
      const [, type, mode, bytes, owner, path] =
        /^([d-])\S+ [0-7]?([0-7]{3}) (\d+) (\d+:\d+) (\.(?:\/\.?\w[\w.$()+-]*)*)$/.exec(line) ?? [];
      if (!path)
        throw new Error(`${name} has a link, a special file or an unexpected name: ${JSON.stringify(line)}`);
      return { path, isDirectory: type === "d", mode, bytes: Number(bytes), owner };
    });
}

/** Opens a Docker volume for a copy. @throws Error if it is missing */
export async function dockerVolume(
  server: Host,
  volume: string,
  connections: ConnectionPool,
): Promise<CopiedVolume> {
  const name = `volume ${volume} on ${server.name}`;
  const shell = await withVolumes(connections, "write", (open) =>
    open({ name, server, volume, container: "", path: "" }),
  );
  if (!shell) throw new Error(`${name} is missing`);
  return { name, shell, server: server.name };
}
