import type { Duplex } from "node:stream";
import { ByteQueue } from "../bytes.js";
import { bodyChunks, httpRequest, readBody, responseTo } from "../exchange.js";
import { limits, noLimit } from "../limits.js";
import { Lines } from "../lines.js";
import { type Connection, onAbort } from "../ssh/index.js";
import { dockerSocket } from "./container.js";

/** One line that a container wrote. */
export interface LogLine {
  /** The time at which Docker received the line, in RFC 3339 (UTC, nanoseconds). Sorting as text sorts by time. */
  readonly time: string;
  readonly stream: "stdout" | "stderr";
  readonly text: string;
}

/** The range of lines to read from a container's log. */
export interface LogRange {
  /** Start time, RFC 3339. Default: the start of the log. */
  readonly since?: string;
  /** Number of lines from the end. Default: all. */
  readonly tail?: number;
}

/**
 * Streams a container's log from the Docker API over a dedicated channel, so nothing is left running on the server.
 * In `read` mode, the stream ends after the last existing line. In `follow` mode, it ends when the container stops.
 * @throws SshError if the connection is lost, Error if Docker rejects the request.
 */
export async function* dockerLogs(
  connection: Pick<Connection, "connectUnix">,
  container: string,
  range: LogRange,
  mode: "read" | "follow",
  signal?: AbortSignal,
): AsyncGenerator<LogLine> {
  if (signal?.aborted) return;
  const socket = await connection.connectUnix(dockerSocket);
  const unwatch = onAbort(signal, () => socket.destroy());
  try {
    // A request on a destroyed socket would never end.
    if (!signal?.aborted) yield* readLogLines(socket, logPath(container, range, mode), mode);
  } catch (error) {
    if (!signal?.aborted) throw error;
  } finally {
    unwatch();
    socket.destroy();
  }
}

/** Returns the request path. Docker expects times in seconds, with nanoseconds as decimals. */
export function logPath(container: string, { since, tail }: LogRange, mode: "read" | "follow"): string {
  const query = new URLSearchParams({
    stdout: "1",
    stderr: "1",
    timestamps: "1",
    ...(mode === "follow" ? { follow: "1" } : {}),
    ...(since === undefined ? {} : { since: secondsOf(since) }),
    ...(tail === undefined ? {} : { tail: String(tail) }),
  });
  return `/containers/${encodeURIComponent(container)}/logs?${query}`;
}

function secondsOf(time: string): string {
  const fraction = /\.(\d{1,9})/.exec(time)?.[1] ?? "";
  return `${Math.floor(Date.parse(time) / 1000)}.${fraction.padEnd(9, "0")}`;
}

async function* readLogLines(socket: Duplex, path: string, mode: "read" | "follow"): AsyncGenerator<LogLine> {
  const reader = new LogReader();
  const seconds = limits.lookSeconds;
  const silent = () => socket.destroy(new Error(`Docker sent no data for ${seconds} s`));
  // A followed log can be idle for days, and has no size limit.
  const timer = mode === "follow" ? undefined : setTimeout(silent, seconds * 1000);
  let left: number = mode === "follow" ? noLimit : limits.logBytes;
  try {
    const response = await responseTo(
      httpRequest({ path, headers: { Host: "docker" }, createConnection: () => socket }).end(),
    );
    if (response.statusCode !== 200)
      throw new Error(errorMessageOf(response.statusCode, await readBody(response)));
    for await (const chunk of bodyChunks(response)) {
      timer?.refresh();
      yield* reader.push(chunk);
      left -= chunk.length;
      if (left < 0)
        throw new Error(
          `the log is longer than ${limits.logBytes / 1024 / 1024} MiB; request a shorter time range or fewer lines`,
        );
    }
  } finally {
    clearTimeout(timer);
  }
  yield* reader.end();
}

const streams = { 1: "stdout", 2: "stderr" } as const;

/** Maximum size of a frame. Docker sends frames of at most 32 KiB. */
const maxFrameBytes = 1024 * 1024;

/**
 * Parses Docker's multiplexed log stream incrementally. Each frame has an 8-byte header (stream, three zeros, length)
 * followed by output, with a timestamp before each line.
 */
export class LogReader {
  readonly #bytes = new ByteQueue();
  readonly #open = { stdout: new Lines(), stderr: new Lines() };

  /** @throws Error if the response is not a multiplexed log. */
  push(chunk: Buffer): LogLine[] {
    this.#bytes.push(chunk);
    const lines = this.#frames();
    if (this.#bytes.length > maxFrameBytes) throw new Error("Docker's response is not a log stream");
    return lines;
  }

  /** Returns the unterminated lines at the end of the response. */
  end(): LogLine[] {
    return (["stdout", "stderr"] as const).flatMap((stream) => {
      const rest = this.#open[stream].rest();
      return rest === "" ? [] : [lineOf(stream, rest)];
    });
  }

  #frames(): LogLine[] {
    const lines: LogLine[] = [];
    while (this.#bytes.length >= 8) {
      const head = this.#bytes.first(8);
      const stream = streams[head.readUInt8(0) as 1 | 2];
      if (stream === undefined)
        throw new Error("Docker's response is not a multiplexed log; does the container have a terminal?");
      const frame = this.#bytes.take(8 + head.readUInt32BE(4));
      if (frame === undefined) break;
      for (const text of this.#open[stream].push(frame.toString("utf8", 8))) lines.push(lineOf(stream, text));
    }
    return lines;
  }
}

function lineOf(stream: "stdout" | "stderr", text: string): LogLine {
  const at = text.indexOf(" ");
  return {
    time: text.slice(0, at < 0 ? undefined : at),
    stream,
    text: at < 0 ? "" : text.slice(at + 1).replace(/\r$/, ""),
  };
}

function errorMessageOf(status: number | undefined, body: string): string {
  const output = /"message":\s*"((?:[^"\\]|\\.)*)"/.exec(body)?.[1] ?? body.trim();
  return `Docker returned ${status}: ${output}`;
}
