import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Duplex, PassThrough, Readable } from "node:stream";
import { describe, expect, test } from "vitest";
import { useLimits } from "../../../test/support/runtime/limits.js";
import type { Connection } from "../ssh/index.js";
import { dockerLogs, LogReader, logPath } from "./logs.js";

const head = "HTTP/1.0 200 OK\r\nContent-Type: application/vnd.docker.multiplexed-stream\r\n\r\n";

/** Builds a frame of Docker's log stream. Stream 1 is standard output, and stream 2 is standard error. */
function frame(stream: number, text: string): Buffer {
  const body = Buffer.from(text);
  const header = Buffer.from([stream, 0, 0, 0, 0, 0, 0, 0]);
  header.writeUInt32BE(body.length, 4);
  return Buffer.concat([header, body]);
}

const first = "2025-06-01T10:00:00.000000001Z started\n";
const second = "2025-06-01T10:00:01.500000000Z a\u00e9b\n";

describe("a container's log", () => {
  const response = Buffer.concat([frame(1, first), frame(2, second)]);
  const lines = [
    { time: "2025-06-01T10:00:00.000000001Z", stream: "stdout", text: "started" },
    { time: "2025-06-01T10:00:01.500000000Z", stream: "stderr", text: "a\u00e9b" },
  ];

  test("is parsed from a single chunk", () => {
    const reader = new LogReader();
    expect([...reader.push(response), ...reader.end()]).toEqual(lines);
  });

  test.each([1, 2, 7, 50])("is parsed from chunks of %d bytes", (size) => {
    const reader = new LogReader();
    const observed = [];
    for (let at = 0; at < response.length; at += size)
      observed.push(...reader.push(response.subarray(at, at + size)));
    expect([...observed, ...reader.end()]).toEqual(lines);
  });

  test("is parsed if a line spans two frames or the last line has no newline", () => {
    const reader = new LogReader();
    const observed = reader.push(
      Buffer.concat([frame(1, "2025-06-01T10:00:00.000000000Z ha"), frame(1, "lf")]),
    );
    expect(observed).toEqual([]);
    expect(reader.end()).toEqual([
      { time: "2025-06-01T10:00:00.000000000Z", stream: "stdout", text: "half" },
    ]);
  });

  test("preserves empty lines", () => {
    const reader = new LogReader();
    expect(reader.push(Buffer.concat([frame(1, "2025-06-01T10:00:00.000000000Z \n")]))).toEqual([
      { time: "2025-06-01T10:00:00.000000000Z", stream: "stdout", text: "" },
    ]);
  });

  test("the output of a container with a terminal is rejected", () => {
    expect(() => new LogReader().push(Buffer.from("2025-06-01T10:00:00Z plain text"))).toThrow("terminal");
  });
});

test.each([
  {
    range: {},
    mode: "read" as const,
    path: "/containers/dev-kafka1/logs?stdout=1&stderr=1&timestamps=1",
  },
  {
    range: { since: "2025-06-01T10:00:01.500000007Z", tail: 5 },
    mode: "follow" as const,
    path: "/containers/dev-kafka1/logs?stdout=1&stderr=1&timestamps=1&follow=1&since=1748772001.500000007&tail=5",
  },
])("the request path encodes $range in mode $mode", ({ range, mode, path }) => {
  expect(logPath("dev-kafka1", range, mode)).toBe(path);
});

describe("a server that misbehaves", () => {
  useLimits({ lookSeconds: 0.2, logBytes: 1024 * 1024 });
  const read = async (from: Readable) => {
    const socket = Duplex.from({ readable: Readable.toWeb(from), writable: new WritableStream() });
    for await (const _ of dockerLogs({ connectUnix: async () => socket }, "x", {}, "read"));
  };

  test.each([
    {
      sends: 'HTTP/1.0 404 Not Found\r\n\r\n{"message":"No such container: dev-kafka1"}\n',
      error: "Docker returned 404: No such container: dev-kafka1",
    },
    { sends: "", error: "without a response" },
    {
      sends: "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n",
      error: "before the end of the response",
    },
  ])("causes the error: $error", async ({ sends, error }) => {
    const socket = new Duplex({ read() {}, write: (_chunk, _encoding, done) => done() });
    socket.push(sends);
    socket.push(null);
    await expect(dockerLogs({ connectUnix: async () => socket }, "x", {}, "read").next()).rejects.toThrow(
      error,
    );
  });

  test("causes an error when it never responds", async () => {
    await expect(read(new PassThrough())).rejects.toThrow("Docker sent no data for 0.2 s");
  });

  test("causes an error when its log never ends", async () => {
    const endless = function* () {
      yield Buffer.from(head);
      for (;;) yield frame(1, first.repeat(1000));
    };
    await expect(read(Readable.from(endless()))).rejects.toThrow("the log is longer than 1 MiB");
  });

  test("causes an error when a frame never ends", async () => {
    const endless = function* () {
      yield Buffer.from([...Buffer.from(head), 1, 0, 0, 0, 255, 255, 255, 255]);
      for (;;) yield Buffer.alloc(64 * 1024);
    };
    await expect(read(Readable.from(endless()))).rejects.toThrow("Docker's response is not a log stream");
  });
});

test("aborting a followed log closes the connection without an error", async () => {
  const folder = mkdtempSync(join(tmpdir(), "docker-logs-"));
  let requested = "";
  const server = createServer((request, response) => {
    requested = request.url ?? "";
    response.write(frame(1, first));
  });
  await new Promise<void>((resolve) => server.listen(join(folder, "docker.sock"), resolve));
  const connection: Pick<Connection, "connectUnix"> = {
    connectUnix: async () => connect(join(folder, "docker.sock")),
  };
  const stop = new AbortController();
  const lines: string[] = [];
  for await (const { text } of dockerLogs(connection, "dev-kafka1", { tail: 0 }, "follow", stop.signal)) {
    lines.push(text);
    stop.abort();
  }
  expect(lines).toEqual(["started"]);
  expect(requested).toBe("/containers/dev-kafka1/logs?stdout=1&stderr=1&timestamps=1&follow=1&tail=0");
  // Resolves only when no connection is left.
  await new Promise((resolve) => server.close(resolve));
  rmSync(folder, { recursive: true });
});
