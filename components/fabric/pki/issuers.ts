import * as pulumi from "@pulumi/pulumi";
import type { Revocation } from "../../../src/config/fabric/certificates.js";
import type { SecretEnv } from "../../../src/program/service/material.js";
import { signWithKey } from "../../../src/protocols/fabric/pki/certificate.js";
import { crlOf } from "../../../src/protocols/fabric/pki/crl.js";
import type { ExternalKey } from "../../../src/protocols/fabric/pki/private-key.js";
import type { Unsigned } from "../../../src/protocols/formats/unsigned.js";
import type {
  OrganizationPkiPlan,
  PlannedCa,
  PlannedLeaf,
  RetiredKey,
  TrustedCas,
} from "../../../src/topology/fabric/changes/pki/organization-plan.js";
import type { Lifetime } from "../../../src/topology/plan/model/lifetime.js";
import { keyResource } from "../../../src/topology/plan/model/material.js";
import { secretEnvName } from "../../../src/topology/plan/overrides.js";
import type { KeyPair, LeafArgs } from "../../pki/certificate-authority.js";
import { CertificateAuthority, profiles } from "../../pki/certificate-authority.js";
import type { SignerContext } from "./signer-issuer.js";
import { SignerIssuer } from "./signer-issuer.js";

/** What the CAs of one organisation are created with. */
export interface IssuerContext {
  readonly parent: pulumi.Resource;
  /** Protects the keys from deletion. */
  readonly protect: boolean;
  /** Validity of the leaf certificates. */
  readonly lifetime: Lifetime;
  /** The secret settings, which include the keys of intermediate CAs. */
  readonly secrets: SecretEnv;
  readonly signing: SignerContext;
}

/** A planned CA with its resources. */
export interface Issuer extends PlannedCa {
  readonly authority: CertificateAuthority;
}

interface TrustedIssuers {
  readonly issuing: Issuer;
  readonly other: Issuer | undefined;
  /** The certificates of both, PEM. */
  readonly bundle: pulumi.Output<string>;
}

/** Creates an organisation's CAs and what they sign, with keys from the state or from its signer. */
export class Issuers {
  /** Expiry date by certificate name, in the order of their creation. The revision has a digest of that order. */
  readonly expiry = new Map<string, pulumi.Output<string>>();
  readonly #planned: OrganizationPkiPlan;
  readonly #context: IssuerContext;
  /** By their entries, so that a signer signs the same list only once. */
  readonly #crls = new Map<string, pulumi.Output<string>[]>();

  constructor(planned: OrganizationPkiPlan, context: IssuerContext) {
    this.#planned = planned;
    this.#context = context;
  }

  trusted(cas: TrustedCas): TrustedIssuers {
    const issuing = this.create(cas.issuing);
    const other = cas.other && this.create(cas.other);
    const { certificatePem } = issuing.authority;
    return {
      issuing,
      other,
      bundle: other ? pulumi.concat(certificatePem, other.authority.certificatePem) : certificatePem,
    };
  }

  /** Creates a key and its certificate. @param listedAs its name in {@link expiry}; undefined for one that is not in use */
  issue(leaf: PlannedLeaf, { authority }: Issuer, listedAs: string | undefined): KeyPair {
    const issued = authority.issue(leaf.name, this.#subject(leaf));
    if (listedAs !== undefined) this.expiry.set(listedAs, issued.notAfter);
    return issued;
  }

  /** Creates a node's next key, and a certificate for it in addition to the current one. */
  propose(leaf: PlannedLeaf, { authority }: Issuer): KeyPair {
    return authority.issue(leaf.name, { ...this.#subject(leaf), suffix: "-proposed" });
  }

  /** Issues a certificate for a key in the signer. */
  certifyExternal({ label, ...leaf }: PlannedLeaf & { readonly label: string }, { authority }: Issuer) {
    const options = { parent: authority, protect: this.#context.protect };
    const publicKey = this.#signer(label).publicKey(keyResource(leaf.name, leaf.generation), options);
    const { certificatePem, notAfter } = authority.certify(leaf.name, this.#subject(leaf), publicKey);
    this.expiry.set(leaf.commonName, notAfter);
    return { certificate: certificatePem, key: this.#externalKey(label) };
  }

  retire({ resource, label }: RetiredKey, { authority }: Issuer): void {
    if (label) this.#signer(label).publicKey(resource, { parent: authority, protect: false });
    else authority.retire(resource);
  }

  /** Signs what the TLS provider cannot. @param name of the stored signature, if a signer creates it */
  sign(
    { authority, ...ca }: Issuer,
    name: string,
    document: pulumi.OutputInstance<Unsigned<string>>,
  ): pulumi.Output<string> {
    const { keyPem } = authority;
    if (!keyPem) return this.#signer(ca.label).sign(`${ca.name}-${name}`, authority, document);
    return pulumi.unsecret(keyPem.apply((key) => document.apply((one) => signWithKey(one, key))));
  }

  /** Returns one CRL from each CA. Both CAs of a rotation list all serial numbers, each of which only one of them issued. */
  crls(
    { issuing, other }: TrustedIssuers,
    revoked: readonly Revocation[],
    name: string,
  ): pulumi.Output<string>[] {
    if (revoked.length === 0) return [];
    const entries = JSON.stringify(revoked);
    const signed =
      this.#crls.get(entries) ??
      [issuing, other ?? []].flat().map((ca) =>
        this.sign(
          ca,
          name,
          ca.authority.certificatePem.apply((pem) => crlOf(pem, revoked)),
        ),
      );
    this.#crls.set(entries, signed);
    return signed;
  }

  /** Creates a CA. */
  create(planned: PlannedCa): Issuer {
    const { name, label, commonName, given } = planned;
    const { parent, lifetime, secrets } = this.#context;
    const args = {
      commonName,
      organization: this.#planned.organization.domain,
      protect: planned.isProtected,
      lifetime,
      given: given && {
        chain: given.chain,
        key: secrets.get(secretEnvName(["fabric", "intermediateCas", given.entry, "key"])) ?? "",
      },
      external: planned.isExternal ? this.#signer(label) : undefined,
    };
    const authority = new CertificateAuthority(name, args, { parent });
    this.expiry.set(given ? `${commonName} intermediate` : commonName, authority.notAfter);
    return { ...planned, authority };
  }

  #subject({ commonName, organizationalUnit, profile, names, generation }: PlannedLeaf): LeafArgs {
    return {
      commonName,
      organization: this.#planned.organization.domain,
      ...(organizationalUnit && { organizationalUnit }),
      profile: profiles[profile],
      ...names,
      generation,
    };
  }

  #externalKey(name: string): ExternalKey {
    const { organization } = this.#planned;
    return { organization: organization.name, signer: organization.signer, name };
  }

  #signer(label: string): SignerIssuer {
    return new SignerIssuer(this.#externalKey(label), this.#context.signing);
  }
}
