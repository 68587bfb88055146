import type { StoredResource } from "../../../state/stored-resource.js";
import { caLabel } from "../../ca-rotation.js";
import {
  type CertificateSource,
  certificateSource,
  type MaterialSource,
  type MaterialSources,
  mergeSources,
} from "../../model/material.js";
import { addressesOf } from "../../placement/addresses.js";
import { certificateNames } from "../certificate-names.js";
import { material } from "../material.js";
import { exporterCertificates } from "../ordering/kafka/messaging.js";
import { hasSystemChannel, usesBrokers } from "../ordering/traits.js";
import { domainOf, type IdentityKey, type Issued, issuedIn, nextGeneration } from "../pki/issued.js";
import { casOf, organizationsOf, retiredCertificates } from "../pki/rotation.js";
import { signerKeys } from "../pki/signer-keys.js";
import type { FabricPlan, PlannedOrganization, PlanWithFabric } from "../types.js";

/** Describes the keys, certificates and material of a Fabric network after an update. */
export function fabricSources(plan: PlanWithFabric, state: readonly StoredResource[]): MaterialSources {
  const { fabric } = plan.networks;
  const issued = issuedIn(state);
  const replaced = [
    ...fabric.revoked.flatMap(({ key, tlsKey }) => [key, tlsKey ?? key]),
    ...retiredCertificates(fabric, issued).map(({ key }) => key),
  ];
  return mergeSources([
    ...organizationsOf(fabric).map((one) => organizationSources(plan, one, issued, replaced)),
    ...messagingSources(plan),
  ]);
}

/** A CA that the stack creates, or the chain (PEM) of one that the user provides. */
export type TrustedCa = CertificateSource | string;

/** Returns an organisation's trusted CAs of one kind, the issuing one first. */
export function trustedCas(
  fabric: FabricPlan,
  { name, domain, intermediateCas }: PlannedOrganization,
  kind: "ca" | "tlsca" | "adminca",
): TrustedCa[] {
  const { issuing, other } = casOf(fabric, name);
  return [issuing, ...(other === undefined ? [] : [other])]
    .map((generation) => caLabel(kind, generation))
    .map(
      (label) =>
        intermediateCas?.[`${label}.${domain}`]?.chain.join("") ?? certificateSource(`${name}-${label}`),
    );
}

/** @param replaced fingerprints of the keys that a revocation or a rotation replaces */
function organizationSources(
  plan: PlanWithFabric,
  organization: PlannedOrganization,
  issued: Issued,
  replaced: readonly string[],
): MaterialSources {
  const { fabric } = plan.networks;
  const { name, domain, orderers, peers, users } = organization;
  const isOwn = ({ identity }: { readonly identity: string }) => domainOf(identity) === domain;
  const hasAdminPort = !hasSystemChannel(fabric.ordering.consensus) && orderers.length > 0;
  const [cas, tlsCas] = [trustedCas(fabric, organization, "ca"), trustedCas(fabric, organization, "tlsca")];
  const adminCas = hasAdminPort ? trustedCas(fabric, organization, "adminca") : [];
  const certificates = [...cas, ...tlsCas, ...adminCas].filter((one) => typeof one !== "string");
  const generationIn = (keys: readonly IdentityKey[], identity: string) =>
    nextGeneration(keys, identity, replaced);
  const issue = (resource: string, from: unknown, generation: number) => {
    const leaf = certificateSource(resource, { from, lifetime: fabric.certificates }, generation);
    certificates.push(leaf);
    return leaf;
  };
  const revoked = fabric.revoked.filter(isOwn).map(({ serials, date }) => [serials, date]);
  const found: Record<string, MaterialSource> = {
    [material.ca(name)]: { from: cas[0] },
    [material.otherCa(name)]: { from: cas[1] },
    [material.crl(name)]: { from: [cas[0], revoked] },
    [material.otherCrl(name)]: { from: [cas[1], revoked] },
    [material.tlsCa(name)]: { from: tlsCas },
    [material.adminCa(name)]: { from: adminCas },
  };
  const nodes = [...orderers, ...peers];
  for (const { name: node, server } of plan.services.filter((one) => nodes.includes(one.name))) {
    const names = certificateNames(node, [...addressesOf(plan, server), ...(fabric.sans?.[node] ?? [])]);
    const identity = issue(`${node}-identity`, cas[0], generationIn(issued.keys, node));
    const tls = issue(`${node}-tls`, [tlsCas[0], names], generationIn(issued.tlsKeys, node));
    found[material.certificate(node)] = { certificates: [identity] };
    found[material.key(node)] = { from: identity.key };
    found[material.tlsCertificate(node)] = { certificates: [tls] };
    found[material.tlsKey(node)] = { from: tls.key };
  }
  for (const user of ["Admin", ...users].map((one) => `${one}@${domain}`))
    issue(user, cas[0], generationIn(issued.keys, user));
  const operator = `${name}-operator`;
  if (hasAdminPort) issue(operator, adminCas[0], generationIn(issued.tlsKeys, operator));
  // Once a move to the signer is complete, the state keeps no admin key.
  const moved = signerKeys(fabric, organization, issued).find(
    ({ kind, fingerprint }) => kind === "admin" && fingerprint && cas.length === 1,
  );
  const retired = [
    ...issued.keys.filter((one) => isOwn(one) && one.generation < generationIn(issued.keys, one.identity)),
    ...issued.tlsKeys.filter(({ identity }) => [...nodes, operator].includes(identity)),
  ];
  return {
    keys: retired.filter(({ identity }) => identity !== moved?.commonName).map(({ resource }) => resource),
    certificates,
    material: found,
    expiry: cas.filter((one) => typeof one === "string"),
  };
}

function messagingSources({ monitoring, networks: { fabric } }: PlanWithFabric): MaterialSources[] {
  const { consensus } = fabric.ordering;
  if (!usesBrokers(consensus) || !consensus.messagingTls) return [];
  const leaves = [...consensus.messagingTls, ...(monitoring ? exporterCertificates : [])].map(
    ({ cluster, holder, dnsNames, ipAddresses }) => {
      const leaf = { from: [dnsNames, ipAddresses], lifetime: fabric.certificates };
      const certificates = [certificateSource(`messaging-${cluster}-${holder}`, leaf)];
      const files = [material.clusterCertificate(cluster, holder), material.clusterPair(cluster, holder)];
      return {
        keys: [],
        certificates,
        material: Object.fromEntries(files.map((one) => [one, { certificates }])),
      };
    },
  );
  const cas = ["zookeeper", "kafka"].map((cluster) => certificateSource(`messaging-${cluster}-ca`));
  return [{ keys: [], certificates: cas, material: {} }, ...leaves];
}
