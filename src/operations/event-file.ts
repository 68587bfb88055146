import { appendFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { EventArguments } from "../actions/records/record-store.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { UsageError } from "./errors.js";
import type { StackRef } from "./stack/stack-ref.js";

/** One entry of the audit log. */
export interface OperationEvent {
  /** Start time, ISO 8601 in UTC. */
  readonly time: string;
  /** The login name. Under sudo, this is the user who called sudo. */
  readonly user: string;
  /** The machine on which the command ran. */
  readonly host: string;
  /** Stack name without organisation and project. */
  readonly stack: string;
  readonly command: string;
  readonly arguments: EventArguments;
  /** `done`, `exit status <n>`, `failed: <first line>`, or `interrupted by <signal>`. */
  readonly result: string;
  /** How long the command ran. */
  readonly seconds: number;
}

/** Returns the path of the audit log: `.consortium/events.jsonl` next to the stack file. */
export function eventFile({ file }: Pick<StackRef, "file">): string {
  return join(dirname(file), ".consortium", "events.jsonl");
}

/**
 * Checks that the audit log is writable before anything is changed. Its directory has its own .gitignore, and only the
 * owner can read the file.
 * @throws UsageError when it cannot be written.
 */
export async function openEventFile(stackRef: Pick<StackRef, "file">): Promise<string> {
  const file = eventFile(stackRef);
  try {
    await mkdir(dirname(file), { recursive: true, mode: 0o700 });
    await writeFile(join(dirname(file), ".gitignore"), "*\n", { flag: "wx" }).catch(ignoreExisting);
    await appendFile(file, "", { mode: 0o600 });
  } catch (error) {
    throw new UsageError(
      `${file}: cannot write the audit log (${messageOf(error)}). ` +
        "Nothing was changed; make the file writable or move it",
    );
  }
  return file;
}

function ignoreExisting(error: unknown): void {
  if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
}

/** Reads the events, oldest first, and counts malformed lines. A missing file has no events. */
export async function readEvents(
  stackRef: Pick<StackRef, "file">,
): Promise<{ readonly events: readonly OperationEvent[]; readonly unreadable: number }> {
  let text: string;
  try {
    text = await readFile(eventFile(stackRef), "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return { events: [], unreadable: 0 };
    throw new UsageError(`${eventFile(stackRef)} cannot be read: ${(error as Error).message}`);
  }
  const lines = text.split("\n").filter((line) => line !== "");
  const events = lines.flatMap((line) => parseEvent(line) ?? []);
  return { events, unreadable: lines.length - events.length };
}

function parseEvent(line: string): OperationEvent | undefined {
  try {
    const event = JSON.parse(line) as Partial<OperationEvent> | null;
    return typeof event?.time === "string" && typeof event.command === "string"
      ? (event as OperationEvent)
      : undefined;
  } catch {
    return undefined;
  }
}
