import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import type { Lifetime } from "../../topology/model/lifetime.js";
import { caHours, type LeafProfile } from "./profiles.js";

const p256 = { algorithm: "ECDSA", ecdsaCurve: "P256" };

/** The subject of an authority, and whether its key is protected. */
export interface AuthorityArgs {
  /** Common name, e.g. `ca.org1.example.com`. */
  readonly commonName: string;
  /** Organisation in the subject: the domain, as Fabric's own tool writes it. */
  readonly organization: string;
  /** Keeps the key in state when the rest is destroyed. */
  readonly protect: boolean;
  /** Validity of the leaf certificates. */
  readonly lifetime: Lifetime;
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

/** What a certificate says about its holder. */
export interface LeafArgs {
  readonly commonName: string;
  /** Exactly one role, or none for TLS (Fabric accepts no identity with two). */
  readonly organizationalUnit?: string;
  readonly organization: string;
  /** Allowed uses. */
  readonly profile: LeafProfile;
  readonly dnsNames?: readonly string[];
  readonly ipAddresses?: readonly string[];
  /** A higher number gives a new key. Default 1. */
  readonly generation?: number;
}

/** A certificate authority of our own. Its key lives in the encrypted state and never reaches a server. */
export class Authority extends pulumi.ComponentResource {
  /** The authority's own certificate (PEM). */
  readonly certificatePem: pulumi.Output<string>;
  readonly notAfter: pulumi.Output<string>;
  readonly #keyPem: pulumi.Output<string>;
  readonly #protect: boolean;
  readonly #lifetime: Lifetime;

  constructor(name: string, args: AuthorityArgs, opts?: pulumi.ComponentResourceOptions) {
    super("consortium:pki:Authority", name, {}, opts);
    this.#protect = args.protect;
    this.#lifetime = args.lifetime;
    const key = new tls.PrivateKey(`${name}-key`, p256, { parent: this, protect: args.protect });
    const certificate = new tls.SelfSignedCert(
      `${name}-cert`,
      {
        privateKeyPem: key.privateKeyPem,
        subject: { commonName: args.commonName, organization: args.organization },
        isCaCertificate: true,
        setSubjectKeyId: true,
        allowedUses: ["digital_signature", "key_encipherment", "cert_signing", "crl_signing"],
        validityPeriodHours: caHours,
        earlyRenewalHours: 0,
      },
      { parent: this, protect: args.protect },
    );
    this.#keyPem = key.privateKeyPem;
    this.certificatePem = certificate.certPem;
    this.notAfter = certificate.validityEndTime;
    this.registerOutputs({ certificatePem: this.certificatePem, notAfter: this.notAfter });
  }

  /** Keeps a key in the state that is no longer used. Deleting it would fail the run while it is protected. */
  retire(resource: string): void {
    new tls.PrivateKey(resource, p256, { parent: this, protect: false });
  }

  /** Returns a public document that `signer` signs with the CA's certificate and key (PEM). */
  sign(
    signer: (ca: { readonly certificate: string; readonly key: string }) => string,
  ): pulumi.Output<string> {
    return pulumi.unsecret(
      pulumi.output({ certificate: this.certificatePem, key: this.#keyPem }).apply(signer),
    );
  }

  /** Issues a certificate. On renewal the key stays, so that no channel needs an update. */
  issue(name: string, args: LeafArgs): KeyPair {
    const { generation = 1 } = args;
    const key = new tls.PrivateKey(generation === 1 ? `${name}-key` : `${name}-key-${generation}`, p256, {
      parent: this,
      protect: this.#protect,
    });
    const request = new tls.CertRequest(
      `${name}-request`,
      {
        privateKeyPem: key.privateKeyPem,
        subject: {
          commonName: args.commonName,
          organization: args.organization,
          ...(args.organizationalUnit === undefined ? {} : { organizationalUnit: args.organizationalUnit }),
        },
        ...(args.dnsNames ? { dnsNames: [...args.dnsNames] } : {}),
        ...(args.ipAddresses ? { ipAddresses: [...args.ipAddresses] } : {}),
      },
      { parent: this },
    );
    const certificate = new tls.LocallySignedCert(
      `${name}-cert`,
      {
        certRequestPem: request.certRequestPem,
        caCertPem: this.certificatePem,
        caPrivateKeyPem: this.#keyPem,
        allowedUses: args.profile,
        validityPeriodHours: this.#lifetime.durationHours,
        earlyRenewalHours: this.#lifetime.renewBeforeHours,
      },
      { parent: this },
    );
    return {
      certificatePem: Number.isInteger(this.#lifetime.durationHours)
        ? certificate.certPem
        : unlessRounded(certificate),
      keyPem: key.privateKeyPem,
      keyPkcs8Pem: key.privateKeyPemPkcs8,
      notAfter: certificate.validityEndTime,
    };
  }
}

/** The official provider takes whole hours. A certificate whose validity it rounded down to nothing must reach no node. */
function unlessRounded({
  certPem,
  validityStartTime,
  validityEndTime,
}: tls.LocallySignedCert): pulumi.Output<string> {
  return pulumi.all([certPem, validityStartTime, validityEndTime]).apply(([pem, start, end]) => {
    if (Date.parse(end) - Date.parse(start) < 2000)
      throw new pulumi.RunError(
        "certificates.duration: this TLS provider takes whole hours; write 1h or more",
      );
    return pem;
  });
}
