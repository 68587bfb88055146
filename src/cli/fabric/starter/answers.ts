import { domain, name } from "../../../config/server-schema.js";
import { AnswerError, type CommonAnswers, checked, starterLimits, words } from "../../starter/answers.js";

/** An organisation that runs peers. */
export interface StarterOrganization {
  readonly name: string;
  readonly domain: string;
  /** Number of peers: peer0, peer1, … The default depends on the tier. */
  readonly peers: number | undefined;
}

/** The consensus types available for a starter stack. */
export const starterTopologies = ["raft", "kafka"] as const;

/** The inputs of a starter stack. */
export interface Answers extends CommonAnswers {
  readonly topology: (typeof starterTopologies)[number];
  /** Domain of the orderers. */
  readonly domain: string;
  readonly organizations: readonly StarterOrganization[];
  /** Reference of a chaincode's image. Without it, the channel has no chaincode. */
  readonly chaincodeImage?: string | undefined;
}

const maxPeers = 20;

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
      peers: match[3] === undefined ? undefined : Number(match[3]),
    };
    if (organization.peers !== undefined && (organization.peers < 1 || organization.peers > maxPeers))
      throw new AnswerError(`${word}: ${organization.peers} peers; specify 1 to ${maxPeers}`);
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
