import type { Duplex } from "node:stream";
import { ByteQueue } from "./bytes.js";
import { limits } from "./limits.js";
import { messageOf } from "./ssh/errors.js";

/** Bytes of a response that are searched for its length. Equals Node's maximum HTTP header size. */
const startBytes = 16 * 1024;

/**
 * Sends a request and reads the response until it is complete or the server closes the connection.
 * @param lengthOf returns the total response length from its first bytes, or undefined if it is not known yet
 * @throws Error if the response times out or is too large, or if the connection is lost.
 */
export async function exchange(
  socket: Duplex,
  request: string | Uint8Array,
  lengthOf: (start: Buffer) => number | undefined = () => undefined,
): Promise<Buffer> {
  const response = new ByteQueue();
  let length: number | undefined;
  let timer: NodeJS.Timeout | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      timer = setTimeout(
        () => reject(new Error(`no response within ${limits.answerSeconds} s`)),
        limits.answerSeconds * 1000,
      );
      socket.on("data", (chunk: Buffer) => {
        response.push(chunk);
        if (response.length > limits.outputBytes)
          reject(new Error(`the response is larger than ${limits.outputBytes / 1024 / 1024} MiB`));
        length ??= lengthOf(response.first(startBytes));
        if (length !== undefined && response.length >= length) resolve();
      });
      socket.once("end", resolve);
      socket.once("close", resolve);
      socket.once("error", reject);
      socket.write(request);
    });
  } finally {
    clearTimeout(timer);
    socket.on("error", () => {});
    socket.removeAllListeners("data");
    socket.destroy();
  }
  return response.first(response.length);
}

/** An HTTP response. */
export interface HttpResponse {
  readonly status: number;
  readonly body: string;
}

/**
 * Sends one GET over a dedicated connection. With HTTP/1.0, the server closes it after the body and uses no chunking.
 * @param login sent as basic authentication
 * @throws Error if the response is not HTTP or times out.
 */
export function httpGet(
  socket: Duplex,
  host: string,
  path: string,
  login?: { readonly user: string; readonly password: string },
): Promise<HttpResponse> {
  const basic = login && Buffer.from(`${login.user}:${login.password}`).toString("base64");
  const authorization = basic === undefined ? "" : `Authorization: Basic ${basic}\r\n`;
  return http(socket, `GET ${path} HTTP/1.0\r\nHost: ${host}\r\nAccept: */*\r\n${authorization}\r\n`);
}

/** Sends one POST, like {@link httpGet}. @param type the content type. Default: JSON */
export function httpPost(
  socket: Duplex,
  host: string,
  path: string,
  body: string | Uint8Array,
  type = "application/json",
): Promise<HttpResponse> {
  const head = [
    `POST ${path} HTTP/1.0`,
    `Host: ${host}`,
    `Content-Type: ${type}`,
    `Content-Length: ${Buffer.byteLength(body)}`,
  ];
  return http(socket, Buffer.concat([Buffer.from(`${head.join("\r\n")}\r\n\r\n`), Buffer.from(body)]));
}

/** Sends one DELETE, like {@link httpGet}. */
export function httpDelete(socket: Duplex, host: string, path: string): Promise<HttpResponse> {
  return http(socket, `DELETE ${path} HTTP/1.0\r\nHost: ${host}\r\n\r\n`);
}

async function http(socket: Duplex, request: string | Uint8Array): Promise<HttpResponse> {
  const response = (await exchange(socket, request, responseLength)).toString();
  const status = /^HTTP\/1\.[01] (\d{3})/.exec(response)?.[1];
  const end = response.indexOf("\r\n\r\n");
  if (status === undefined || end < 0)
    throw new Error(response === "" ? "closed the connection without a response" : "not an HTTP response");
  return { status: Number(status), body: response.slice(end + 4) };
}

/** Returns the response length from Content-Length, because a server may still keep the connection open. */
function responseLength(start: Buffer): number | undefined {
  const end = start.indexOf("\r\n\r\n");
  if (end < 0) return undefined;
  const length = /^content-length: *(\d+)\r?$/im.exec(start.subarray(0, end).toString())?.[1];
  return length === undefined ? undefined : end + 4 + Number(length);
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
