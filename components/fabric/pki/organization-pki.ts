import * as pulumi from "@pulumi/pulumi";
import type { TlsClient } from "../../../src/actions/tls-over.js";
import type { Revocation, SignerSettings } from "../../../src/config/fabric/certificates.js";
import { certificateIn } from "../../../src/state/pki.js";
import { type CaGenerations, caLabel } from "../../../src/topology/ca-rotation.js";
import { certificateNames } from "../../../src/topology/fabric/certificate-names.js";
import { material } from "../../../src/topology/fabric/material.js";
import { monitorUser } from "../../../src/topology/fabric/organizations.js";
import { enroll, signWithKey } from "../../../src/topology/fabric/pki/certificate.js";
import { crlOf } from "../../../src/topology/fabric/pki/crl.js";
import { domainOf, type IdentityKey, nextGeneration } from "../../../src/topology/fabric/pki/issued.js";
import type { PrivateKey } from "../../../src/topology/fabric/pki/private-key.js";
import { hasRevokedKey } from "../../../src/topology/fabric/pki/revocation.js";
import type { SignerKey } from "../../../src/topology/fabric/pki/signer-keys.js";
import type { Enrollment } from "../../../src/topology/fabric/types.js";
import { summarize } from "../../../src/topology/formats/certificate-summary.js";
import type { Unsigned } from "../../../src/topology/formats/unsigned.js";
import type { Lifetime } from "../../../src/topology/model/lifetime.js";
import { defined } from "../../outputs.js";
import {
  CertificateAuthority,
  type CertificateAuthorityArgs,
  keyResource,
  profiles,
} from "../../pki/certificate-authority.js";
import type { PublicBundle } from "./public-bundle.js";
import { type SignerContext, SignerIssuer } from "./signer-issuer.js";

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
  readonly signer: SignerSettings | undefined;
  /** The keys that are in the signer. */
  readonly signerKeys: readonly SignerKey[];
  readonly signing: SignerContext;
}

/** A user or an admin. */
interface Person {
  readonly certificate: pulumi.Output<string>;
  /** Secret. */
  readonly key: pulumi.Output<PrivateKey>;
}

