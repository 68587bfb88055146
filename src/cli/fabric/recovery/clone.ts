import { limits } from "../../../runtime/limits.js";
import type { VolumeShell } from "../../../runtime/volume.js";
import { stagingDirectory } from "../../../steps/fabric/stored-nodes.js";

const chunkMiB = 32;
const slow = { timeoutSeconds: limits.transferSeconds };

/** Lists the files to copy. Top-level dot entries belong to this command and are neither copied nor replaced. */
const files = "find . -type f ! -path './.*' ! -path './lost+found/*'";
const checksum = `${files} -exec sha256sum {} + | sort | sha256sum`;

/**
 * Copies a stopped orderer's volume into others and verifies the checksums. Their former content moves to
 * `.replaced-<time>`. Safe to repeat: an identical copy is skipped, and a partial one starts over.
 * @param targets by orderer
 */
export async function cloneVolume(
  source: VolumeShell,
  targets: ReadonlyMap<string, VolumeShell>,
  logProgress: (line: string) => void,
): Promise<void> {
  const desired = await source(checksum, slow);
  const listed = String(await source(`${files} -exec stat -c '%s %u:%g %n' {} +`));
  const entries = listed.trimEnd().split("\n").map(parseEntry);
  const neededKiB = entries.reduce((sum, { bytes }) => sum + Math.ceil(bytes / 1024), 0);
  for (const [name, target] of targets) {
    if ((await target(checksum, slow)).equals(desired)) {
      await target(`rm -rf ${stagingDirectory}`);
      continue;
    }
    logProgress(`copying ${Math.ceil(neededKiB / 1024)} MiB to ${name}`);
    await target(`mkdir -p ${stagingDirectory}; rm -rf ${stagingDirectory}/*`, slow);
    const freeKiB = Number(String(await target("df -Pk . | awk 'NR == 2 { print $4 }'")));
    if (freeKiB < neededKiB)
      throw new Error(`${name}: the copy needs ${neededKiB} KiB, but only ${freeKiB} KiB are free`);
    for (const { path, bytes } of entries)
      for (let skip = 0; skip === 0 || skip * 1024 ** 2 < bytes; skip += chunkMiB) {
        const stdin = await source(`dd if=${path} bs=1048576 skip=${skip} count=${chunkMiB} | gzip -1`, slow);
        const to = `${stagingDirectory}/${path}`;
        await target(`mkdir -p "$(dirname ${to})"; head -c ${stdin.length} | gunzip >>${to}`, {
          ...slow,
          stdin,
        });
      }
    if (!(await target(`cd ${stagingDirectory}; ${checksum}`, slow)).equals(desired))
      throw new Error(`${name}: the checksum of the copy differs from the original's`);
    await target(
      `[ "$(id -u)" != 0 ] || chown -R ${entries[0]?.owner} .
old=.replaced-${Date.now()}
for entry in *; do [ ! -e "$entry" ] || { mkdir -p $old; mv "./$entry" $old; }; done
mv ${stagingDirectory}/* .; sync -f .; rmdir ${stagingDirectory}`,
      slow,
    );
  }
}

/** Accepts only plain relative paths, because the listing comes from one server and is used as root on others. */
function parseEntry(line: string) {
  const [, bytes, owner, path] = /^(\d+) (\d+:\d+) (\.(?:\/\w[\w.-]*)+)$/.exec(line) ?? [];
  if (!owner || !path) throw new Error(`unexpected file in the orderer's volume: ${JSON.stringify(line)}`);
  return { bytes: Number(bytes), owner, path };
}
