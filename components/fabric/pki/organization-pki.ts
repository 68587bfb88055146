import * as pulumi from "@pulumi/pulumi";
import type { TlsClient } from "../../../src/actions/tls-over.js";
import type { Revocation } from "../../../src/config/fabric/certificates.js";
import { type CaGenerations, caLabel } from "../../../src/topology/ca-rotation.js";
import { certificateNames } from "../../../src/topology/fabric/certificate-names.js";
import { material } from "../../../src/topology/fabric/material.js";
import { enroll } from "../../../src/topology/fabric/pki/certificate.js";
import { issueCrl } from "../../../src/topology/fabric/pki/crl.js";
import { type IdentityKey, latestKey } from "../../../src/topology/fabric/pki/issued.js";
import { hasRevokedKey } from "../../../src/topology/fabric/pki/revocation.js";
import type { Enrollment } from "../../../src/topology/fabric/types.js";
import type { Lifetime } from "../../../src/topology/model/lifetime.js";
import {
  CertificateAuthority,
  type CertificateAuthorityArgs,
  type KeyPair,
  profiles,
} from "../../pki/certificate-authority.js";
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
  /** The TLS keys of all organisations in the state before this run. */
  readonly tlsKeys: readonly IdentityKey[];
  /** The organisation's revoked keys. */
  readonly revoked: readonly Revocation[];
  /** Those of them that the channels must not get in this run. */
  readonly postponed: readonly Revocation[];
  /** Fingerprints of the keys that a rotation replaces. */
  readonly retired: readonly string[];
  readonly cas: CaGenerations;
  /** The identity CAs that the user provides, by common name. */
  readonly given: ReadonlyMap<string, CertificateAuthorityArgs["given"]>;
  /** The TLS key generations of the nodes that must not get a new TLS key in this run, by name. */
  readonly pinned: ReadonlyMap<string, number>;
  /** The pinned node whose next TLS key is created already, so that other owners can approve it. */
  readonly proposing?: string | undefined;
}

/** The identity CA, TLS CA and issued certificates of an organisation whose keys this stack holds. */
export interface OrganizationPki extends PublicBundle {
  /** The generations of the nodes' TLS keys, by name. */
  readonly tlsGenerations: ReadonlyMap<string, number>;
  /** Certificates and keys, indexed by the names by which the plan refers to them. Keys are secret. */
  readonly material: ReadonlyMap<string, pulumi.Output<string>>;
  /** User identities by name: `Admin`, `User1`. */
  readonly people: ReadonlyMap<string, KeyPair>;
  /** The certificates of the users that hold their own key, by name. They are not in `people`. */
  readonly requested: Readonly<Record<string, pulumi.Output<string>>>;
  /** The certificates of its nodes, admin and users, PEM. */
  readonly identities: readonly pulumi.Output<string>[];
  /** Returns CRLs that list these keys, one from each trusted CA. */
  crlsOf(revoked: readonly Revocation[]): pulumi.Output<string>[];
  /** A certificate for the next TLS key of the `proposing` node, if it is one of this organisation. */
  readonly proposedCertificate: pulumi.Output<string> | undefined;
  /** Expiry date by certificate name. */
  readonly expiry: ReadonlyMap<string, pulumi.Output<string>>;
  /** The client certificate for the admin port of the organisation's orderers, if they have that port. Secret. */
  readonly ordererAdmin?: pulumi.Output<TlsClient>;
}

