import * as pulumi from "@pulumi/pulumi";
import type { TlsClient } from "../../../src/actions/tls-over.js";
import { otherCertificates } from "../../../src/program/certificates.js";
import type { OrganizationPki, Person } from "../../../src/program/fabric/organization.js";
import { defined } from "../../../src/program/outputs.js";
import { enroll } from "../../../src/protocols/fabric/pki/certificate.js";
import type { PrivateKey } from "../../../src/protocols/fabric/pki/private-key.js";
import type { OrganizationPkiPlan } from "../../../src/topology/fabric/changes/pki/organization-plan.js";
import { material } from "../../../src/topology/fabric/plan/material.js";
import { monitorUser } from "../../../src/topology/fabric/plan/organizations.js";
import type { KeyPair } from "../../pki/certificate-authority.js";
import { fabricCaPki } from "./fabric-ca-pki.js";
import type { Issuer, IssuerContext } from "./issuers.js";
import { Issuers } from "./issuers.js";

/** Creates an organisation's planned keys, certificates and CRLs as children of its component. */
export function organizationPki(planned: OrganizationPkiPlan, context: IssuerContext): OrganizationPki {
  const { name, mspId, clientCas } = planned.organization;
  const issuers = new Issuers(planned, context);
  const ca = issuers.trusted(planned.ca);
  const tlsCa = issuers.trusted(planned.tlsCa);
  for (const key of planned.retiredKeys) issuers.retire(key, { ca, tlsCa }[key.issuer].issuing);
  const nodes = planned.nodes.map((node) => ({
    name: node.name,
    identity: issuers.issue(node.identity, ca.issuing, `${node.name} identity`),
    tls: issuers.issue(node.tls, tlsCa.issuing, `${node.name} tls`),
  }));
  const proposed = planned.proposed && issuers.propose(planned.proposed, tlsCa.issuing);
  const users = issueUsers(planned, issuers, ca.issuing);
  const admin = planned.ordererAdmin && issueOrdererAdmin(planned.ordererAdmin, issuers, tlsCa.bundle);
  const fabricCa = fabricCaPki(planned, issuers, tlsCa.issuing, context.parent);
  // Last, so that a signer that fails earlier leaves the stored CRLs as the CA database records them.
  const [crl, otherCrl] = issuers.crls(ca, planned.crls.local, "crl");
  const published = issuers.crls(ca, planned.crls.published, "channel-crl");
  const files = {
    [material.ca(name)]: ca.issuing.authority.rootPem,
    [material.otherCa(name)]: ca.other?.authority.rootPem,
    [material.tlsCa(name)]: tlsCa.bundle,
    [material.adminCa(name)]: admin?.caBundle,
    [material.crl(name)]: crl,
    [material.otherCrl(name)]: otherCrl,
  };
  return {
    mspId,
    clientCas: clientCas && {
      ...clientCas,
      roots: [...clientCas.roots, ...(fabricCa ? [fabricCa.certificate] : [])],
    },
    caPem: ca.issuing.authority.chainPem,
    tlsCaPem: tlsCa.issuing.authority.certificatePem,
    tlsCaBundle: tlsCa.bundle,
    otherCas: ca.other &&
      tlsCa.other && {
        caCertificate: ca.other.authority.chainPem,
        tlsCaCertificate: tlsCa.other.authority.certificatePem,
      },
    crls: published.length > 0 ? pulumi.all(published) : undefined,
    material: new Map([
      ...Object.entries(files).flatMap(([file, content]) => (content ? [[file, content] as const] : [])),
      ...nodes.flatMap(nodeMaterial),
      ...(fabricCa?.material ?? []),
    ]),
    people: users.people,
    requested: users.requested,
    identities: [...nodes.map(({ identity }) => identity.certificatePem), ...users.certificates],
    proposedCertificate: proposed?.certificatePem,
    expiry: issuers.expiry,
    ...(admin && { ordererAdmin: admin.client }),
    ...(fabricCa && { registrar: fabricCa.registrar }),
  };
}

function nodeMaterial({
  name,
  identity,
  tls,
}: { readonly name: string } & Readonly<Record<"identity" | "tls", KeyPair>>) {
  return [
    [material.certificate(name), identity.certificatePem],
    [material.key(name), identity.keyPem],
    [material.tlsCertificate(name), tls.certificatePem],
    [material.tlsKey(name), tls.keyPem],
  ] as const;
}

/** Issues the certificates of the users and the admin. */
function issueUsers({ users, externalAdmin }: OrganizationPkiPlan, issuers: Issuers, ca: Issuer) {
  const people = new Map<string, Person>();
  const requested: Record<string, pulumi.Output<string>> = {};
  const certificates: pulumi.Output<string>[] = [];
  for (const { name, leaf, enrollment, isRevoked } of users) {
    const issued = issuers.issue(leaf, ca, isRevoked ? undefined : leaf.commonName);
    certificates.push(issued.certificatePem);
    if (isRevoked) continue;
    // The TLS provider can add neither attributes nor a foreign key, so the CA signs a copy of its certificate.
    const copy =
      enrollment &&
      issuers.sign(
        ca,
        `${name}-enrollment`,
        issued.certificatePem.apply((pem) => enroll(pem, enrollment)),
      );
    if (copy) {
      certificates.push(copy);
      otherCertificates.push(copy);
    }
    const certificate = copy ?? issued.certificatePem;
    if (enrollment?.publicKey === undefined) people.set(name, { certificate, key: issued.keyPem });
    else requested[name] = certificate;
  }
  if (externalAdmin) {
    const { certificate, key } = issuers.certifyExternal(externalAdmin, ca);
    const monitor = defined(people.get(monitorUser), `the user ${monitorUser}`);
    const withMonitor = pulumi.output(monitor).apply(
      (one): PrivateKey => ({
        ...key,
        monitor: { certificate: one.certificate, privateKey: String(one.key) },
      }),
    );
    people.set("Admin", { certificate, key: withMonitor });
    certificates.push(certificate);
  }
  return { people, requested, certificates };
}

/** Creates the CA and the client of the orderers' admin port. */
function issueOrdererAdmin(
  planned: NonNullable<OrganizationPkiPlan["ordererAdmin"]>,
  issuers: Issuers,
  tlsCaBundle: pulumi.Output<string>,
) {
  const { issuing, bundle } = issuers.trusted(planned.ca);
  const { certificatePem, keyPem } = issuers.issue(planned.client, issuing, planned.client.commonName);
  const client = pulumi
    .all([tlsCaBundle, certificatePem, keyPem])
    .apply(([ca, certificate, key]): TlsClient => ({ ca, certificate, key }));
  return { caBundle: bundle, client: pulumi.secret(client) };
}
