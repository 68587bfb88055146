import { mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cachePath } from "../../../src/cli/checkout.js";
import { run, tryRun } from "../../../src/runtime/process.js";
import { sha256 } from "../../../src/topology/formats/sha256.js";
import { pulumiVersion, toolFolder } from "../../tools/go-tools.js";

const release = `https://github.com/pulumi/pulumi/releases/download/v${pulumiVersion}`;

/**
 * Downloads the official CLI and its language host to the tool directory, and verifies the release checksum.
 * Returns false if there is no internet access or no build for this machine, or if the checksum does not match.
 */
export async function downloadOfficialCli(): Promise<boolean> {
  const arch = { x64: "x64", arm64: "arm64" }[process.arch as string];
  const name = `pulumi-v${pulumiVersion}-${process.platform}-${arch}.tar.gz`;
  const checksums = await download(`${release}/pulumi-${pulumiVersion}-checksums.txt`, 10);
  const expected = checksums?.toString("utf8").match(new RegExp(`^([0-9a-f]{64})\\s+\\*?${name}$`, "m"))?.[1];
  if (expected === undefined) return false;
  const archive = await download(`${release}/${name}`, 600);
  if (!archive || sha256(archive) !== expected) return false;
  const partial = cachePath("tools", "partial");
  await rm(partial, { recursive: true, force: true });
  await mkdir(partial, { recursive: true });
  await mkdir(toolFolder, { recursive: true });
  await writeFile(join(partial, name), archive);
  await run(["tar", "-xzf", join(partial, name), "-C", partial]);
  for (const program of ["pulumi-language-nodejs", "pulumi"]) {
    await rename(join(partial, "pulumi", program), join(toolFolder, program));
  }
  await rm(partial, { recursive: true, force: true });
  return true;
}

/** Installs the official provider plugins with the CLI. Returns false on the first failure. */
export async function installOfficialPlugins(
  plugins: Readonly<Record<string, string>>,
  env: Readonly<Record<string, string>>,
): Promise<boolean> {
  for (const [name, version] of Object.entries(plugins)) {
    const installed = await tryRun(["pulumi", "plugin", "install", "resource", name, version], {
      env,
      timeoutSeconds: 300,
    });
    if (installed.code !== 0) return false;
  }
  return true;
}

/** Checks whether the official plugins' host is reachable. Uses curl, because Node's `fetch` ignores the proxy variables. */
export async function canReachPlugins(): Promise<boolean> {
  const url = "https://get.pulumi.com/releases/plugins/";
  // Any response counts, because listing the directory may be forbidden.
  return (await tryRun(["curl", "--silent", "--head", "--max-time", "5", url])).code === 0;
}

async function download(url: string, seconds: number): Promise<Buffer | undefined> {
  const file = cachePath("download");
  await mkdir(cachePath(), { recursive: true });
  const { code } = await tryRun(["curl", "-fsSL", "--max-time", String(seconds), "--output", file, url]);
  const content = code === 0 ? await readFile(file) : undefined;
  await rm(file, { force: true });
  return content;
}
