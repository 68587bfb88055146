import { createPrivateKey, X509Certificate } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { withStateCheck } from "../../src/program/action.js";
import { leafCertificates, otherCertificates } from "../../src/program/certificates.js";
import { defined } from "../../src/program/outputs.js";
import { runError } from "../../src/program/run-error.js";
import { trackedKey } from "../../src/program/summary.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { isUnknownAddress } from "../../src/protocols/formats/ipv4.js";
import type { Lifetime } from "../../src/topology/plan/model/lifetime.js";
import { keyResource } from "../../src/topology/plan/model/material.js";

const p256 = { algorithm: "ECDSA", ecdsaCurve: "P256" };

/** The subject and settings of a CA. */
export interface CertificateAuthorityArgs {
  /** Common name, e.g. `ca.org1.example.com`. */
  readonly commonName: string;
  /** The subject's organisation (O). Like Fabric's cryptogen, the stack uses the domain name. */
  readonly organization: string;
  /** Protects the key from deletion. */
  readonly protect: boolean;
  /** Validity of the leaf certificates. */
  readonly lifetime: Lifetime;
  /** The certificate, its issuers and the secret key of an intermediate CA. Default: a self-signed CA is created. */
  readonly given?: { readonly chain: readonly string[]; readonly key: pulumi.Input<string> } | undefined;
  /** Set if the key is outside the state. `given.key` is then unused. */
  readonly external?: ExternalIssuer | undefined;
}

/** A certificate, PEM, and its expiry date. */
export type Certificate = Pick<KeyPair, "certificatePem" | "notAfter">;

/** The subject and extensions of a certificate. */
export type Subject = Omit<LeafArgs, "disposable" | "generation" | "suffix">;

/** Creates the certificates of a CA whose key is outside the state. Each call registers a resource with this name. */
export interface ExternalIssuer {
  /** Returns the CA's public key, PEM. */
  publicKey(resource: string, opts: pulumi.CustomResourceOptions): pulumi.Output<string>;
  /** Without `issuer`, the certificate is self-signed and never changes. */
  certify(
    resource: string,
    request: Subject &
      Lifetime & { readonly publicKey: pulumi.Output<string>; readonly issuer?: pulumi.Output<string> },
    opts: pulumi.CustomResourceOptions,
  ): Certificate;
}

/** A certificate and its key. */
export interface KeyPair {
  readonly certificatePem: pulumi.Output<string>;
  /** Secret. */
  readonly keyPem: pulumi.Output<string>;
  /** The same key as PKCS#8, the only form that the JVM's PEM key stores read. Secret. */
  readonly keyPkcs8Pem: pulumi.Output<string>;
  readonly notAfter: pulumi.Output<string>;
}

/** The subject and extensions of a leaf certificate. */
export interface LeafArgs {
  readonly commonName: string;
  /** The identity's role; omitted for TLS certificates. Fabric rejects identities with more than one role. */
  readonly organizationalUnit?: string;
  readonly organization: string;
  /** Allowed uses. */
  readonly profile: LeafProfile;
  readonly dnsNames?: readonly string[];
  readonly ipAddresses?: readonly string[];
  /** Set if the key may be deleted although the CA protects its keys. */
  readonly disposable?: true;
  /** The key's generation number. Increasing it generates a new key. Default: 1. */
  readonly generation?: number | undefined;
  /** Ends the resource names of a second certificate for the same name. */
  readonly suffix?: string;
}

/** A CA managed by the stack. Its key is in the encrypted state or in a signer, and is never sent to a server. */
export class CertificateAuthority extends pulumi.ComponentResource {
  /** The CA certificate (PEM). */
  readonly certificatePem: pulumi.Output<string>;
  /** That certificate followed by any issuers, and the last of them. */
  readonly chainPem: pulumi.Output<string>;
  readonly rootPem: pulumi.Output<string>;
  readonly notAfter: pulumi.Output<string>;
  /** The secret key (PEM), unless a signer has it. */
  readonly keyPem: pulumi.Output<string> | undefined;
  readonly #external: ExternalIssuer | undefined;
  readonly #protect: boolean;
  readonly #lifetime: Lifetime;
  /** When the chain of an intermediate CA expires. Otherwise, Infinity. */
  readonly #expiryMs: number;

