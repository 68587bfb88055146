import { createHmac, createPrivateKey } from "node:crypto";
import { issueCertificate, type ValidityPeriod } from "../../../../protocols/fisco/certificate.js";
import type { Curve } from "../../../../protocols/fisco/keys.js";
import { type ChainKey, chainKey, keyPem } from "../../../../protocols/fisco/keys.js";
import { isAir } from "../../../../protocols/fisco/release.js";
import { ecSigner, rsaSigner, type Signer } from "../../../../protocols/fisco/signer.js";
import type { FiscoPlan, PlannedFiscoCertificate } from "../types.js";
import { certificateId } from "./planned.js";

/** Key material of a chain, by certificate ID. Secret. */
export interface KeySources {
  /** For elliptic curve keys: 32 random bytes, 64 hex digits. */
  readonly random: Readonly<Record<string, string>>;
  /** For RSA keys: the key itself, PEM. */
  readonly rsa: Readonly<Record<string, string>>;
}

/** An issued certificate with its key. */
export interface Issued {
  /** The certificate alone, PEM. */
  readonly certificate: string;
  /**
   * The certificate, followed by its CAs up to the chain CA, as in build_chain.sh's `node.crt`. The RSA channel has no
   * intermediate CA, so its bundle contains only the certificate.
   */
  readonly bundle: string;
  /** PKCS#8, PEM. Secret. */
  readonly key: string;
}

interface Holder {
  readonly signer: Signer;
  readonly key: string;
}

/**
 * Issues a chain's certificates. The same key material and validity period always produce the same certificates.
 * @param planned ordered so that each CA precedes the certificates that it signs
 * @throws Error when the source of a key is missing
 */
export function issueAll(
  planned: readonly PlannedFiscoCertificate[],
  sources: KeySources,
  term: ValidityPeriod,
): ReadonlyMap<string, Issued> {
  const holders = new Map(planned.map((one) => [one.id, holderOf(one, sources)]));
  const issued = new Map<string, Issued>();
  for (const { id, subject, use, issuer } of planned) {
    const signing = planned.find((one) => one.id === issuer);
    const holder = holders.get(id);
    const ca = holders.get(issuer);
    if (!signing || !holder || !ca) throw new Error(`certificate ${id}: unknown CA ${issuer}`);
    const certificate = issueCertificate({
      subject,
      use,
      holder: holder.signer,
      issuer: { subject: signing.subject, key: ca.signer },
      term,
    });
    const above = use === "channel" || issuer === id ? "" : (issued.get(issuer)?.bundle ?? "");
    issued.set(id, { certificate, bundle: certificate + above, key: holder.key });
  }
  return issued;
}

function holderOf({ id, key }: PlannedFiscoCertificate, { random, rsa }: KeySources): Holder {
  if (key === "rsa-2048") {
    const pem = sourceOf(rsa, id);
    return {
      signer: rsaSigner(pem),
      key: createPrivateKey(pem).export({ type: "pkcs8", format: "pem" }).toString(),
    };
  }
  const own = keyFrom({ random }, id, key);
  return { signer: ecSigner(own), key: keyPem(own) };
}

/** Returns the elliptic curve key with this ID. @throws Error when its source is missing or malformed */
export function keyFrom({ random }: Pick<KeySources, "random">, id: string, curve: Curve): ChainKey {
  const hex = sourceOf(random, id);
  if (!/^[0-9a-f]{64}$/i.test(hex)) throw new Error(`key ${id}: expected 64 hex digits`);
  return chainKey(Buffer.from(hex, "hex"), curve);
}

/**
 * Returns the source of the admin account's key. In 2.9, it is derived from that of the chain's CA, which is never rotated
 * there. Every backup of the state therefore has it, including one that is older than the account.
 */
export function adminSource(
  chain: Pick<FiscoPlan, "version">,
  { random }: Pick<KeySources, "random">,
): string {
  if (isAir(chain)) return sourceOf(random, certificateId.admin);
  return createHmac("sha256", sourceOf(random, certificateId.chain)).update("admin account").digest("hex");
}

function sourceOf(sources: Readonly<Record<string, string>>, id: string): string {
  const source = sources[id];
  if (source === undefined) throw new Error(`key ${id}: missing key material`);
  return source;
}
