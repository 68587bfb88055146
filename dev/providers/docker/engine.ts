import type { IncomingMessage } from "node:http";
import { limits } from "../../../src/runtime/limits.js";
import type { Exchange, Transport } from "./transport.js";

/** The newest supported Docker API version. For an older daemon, the daemon's API version is used. */
const newestApi = "1.47";

/** An error response from the Docker daemon. */
export class DockerError extends Error {
  readonly status: number;
  /** The daemon's error message. */
  readonly detail: string;
  constructor(server: string, what: string, status: number, detail: string) {
    super(`${server}: ${what}: ${detail} (Docker returned ${status})`);
    this.name = "DockerError";
    this.status = status;
    this.detail = detail;
  }
}

/** One call to the daemon. */
export interface Call extends Omit<Exchange, "body"> {
  /** Description for error messages, e.g. `create container orderer0`. */
  readonly what: string;
  /** An object to send as JSON, or a tar archive. */
  readonly body?: object | Buffer;
  /** Non-2xx statuses that are not errors. */
  readonly allowed?: readonly number[];
}

/** A JSON response and its status. */
export interface JsonResponse<T> {
  readonly status: number;
  readonly body: T;
}

/** A Docker daemon. */
export class Engine {
  readonly #transport: Transport;
  #version: Promise<string> | undefined;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  /** The server's name in messages. */
  get server(): string {
    return this.#transport.server;
  }

  /** Sends a call and parses its JSON response, if any. @throws DockerError */
  async json<T>(call: Call): Promise<JsonResponse<T>> {
    const response = await this.raw(call);
    const text = (await read(response)).toString();
    const isJson = response.headers["content-type"]?.includes("json") === true && text !== "";
    return { status: response.statusCode ?? 0, body: (isJson ? JSON.parse(text) : {}) as T };
  }

  /** Sends a call and returns the response bytes. @throws DockerError */
  async bytes(call: Call): Promise<Buffer> {
    return read(await this.raw(call));
  }

  /** Sends a call and returns the successful response without reading its body. @throws DockerError */
  async raw(call: Call): Promise<IncomingMessage> {
    this.#version ??= this.#negotiate();
    const version = await this.#version.catch((error: unknown) => {
      this.#version = undefined;
      throw error;
    });
    const response = await this.#transport.send({ ...exchange(call), path: `/v${version}${call.path}` });
    const status = response.statusCode ?? 0;
    if ((status >= 200 && status < 300) || call.allowed?.includes(status) === true) return response;
    const text = (await read(response)).toString();
    throw new DockerError(this.server, call.what, status, parseErrorMessage(text));
  }

  async #negotiate(): Promise<string> {
    const response = await this.#transport.send({ method: "GET", path: "/_ping" });
    await read(response);
    const daemonVersion = String(response.headers["api-version"] ?? "1.41");
    return minor(daemonVersion) < minor(newestApi) ? daemonVersion : newestApi;
  }
}

function exchange({ what: _, allowed: __, body, headers, ...rest }: Call): Exchange {
  if (body === undefined) return { ...rest, ...(headers === undefined ? {} : { headers }) };
  if (Buffer.isBuffer(body))
    return { ...rest, headers: { "content-type": "application/x-tar", ...headers }, body };
  return {
    ...rest,
    headers: { "content-type": "application/json", ...headers },
    body: Buffer.from(JSON.stringify(body)),
  };
}

function minor(version: string): number {
  return Number(version.split(".")[1] ?? 0);
}

function parseErrorMessage(text: string): string {
  try {
    return String((JSON.parse(text) as { message?: unknown }).message ?? text).trim();
  } catch {
    return text.trim();
  }
}

async function read(response: IncomingMessage): Promise<Buffer> {
  const pieces: Buffer[] = [];
  let length = 0;
  for await (const piece of response as AsyncIterable<Buffer>) {
    pieces.push(piece);
    length += piece.length;
    if (length > limits.outputBytes)
      throw new Error(`the Docker daemon's response exceeds ${limits.outputBytes / 1024 / 1024} MiB`);
  }
  return Buffer.concat(pieces);
}

/** Builds a query string from the defined values. */
export function query(values: Readonly<Record<string, string | number | boolean | undefined>>): string {
  const set = Object.entries(values).flatMap(([key, value]) =>
    value === undefined ? [] : [`${key}=${encodeURIComponent(String(value))}`],
  );
  return set.length === 0 ? "" : `?${set.join("&")}`;
}