  constructor(name: string, args: CertificateAuthorityArgs, opts?: pulumi.ComponentResourceOptions) {
    super("consortium:pki:Authority", name, {}, opts);
    this.#protect = args.protect;
    this.#expiryMs = Math.min(...(args.given?.chain ?? []).map((pem) => Date.parse(summarize(pem).notAfter)));
    // An expired CA must not replace the certificates that it issued in time.
    this.#lifetime = this.#expiryMs < Date.now() ? { ...args.lifetime, renewBeforeHours: 0 } : args.lifetime;
    const { keyPem, chain, notAfter } = args.external
      ? externalCa(name, args, args.external, this)
      : args.given
        ? givenCa(args.commonName, args.given)
        : selfSignedCa(name, args, this);
    const [certificate = "", ...issuers] = chain;
    this.keyPem = keyPem;
    this.#external = args.external;
    this.certificatePem = pulumi.output(certificate);
    if (!args.given) otherCertificates.push(this.certificatePem);
    this.chainPem = issuers.length > 0 ? pulumi.concat(...chain) : this.certificatePem;
    this.rootPem = pulumi.output(issuers.at(-1) ?? certificate);
    this.notAfter = notAfter;
    this.registerOutputs({ certificatePem: this.certificatePem, notAfter: this.notAfter });
  }

  /** Keeps an unused key in the state, but unprotected. Deleting the key while it is protected would fail the run. */
  retire(resource: string): void {
    new tls.PrivateKey(resource, p256, trackedKey(resource, { parent: this, protect: false }));
  }

