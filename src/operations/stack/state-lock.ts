/** Whether the update that a state shows is still running. Pulumi has no command that says so. */

import { readdir, readFile } from "node:fs/promises";
import { hostname } from "node:os";
import { join } from "node:path";
import { z } from "zod";
import { type StateExport, versionOf } from "../../state/export.js";
import { statusIn } from "../../state/status.js";
import { fileBackend } from "./pulumi.js";
import type { StackRef } from "./stack-ref.js";
import { exportAgain } from "./state.js";

/** An update, refresh or destroy that has not ended. */
export interface ObservedUpdate {
  /** `unknown` if it was started on another machine, or the backend's locks cannot be read. */
  readonly state: "running" | "killed" | "unknown";
  /** The process that holds the state's lock. */
  readonly holder?: string;
}

/** A lock of a self-managed backend (Pulumi, pkg/backend/diy/lock.go). */
const lockSchema = z.object({ pid: z.int().min(1), username: z.string(), hostname: z.string() });

/**
 * Observes the run of Pulumi that has written a state. It counts as killed only if no live process can hold its lock.
 * @param isInterrupted whether the state shows a run that has not ended
 * @returns undefined if nothing shows such a run
 */
export async function observeUpdate(
  stackRef: StackRef,
  state: StateExport,
  isInterrupted: boolean,
): Promise<ObservedUpdate | undefined> {
  const locks = await readLocks(stackRef, state).catch(() => undefined);
  const holders = await Promise.all((locks ?? []).map(observeHolder));
  const live = holders.find((one) => one.state === "running");
  if (live || (holders.length === 0 && !isInterrupted)) return live;
  // The run may be on another machine, or may have ended since the state was read.
  const later = await exportAgain(stackRef).then(versionOf, () => undefined);
  const holder = holders.find((one) => one.state === "unknown") ?? holders[0];
  if (later !== undefined && later !== versionOf(state)) return { ...holder, state: "running" };
  return holder ?? { state: locks && later !== undefined ? "killed" : "unknown" };
}

/** Returns the locks of a stack, or undefined if its backend is not a directory. @throws Error */
async function readLocks({ folder, stack }: StackRef, state: StateExport) {
  const backend = await fileBackend(folder);
  const { project } = statusIn(state);
  if (backend === undefined || project === undefined) return undefined;
  const name = stack.split("/").at(-1) ?? stack;
  // A legacy backend has no projects.
  const found = [join("organization", project, name), name].map(async (path) => {
    const directory = join(backend, "locks", path);
    const files = await readdir(directory).catch((error: NodeJS.ErrnoException) =>
      error.code === "ENOENT" ? [] : Promise.reject(error),
    );
    const read = async (file: string) =>
      lockSchema.parse(JSON.parse(await readFile(join(directory, file), "utf8")));
    return Promise.all(files.filter((file) => file.endsWith(".json")).map(read));
  });
  return (await Promise.all(found)).flat();
}

async function observeHolder(lock: z.output<typeof lockSchema>): Promise<ObservedUpdate> {
  const holder = `process ${lock.pid} of ${lock.username}@${lock.hostname}`;
  return { state: lock.hostname === hostname() ? await processState(lock.pid) : "unknown", holder };
}

async function processState(pid: number): Promise<ObservedUpdate["state"]> {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ESRCH") return "killed";
  }
  // A container may never reap a killed process, and after a reboot another program may have its ID. macOS has no /proc.
  const stat = await readFile(`/proc/${pid}/stat`, "utf8").catch(() => "");
  const [, program = "pulumi", status] = /\((.*)\) (\w)/s.exec(stat) ?? [];
  if (status === "Z") return "killed";
  return program.includes("pulumi") ? "running" : "unknown";
}
