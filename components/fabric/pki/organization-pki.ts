import * as pulumi from "@pulumi/pulumi";
import type { Revocation } from "../../../src/config/fabric/certificates.js";
import type { TlsClient } from "../../../src/steps/tls-over.js";
import { certificateNames } from "../../../src/topology/fabric/certificate-names.js";
import { material } from "../../../src/topology/fabric/material.js";
import { enroll } from "../../../src/topology/fabric/pki/certificate.js";
import { issueCrl } from "../../../src/topology/fabric/pki/crl.js";
import { type IdentityKey, latestKey } from "../../../src/topology/fabric/pki/issued.js";
import { hasRevokedKey } from "../../../src/topology/fabric/pki/revocation.js";
import type { Enrollment } from "../../../src/topology/fabric/types.js";
import type { Lifetime } from "../../../src/topology/model/lifetime.js";
import { CertificateAuthority, type KeyPair, profiles } from "../../pki/certificate-authority.js";
import type { PublicBundle } from "./public-bundle.js";

/** A node that needs an identity and a TLS key pair. */
export interface NodeIdentity {
  /** Fully qualified name, e.g. `peer0.org1.example.com`. */
  readonly name: string;
  readonly role: "peer" | "orderer";
  /** The addresses that clients connect to. They are included in the node's TLS certificate. */
  readonly addresses: readonly string[];
}

/** The organisation, nodes and users for which certificates are issued. */
export interface OrganizationPkiArgs {
  readonly organization: string;
  readonly mspId: string;
  readonly domain: string;
  readonly nodes: readonly NodeIdentity[];
  /** Client identities besides Admin, e.g. `User1`. */
  readonly users: readonly string[];
  /** The users that have attributes or their own key. */
  readonly enrollments: Readonly<Record<string, Enrollment>>;
  /** Whether the organisation runs orderers that are administered through their admin port. */
  readonly ordererAdmin: boolean;
  /** Protects all keys from deletion. */
  readonly protect: boolean;
  /** Validity of the leaf certificates. */
  readonly lifetime: Lifetime;
  /** The keys of the organisation's identities in the state before this run. */
  readonly keys: readonly IdentityKey[];
  /** The organisation's revoked keys. */
  readonly revoked: readonly Revocation[];
}

/** The identity CA, TLS CA and issued certificates of an organisation whose keys this stack holds. */
export interface OrganizationPki extends PublicBundle {
  /** Certificates and keys, indexed by the names by which the plan refers to them. Keys are secret. */
  readonly material: ReadonlyMap<string, pulumi.Output<string>>;
  /** User identities by name: `Admin`, `User1`. */
  readonly people: ReadonlyMap<string, KeyPair>;
  /** The certificates of the users that hold their own key, by name. They are not in `people`. */
  readonly requested: Readonly<Record<string, pulumi.Output<string>>>;
  /** The certificates of its nodes, admin and users, PEM. */
  readonly identities: readonly pulumi.Output<string>[];
  /** Expiry date by certificate name. */
  readonly expiry: ReadonlyMap<string, pulumi.Output<string>>;
  /** The client certificate for the admin port of the organisation's orderers, if they have that port. Secret. */
  readonly ordererAdmin?: pulumi.Output<TlsClient>;
}

/** Creates an organisation's identities as children of its component. */
export function organizationPki(args: OrganizationPkiArgs, parent: pulumi.Resource): OrganizationPki {
  const { organization, mspId, domain, protect, lifetime } = args;
  const found = new Map<string, pulumi.Output<string>>();
  const expiry = new Map<string, pulumi.Output<string>>();
  const createCa = (kind: "ca" | "tlsca" | "adminca", materialName: string) => {
    const commonName = `${kind}.${domain}`;
    const settings = { commonName, organization: domain, protect, lifetime };
    const created = new CertificateAuthority(`${organization}-${kind}`, settings, { parent });
    found.set(materialName, created.certificatePem);
    expiry.set(commonName, created.notAfter);
    return created;
  };
  const ca = createCa("ca", material.ca(organization));
  const tlsCa = createCa("tlsca", material.tlsCa(organization));
  const users = new Map<string, KeyPair>();
  const requested: Record<string, pulumi.Output<string>> = {};
  const identities: pulumi.Output<string>[] = [];

  const generationOf = (identity: string) => {
    const { generation = 1, fingerprint } = latestKey(args, identity) ?? {};
    return args.revoked.some(({ key }) => key === fingerprint) ? generation + 1 : generation;
  };
  for (const { identity, generation, resource } of args.keys)
    if (generation < generationOf(identity)) ca.retire(resource);
  const crl = args.revoked.length > 0 ? ca.sign((signer) => issueCrl(signer, args.revoked)) : undefined;
  if (crl) found.set(material.crl(organization), crl);

  for (const node of args.nodes) {
    const identity = ca.issue(`${node.name}-identity`, {
      commonName: node.name,
      organization: domain,
      organizationalUnit: node.role,
      profile: profiles.identity,
      generation: generationOf(node.name),
    });
    identities.push(identity.certificatePem);
    const server = tlsCa.issue(`${node.name}-tls`, {
      commonName: node.name,
      organization: domain,
      profile: profiles.tls,
      ...certificateNames(node.name, node.addresses),
    });
    found.set(material.certificate(node.name), identity.certificatePem);
    found.set(material.key(node.name), identity.keyPem);
    found.set(material.tlsCertificate(node.name), server.certificatePem);
    found.set(material.tlsKey(node.name), server.keyPem);
    expiry.set(`${node.name} identity`, identity.notAfter);
    expiry.set(`${node.name} tls`, server.notAfter);
  }
  for (const person of ["Admin", ...args.users]) {
    const identity = ca.issue(`${person}@${domain}`, {
      commonName: `${person}@${domain}`,
      organization: domain,
      organizationalUnit: person === "Admin" ? "admin" : "client",
      profile: profiles.identity,
      generation: generationOf(`${person}@${domain}`),
    });
    identities.push(identity.certificatePem);
    const enrollment = Object.hasOwn(args.enrollments, person) ? args.enrollments[person] : undefined;
    if (hasRevokedKey(enrollment, args.revoked)) continue;
    const certificatePem = enrollment
      ? ca.sign(({ key }, original) => enroll(original, enrollment, key), identity.certificatePem)
      : identity.certificatePem;
    if (enrollment) identities.push(certificatePem);
    if (enrollment?.publicKey === undefined) users.set(person, { ...identity, certificatePem });
    else requested[person] = certificatePem;
    expiry.set(`${person}@${domain}`, identity.notAfter);
  }

  let ordererAdmin: pulumi.Output<TlsClient> | undefined;
  if (args.ordererAdmin) {
    // A dedicated CA signs this certificate, so that the admin port rejects the organisation's other certificates.
    const client = createCa("adminca", material.adminCa(organization)).issue(`${organization}-operator`, {
      commonName: `operator.${domain}`,
      organization: domain,
      profile: profiles.tlsClient,
    });
    expiry.set(`operator.${domain}`, client.notAfter);
    ordererAdmin = pulumi.secret(
      pulumi
        .all([tlsCa.certificatePem, client.certificatePem, client.keyPem])
        .apply(([ca, certificate, key]) => ({ ca, certificate, key })),
    );
  }

  return {
    ...(ordererAdmin ? { ordererAdmin } : {}),
    material: found,
    people: users,
    requested,
    identities,
    crls: crl?.apply((pem) => [pem]),
    expiry,
    mspId,
    caPem: ca.certificatePem,
    tlsCaPem: tlsCa.certificatePem,
  };
}
