import { dirname } from "node:path";
import { ConnectionPool } from "../runtime/connection-pool.js";
import { withRuntime } from "../runtime/create-runtime.js";
import type { Host } from "../runtime/host.js";
import { noLimit } from "../runtime/limits.js";
import { logWarning } from "../runtime/scope.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { quote } from "../runtime/ssh/quote.js";
import { stagingDirectory, volumeDirectory } from "../runtime/volume-directory.js";
import type { PlannedService } from "../topology/plan/model/service.js";
import type { Action } from "./action.js";
import type { CopiedVolume } from "./copy-volume.js";
import { copyVolume, dockerVolume } from "./copy-volume.js";
import { runContainerAction } from "./gates/container-action.js";
import { waitUntilMayStop } from "./gates/may-stop.js";
import { stopIfPresent } from "./gates/stop-member.js";
import { volumeState } from "./records/bootstrap-marker.js";
import { createUpLease, withLease } from "./records/lease.js";
import type { GateQuorum } from "./specs.js";

/** Creates a ledger's directory. Its parent must exist, which detects a mistyped mount point. */
export async function createDirectory(
  { name, server }: { readonly name: string; readonly server: Host },
  directory: string | undefined,
  connections: ConnectionPool,
): Promise<void> {
  if (directory === undefined) return;
  const parent = dirname(directory);
  const script = `if [ -d ${quote(parent)} ]; then mkdir -p -m 0700 ${quote(directory)}; else echo missing; fi`;
  if ((await connections.runAsRoot(server, `creating ${directory}`, script)).trim() === "") return;
  throw new Error(
    `the dataDirectory of ${name}, ${parent}, is not a directory on ${server.name}. No node was changed.\n` +
      "Next: mount the disk there or correct the path, then run pulumi up again.",
  );
}

/** The containers of one member, itself first, whose volumes move to another disk of its server. */
export interface MoveSpec {
  readonly quorum: GateQuorum;
  readonly server: Host;
  readonly parts: readonly (Pick<PlannedService, "name" | "container" | "stopSeconds"> & {
    /** The mount point in the container. */
    readonly path: string;
    /** The volume that has the data, unless the container exists and mounts another. */
    readonly from: string;
    /** The volume from before an unfinished move. The member may have been started on it after the copy. */
    readonly origin: string;
    readonly to: string;
  })[];
}

export const createDirectories: Action<{
  readonly directories: readonly {
    readonly name: string;
    readonly server: Host;
    readonly directory: string;
  }[];
}> = {
  run: ({ directories }) =>
    ConnectionPool.during(async (connections) => {
      for (const one of directories) await createDirectory(one, one.directory, connections);
    }),
};

/** Stops a member and fills its new volumes. The old ones are never changed, and a repeated call resumes the copy. */
export const moveVolumes: Action<MoveSpec> = {
  run: (spec) =>
    withRuntime((runtime, connections) =>
      withLease(createUpLease(spec.quorum), connections, "give back", async () => {
        const { quorum, server, parts } = spec;
        const member = parts[0]?.name ?? "";
        const stopped: MoveSpec["parts"][number][] = [];
        try {
          const copies = await planCopies(spec, connections);
          if (copies.length === 0) return;
          await waitUntilMayStop({ service: member, quorum }, runtime);
          for (const part of parts)
            if ((await stopIfPresent({ ...part, server }, connections)).state === "stopped")
              stopped.unshift(part);
          for (const { source, target } of copies) await copyVolume(source, target, "keep");
          logWarning(
            `${member} no longer uses ${copies.map(({ source }) => source.name).join(", ")}. After the update, see npx consortium volumes list`,
          );
        } catch (error) {
          for (const part of stopped)
            await runContainerAction("start", { ...part, server }, runtime).catch(() => {});
          throw new Error(
            `${member} was not moved: ${messageOf(error)}\nNext: fix the cause or revert the change, and run pulumi up again.`,
          );
        }
      }),
    ),
};

/** @throws Error if the data does not fit, or the member would start from an earlier copy */
async function planCopies({ server, parts }: MoveSpec, connections: ConnectionPool) {
  const run = async (script: string) =>
    (await connections.runAsRoot(server, "inspecting a volume", script)).trim();
  const measure = async ({ shell }: CopiedVolume, script = "du -sk . 2>/dev/null | cut -f 1") =>
    Number(String(await shell(script, { timeoutSeconds: noLimit })));
  const copies: Record<"source" | "target", CopiedVolume>[] = [];
  let neededKiB = 0;
  for (const { container, path, to, ...part } of parts) {
    const format = `{{range .Mounts}}{{if eq .Destination "${path}"}}{{.Name}}{{end}}{{end}}`;
    const from =
      (await run(
        `set -e; id=$(docker ps -aq -f ${quote(`name=^${container}$`)}); [ -z "$id" ] || docker inspect -f ${quote(format)} "$id"`,
      )) || ((await run(writtenLaterScript(part.origin, part.from))) === "yes" ? part.origin : part.from);
    if (from === to) continue;
    if ((await run(volumeState(from))) !== "data") {
      // The ready gate reports the loss.
      if ((await run(volumeState(to))) !== "data") continue;
      throw new Error(
        `${from} has no data, and ${to} has an earlier copy, which may lack acknowledged blocks. Mount the old disk, or empty the new volume`,
      );
    }
    const source = await dockerVolume(server, from, connections);
    const target = await dockerVolume(server, to, connections);
    neededKiB += 1.1 * (await measure(source)) - (await measure(target));
    const freeKiB = await measure(target, "df -Pk . | awk 'NR == 2 { print $4 }'");
    if (freeKiB < neededKiB)
      throw new Error(
        `${target.name} needs ${Math.ceil(neededKiB / 1024)} MiB, but only ${Math.floor(freeKiB / 1024)} MiB are free`,
      );
    copies.push({ source, target });
  }
  return copies;
}

/** Returns a script that prints `yes` if a volume has a newer file than another. A copy preserves the times. */
export function writtenLaterScript(volume: string, other: string): string {
  const newest = (name: string) =>
    `$({ echo 0; at=$(${volumeDirectory(name)}) && find "$at" -name ${stagingDirectory} -prune -o -type f -exec stat -c %Y {} +; } | sort -n | tail -n 1)`;
  return `[ ${newest(volume)} -le ${newest(other)} ] || echo yes`;
}
