import { existsSync } from "node:fs";
import { copyFile, mkdir, realpath, rename, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { sha256 } from "../../../src/protocols/formats/sha256.js";
import { cachePath } from "../../../src/runtime/checkout.js";
import { run, tryRun } from "../../../src/runtime/process.js";
import { readCacheKey, writeCacheKey } from "../../tools/cache-key.js";
import { download, orBuild } from "../../tools/download.js";
import { ensureGoTools, pulumiTool, pulumiVersion, toolFolder } from "../../tools/go-tools.js";
import type { Source } from "../../tools/source.js";
import type { StepOutcome } from "./step.js";

const release = `https://github.com/pulumi/pulumi/releases/download/v${pulumiVersion}`;
export const pulumiChecksumsUrl = `${release}/pulumi-${pulumiVersion}-checksums.txt`;
/** @param arch as in `process.arch` */
export const pulumiArchiveUrl = (arch: string) =>
  `${release}/pulumi-v${pulumiVersion}-${process.platform}-${arch}.tar.gz`;

const programs = ["pulumi-language-nodejs", "pulumi"];
const official = `official ${pulumiVersion}`;

/** Accepts the desired version or a newer one with the same major version, whose protocol is backward compatible. */
export function isUsable(version: string, desired: string): boolean {
  const [major, minor, patch] = numbers(version);
  const [wantedMajor, wantedMinor, wantedPatch] = numbers(desired);
  if (major === undefined || minor === undefined || patch === undefined) return false;
  if (wantedMinor === undefined || wantedPatch === undefined) return false;
  if (major !== wantedMajor) return false;
  return minor > wantedMinor || (minor === wantedMinor && patch >= wantedPatch);
}

function numbers(version: string): number[] {
  const match = /^v?(\d+)\.(\d+)\.(\d+)/.exec(version.trim());
  return match ? match.slice(1).map(Number) : [];
}

/** Puts the Pulumi CLI into the tool directory: from the PATH, or else as a download or a Go build (5 minutes). */
export async function ensurePulumi(source: Source, onLine: (line: string) => void): Promise<StepOutcome> {
  if (await hasOfficialCli()) return { outcome: "present", detail: `official ${await installedVersion()}` };
  const isCopied = await copyInstalledCli(toolFolder);
  if (!isCopied && source === "build")
    return {
      outcome: await ensureGoTools(pulumiTool, onLine),
      detail: `${pulumiVersion}, built from its Go module`,
    };
  if (!isCopied) await downloadCli(onLine);
  await writeCacheKey(`go-${pulumiTool.name}`, "replaced by the official CLI");
  await writeCacheKey("pulumi-origin", official);
  return {
    outcome: "created",
    detail: `official ${await installedVersion()}, ${isCopied ? "from the PATH" : "downloaded"}`,
  };
}

/** Checks whether the tool directory has the official CLI, which unlike a Go build includes the Node language host. */
export async function hasOfficialCli(): Promise<boolean> {
  return (
    programs.every((name) => existsSync(join(toolFolder, name))) &&
    (await readCacheKey("pulumi-origin")) === official
  );
}

async function installedVersion(): Promise<string> {
  return (
    await run([join(toolFolder, "pulumi"), "version"], { env: { PULUMI_SKIP_UPDATE_CHECK: "true" } })
  ).trim();
}

/** The checksum comes from the archive's own release, so it detects a damaged download but not a replaced release. */
async function downloadCli(onLine: (line: string) => void): Promise<void> {
  const url = pulumiArchiveUrl(process.arch);
  const name = basename(url);
  const checksums = (await download(pulumiChecksumsUrl, onLine)).toString().split("\n");
  const expected = checksums.find((line) => line.trimEnd().endsWith(name))?.slice(0, 64);
  if (expected === undefined) throw new Error(`${pulumiChecksumsUrl} does not list ${name}.\n${orBuild}`);
  const archive = await download(url, onLine);
  if (sha256(archive) !== expected)
    throw new Error(
      `${url} has the SHA-256 ${sha256(archive)}, but its release lists ${expected}.\nNothing was installed. Check whether a proxy changes downloads, and run the command again`,
    );
  const partial = cachePath("tools", "partial");
  await rm(partial, { recursive: true, force: true });
  await mkdir(partial, { recursive: true });
  await mkdir(toolFolder, { recursive: true });
  await run(["tar", "-xzf", "-", "-C", partial], { stdin: archive });
  for (const program of programs) await rename(join(partial, "pulumi", program), join(toolFolder, program));
  await rm(partial, { recursive: true });
}

/** Copies the CLI on the PATH and its language host into a directory. Returns false if there is no usable one. */
export async function copyInstalledCli(target: string): Promise<boolean> {
  const version = await tryRun(["pulumi", "version"], { env: { PULUMI_SKIP_UPDATE_CHECK: "true" } });
  if (version.code !== 0 || !isUsable(version.stdout, pulumiVersion)) return false;
  const source = dirname(await realpath((await tryRun(["sh", "-c", "command -v pulumi"])).stdout.trim()));
  // After `consortium env`, the PATH leads to the tool directory itself.
  if (source === (await realpath(target).catch(() => target))) return false;
  if (!programs.every((name) => existsSync(join(source, name)))) return false;
  await mkdir(target, { recursive: true });
  for (const name of programs) await copyFile(join(source, name), join(target, name));
  return true;
}
