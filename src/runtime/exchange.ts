import type { ClientRequest, IncomingMessage, RequestOptions } from "node:http";
import type { Duplex } from "node:stream";
import { ByteQueue } from "./bytes.js";
import { limits } from "./limits.js";
import { messageOf } from "./ssh/errors.js";
import { withTimeout } from "./timeout.js";

/** An import of the module would load its WebSocket client too, which delays every start by 50 ms. */
export const { request: httpRequest } = process.getBuiltinModule("node:http");

/** The number of bytes at the start of a response that are passed to `lengthOf`. */
const startBytes = 16 * 1024;

/**
 * Sends a raw request and reads the response until it is complete or the server closes the connection.
 * @param lengthOf returns the total response length from its first bytes, or undefined if it is not known yet
 * @throws Error if the response times out or is too large, or if the connection is lost.
 */
export function exchange(
  socket: Duplex,
  message: string | Uint8Array,
  lengthOf: (start: Buffer) => number | undefined = () => undefined,
): Promise<Buffer> {
  return useOnce(socket, async () => {
    const response = new ByteQueue();
    let length: number | undefined;
    await new Promise<void>((resolve, reject) => {
      socket.on("data", (chunk: Buffer) => {
        response.push(chunk);
        if (response.length > limits.outputBytes) reject(tooLarge());
        length ??= lengthOf(response.first(startBytes));
        if (length !== undefined && response.length >= length) resolve();
      });
      socket.once("end", resolve).once("close", resolve).once("error", reject);
      socket.write(message);
    }).finally(() => socket.removeAllListeners("data"));
    return response.first(response.length);
  });
}

/** Runs one request within the response timeout, and closes the connection. */
async function useOnce<T>(socket: Duplex, send: () => Promise<T>, seconds?: number): Promise<T> {
  try {
    return await inTime(send(), seconds);
  } finally {
    close(socket);
  }
}

function inTime<T>(work: Promise<T>, seconds = limits.answerSeconds): Promise<T> {
  return withTimeout(seconds, work, () => new Error(`no response within ${seconds} s`));
}

const close = (socket: Duplex) => void socket.on("error", () => {}).destroy();

function tooLarge(maxBytes: number = limits.outputBytes): Error {
  return new Error(`the response is larger than ${maxBytes / 1024 / 1024} MiB`);
}

/** An HTTP response. */
export interface HttpResponse {
  readonly status: number;
  readonly body: string;
}

interface HttpOptions extends RequestOptions {
  readonly body?: string | Uint8Array;
  /** The limit of the response's body. Default: `limits.outputBytes` */
  readonly maxBytes?: number;
  /** Default: `limits.answerSeconds` */
  readonly seconds?: number;
}

/**
 * Sends one request over an open connection, and closes it.
 * @throws Error if the response is not HTTP, is truncated or too large, or times out.
 */
export function http(socket: Duplex, { seconds, ...options }: HttpOptions): Promise<HttpResponse> {
  return useOnce(socket, () => roundTrip(socket, options), seconds);
}

/** Sends one GET, like {@link http}. @param login credentials for HTTP basic authentication */
export function httpGet(
  socket: Duplex,
  host: string,
  path: string,
  login?: { readonly user: string; readonly password: string },
): Promise<HttpResponse> {
  const auth = login && `${login.user}:${login.password}`;
  return http(socket, { path, auth, headers: { Host: host, Accept: "*/*" } });
}

/** Sends one POST, like {@link http}. @param type the content type. Default: JSON */
export function httpPost(
  socket: Duplex,
  host: string,
  path: string,
  body: string | Uint8Array,
  type = "application/json",
): Promise<HttpResponse> {
  const headers = { Host: host, ...contentHeaders(body, type) };
  return http(socket, { method: "POST", path, headers, body });
}

