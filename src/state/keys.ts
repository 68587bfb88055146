/** The keys and certificates in a state, whether a provider or a signer created them. */

import { secretEnvSalt } from "./records.js";
import { hasOwnParent, nameIn, revealSecrets, type State, type StateResource } from "./resources.js";

/** A key or a certificate. */
export interface KeyResource {
  readonly name: string;
  /** PEM. */
  readonly certificate: string | undefined;
  readonly publicKey: string | undefined;
  /** Whether a signer has created it. */
  readonly isExternal: boolean;
  /** Returns the private key, PEM. Undefined if the state lacks it, or is not decrypted. */
  privateKey(): string | undefined;
  /** The same for the key of the CA that has signed a certificate. */
  issuerKey(): string | undefined;
}

function text(value: unknown): string | undefined {
  const revealed = revealSecrets(value);
  return typeof revealed === "string" ? revealed : undefined;
}

/** Returns the key or certificate that a resource is, or undefined if it is neither. */
export function keyResourceOf({
  urn,
  type,
  outputs = {},
  ...resource
}: StateResource): KeyResource | undefined {
  const pemOf = (field: string) => text(outputs[field] ?? Object(outputs.result)[field]);
  const certificate = pemOf("certPem");
  const publicKey = pemOf("publicKeyPem");
  if (resource.delete || (certificate ?? publicKey) === undefined) return undefined;
  return {
    name: nameIn(urn),
    certificate,
    publicKey,
    isExternal: type.startsWith("consortium:signer:"),
    privateKey: () => text(outputs.privateKeyPem),
    issuerKey: () => text(outputs.caPrivateKeyPem),
  };
}

/** Returns the keys and certificates by resource name. */
export function readKeyResources(state: State): ReadonlyMap<string, KeyResource> {
  return new Map(state.flatMap((one) => keyResourceOf(one) ?? []).map((one) => [one.name, one]));
}

/** Returns what identifies the private keys. */
export function readPrivateKeys(state: State) {
  const all = state.filter(({ type }) => /:(PrivateKey|RandomBytes)$/.test(type));
  const own = all.filter((one) => !one.delete && hasOwnParent(one)).map(({ urn }) => nameIn(urn));
  return {
    /** Their resource names, sorted. */
    names: own.filter((name) => name !== secretEnvSalt).sort(),
    /** One value for each, which changes when it is replaced. The servers store a digest of these. */
    versions: all.map(({ urn, created }) => `${urn} ${created}`),
  };
}
