import { mkdtempDisposable, readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { sha256 } from "../../protocols/formats/sha256.js";
import { limits } from "../../runtime/limits.js";
import { lastLines, tryRun } from "../../runtime/process.js";
import { currentScope } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { type ReleaseArchive, releaseFileName } from "../../topology/plan/images/build.js";

/**
 * Downloads or reads a release archive, and verifies it if it is pinned.
 * @param project the directory to which a path is relative
 * @throws Error with the remedy
 */
export async function readRelease(
  { key, location, sha256: pinned }: ReleaseArchive,
  project: string,
): Promise<Buffer> {
  const content = await (location.startsWith("https://")
    ? download(location)
    : readFile(resolve(project, location))
  ).catch((error: unknown) => {
    throw new Error(
      `${location} cannot be read: ${messageOf(error)}\nCheck the version and HTTPS_PROXY, or set another URL or a file as releaseArchive (docs/guides/images.md)`,
    );
  });
  if (content[0] !== 0x1f || content[1] !== 0x8b)
    throw new Error(
      `${location} is not a .tar.gz archive. Use the file of the release, without unpacking it`,
    );
  if (pinned !== undefined && sha256(content) !== pinned)
    throw new Error(
      `${location} has the SHA-256 ${sha256(content)}, but the lock file pins ${pinned} for ${key}.\n` +
        `Use the pinned file or, if you trust this one, run npx consortium images pin --update ${key.split(" ")[0]}`,
    );
  return content;
}

async function download(url: string): Promise<Buffer> {
  await using folder = await mkdtempDisposable(join(tmpdir(), "consortium-release-"));
  const file = join(folder.path, releaseFileName);
  const options =
    "--fail --silent --show-error --location --globoff --proto =https --retry 2 --connect-timeout 15 --speed-time 60";
  const { code, stderr } = await tryRun(["curl", ...options.split(" "), "--output", file, url], {
    timeoutSeconds: limits.transferSeconds,
    signal: currentScope()?.signal,
  });
  if (code !== 0) throw new Error(stderr.match(/^curl: .*/gm)?.at(-1) ?? lastLines(stderr, 1));
  return await readFile(file);
}