/** Creates an organisation's identities as children of its component. */
export function organizationPki(args: OrganizationPkiArgs, parent: pulumi.Resource): OrganizationPki {
  const { organization, mspId, domain, protect, lifetime, cas } = args;
  const found = new Map<string, pulumi.Output<string>>();
  const expiry = new Map<string, pulumi.Output<string>>();
  const createCas = (kind: "ca" | "tlsca" | "adminca") => {
    const create = (generation: number) => {
      const label = caLabel(kind, generation);
      const commonName = `${label}.${domain}`;
      // The previous CA is unprotected, because the next phase of the rotation deletes it.
      const settings = {
        commonName,
        organization: domain,
        protect: protect && generation >= cas.issuing,
        lifetime,
        given: args.given.get(commonName),
      };
      const created = new CertificateAuthority(`${organization}-${label}`, settings, { parent });
      expiry.set(settings.given ? `${commonName} intermediate` : commonName, created.notAfter);
      return created;
    };
    const [issuing, other] = [create(cas.issuing), cas.other === undefined ? undefined : create(cas.other)];
    const bundle = other
      ? pulumi.concat(issuing.certificatePem, other.certificatePem)
      : issuing.certificatePem;
    return { issuing, other, bundle };
  };
  const { issuing: ca, other: otherCa } = createCas("ca");
  const { issuing: tlsCa, other: otherTlsCa, bundle: tlsCaBundle } = createCas("tlsca");
  found.set(material.ca(organization), ca.rootPem);
  found.set(material.tlsCa(organization), tlsCaBundle);
  if (otherCa) found.set(material.otherCa(organization), otherCa.rootPem);
  const users = new Map<string, KeyPair>();
  const requested: Record<string, pulumi.Output<string>> = {};
  const identities: pulumi.Output<string>[] = [];

  const replaced = [...args.revoked.flatMap(({ key, tlsKey }) => [key, tlsKey ?? key]), ...args.retired];
  const generationIn = (keys: readonly IdentityKey[], identity: string) => {
    const { generation = 1, fingerprint = "" } = latestKey({ keys }, identity) ?? {};
    return replaced.includes(fingerprint) ? generation + 1 : generation;
  };
  const generationOf = (identity: string) => generationIn(args.keys, identity);
  for (const { identity, generation, resource } of args.keys)
    if (generation < generationOf(identity)) ca.retire(resource);
  const operator = `${organization}-operator`;
  const tlsGenerations = new Map(
    [...args.nodes.map(({ name }) => name), operator].map((name) => [
      name,
      args.pinned.get(name) ?? generationIn(args.tlsKeys, name),
    ]),
  );
  const proposed = generationIn(args.tlsKeys, args.proposing ?? "");
  let proposedCertificate: pulumi.Output<string> | undefined;
  for (const { identity, generation, resource } of args.tlsKeys)
    if (
      generation !== (tlsGenerations.get(identity) ?? generation) &&
      (identity !== args.proposing || generation !== proposed)
    )
      tlsCa.retire(resource);
  // Both CAs of a rotation list all serial numbers. Each number was issued by only one of them.
  const crlsOf = (revoked: readonly Revocation[]) =>
    revoked.length > 0
      ? [ca, otherCa].flatMap((one) => one?.sign((signer) => issueCrl(signer, revoked)) ?? [])
      : [];
  const [crl, otherCrl] = crlsOf(args.revoked);
  const published = crlsOf(args.revoked.filter((one) => !args.postponed.includes(one)));
  if (crl) found.set(material.crl(organization), crl);
  if (otherCrl) found.set(material.otherCrl(organization), otherCrl);

  for (const node of args.nodes) {
    const identity = ca.issue(`${node.name}-identity`, {
      commonName: node.name,
      organization: domain,
      organizationalUnit: node.role,
      profile: profiles.identity,
      generation: generationOf(node.name),
    });
    identities.push(identity.certificatePem);
    const leaf = {
      commonName: node.name,
      organization: domain,
      profile: profiles.tls,
      ...certificateNames(node.name, node.addresses),
    };
    const server = tlsCa.issue(`${node.name}-tls`, { ...leaf, generation: tlsGenerations.get(node.name) });
    if (node.name === args.proposing)
      proposedCertificate = tlsCa.issue(`${node.name}-tls`, {
        ...leaf,
        generation: proposed,
        suffix: "-proposed",
      }).certificatePem;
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
    const adminCas = createCas("adminca");
    found.set(material.adminCa(organization), adminCas.bundle);
    const client = adminCas.issuing.issue(operator, {
      commonName: `operator.${domain}`,
      organization: domain,
      profile: profiles.tlsClient,
      generation: tlsGenerations.get(operator),
    });
    expiry.set(`operator.${domain}`, client.notAfter);
    ordererAdmin = pulumi.secret(
      pulumi
        .all([tlsCaBundle, client.certificatePem, client.keyPem])
        .apply(([ca, certificate, key]) => ({ ca, certificate, key })),
    );
  }

  return {
    ...(ordererAdmin ? { ordererAdmin } : {}),
    material: found,
    crlsOf,
    proposedCertificate,
    people: users,
    requested,
    identities,
    crls: published.length > 0 ? pulumi.all(published) : undefined,
    expiry,
    mspId,
    caPem: ca.chainPem,
    tlsCaPem: tlsCa.certificatePem,
    tlsCaBundle,
    tlsGenerations,
    otherCas: otherCa &&
      otherTlsCa && { caCertificate: otherCa.chainPem, tlsCaCertificate: otherTlsCa.certificatePem },
  };
}

/** Returns the signing identity of an organisation's admin. */
export function adminOf({ mspId, people }: OrganizationPki) {
  const admin = people.get("Admin");
  if (!admin) throw new Error(`${mspId} has no admin`);
  return { mspId, certificate: admin.certificatePem, privateKey: admin.keyPem };
}