  /** Issues a certificate. Renewal reuses the key, so that no channel needs an update. */
  issue(name: string, args: LeafArgs): KeyPair {
    const resource = keyResource(name, args.generation);
    const key = new tls.PrivateKey(
      resource,
      p256,
      trackedKey(resource, { parent: this, protect: this.#protect && !args.disposable }),
    );
    const certificate = this.keyPem
      ? this.#signLocally(name, args, key, this.keyPem)
      : this.certify(name, args, key.publicKeyPem);
    return { ...certificate, keyPem: key.privateKeyPem, keyPkcs8Pem: key.privateKeyPemPkcs8 };
  }

  /** Issues a certificate for a public key (PEM). @throws Error unless the CA is external */
  certify(name: string, args: LeafArgs, publicKey: pulumi.Output<string>): Certificate {
    const { suffix = "", generation: _generation, disposable: _disposable, ...subject } = args;
    const request = { ...subject, ...this.#lifetime, publicKey, issuer: this.certificatePem };
    const issuer = defined(this.#external, `a signer for ${name}`);
    const certificate = issuer.certify(`${name}-cert${suffix}`, request, { parent: this });
    leafCertificates.set(`${name}-cert${suffix}`, certificate.certificatePem);
    return this.#rejectLate(args, certificate);
  }

  #signLocally(
    name: string,
    args: LeafArgs,
    key: tls.PrivateKey,
    caPrivateKeyPem: pulumi.Output<string>,
  ): Certificate {
    const { suffix = "" } = args;
    const request = new tls.CertRequest(
      `${name}-request${suffix}`,
      {
        privateKeyPem: key.privateKeyPem,
        subject: {
          commonName: args.commonName,
          organization: args.organization,
          ...(args.organizationalUnit === undefined ? {} : { organizationalUnit: args.organizationalUnit }),
        },
        ...(args.dnsNames ? { dnsNames: [...args.dnsNames] } : {}),
        ...(args.ipAddresses
          ? { ipAddresses: args.ipAddresses.filter((one) => !isUnknownAddress(one)) }
          : {}),
      },
      { parent: this },
    );
    const certificate = new tls.LocallySignedCert(
      `${name}-cert${suffix}`,
      {
        certRequestPem: request.certRequestPem,
        caCertPem: this.certificatePem,
        caPrivateKeyPem,
        allowedUses: args.profile,
        validityPeriodHours: this.#lifetime.durationHours,
        earlyRenewalHours: this.#lifetime.renewBeforeHours,
      },
      { parent: this, hooks: withStateCheck() },
    );
    leafCertificates.set(`${name}-cert${suffix}`, certificate.certPem);
    const certificatePem = Number.isInteger(this.#lifetime.durationHours)
      ? certificate.certPem
      : rejectZeroValidity(certificate);
    return this.#rejectLate(args, { certificatePem, notAfter: certificate.validityEndTime });
  }

  #rejectLate({ commonName }: LeafArgs, certificate: Certificate): Certificate {
    if (this.#expiryMs >= Date.now()) return certificate;
    const certificatePem = certificate.certificatePem.apply((known) => {
      if (Date.parse(summarize(known).notBefore) < this.#expiryMs) return known;
      throw runError(
        `${commonName} cannot get a valid certificate, because its CA has expired. No node was changed`,
      );
    });
    return { ...certificate, certificatePem };
  }
}

/** The key of a CA, and its certificate followed by any issuers. */
interface CaMaterial {
  readonly keyPem?: pulumi.Output<string>;
  readonly chain: readonly pulumi.Input<string>[];
  readonly notAfter: pulumi.Output<string>;
}

function selfSignedCa(name: string, args: CertificateAuthorityArgs, parent: pulumi.Resource): CaMaterial {
  const options = { parent, protect: args.protect };
  const key = new tls.PrivateKey(`${name}-key`, p256, trackedKey(`${name}-key`, options));
  const certificate = new tls.SelfSignedCert(
    `${name}-cert`,
    {
      privateKeyPem: key.privateKeyPem,
      subject: { commonName: args.commonName, organization: args.organization },
      isCaCertificate: true,
      setSubjectKeyId: true,
      allowedUses: caProfile,
      validityPeriodHours: caHours,
      earlyRenewalHours: 0,
    },
    options,
  );
  return { keyPem: key.privateKeyPem, chain: [certificate.certPem], notAfter: certificate.validityEndTime };
}

function externalCa(
  name: string,
  { commonName, organization, protect, given }: CertificateAuthorityArgs,
  issuer: ExternalIssuer,
  parent: pulumi.Resource,
): CaMaterial {
  const publicKey = issuer.publicKey(`${name}-key`, { parent, protect });
  if (given) return givenChain(given.chain);
  const request = {
    commonName,
    organization,
    publicKey,
    profile: caProfile,
    durationHours: caHours,
    renewBeforeHours: 0,
  };
  const { certificatePem, notAfter } = issuer.certify(`${name}-cert`, request, { parent, protect });
  return { chain: [certificatePem], notAfter };
}

function givenCa(
  commonName: string,
  { chain, key }: NonNullable<CertificateAuthorityArgs["given"]>,
): CaMaterial {
  const keyPem = pulumi.secret(key).apply((pem) => {
    try {
      const parsed = createPrivateKey(pem);
      if (new X509Certificate(chain[0] ?? "").checkPrivateKey(parsed))
        return String(parsed.export({ type: "sec1", format: "pem" }));
    } catch {}
    throw runError(
      `the key of ${commonName} is not the unencrypted PEM key of its certificate; set the entry's key again`,
    );
  });
  return { keyPem, ...givenChain(chain) };
}

function givenChain(chain: readonly string[]): CaMaterial {
  const [notAfter = ""] = chain.map((pem) => summarize(pem).notAfter).sort();
  return { chain, notAfter: pulumi.output(notAfter) };
}

/** Fails if the official TLS provider rounded a certificate's validity down to zero hours. */
function rejectZeroValidity({
  certPem,
  validityStartTime,
  validityEndTime,
}: tls.LocallySignedCert): pulumi.Output<string> {
  return pulumi.all([certPem, validityStartTime, validityEndTime]).apply(([pem, start, end]) => {
    if (Date.parse(end) - Date.parse(start) < 2000)
      throw runError("certificates.duration: this TLS provider supports only whole hours; use 1h or more");
    return pem;
  });
}

/** Validity of a CA's certificate: 15 years, as in Fabric CA. */
const caHours = 131_400;

const caProfile = ["digital_signature", "key_encipherment", "cert_signing", "crl_signing"];

/**
 * Key usages by certificate type. Identities have no extended key usage, because Fabric's MSP uses Go's default
 * verification. If a certificate lists extended key usages, Go requires server authentication to be among them.
 */
export const profiles = {
  identity: ["digital_signature"],
  tls: ["digital_signature", "key_encipherment", "server_auth", "client_auth"],
  /** For servers only: it is not accepted as a client certificate. */
  tlsServer: ["digital_signature", "key_encipherment", "server_auth"],
  /** For clients only: it is not accepted as a server certificate. */
  tlsClient: ["digital_signature", "client_auth"],
} satisfies Record<string, string[]>;

export type LeafProfile = (typeof profiles)[keyof typeof profiles];
