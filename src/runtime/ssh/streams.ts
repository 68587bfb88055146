import { constants } from "node:os";
import { Readable } from "node:stream";
import type { ClientChannel } from "ssh2";
import { outputSinks } from "./output.js";
import type { ExecOptions, ExecResult } from "./types.js";

/** The output and status of a started command. */
export interface Streams {
  /** Returns the command's exit status, or undefined until the server reports it. */
  code(): number | undefined;
  /** Returns the collected output. */
  text(): Pick<ExecResult, "stdout" | "stderr">;
}

/** Connects the streams of a started command. Stops the command if a receiver fails. */
export function attach(
  channel: ClientChannel,
  options: ExecOptions,
  stop: AbortController,
  server: string,
): Streams {
  let code: number | undefined;
  channel.on("exit", (status: number | null, signal?: string) => {
    code = status ?? 128 + (constants.signals[signal as NodeJS.Signals] ?? 127);
  });
  channel.on("error", () => {});
  const sinks = outputSinks(options, server);
  deliver(channel, sinks.stdout, stop);
  deliver(channel.stderr, sinks.stderr, stop);
  feed(channel, options.stdin);
  return { code: () => code, text: sinks.text };
}

/** Forwards incoming data, and pauses the stream while the receiver is busy. */
function deliver(from: Readable, to: (chunk: Buffer) => unknown, stop: AbortController): void {
  from.on("data", (chunk: Buffer) => {
    if (stop.signal.aborted) return;
    try {
      const busy = to(chunk);
      if (!(busy instanceof Promise)) return;
      from.pause();
      busy.finally(() => from.resume()).catch((error: unknown) => stop.abort(error));
    } catch (error) {
      stop.abort(error);
    }
  });
}

function feed(channel: ClientChannel, stdin: ExecOptions["stdin"]): void {
  if (stdin instanceof Readable) {
    stdin.once("error", () => channel.destroy());
    stdin.pipe(channel);
  } else channel.end(stdin);
}