/** The identity CA, TLS CA and issued certificates of an organisation whose keys this stack holds. */
export interface OrganizationPki extends PublicBundle {
  /** The generations of the nodes' TLS keys, by name. */
  readonly tlsGenerations: ReadonlyMap<string, number>;
  /** Certificates and keys, indexed by the names by which the plan refers to them. Keys are secret. */
  readonly material: ReadonlyMap<string, pulumi.Output<string>>;
  /** User identities by name: `Admin`, `User1`. */
  readonly people: ReadonlyMap<string, Person>;
  /** The certificates of the users that hold their own key, by name. They are not in `people`. */
  readonly requested: Readonly<Record<string, pulumi.Output<string>>>;
  /** The certificates of its nodes, admin and users, PEM. */
  readonly identities: readonly pulumi.Output<string>[];
  /** Returns CRLs that list these keys, one from each trusted CA. May call the signer, so not for previews. */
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
  const { previous, unavailable, failedSigners } = args.signing;
  // The update then ends before its preflight and deletes nothing. It needs only an identity that can read the channels.
  const hasFailed = failedSigners.includes(organization);
  const found = new Map<string, pulumi.Output<string>>();
  const expiry = new Map<string, pulumi.Output<string>>();
  // The revocations of others must not wait for its timeout again.
  const externalKey = (name: string) => ({ organization, signer: hasFailed ? undefined : args.signer, name });
  const issuerOf = (name: string) => new SignerIssuer(externalKey(name), args.signing);
  const isExternal = (name: string) => args.signerKeys.some((one) => one.name === name);
  const labels = new Map<CertificateAuthority, string>();
  /** Signs what the TLS provider cannot. @param name of the stored signature, if a signer creates it */
  const sign = (
    by: CertificateAuthority,
    name: string | undefined,
    document: pulumi.OutputInstance<Unsigned<string>>,
  ) => {
    const [{ keyPem }, label = ""] = [by, labels.get(by)];
    if (!keyPem) return issuerOf(label).sign(name && `${organization}-${label}-${name}`, by, document);
    return pulumi.unsecret(keyPem.apply((key) => document.apply((one) => signWithKey(one, key))));
  };
  const createCas = (kind: "ca" | "tlsca" | "adminca") => {
    const create = (generation: number) => {
      const label = caLabel(kind, generation);
      const commonName = `${label}.${domain}`;
      // The previous CA is unprotected, because the next phase of the rotation deletes it. With a signer, so is the next
      // one, because the phase `trust` can be cancelled.
      const settings = {
        commonName,
        organization: domain,
        protect: protect && (isExternal(label) ? generation === cas.issuing : generation >= cas.issuing),
        lifetime,
        given: args.given.get(commonName),
        external: isExternal(label) ? issuerOf(label) : undefined,
      };
      const created = new CertificateAuthority(`${organization}-${label}`, settings, { parent });
      expiry.set(settings.given ? `${commonName} intermediate` : commonName, created.notAfter);
      labels.set(created, label);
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
  const users = new Map<string, Person>();
  const requested: Record<string, pulumi.Output<string>> = {};
  const identities: pulumi.Output<string>[] = [];

  const replaced = [...args.revoked.flatMap(({ key, tlsKey }) => [key, tlsKey ?? key]), ...args.retired];
  // An interrupted update may have left a key without a certificate. While a CA cannot sign, the previous key stays in use.
  const certified = (unavailable.some((name) => domainOf(name) === domain) ? previous : [])
    .filter(({ type }) => !ca.keyPem || type?.startsWith("tls:"))
    .flatMap((one) => certificateIn(one) ?? [])
    .map((pem) => summarize(pem).key);
  const generationIn = (keys: readonly IdentityKey[], identity: string) => {
    const usable = keys.filter((one) => one.identity === identity && certified.includes(one.fingerprint));
    return nextGeneration(usable.length > 0 ? usable : keys, identity, hasFailed ? [] : replaced);
  };
  const generationOf = (identity: string) => generationIn(args.keys, identity);
  const admin = args.signerKeys.find(({ kind }) => kind === "admin");
  for (const { identity, generation, resource, isExternal: inSigner } of args.keys) {
    if (generation === generationOf(identity)) continue;
    if (inSigner) issuerOf(caLabel("admin", generation)).publicKey(resource, { parent: ca, protect: false });
    // Once a move to the signer is complete, the state keeps no admin key.
    else if (identity !== admin?.commonName || otherCa || !admin.fingerprint) ca.retire(resource);
  }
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
  const crls = new Map<string, pulumi.Output<string>[]>([["[]", []]]);
  const crlsOf = (revoked: readonly Revocation[], name?: string) => {
    if (hasFailed) return [];
    const signed =
      crls.get(JSON.stringify(revoked)) ??
      [ca, otherCa].flatMap((one) =>
        one
          ? sign(
              one,
              name,
              one.certificatePem.apply((pem) => crlOf(pem, revoked)),
            )
          : [],
      );
    crls.set(JSON.stringify(revoked), signed);
    return signed;
  };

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
    if (node.name === args.proposing && !hasFailed)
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
  const leafOf = (person: string) => ({
    commonName: `${person}@${domain}`,
    organization: domain,
    organizationalUnit: person === "Admin" ? "admin" : "client",
    profile: profiles.identity,
    generation: generationOf(`${person}@${domain}`),
  });
  const clients = hasFailed ? (admin ? [monitorUser] : []) : args.users;
  for (const person of [...(admin ? [] : ["Admin"]), ...clients]) {
    const identity = ca.issue(`${person}@${domain}`, leafOf(person));
    identities.push(identity.certificatePem);
    const enrollment =
      !hasFailed && Object.hasOwn(args.enrollments, person) ? args.enrollments[person] : undefined;
    if (hasRevokedKey(enrollment, args.revoked)) continue;
    const certificate = enrollment
      ? sign(
          ca,
          `${person}-enrollment`,
          identity.certificatePem.apply((pem) => enroll(pem, enrollment)),
        )
      : identity.certificatePem;
    if (enrollment) identities.push(certificate);
    if (enrollment?.publicKey === undefined) users.set(person, { certificate, key: identity.keyPem });
    else requested[person] = certificate;
    expiry.set(`${person}@${domain}`, identity.notAfter);
  }
  if (admin) {
    const { commonName } = admin;
    const name = caLabel("admin", generationOf(commonName));
    const publicKey = issuerOf(name).publicKey(keyResource(commonName, generationOf(commonName)), {
      parent: ca,
      protect,
    });
    const { certificatePem, notAfter } = ca.certify(commonName, leafOf("Admin"), publicKey);
    const key = pulumi.output(defined(users.get(monitorUser), `${monitorUser}@${domain}`)).apply(
      (one): PrivateKey => ({
        ...externalKey(name),
        monitor: { certificate: one.certificate, privateKey: String(one.key) },
      }),
    );
    users.set("Admin", { certificate: certificatePem, key });
    identities.push(certificatePem);
    expiry.set(commonName, notAfter);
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

  // Last, so that a signer that fails earlier leaves the stored CRLs as the CA database records them.
  const [crl, otherCrl] = crlsOf(args.revoked, "crl");
  const published = crlsOf(
    args.revoked.filter((one) => !args.postponed.includes(one)),
    "partial-crl",
  );
  if (hasFailed)
    for (const nameOf of [material.crl, material.otherCrl, material.otherCa])
      found.set(nameOf(organization), pulumi.output(""));
  if (crl) found.set(material.crl(organization), crl);
  if (otherCrl) found.set(material.otherCrl(organization), otherCrl);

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
  return { mspId, certificate: admin.certificate, privateKey: admin.key };
}
