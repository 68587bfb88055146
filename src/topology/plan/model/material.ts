/** What the summary knows about keys and certificates without reading a secret. */

import type { Lifetime } from "./lifetime.js";

/** A certificate that is a resource in the state. */
export interface CertificateSource {
  /** Resource names of the certificate and of its key. */
  readonly resource: string;
  readonly key: string;
  /** Its issuer and names. It is issued again when they change. */
  readonly from?: unknown;
  /** Absent for a CA, which is never renewed. */
  readonly lifetime?: Lifetime;
}

/** What the content of a material depends on. */
export interface MaterialSource {
  /** Public values, such as the resource name of a key. */
  readonly from?: unknown;
  readonly certificates?: readonly CertificateSource[];
}

/** The keys, certificates and material of a part of the stack after an update. */
export interface MaterialSources {
  /** Resource names of the keys that stay in the state, in addition to those of `certificates`. */
  readonly keys: readonly string[];
  readonly certificates: readonly CertificateSource[];
  /** By material name. Material that never changes is omitted. */
  readonly material: Readonly<Record<string, MaterialSource>>;
  /** What determines the expiry of the certificates that are not resources. */
  readonly expiry?: unknown;
  /** What determines the revocations, CAs and members that monitoring expects. */
  readonly trust?: unknown;
}

/** Returns the resource name of a leaf certificate's key. */
export const keyResource = (name: string, generation = 1) =>
  generation === 1 ? `${name}-key` : `${name}-key-${generation}`;

/** Describes the resources that a `CertificateAuthority` registers for a name. @param generation that of the key */
export function certificateSource(
  name: string,
  leaf: Pick<CertificateSource, "from" | "lifetime"> = {},
  generation = 1,
): CertificateSource {
  return {
    resource: `${name}-cert`,
    key: keyResource(name, generation),
    ...leaf,
  };
}

/** Combines the sources of several parts. */
export function mergeSources(parts: readonly MaterialSources[]): MaterialSources {
  return {
    keys: parts.flatMap(({ keys }) => keys),
    certificates: parts.flatMap(({ certificates }) => certificates),
    material: Object.assign({}, ...parts.map(({ material }) => material)),
    expiry: parts.flatMap(({ expiry }) => expiry ?? []),
    trust: parts.flatMap(({ trust }) => trust ?? []),
  };
}
