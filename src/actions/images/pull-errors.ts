/** What Docker Engine says when it cannot get an image, and what helps. */

import { sanitize } from "../../runtime/sanitize.js";
import type { PullLogin } from "./pull-login.js";

/** The first match counts. */
const patterns = {
  "rate limit": /toomanyrequests|too many requests|rate limit/i,
  "unknown CA": /unknown authority/,
  certificate: /x509:|HTTP response to HTTPS/,
  unreachable:
    /dial tcp|proxyconnect|Client\.Timeout|deadline exceeded|handshake timeout|Get "\S+": Forbidden/,
  missing: /manifest unknown|name unknown|no match(ing manifest)? for|unknown: .*not found|: not found$/i,
  login: /unauthorized|denied: |no basic auth/i,
  disk: /no space left on device|disk quota exceeded/,
  interrupted: /unexpected EOF|connection reset|i\/o timeout/,
} as const;

export type PullFailure = keyof typeof patterns;

/** Returns the kind of an engine's error, or undefined if it is not known. */
export function failureOf(reason: string): PullFailure | undefined {
  return (Object.keys(patterns) as PullFailure[]).find((kind) => patterns[kind].test(reason));
}

/** Returns the remedy for an image from a registry that the stack does not deploy. */
export function remedyFor(failure: PullFailure, host: string, login: PullLogin | undefined): string {
  return {
    "rate limit": `${login ? "use an account with a higher limit in" : "log in with"} images.credentials, set images.mirror, or wait until ${host} resets the limit`,
    "unknown CA": `set images.mirrorCaFile for a mirror, or add the CA to /etc/docker/certs.d/${host}`,
    certificate: `give ${host} a valid certificate for this name`,
    unreachable: `let the server reach ${host} and the hosts to which it redirects downloads, if necessary through the engine's proxy, or set images.mirror or images.archives`,
    missing: `correct the name or version, or copy the image with all its architectures to ${host}`,
    login: `check the image's name, and ${login ? "" : "set "}images.credentials for ${host}`,
    disk: "free space on the disk that holds the engine's images",
    interrupted: `check the connection between the server and ${host}`,
  }[failure];
}

/** Returns the message in the body of an error response. */
export function messageIn(body: string): string {
  try {
    return String(JSON.parse(body).message);
  } catch {
    return body;
  }
}

/** Makes an engine's error fit to show. A registry could repeat the login, and the query of a download URL is a signature. */
export function shownReason(message: string, login: PullLogin | undefined): string {
  const masked = login?.password ? message.replaceAll(login.password, "[secret]") : message;
  return sanitize(masked.slice(0, 10_000).replaceAll(/\?[^\s"]*=[^\s"]*/g, "")).slice(0, 500);
}
