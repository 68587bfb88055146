import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { Agent } from "@npmcli/agent";
import { run } from "../../src/runtime/process.js";
import { messageOf } from "../../src/runtime/ssh/errors.js";

/** The pauses between the attempts of a download. */
const pausesSeconds = [2, 6];
const maxRedirects = 5;

/** The remedy for every failed download. */
export const orBuild =
  "To build from source instead, add --offline to the command (npm run demo -- --offline)";

/** Returns the proxy for downloads. Like curl, it assumes HTTP. @throws Error without the value, which may hold a password */
export function proxyUrl(): string | undefined {
  const value = process.env.HTTPS_PROXY || process.env.https_proxy;
  if (!value) return undefined;
  try {
    const url = new URL(value.includes("://") ? value : `http://${value}`);
    decodeURIComponent(url.username + url.password);
    return url.href;
  } catch {
    throw new Error(
      "HTTPS_PROXY is not a URL. Use http://USER:PASSWORD@HOST:PORT, with special characters percent-encoded",
    );
  }
}

/** Sends one request. Unlike `fetch`, it uses the proxy variables. @param seconds for the connection, and for each pause */
export async function send(method: "GET" | "HEAD", url: string, seconds: number): Promise<IncomingMessage> {
  const { env } = process;
  const agent = new Agent({
    proxy: proxyUrl(),
    noProxy: env.NO_PROXY || env.no_proxy,
    keepAlive: false,
    timeouts: { connection: seconds * 1000, idle: seconds * 1000 },
  });
  return new Promise((resolve, reject) => {
    const sent = request(url, { method, agent }, (response) => {
      // The request also reports the errors that follow the headers.
      sent.on("error", (error) => response.destroy(error));
      resolve(response.on("error", () => {}));
    });
    sent.on("error", reject).end();
  });
}

/** Returns the body at a URL, after any redirects. @throws Error unless the status is 200 */
export async function fetchUrl(method: "GET" | "HEAD", url: string): Promise<Buffer> {
  let location = new URL(url);
  for (let redirects = 0; ; redirects++) {
    const response = await send(method, location.href, 60);
    const body = await buffer(response);
    if (response.statusCode === 200) return body;
    if (response.headers.location === undefined || redirects === maxRedirects)
      throw new Error(`status ${response.statusCode} ${response.statusMessage}`);
    location = new URL(response.headers.location, location);
    if (location.protocol !== "https:")
      throw new Error(`redirected to ${location.origin} without TLS, as by a captive portal`);
  }
}

/** Runs a download, up to three times. @throws Error with the last attempt's own message, and the remedy */
export async function withRetries<T>(
  attempt: () => Promise<T>,
  remedy: (message: string) => string,
  onLine: (line: string) => void,
): Promise<T> {
  for (const seconds of pausesSeconds) {
    try {
      return await attempt();
    } catch (error) {
      onLine(`retrying in ${seconds} s: ${messageOf(error)}`);
      await sleep(seconds * 1000);
    }
  }
  return attempt().catch((error: unknown) => {
    const message = messageOf(error);
    throw new Error(`${message}\nIt failed ${pausesSeconds.length + 1} times. ${remedy(message)}`);
  });
}

/** Downloads a file. @throws Error with the remedy */
export function download(url: string, onLine: (line: string) => void): Promise<Buffer> {
  onLine(`downloading ${url}`);
  return withRetries(
    () =>
      fetchUrl("GET", url).catch((error: unknown) =>
        Promise.reject(new Error(`${url}: ${messageOf(error)}`)),
      ),
    (message) =>
      /certificate/i.test(message)
        ? `If a proxy inspects TLS, set NODE_EXTRA_CA_CERTS to its CA's file.\n${orBuild}`
        : `Check HTTPS_PROXY, and run the command again.\n${orBuild}`,
    onLine,
  );
}

/** Pulls an image into this machine's engine. @throws Error with the remedy */
export async function pullImage(reference: string, onLine: (line: string) => void): Promise<void> {
  await withRetries(
    () => run(["docker", "pull", reference], { onLine, timeoutSeconds: 1800 }),
    (message) => `${pullRemedy(message)}, and run the command again.\n${orBuild}`,
    onLine,
  );
}

function pullRemedy(message: string): string {
  if (/toomanyrequests|too many requests/i.test(message))
    return "Docker Hub limits the pull rate. Run docker login or wait";
  if (message.includes("x509")) return "Add your proxy's CA to the system's trust store, restart Docker";
  return "Check the Docker daemon's proxy and registry-mirrors";
}

/** The proxy variables that are set. A container that downloads something needs them. */
export function proxyVariables(): string[] {
  return Object.keys(process.env).filter((name) => /^(https?|no)_proxy$/i.test(name));
}
