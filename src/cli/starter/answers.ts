import { isIP } from "node:net";
import type { ZodType } from "zod";
import type { Tier } from "../../config/enums.js";
import { name } from "../../config/server-schema.js";

/** A server as described in the answers to `init`. */
export interface StarterServer {
  readonly address: string;
  /** Its public host key, if known: `ssh-ed25519 AAAA…`. */
  readonly hostKey?: string;
  /** Its nominal hardware, if it was measured. */
  readonly hardware?: {
    readonly arch: "amd64" | "arm64";
    readonly cpus: number;
    readonly memoryMiB: number;
    readonly diskMiB: number;
  };
}

/** The servers of a starter stack: listed in the stack file, or in an inventory file. */
export type StarterServers =
  | { readonly kind: "listed"; readonly servers: readonly StarterServer[] }
  | {
      readonly kind: "inventory";
      /** Path as in the stack file: relative to the project. */
      readonly path: string;
      /** Memory of each server in the file, MiB; 0 if it is not declared. */
      readonly memoryMiB: Readonly<Record<string, number>>;
      /** The zones of the servers that have one. */
      readonly zones?: Readonly<Record<string, string>>;
    };

/** The inputs of a starter stack that do not depend on the network type. */
export interface CommonAnswers {
  readonly tier: Tier;
  readonly data: "keep" | "delete";
  readonly servers: StarterServers;
  /** Login user, if not root. */
  readonly user?: string;
  /** The value of the stack's `ssh.keyFile`. */
  readonly keyFile?: string;
  /** The values of `images.mirror` and `images.mirrorCaFile`. */
  readonly mirror?: { readonly address: string; readonly caFile?: string };
}

/** An invalid answer. The message describes the valid ones. */
export class AnswerError extends Error {
  override readonly name = "AnswerError";
}

/** Upper limits of the answers. */
export const starterLimits = { organizations: 20, servers: 200 } as const;

/** Returns a reader that accepts only these answers. */
export function oneOf<const T extends string>(allowed: readonly T[]): (response: string) => T {
  return (response) => {
    const found = allowed.find((one) => one === response);
    if (found === undefined) throw new AnswerError(`${response}: choose from ${allowed.join(", ")}`);
    return found;
  };
}

/**
 * Reads names that are separated by commas and unique, ignoring case.
 * @param what their plural, for messages
 * @param reserved lower-case names that are already in use
 * @throws AnswerError
 */
export function parseNames(text: string, what: string, reserved: readonly string[] = []): string[] {
  const names = words(text).map((word) => checked(name, word, "letters, digits and hyphens"));
  const lower = [...reserved, ...names.map((one) => one.toLowerCase())];
  const twice = lower.find((one, index) => lower.indexOf(one) !== index);
  if (twice !== undefined) throw new AnswerError(`${twice}: the name is already in use; choose another`);
  if (names.length === 0 || names.length > starterLimits.organizations)
    throw new AnswerError(`${names.length} ${what}; specify 1 to ${starterLimits.organizations}`);
  return names;
}

/** Returns the names of an inventory's servers, with the most memory first. */
export function serversBySize({ memoryMiB }: Extract<StarterServers, { kind: "inventory" }>): string[] {
  return Object.entries(memoryMiB)
    .sort(([, a], [, b]) => b - a)
    .map(([server]) => server);
}

/** Returns the names `<prefix>1` to `<prefix><count>`. */
export function numbered(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`);
}

/**
 * Reads the answer about servers: a number (addresses to be filled in), or addresses separated by commas. Returns
 * undefined for anything else, which is then the name of a file.
 * @throws AnswerError for addresses that cannot be used
 */
export function parseServers(text: string): StarterServer[] | undefined {
  if (/^\d+$/.test(text.trim())) return placeholders(Number(text));
  const found = words(text);
  if (!found.some((word) => isIP(word) > 0)) return undefined;
  const odd = found.find((address, index) => isIP(address) === 0 || found.indexOf(address) !== index);
  if (odd !== undefined) throw new AnswerError(`${odd}: give each server's IP address once`);
  return found.map((address) => ({ address }));
}

/** Returns addresses from the documentation range (RFC 5737), which cannot reach a real machine by mistake. */
function placeholders(count: number): StarterServer[] {
  if (count < 1 || count > starterLimits.servers)
    throw new AnswerError(`${count} servers; specify 1 to ${starterLimits.servers}`);
  return Array.from({ length: count }, (_, index) => ({ address: `198.51.100.${index + 11}` }));
}

/** Splits a list at commas and spaces. */
export function words(text: string): string[] {
  return text.split(/[\s,]+/).filter((word) => word !== "");
}

/** Returns the text. @throws AnswerError if it does not match the schema */
export function checked(schema: ZodType, text: string, desired: string): string {
  if (!schema.safeParse(text).success) throw new AnswerError(`${text}: not ${desired}`);
  return text;
}
