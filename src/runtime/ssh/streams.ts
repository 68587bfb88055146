import { constants } from "node:os";
import { Readable } from "node:stream";
import type { ClientChannel } from "ssh2";
import { MarkedOutput } from "./login-shell.js";
import { outputSinks } from "./output.js";
import type { ExecOptions, ExecResult } from "./types.js";

/** The output and status of a started command. */
export interface Streams {
  /** Returns the command's exit status, or undefined until the server reports it. */
  code(): number | undefined;
  /** Returns the collected output. */
  text(): Omit<ExecResult, "code">;
  /** Returns what the server printed instead of starting the command, or undefined if the command has started. */
  refusal(): string | undefined;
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
  const stdout = new MarkedOutput("stdout");
  const stderr = new MarkedOutput("stderr");
  deliver(channel, stdout, sinks.stdout, stop);
  deliver(channel.stderr, stderr, sinks.stderr, stop);
  feed(channel, options.stdin);
  return {
    code: () => code,
    text: () => ({ ...sinks.text(), ...(stdout.preamble === "" ? {} : { preamble: stdout.preamble }) }),
    refusal: () => (stdout.started ? undefined : stdout.preamble.trim() || stderr.preamble),
  };
}

/** Forwards incoming data, and pauses the stream while the receiver is busy. */
function deliver(
  from: Readable,
  marked: MarkedOutput,
  to: (chunk: Buffer) => unknown,
  stop: AbortController,
): void {
  from.on("data", (chunk: Buffer) => {
    if (stop.signal.aborted) return;
    try {
      const output = marked.push(chunk);
      if (output.length === 0) return;
      const busy = to(output);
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
