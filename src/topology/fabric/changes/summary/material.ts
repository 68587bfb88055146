import type { Status } from "../../../../state/status.js";
import type { Lifetime } from "../../../plan/model/lifetime.js";
import type { CertificateSource, MaterialSources } from "../../../plan/model/material.js";
import { certificateSource, keyResource, mergeSources } from "../../../plan/model/material.js";
import { material } from "../../plan/material.js";
import { monitorUser } from "../../plan/organizations.js";
import type { FabricPlan } from "../../plan/types.js";
import { enforcedTrust } from "../pki/enforced.js";
import type { OrganizationPkiPlan, PlannedLeaf, TrustedCas } from "../pki/organization-plan.js";
import type { MessagingPkiPlan, PkiPlan } from "../pki/plan.js";

/** Describes the planned keys, certificates and material as the summary compares them. */
export function fabricSources(fabric: FabricPlan, pki: PkiPlan, status: Status): MaterialSources {
  const { organizations, messaging } = pki;
  return mergeSources([
    ...organizations.map((one) => organizationSources(one, fabric)),
    ...organizations.flatMap((one) => fabricCaSources(one, fabric.certificates) ?? []),
    ...(messaging ? messagingSources(messaging, fabric.certificates) : []),
    { keys: [], certificates: [], material: {}, trust: enforcedTrust(fabric, pki, status) },
  ]);
}

/** A CA that the stack creates, or the chain (PEM) of one that the user provides. */
export type CaSource = CertificateSource | string;

/** Returns the issuing CA first. */
export function caSources({ issuing, other }: TrustedCas): CaSource[] {
  return [issuing, other ?? []]
    .flat()
    .map(({ name, given }) => given?.chain.join("") ?? certificateSource(name));
}

function organizationSources(
  pki: OrganizationPkiPlan,
  { certificates: lifetime, channels }: FabricPlan,
): MaterialSources {
  const {
    organization: { name },
    ordererAdmin,
    proposed,
  } = pki;
  const cas = caSources(pki.ca);
  const tlsCas = caSources(pki.tlsCa);
  const adminCas = ordererAdmin ? caSources(ordererAdmin.ca) : [];
  const sourceOf = (leaf: PlannedLeaf, from: unknown) =>
    certificateSource(leaf.name, { from, lifetime }, leaf.generation);
  const nodes = pki.nodes.map((node) => ({
    name: node.name,
    identity: sourceOf(node.identity, cas[0]),
    tls: sourceOf(node.tls, [tlsCas[0], node.tls.names]),
  }));
  const revoked = pki.crls.local.map(({ serials, date }) => [serials, date]);
  const reader = pki.users.find(({ name: user }) => user === (pki.externalAdmin ? monitorUser : "Admin"));
  const ofNodes = nodes.flatMap(({ name: node, identity, tls }) => [
    [material.certificate(node), { certificates: [identity] }],
    [material.key(node), { from: identity.key }],
    [material.tlsCertificate(node), { certificates: [tls] }],
    [material.tlsKey(node), { from: tls.key }],
  ]);
  return {
    keys: [
      ...pki.retiredKeys.map(({ resource }) => resource),
      ...(proposed ? [keyResource(proposed.name, proposed.generation)] : []),
    ],
    certificates: [
      ...[...cas, ...tlsCas, ...adminCas].filter((one) => typeof one !== "string"),
      ...nodes.flatMap(({ identity, tls }) => [identity, tls]),
      ...[pki.externalAdmin ?? [], ...pki.users.map(({ leaf }) => leaf)]
        .flat()
        .map((one) => sourceOf(one, cas[0])),
      ...(ordererAdmin ? [sourceOf(ordererAdmin.client, adminCas[0])] : []),
    ],
    material: {
      [material.ca(name)]: { from: cas[0] },
      [material.otherCa(name)]: { from: cas[1] },
      [material.crl(name)]: { from: [cas[0], revoked] },
      [material.otherCrl(name)]: { from: [cas[1], revoked] },
      [material.tlsCa(name)]: { from: tlsCas },
      [material.adminCa(name)]: { from: adminCas },
      [material.trustRequests(name)]: {
        from: channels.filter(({ organizations }) => organizations.includes(name)).map((one) => one.name),
        certificates: reader ? [sourceOf(reader.leaf, cas[0])] : [],
      },
      ...Object.fromEntries(ofNodes),
    },
    expiry: cas.filter((one) => typeof one === "string"),
  };
}

function fabricCaSources(
  { fabricCa, tlsCa }: OrganizationPkiPlan,
  lifetime: Lifetime,
): MaterialSources | undefined {
  if (!fabricCa) return undefined;
  const { name, commonName, names, generation } = fabricCa.tls;
  const tls = certificateSource(name, { from: [caSources(tlsCa)[0], names], lifetime }, generation);
  return {
    keys: [],
    certificates: [certificateSource(fabricCa.ca.name), tls],
    material: {
      [material.tlsCertificate(commonName)]: { certificates: [tls] },
      [material.tlsKey(commonName)]: { from: tls.key },
    },
  };
}

function messagingSources(messaging: MessagingPkiPlan, lifetime: Lifetime): MaterialSources[] {
  const leaves = messaging.certificates.map(({ cluster, holder, dnsNames, ipAddresses }) => {
    const certificates = [
      certificateSource(`messaging-${cluster}-${holder}`, { from: [dnsNames, ipAddresses], lifetime }),
    ];
    const files = [material.clusterCertificate(cluster, holder), material.clusterPair(cluster, holder)];
    return {
      keys: [],
      certificates,
      material: Object.fromEntries(files.map((one) => [one, { certificates }])),
    };
  });
  const cas = ["zookeeper", "kafka"].map((cluster) => certificateSource(`messaging-${cluster}-ca`));
  return [{ keys: [], certificates: cas, material: {} }, ...leaves];
}
