/** The format of the public files that the owners of a network exchange. Their content is untrusted. */

import { type KeyLike, sign, verify } from "node:crypto";
import { z } from "zod";
import { networkAddress } from "../config/server-schema.js";
import { FileError } from "../files/file-error.js";
import { parseJson } from "../files/json.js";
import { sha256 } from "./formats/sha256.js";
import type { Unsigned } from "./formats/unsigned.js";

/** How long a file can be used to admit an organisation. It limits the age of the CAs and CRLs in it. */
export const validDays = 30;

/** The fields that every exchanged JSON file has. */
const header = z.object({
  format: z.literal(1),
  kind: z.string(),
  created: z.iso.datetime(),
  expires: z.iso.datetime(),
  /** Its owner's signature of all fields except this one and the fingerprint. A replacement of a file needs it. */
  signature: z.base64().optional(),
  /** The SHA-256 of all other fields, in hex. Whitespace does not affect it. */
  fingerprint: z.string().regex(/^[0-9a-f]{64}$/),
});

/** An exchanged file with its content. */
export type Sealed<Content> = z.output<typeof header> & Content;

/** IPv4 addresses for host names that are not in DNS. */
export const hostAliases = z.record(networkAddress, z.ipv4());

/** An exchanged file that must not be used. The message is the reason, without a full stop. */
export class InvalidFileError extends FileError {
  constructor(message: string) {
    super(message, "ask its sender for a new file");
  }
}

/** Returns a file with this content, which expires after {@link validDays}. @param kind e.g. `fabric-bundle` */
export function seal<Content extends object>(
  kind: string,
  content: Content,
  now: Date,
  key?: KeyLike,
): Sealed<Content> {
  const file = unsignedFile(kind, content, now);
  return file.withSignature(key ? sign("sha256", file.content, key) : Buffer.of());
}

/** Returns the file of {@link seal} before its signature. An empty signature is omitted. */
export function unsignedFile<Content extends object>(
  kind: string,
  content: Content,
  now: Date,
): Unsigned<Sealed<Content>> {
  const expires = new Date(now.getTime() + validDays * 86_400_000).toISOString();
  const fields = { format: 1, kind, created: now.toISOString(), expires, ...content } as const;
  return {
    content: Buffer.from(JSON.stringify(fields)),
    withSignature(bytes) {
      const signed = {
        ...fields,
        ...(bytes.length > 0 && { signature: Buffer.from(bytes).toString("base64") }),
      };
      return { ...signed, fingerprint: sha256(JSON.stringify(signed)) };
    },
  };
}

/** Checks whether a file is signed by this public key or PEM certificate. */
export function isSealedBy(text: string, key: KeyLike): boolean {
  try {
    const { fingerprint: _, signature, ...fields } = Object(parseJson(text));
    return verify("sha256", Buffer.from(JSON.stringify(fields)), key, Buffer.from(signature, "base64"));
  } catch {
    return false;
  }
}

/** Returns the file if the stack file pins its fingerprint. @throws InvalidFileError */
export function requirePinned<File extends Sealed<object>>(file: File, pinned: string | undefined): File {
  if (file.fingerprint === pinned) return file;
  throw new InvalidFileError(
    `the file has the fingerprint ${file.fingerprint}, but \`fingerprint\` in the stack file is ${pinned ?? "not set"}`,
  );
}

/** Returns the `kind` of a file, or undefined if it is not an exchanged JSON file. */
export function kindOf(text: string): string | undefined {
  return /^\W*"format": *1,\s*"kind": *"([a-z-]+)"/.exec(text)?.[1];
}

/**
 * Parses a file. It does not check the expiry, because a stack keeps the file after the admission.
 * @throws FileError
 */
export function unseal<Shape extends z.ZodRawShape>(kind: string, content: Shape, text: string) {
  requirePublic(text);
  const parsed: Record<string, unknown> = Object(parseJson(text));
  const { fingerprint, ...fields } = parsed;
  if (fields.kind !== kind || fields.format !== 1)
    throw new InvalidFileError(`the file is not a ${kind} of format 1`);
  if (sha256(JSON.stringify(fields)) !== fingerprint)
    throw new InvalidFileError("the file was altered: its content does not match its fingerprint");
  const { data, error } = z.strictObject({ ...header.shape, ...content }).safeParse(parsed);
  const [issue] = error?.issues ?? [];
  if (issue) throw new InvalidFileError(`${issue.path.join(".") || "the file"} is invalid: ${issue.message}`);
  return data as Sealed<z.output<z.ZodObject<Shape>>>;
}

/** @throws InvalidFileError if a file has expired, or was created with a wrong clock or a longer validity */
export function requireUnexpired({ expires }: { readonly expires: string }, now: Date): void {
  const leftDays = (Date.parse(expires) - now.getTime()) / 86_400_000;
  if (leftDays < 0) throw new InvalidFileError(`the file expired at ${expires}`);
  if (leftDays > validDays + 1)
    throw new InvalidFileError(
      `the file expires at ${expires}, which is more than ${validDays} days from now`,
    );
}

/** Checks whether a text has a PEM private key, also in base64 fields such as blocks and certificates. */
export function hasPrivateKey(text: string): boolean {
  if (text.includes("PRIVATE KEY-----")) return true;
  return text
    .split(/[^A-Za-z0-9+/]+/)
    .some((word) => word.length >= 100 && hasPrivateKey(Buffer.from(word, "base64").toString("latin1")));
}

/** @throws InvalidFileError if a text has a private key */
export function requirePublic(text: string): void {
  // Any member can put anything into a block, and all members have it already.
  if (hasPrivateKey(text.replace(/"\w+Block": ?"[^"]*"/g, "")))
    throw new InvalidFileError("the file has a private key, which its owner must now treat as compromised");
}
