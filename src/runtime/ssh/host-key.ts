import { createHash } from "node:crypto";
import { messageOf, SshError } from "./errors.js";
import { describeTarget, type SshTarget } from "./target.js";

/** A pinned host key, parsed. */
export interface HostKey {
  /** Key type as written, e.g. `ssh-ed25519`. */
  readonly type: string;
  /** The raw key blob (RFC 4253, 6.6), as the server sends it. */
  readonly blob: Buffer;
}

/** Signature algorithms that a server with this key type may use; RSA keys sign with SHA-2 (RFC 8332). */
const signatureAlgorithms: Readonly<Record<string, readonly string[]>> = {
  "ssh-ed25519": ["ssh-ed25519"],
  "ssh-rsa": ["rsa-sha2-512", "rsa-sha2-256"],
  "ecdsa-sha2-nistp256": ["ecdsa-sha2-nistp256"],
  "ecdsa-sha2-nistp384": ["ecdsa-sha2-nistp384"],
  "ecdsa-sha2-nistp521": ["ecdsa-sha2-nistp521"],
};

/** All supported algorithms, in the order of preference. */
export const hostKeyAlgorithms = Object.values(signatureAlgorithms).flat();

/** The placeholder for the host key of a machine that has not booted. No connection is opened with it. */
export const pendingHostKey =
  "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAunknownAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

/** Returns a key blob as `type base64`. */
export const hostKeyText = (blob: Buffer) => `${typeOf(blob)} ${blob.toString("base64")}`;

/**
 * Reads one public key in authorized_keys format (`type base64 [comment]`).
 * @throws Error when the text is not such a key; the message says what is wrong with it.
 */
export function parseHostKey(text: string): HostKey {
  const [type, base64] = text.trim().split(/\s+/);
  if (type === undefined || base64 === undefined)
    throw new Error(`is not a public key of the form "ssh-ed25519 AAAA…"`);
  if (!(type in signatureAlgorithms))
    throw new Error(`has type ${type}; use one of ${Object.keys(signatureAlgorithms).join(", ")}`);
  const blob = Buffer.from(base64, "base64");
  if (!isWhole(blob) || typeOf(blob) !== type)
    throw new Error(`does not hold a key of its type ${type}: the base64 part is cut off or damaged`);
  return { type, blob };
}

/** Checks whether a blob consists entirely of length-prefixed fields (RFC 4253, 6.6). */
function isWhole(blob: Buffer): boolean {
  let at = 0;
  while (at + 4 <= blob.length) at += 4 + blob.readUInt32BE(at);
  return at === blob.length && at > 0;
}

/**
 * Extracts the host key from pasted text: a `.pub` file, a `known_hosts` line, or the output of `ssh-keyscan`. If there
 * are several types, the order of preference is Ed25519, RSA, ECDSA.
 * @returns `type base64`, without names and comments
 * @throws Error that describes the expected input
 */
export function readPastedKey(text: string): string {
  const lines = text.split("\n").filter((line) => !/^\s*#/.test(line));
  const keys = new Set(lines.flatMap((line) => keyIn(line) ?? []));
  const types = Object.keys(signatureAlgorithms);
  const type = types.find((one) => [...keys].some((key) => key.startsWith(`${one} `)));
  const [key, ...others] = [...keys].filter((one) => one.startsWith(`${type} `));
  if (key === undefined) throw new Error(withoutKey(text));
  if (others.length > 0)
    throw new Error(`the key of one server; found ${others.length + 1} keys of type ${type}`);
  return key;
}

/** Extracts the key from a line: `[names] type base64 [comment]`. Returns undefined for unsupported types. */
function keyIn(line: string): string | undefined {
  const words = line.trim().split(/\s+/);
  // In known_hosts, a line that starts with @ holds a CA key or a revoked key.
  if (words[0]?.startsWith("@")) return undefined;
  const at = words.findIndex((word) => Object.hasOwn(signatureAlgorithms, word));
  if (at < 0) return undefined;
  const key = words.slice(at, at + 2).join(" ");
  try {
    parseHostKey(key);
    return key;
  } catch {
    throw new Error("a whole key: the base64 part is cut off or damaged");
  }
}

function withoutKey(text: string): string {
  if (/PRIVATE KEY/.test(text))
    return "the public key; this is a private key, which must never leave its machine";
  if (/SHA256:|MD5:|^\s*[0-9a-f]{2}(:[0-9a-f]{2}){15}/.test(text))
    return "the whole key; a fingerprint is not sufficient";
  return "the server's public host key as ssh-keyscan prints it, e.g. ssh-ed25519 AAAA…";
}

/** Returns the host key algorithms to offer, so that the server presents the pinned key. */
export function algorithmsFor(key: HostKey): string[] {
  return [...(signatureAlgorithms[key.type] ?? [])];
}

/** Returns `SHA256:…`, as printed by `ssh-keygen -l`. */
export function fingerprint(blob: Uint8Array): string {
  return `SHA256:${createHash("sha256").update(blob).digest("base64").replace(/=+$/, "")}`;
}

/** Returns the type name inside a key blob. */
function typeOf(blob: Buffer): string {
  if (blob.length < 4) return "unknown";
  return blob.subarray(4, 4 + blob.readUInt32BE(0)).toString("latin1");
}

/** Reads the pinned key of a target. @throws SshError ("target") that names the server. */
export function pinnedKey(target: SshTarget): HostKey {
  try {
    return parseHostKey(target.hostKey);
  } catch (error) {
    throw new SshError(
      "target",
      `${describeTarget(target)}: the host key ${messageOf(error)}. ` +
        `To get the key, run on the server: cat /etc/ssh/ssh_host_ed25519_key.pub`,
    );
  }
}

/** Returns the error for a host key that differs from the pinned one. */
export function hostKeyMismatch(
  target: SshTarget,
  expected: HostKey,
  observed: Buffer | undefined,
): SshError {
  const shown =
    observed === undefined ? "no key of that type" : `${typeOf(observed)} ${fingerprint(observed)}`;
  return new SshError(
    "host-key",
    `${describeTarget(target)}: host key mismatch: expected ${expected.type} ${fingerprint(expected.blob)}, received ${shown}. ` +
      `Either the server was reinstalled (read its new key on the server's console and update hostKey in the stack file) ` +
      `or another host is impersonating it. No data was sent.`,
  );
}
