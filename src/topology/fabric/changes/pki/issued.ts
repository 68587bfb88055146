import type { Revocation } from "../../../../config/fabric/certificates.js";
import type { OrganizationRotation } from "../../../../config/fabric/schema.js";
import type { CertificateSummary } from "../../../../protocols/formats/certificate-summary.js";
import { indexBy } from "../../../plan/services-on.js";
import type { FabricCaRevocation } from "../../plan/types.js";

/** Name of the resource that holds the {@link CaDatabase}. */
export const caDatabaseName = "fabric-ca-database";

/**
 * An append-only record of delivered and revoked identity certificates. Expired ones are retained, because Fabric accepts
 * their signatures on endorsements and configuration updates (msp/mspimplvalidate.go validates at `notBefore`).
 */
export interface CaDatabase {
  /** PEM, sorted. */
  readonly certificates: readonly string[];
  readonly revoked: readonly Revocation[];
  /** Fingerprints of the revoked keys that no local MSP lists. Absent if there is none. */
  readonly channelOnly?: readonly string[] | undefined;
  /**
   * Fingerprints of the generated keys that applications could have before their users got a `csr`. The state has a key for
   * every user, but exports it only while the user has no `csr`. Absent if there is none.
   */
  readonly exportedKeys?: readonly string[] | undefined;
  /** The client CAs of the last update, PEM by MSP ID. Absent if there were none. */
  readonly clientCas?: Readonly<Record<string, readonly string[]>> | undefined;
  /** CRLs that list every certificate that a client CA has ever revoked, PEM. Absent if there is none. */
  readonly clientCrls?: readonly string[] | undefined;
  /** What the deployed Fabric CAs have ever revoked. `certs publish` adds to it. Absent if there is nothing. */
  readonly fabricCaRevocations?: readonly FabricCaRevocation[] | undefined;
  /** The chain of every intermediate CA that was deployed, by common name. Absent if there is none. */
  readonly intermediateCas?: Readonly<Record<string, readonly string[]>> | undefined;
  /** The phases that an update has started to apply, by organisation. Absent if there is none. */
  readonly caRotations?: Readonly<Record<string, OrganizationRotation>> | undefined;
  /** The certificates that a rotation has replaced. Absent if there is none. */
  readonly retired?: readonly RetiredCertificate[] | undefined;
}

/** A certificate of a former CA, or for a former TLS key. */
export interface RetiredCertificate extends CertificateSummary {
  /** Set for an intermediate CA and its issuers. The stack's own CAs are self-signed. */
  readonly isCa?: true;
  /** When the rotation was requested. ISO 8601. */
  readonly date: string;
}

/** A key of an identity in the state. */
export interface IdentityKey {
  readonly identity: string;
  /** Logical name of its resource. */
  readonly resource: string;
  /** Starts at 1 and increases with each revocation or rotation. */
  readonly generation: number;
  /** `sha256:` and the hash of the public key. */
  readonly fingerprint: string;
  /** Set if a signer has the private key. */
  readonly isExternal?: true;
}

/** The identities in a state. */
export interface Issued extends CaDatabase {
  readonly keys: readonly IdentityKey[];
  /** The TLS keys of nodes, and of the clients of the orderers' admin ports. */
  readonly tlsKeys: readonly IdentityKey[];
  /** The keys of CAs. An intermediate CA is among them only if a signer has its key. Default: none. */
  readonly caKeys?: readonly IdentityKey[];
  /** The current certificates of CAs and of these TLS keys, PEM. */
  readonly otherCertificates: readonly string[];
  /** The phases that have reached every node and channel, by organisation. */
  readonly appliedRotations: Readonly<Record<string, OrganizationRotation>>;
  /** Revoked serial numbers that have reached every node and channel. */
  readonly enforced: readonly string[];
  /** The generation of each orderer's TLS key that its channels know. Default: 1. */
  readonly knownKeys?: ReadonlyMap<string, number>;
  /** The generation of the TLS key that each orderer has started with. Default: 1. */
  readonly deployedKeys?: ReadonlyMap<string, number>;
  /** The CRLs of client CAs that have reached every channel, PEM. Default: none. */
  readonly publishedClientCrls?: readonly string[];
  /** Names of the orderers in the last successful update of any channel. */
  readonly orderers: readonly string[];
}

/** Returns the keys of an identity. */
export const keysOf = indexBy(({ identity }: IdentityKey) => identity);

/** Returns the keys of the identities in a domain. */
export const keysInDomain = indexBy(({ identity }: IdentityKey) => domainOf(identity));

/** Returns the newest key of an identity. */
export function latestKey({ keys }: Pick<Issued, "keys">, identity: string): IdentityKey | undefined {
  return keysOf(keys, identity).toSorted((a, b) => b.generation - a.generation)[0];
}

/** Returns the generation of an identity's key after an update. @param replaced the revoked and retired keys */
export function nextGeneration(keys: Issued["keys"], identity: string, replaced: readonly string[]): number {
  const { generation = 1, fingerprint = "" } = latestKey({ keys }, identity) ?? {};
  return replaced.includes(fingerprint) ? generation + 1 : generation;
}

/** Returns the organisation's domain in `User1@org1.example.com` or `peer0.org1.example.com`. */
export function domainOf(identity: string): string {
  return identity.replace(/^[^@.]*[@.]/, "");
}

/** The ends of the names of the records of an orderer's TLS key: the one it has started with, and the one its channels know. */
export const keyRecordSuffixes = { deployed: "-deployed-key", known: "-consenter-key" } as const;

export type KeyRecord = keyof typeof keyRecordSuffixes;

/** Returns the revocations that have not reached every node and channel. */
export function pendingRevocations({ revoked, enforced }: Issued): Revocation[] {
  return revoked.filter(({ serials }) => serials.some((one) => !enforced.includes(one)));
}

/** Checks whether an identity of the stack's own CAs has the role `client`. */
export const isClient = (identity: string): boolean => /^(?!Admin@)\S+@/.test(identity);

/**
 * Returns the entries of the nodes' local CRLs, which a node reads only at its start. They guard a peer's admin calls and
 * its gossip (Fabric, core/aclmgmt/defaultaclprovider.go and internal/peer/gossip/mcs.go). Only the channels give a client
 * access to a ledger, so its entry restarts no node. One that the nodes already have stays.
 */
export function localRevocations(revoked: readonly Revocation[], recorded?: CaDatabase): Revocation[] {
  const isListed = (key: string) =>
    recorded?.revoked.some((one) => one.key === key) && !recorded.channelOnly?.includes(key);
  return revoked.filter(({ identity, key }) => !isClient(identity) || isListed(key));
}
