import { isIP } from "node:net";
import type { ZodType } from "zod";
import type { Tier } from "../../../config/enums.js";
import { domain, name } from "../../../config/server-schema.js";

/** An organisation that runs peers. */
export interface StarterOrganization {
  readonly name: string;
  readonly domain: string;
  /** Number of peers: peer0, peer1, … */
  readonly peers: number;
}

/** A server as described in the answers to `init`. */
export interface StarterServer {
  readonly address: string;
  /** Its public host key, if known: `ssh-ed25519 AAAA…`. */
  readonly hostKey?: string;
}

/** The servers of a starter stack: listed in the stack file, or in an inventory file. */
export type StarterServers =
  | { readonly kind: "listed"; readonly servers: readonly StarterServer[] }
  | {
      readonly kind: "inventory";
      /** Path as in the stack file: relative to the project. */
      readonly path: string;
      /** Memory of each server in the file, MiB. */
      readonly memoryMiB: Readonly<Record<string, number>>;
    };

/** The consensus types available for a starter stack. */
export const starterTopologies = ["raft", "kafka"] as const;

/** The inputs of a starter stack. */
export interface Answers {
  readonly topology: (typeof starterTopologies)[number];
  readonly tier: Tier;
  readonly data: "keep" | "delete";
  /** Domain of the orderers. */
  readonly domain: string;
  readonly organizations: readonly StarterOrganization[];
  readonly servers: StarterServers;
  /** Login user, if not root. */
  readonly user?: string;
}

/** An invalid answer. The message describes the valid ones. */
export class AnswerError extends Error {
  override readonly name = "AnswerError";
}

const starterLimits = { organizations: 20, peers: 20, servers: 200 } as const;

/**
 * Reads the answer about organisations, e.g. `Org1, Org5=org5.example.com:2`. The part after `:` is the number of
 * peers.
 * @throws AnswerError
 */
export function parseOrganizations(text: string, base: string): StarterOrganization[] {
  const found = words(text).map((word) => {
    const match = /^([^=:]+)(?:=([^:]+))?(?::(\d+))?$/.exec(word);
    if (!match?.[1])
      throw new AnswerError(`${word}: use NAME, NAME=DOMAIN or NAME=DOMAIN:PEERS, e.g. Org1:2`);
    const organization = {
      name: checked(name, match[1], "letters, digits and hyphens, e.g. Org1"),
      domain: parseDomain(match[2] ?? `${match[1].toLowerCase()}.${base}`),
      peers: Number(match[3] ?? 1),
    };
    if (organization.peers < 1 || organization.peers > starterLimits.peers)
      throw new AnswerError(`${word}: ${organization.peers} peers; specify 1 to ${starterLimits.peers}`);
    return organization;
  });
  const twice = found.find(
    (one, index) =>
      one.domain === base ||
      found.some((other, at) => at < index && (other.name === one.name || other.domain === one.domain)),
  );
  if (twice) throw new AnswerError(`${twice.name}: name and domain (${twice.domain}) must be unique`);
  if (found.length === 0 || found.length > starterLimits.organizations)
    throw new AnswerError(
      `${found.length} organisations; specify 1 to ${starterLimits.organizations}, e.g. Org1,Org2`,
    );
  return found;
}

/** Reads a domain. @throws AnswerError */
export function parseDomain(text: string): string {
  return checked(domain, text.trim(), "a lower-case DNS domain, e.g. example.com");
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

function words(text: string): string[] {
  return text.split(/[\s,]+/).filter((word) => word !== "");
}

function checked(schema: ZodType, text: string, desired: string): string {
  if (!schema.safeParse(text).success) throw new AnswerError(`${text}: not ${desired}`);
  return text;
}