/**
 * Returns a function that posts JSON to `/`, like {@link httpPost}. Calls that overlap, or follow each other directly, are
 * sent in turn over one connection, which saves their TLS handshakes. If one fails, so do those that wait for it.
 */
export function persistentPost(host: string, connect: () => Promise<Duplex>) {
  const open = async () => (await connect()).on("error", () => {});
  /** Resolves to the connection once the last call has ended. */
  let last: Promise<Duplex> | undefined;
  const send = async (earlier: Promise<Duplex> | undefined, body: string) => {
    const kept = await earlier;
    if (kept && !kept.writable) close(kept);
    const socket = kept?.writable ? kept : await open();
    const headers = { Host: host, Connection: "keep-alive", ...contentHeaders(body, "application/json") };
    try {
      return { socket, response: await inTime(roundTrip(socket, { method: "POST", headers, body })) };
    } catch (error) {
      close(socket);
      throw error;
    }
  };
  return async (body: string): Promise<HttpResponse> => {
    const sent = send(last, body);
    const own = sent.then(({ socket }) => socket);
    last = own;
    const release = (socket?: Duplex) => {
      if (last !== own) return;
      last = undefined;
      if (socket) close(socket);
    };
    own.then(
      (socket) => setImmediate(release, socket),
      () => release(),
    );
    return (await sent).response;
  };
}

const contentHeaders = (body: string | Uint8Array, type: string) => ({
  "Content-Type": type,
  "Content-Length": Buffer.byteLength(body),
});

async function roundTrip(socket: Duplex, { body, maxBytes, ...options }: HttpOptions): Promise<HttpResponse> {
  const response = await responseTo(httpRequest({ ...options, createConnection: () => socket }).end(body));
  return { status: response.statusCode ?? 0, body: await readBody(response, maxBytes) };
}

/**
 * Waits for the header of a response. If the connection fails later, reading the body throws.
 * @throws Error if the connection fails or the response is not HTTP.
 */
export function responseTo(outgoing: ClientRequest): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    outgoing.on("error", (error: NodeJS.ErrnoException) => {
      if (error.code?.startsWith("HPE_")) reject(new Error("not an HTTP response", { cause: error }));
      else if (error.message !== "socket hang up") reject(error);
      else reject(new Error("closed the connection without a response", { cause: error }));
    });
    // A protocol upgrade emits neither an error nor a response.
    outgoing.once("close", () => reject(new Error("closed the connection without a response")));
    outgoing.once("response", (response) => {
      // Without this handler, a response that has no Content-Length would appear complete after a connection error.
      outgoing.on("error", (error) => response.complete || response.destroy(error));
      resolve(response);
    });
  });
}

/** Yields the chunks of a response's body. @throws Error if the body is truncated. */
export async function* bodyChunks(response: IncomingMessage): AsyncGenerator<Buffer> {
  try {
    yield* response;
  } catch (error) {
    if (messageOf(error) !== "aborted") throw error;
    throw new Error("closed the connection before the end of the response", { cause: error });
  }
}

/** Reads a response's body as UTF-8. @throws Error if it is truncated or too large. */
export async function readBody(
  response: IncomingMessage,
  maxBytes: number = limits.outputBytes,
): Promise<string> {
  const body = new ByteQueue();
  for await (const chunk of bodyChunks(response)) {
    body.push(chunk);
    if (body.length > maxBytes) throw tooLarge(maxBytes);
  }
  return body.first(body.length).toString();
}

/** Returns a short reason for a failed request. It omits the server's name, which the caller's message includes. */
export function shortReason(error: unknown): string {
  const text = messageOf(error);
  // OpenSSL's own message is a list of source positions; Node adds the reason as a property.
  if (error instanceof Error && "reason" in error && typeof error.reason === "string")
    return `TLS: ${error.reason}`;
  const refused = /Channel open failure: ([^()]*)/i.exec(text)?.[1];
  return refused === undefined ? text : refused.trim().toLowerCase();
}
