import { connect, type Socket } from "node:net";
import { type Duplex, Readable } from "node:stream";
import { limits, noLimit } from "../limits.js";
import type { BrokerRequest, BrokerResponse } from "./broker.js";
import { messageOf, SshError } from "./errors.js";
import { FrameReader, frame, readLine, writeFrame } from "./frames.js";
import { onAbort } from "./on-abort.js";
import { type OutputSinks, outputSinks } from "./output.js";
import { describeTarget, type SshTarget } from "./target.js";
import type { Connection, ExecOptions, ExecResult } from "./types.js";

/** Connects through a broker's socket, and checks that the server is reachable. @throws SshError */
export async function connectViaBroker(path: string, target: SshTarget): Promise<Connection> {
  (await sendBrokerRequest(path, { kind: "connect", target })).destroy();
  return {
    exec: (command, options) => exec(path, target, command, options ?? {}),
    connectTcp: (host, port) => sendBrokerRequest(path, { kind: "tcp", target, host, port }),
    connectUnix: (socket) => sendBrokerRequest(path, { kind: "unix", target, path: socket }),
    close: async () => {},
  };
}

/** Sends a request to the broker and reads the response line. Returns the socket with the remaining data unread. */
export async function sendBrokerRequest(path: string, request: BrokerRequest): Promise<Socket> {
  const server = describeTarget(request.target);
  const socket = connect({ path, allowHalfOpen: true });
  socket.on("error", () => {});
  try {
    socket.write(`${JSON.stringify(request)}\n`);
    const reply = JSON.parse(await readLine(socket)) as BrokerResponse;
    if (!reply.ok) throw new SshError(reply.failure, reply.message);
    return socket;
  } catch (error) {
    socket.destroy();
    if (error instanceof SshError) throw error;
    throw new SshError(
      "lost",
      `${server}: the SSH broker at ${path} does not respond (${messageOf(error)}). ` +
        `Unset CONSORTIUM_SSH_BROKER to connect directly`,
    );
  }
}

async function exec(
  path: string,
  target: SshTarget,
  command: string,
  options: ExecOptions,
): Promise<ExecResult> {
  const server = describeTarget(target);
  if (options.signal?.aborted) throw aborted(server);
  const seconds = options.timeoutSeconds ?? limits.commandSeconds;
  const socket = await sendBrokerRequest(path, {
    kind: "exec",
    target,
    command,
    ...(seconds === noLimit ? {} : { timeoutSeconds: seconds }),
    ...(options.env === undefined ? {} : { env: options.env }),
  });
  const sinks = outputSinks(options, server);
  let unwatch = () => {};
  // The broker stops the command when this client disconnects.
  const cancelled = new Promise<never>((_, reject) => {
    unwatch = onAbort(options.signal, () => reject(aborted(server)));
  });
  feed(socket, options.stdin);
  try {
    const exit = await Promise.race([deliver(socket, sinks), cancelled]);
    if (exit === undefined)
      throw new SshError("lost", `${server}: the SSH broker disconnected while a command was running`);
    return { ...exit, ...sinks.text() };
  } finally {
    unwatch();
    socket.destroy();
  }
}

function aborted(server: string): SshError {
  return new SshError("aborted", `${server}: the command was cancelled`);
}

type Exit = Pick<ExecResult, "code" | "preamble">;

/** Forwards the output with backpressure. Returns the exit status, or undefined if the broker disconnected first. */
async function deliver(socket: Socket, sinks: OutputSinks): Promise<Exit | undefined> {
  const reader = new FrameReader();
  const pieces = socket[Symbol.asyncIterator]();
  for (;;) {
    const next = await pieces.next().catch(() => undefined);
    if (next === undefined || next.done) return undefined;
    for (const { kind, payload } of reader.push(next.value as Buffer)) {
      if (kind === frame.stdout) await sinks.stdout(payload);
      else if (kind === frame.stderr) await sinks.stderr(payload);
      else if (kind === frame.exit) {
        const end = JSON.parse(payload.toString()) as Exit | (BrokerResponse & { ok: false });
        if ("code" in end) return end;
        throw new SshError(end.failure, end.message);
      }
    }
  }
}

/** Maximum size of standard input per frame. */
const pieceBytes = 64 * 1024;

function feed(socket: Duplex, stdin: ExecOptions["stdin"]): void {
  if (stdin instanceof Readable) {
    stdin.on("data", (chunk: Buffer | string) => {
      if (writeFrame(socket, frame.stdin, Buffer.from(chunk))) return;
      stdin.pause();
      socket.once("drain", () => stdin.resume());
    });
    stdin.once("end", () => void writeFrame(socket, frame.stdinEnd));
    stdin.once("error", () => socket.destroy());
    return;
  }
  const bytes = Buffer.from(stdin ?? "");
  for (let at = 0; at < bytes.length; at += pieceBytes)
    writeFrame(socket, frame.stdin, bytes.subarray(at, at + pieceBytes));
  writeFrame(socket, frame.stdinEnd);
}
