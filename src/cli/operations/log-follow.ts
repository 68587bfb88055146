import { setTimeout as sleep } from "node:timers/promises";
import type { LogLine } from "../../runtime/docker/logs.js";
import { messageOf } from "../../runtime/ssh/errors.js";

/** Backoff between reconnection attempts. */
const retryMs = { first: 1000, most: 10_000 } as const;

/** Options for following a log across container restarts and disconnects. */
export interface FollowOptions {
  /** Opens and follows the log from the given time. Returns or throws when the stream closes. */
  readonly open: (since: string) => AsyncIterable<LogLine>;
  /** Start time, RFC 3339 with nanoseconds. */
  readonly since: string;
  /** Lines with exactly that time that were already shown. */
  readonly shown?: readonly LogLine[];
  readonly signal: AbortSignal;
  /** Called once per disconnect, and not again until new lines have arrived. */
  readonly onBreak: (reason: string) => void;
  /** Backoff between attempts. Default: 1 s, doubling up to 10 s. */
  readonly waitMs?: { readonly first: number; readonly most: number };
}

/** Follows a log until aborted. After a disconnect it resumes at the last line, without duplicates. */
export async function* followLog(following: FollowOptions): AsyncGenerator<LogLine> {
  const { open, signal, onBreak, waitMs = retryMs } = following;
  let since = following.since;
  let shown = new Set((following.shown ?? []).filter(({ time }) => time === since).map(keyOf));
  let wait: number = waitMs.first;
  let quiet = false;
  while (!signal.aborted) {
    let reason = "the log stream closed (the container may have stopped)";
    const [resume, known] = [since, shown];
    try {
      for await (const line of open(resume)) {
        if (line.time < resume || (line.time === resume && known.has(keyOf(line)))) continue;
        if (line.time > since) {
          since = line.time;
          shown = new Set();
        }
        if (line.time === since) shown = new Set([...shown, keyOf(line)]);
        [wait, quiet] = [waitMs.first, false];
        yield line;
      }
    } catch (error) {
      reason = messageOf(error);
    }
    if (signal.aborted) return;
    if (!quiet) onBreak(reason);
    quiet = true;
    await sleep(wait, undefined, { signal }).catch(() => {});
    wait = Math.min(wait * 2, waitMs.most);
  }
}

function keyOf({ stream, text }: LogLine): string {
  return `${stream} ${text}`;
}
