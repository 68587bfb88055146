/** The keys, certificates and CRLs of one organisation after an update. */

import type { Revocation } from "../../../../config/fabric/certificates.js";
import { hasSystemChannel } from "../../../../protocols/fabric/consensus-traits.js";
import type { Enrollment } from "../../../../protocols/fabric/pki/certificate.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../../state/status.js";
import { caLabel } from "../../../changes/ca-rotation.js";
import type { PlannedService } from "../../../plan/model/service.js";
import { addressesOf } from "../../../plan/placement/addresses.js";
import { allNamed, indexBy } from "../../../plan/services-on.js";
import type { CertificateNames } from "../../plan/certificate-names.js";
import { certificateNames } from "../../plan/certificate-names.js";
import type { PlannedOrganization, PlanWithFabric } from "../../plan/types.js";
import { issuedIn } from "../../state/pki.js";
import type { ConsenterKeys } from "./consenter-keys.js";
import { clientCaResource } from "./fabric-ca.js";
import type { IdentityKey, RetiredCertificate } from "./issued.js";
import { domainOf, keysInDomain, keysOf, localRevocations, nextGeneration } from "./issued.js";
import type { Publication } from "./publication.js";
import { hasRevokedKey } from "./revocation.js";
import { casOf } from "./rotation.js";
import type { SignerKey } from "./signer-keys.js";
import { signerKeys } from "./signer-keys.js";

/** A CA that the organisation trusts. */
export interface PlannedCa {
  /** The prefix of its resource names, e.g. `Org1-ca-2`. */
  readonly name: string;
  /** The name of its key in a signer, e.g. `ca-2`. */
  readonly label: string;
  readonly commonName: string;
  readonly isProtected: boolean;
  /** Whether the signer has its key. */
  readonly isExternal: boolean;
  /** Set for an intermediate CA, which the user provides. */
  readonly given: NonNullable<PlannedOrganization["intermediateCas"]>[string] | undefined;
}

/** The CA that issues certificates. During a rotation, a second one is trusted. */
export interface TrustedCas {
  readonly issuing: PlannedCa;
  readonly other: PlannedCa | undefined;
}

/** A certificate and its key. */
export interface PlannedLeaf {
  /** The prefix of their resource names. */
  readonly name: string;
  readonly commonName: string;
  readonly profile: "identity" | "tls" | "tlsServer" | "tlsClient";
  /** The role of an identity. */
  readonly organizationalUnit?: string;
  readonly names?: CertificateNames;
  /** Starts at 1, and increases with each revocation or rotation of the key. */
  readonly generation: number;
}

export interface PlannedUser {
  /** `Admin`, `User1`. */
  readonly name: string;
  readonly leaf: PlannedLeaf;
  /** Set if the user has attributes or its own key. */
  readonly enrollment: Enrollment | undefined;
  /** Whether its own key is revoked, so that it gets no certificate for it. */
  readonly isRevoked: boolean;
}

/** A replaced key. It stays in the state without protection, because the deletion of a protected key would fail. */
export interface RetiredKey {
  readonly resource: string;
  readonly issuer: "ca" | "tlsCa";
  /** Its name in the signer, if it is there. */
  readonly label?: string;
}

export interface OrganizationPkiPlan {
  readonly organization: PlannedOrganization;
  readonly ca: TrustedCas;
  readonly tlsCa: TrustedCas;
  readonly nodes: readonly {
    readonly name: string;
    readonly identity: PlannedLeaf;
    readonly tls: PlannedLeaf;
  }[];
  /** The next TLS certificate of a consenter, which other owners must approve first. */
  readonly proposed: PlannedLeaf | undefined;
  /** The users whose keys the stack generates. The admin is the first, unless it is `externalAdmin`. */
  readonly users: readonly PlannedUser[];
  /** The admin, if the signer has its key. */
  readonly externalAdmin: (PlannedLeaf & { readonly label: string }) | undefined;
  /** Set if its orderers have an admin port. A dedicated CA makes that port reject the organisation's other certificates. */
  readonly ordererAdmin: { readonly ca: TrustedCas; readonly client: PlannedLeaf } | undefined;
  /** The CA in its Fabric CA server, and that server's TLS certificate. */
  readonly fabricCa: { readonly ca: PlannedCa; readonly tls: PlannedLeaf } | undefined;
  readonly retiredKeys: readonly RetiredKey[];
  /** The entries of the CRLs in its nodes' local MSPs, and of those in the channels. */
  readonly crls: Readonly<Record<"local" | "published", readonly Revocation[]>>;
}

/** What the plans of all organisations depend on. */
interface PkiContext {
  readonly plan: PlanWithFabric;
  readonly status: Status;
  readonly retired: readonly RetiredCertificate[];
  readonly consenters: ConsenterKeys;
  readonly publication: Publication;
  /** The common names of the CAs whose signers cannot sign now. */
  readonly unavailable: readonly string[];
}

export function planOrganizationPki(
  organization: PlannedOrganization,
  context: PkiContext,
): OrganizationPkiPlan {
  const { plan, status, consenters, publication } = context;
  const { fabric } = plan.networks;
  const { domain, orderers } = organization;
  const isOwn = ({ identity }: { readonly identity: string }) => domainOf(identity) === domain;
  const inSigner = signerKeys(fabric, organization, issuedIn(status));
  const cas = (kind: CaKind) => planCas(kind, organization, plan, inSigner);
  const ca = cas("ca");
  const generations = keyGenerations(organization, ca.issuing, context);
  const nodes = planNodes(organization, plan, generations);
  const proposing = nodes.find((node) => node.name === consenters.proposing);
  const proposed = proposing && { ...proposing.tls, generation: generations.nextTls(proposing.name) };
  const admin = inSigner.find(({ kind }) => kind === "admin");
  const adminLeaf = userLeaf("Admin", domain, generations);
  const enrollments = new Map(Object.entries(organization.enrollments ?? {}));
  const revoked = fabric.revoked.filter(isOwn);
  const operator = operatorLeaf(organization, generations);
  const fabricCa = planFabricCa(organization, plan, generations);
  const hasAdminPort = orderers.length > 0 && !hasSystemChannel(fabric.ordering.consensus);
  return {
    organization,
    ca,
    tlsCa: cas("tlsca"),
    nodes,
    proposed,
    users: [...(admin ? [] : ["Admin"]), ...organization.users].map((user) => ({
      name: user,
      leaf: userLeaf(user, domain, generations),
      enrollment: enrollments.get(user),
      isRevoked: hasRevokedKey(enrollments.get(user), revoked),
    })),
    externalAdmin: admin && { ...adminLeaf, label: caLabel("admin", adminLeaf.generation) },
    ordererAdmin: hasAdminPort ? { ca: cas("adminca"), client: operator } : undefined,
    fabricCa,
    retiredKeys: [
      // Once a move to the signer is complete, the state keeps no admin key.
      ...retiredIdentityKeys(
        keysInDomain(issuedIn(status).keys, domain),
        generations,
        admin?.fingerprint && !ca.other ? admin.commonName : undefined,
      ),
      ...retiredTlsKeys(issuedIn(status).tlsKeys, [
        ...nodes.map(({ tls }) => tls),
        operator,
        ...(proposed ? [proposed] : []),
        ...(fabricCa ? [fabricCa.tls] : []),
      ]),
    ],
    crls: {
      local: localRevocations(revoked, issuedIn(status)),
      published: publication.published.filter(isOwn),
    },
  };
}

type CaKind = "ca" | "tlsca" | "adminca";

function planCas(
  kind: CaKind,
  { name, domain, intermediateCas }: PlannedOrganization,
  { data, networks: { fabric } }: PlanWithFabric,
  inSigner: readonly SignerKey[],
): TrustedCas {
  const { issuing, other } = casOf(fabric, name);
  const planCa = (generation: number): PlannedCa => {
    const label = caLabel(kind, generation);
    const commonName = `${label}.${domain}`;
    const isExternal = inSigner.some((one) => one.name === label);
    // The next phase of the rotation deletes the previous CA. With a signer, it may delete the next one instead, because
    // the phase `trust` can be cancelled.
    const isKept = isExternal ? generation === issuing : generation >= issuing;
    const given = intermediateCas?.[commonName];
    return {
      name: `${name}-${label}`,
      label,
      commonName,
      isExternal,
      isProtected: data === "keep" && isKept,
      given,
    };
  };
  return { issuing: planCa(issuing), other: other === undefined ? undefined : planCa(other) };
}

type KeyGenerations = ReturnType<typeof keyGenerations>;

/** Returns the generation that each key has after the update. */
function keyGenerations({ domain }: PlannedOrganization, issuing: PlannedCa, context: PkiContext) {
  const { plan, status, retired, consenters, unavailable } = context;
  const { revoked } = plan.networks.fabric;
  const { keys, tlsKeys } = issuedIn(status);
  const replaced = [
    ...revoked
      .filter(({ identity }) => domainOf(identity) === domain)
      .flatMap(({ key, tlsKey }) => [key, tlsKey ?? key]),
    ...retired.map(({ key }) => key),
  ];
  // An interrupted update may have left a key without a certificate. While a CA cannot sign, the previous key stays in use.
  const certified = (
    unavailable.some((one) => domainOf(one) === domain) ? [...status.keyResources.values()] : []
  )
    .filter(({ isExternal }) => issuing.isExternal || !isExternal)
    .flatMap(({ certificate }) => (certificate ? summarize(certificate).key : []));
  const next = (all: readonly IdentityKey[], identity: string) => {
    const usable = keysOf(all, identity).filter((one) => certified.includes(one.fingerprint));
    return nextGeneration(usable.length > 0 ? usable : all, identity, replaced);
  };
  return {
    identity: (identity: string) => next(keys, identity),
    tls: (holder: string) => consenters.pinned.get(holder) ?? next(tlsKeys, holder),
    /** Also for a consenter that keeps its key for now. */
    nextTls: (holder: string) => next(tlsKeys, holder),
  };
}

const ownedBy = indexBy(({ owner }: PlanWithFabric["services"][number]) => owner ?? []);

/** Returns the certificates of an organisation's orderers and peers, in plan order. */
function planNodes(
  { name: owner, orderers, peers }: PlannedOrganization,
  plan: PlanWithFabric,
  generations: KeyGenerations,
): OrganizationPkiPlan["nodes"] {
  const nodes = new Set([...orderers, ...peers]);
  return ownedBy(plan.services, owner)
    .filter(({ name }) => nodes.has(name))
    .map(({ name, server }) => ({
      name,
      identity: {
        name: `${name}-identity`,
        commonName: name,
        organizationalUnit: orderers.includes(name) ? "orderer" : "peer",
        profile: "identity",
        generation: generations.identity(name),
      },
      tls: tlsLeaf({ name, server }, plan, generations),
    }));
}

function tlsLeaf(
  { name, server }: Pick<PlannedService, "name" | "server">,
  plan: PlanWithFabric,
  generations: KeyGenerations,
): PlannedLeaf {
  return {
    name: `${name}-tls`,
    commonName: name,
    profile: "tls",
    names: certificateNames(name, [
      ...addressesOf(plan, server),
      ...(plan.networks.fabric.sans?.[name] ?? []),
    ]),
    generation: generations.tls(name),
  };
}

/** The CA's key reaches a server, so it is a root of its own that no rotation and no signer concerns. */
function planFabricCa(
  { name, domain, fabricCa }: PlannedOrganization,
  plan: PlanWithFabric,
  generations: KeyGenerations,
): OrganizationPkiPlan["fabricCa"] {
  const service = fabricCa && allNamed(plan.services, fabricCa.service)[0];
  return (
    service && {
      ca: {
        name: clientCaResource(name),
        label: "clientca",
        commonName: `clientca.${domain}`,
        isProtected: plan.data === "keep",
        isExternal: false,
        given: undefined,
      },
      tls: { ...tlsLeaf(service, plan, generations), profile: "tlsServer" },
    }
  );
}

function userLeaf(user: string, domain: string, generations: KeyGenerations): PlannedLeaf {
  const name = `${user}@${domain}`;
  const organizationalUnit = user === "Admin" ? "admin" : "client";
  return {
    name,
    commonName: name,
    organizationalUnit,
    profile: "identity",
    generation: generations.identity(name),
  };
}

/** Returns the client certificate for the orderers' admin port. */
function operatorLeaf(organization: PlannedOrganization, generations: KeyGenerations): PlannedLeaf {
  const name = `${organization.name}-operator`;
  return {
    name,
    commonName: `operator.${organization.domain}`,
    profile: "tlsClient",
    generation: generations.tls(name),
  };
}

/** @param deleted the identity whose earlier keys leave the state */
function retiredIdentityKeys(
  keys: readonly IdentityKey[],
  generations: KeyGenerations,
  deleted: string | undefined,
): RetiredKey[] {
  return keys
    .filter(({ identity, generation }) => generation !== generations.identity(identity))
    .filter(({ identity, isExternal }) => isExternal || identity !== deleted)
    .map(({ resource, generation, isExternal }) => ({
      resource,
      issuer: "ca",
      ...(isExternal && { label: caLabel("admin", generation) }),
    }));
}

/** Returns the other keys of the holders of these certificates. The keys of a removed node are deleted. */
function retiredTlsKeys(keys: readonly IdentityKey[], inUse: readonly PlannedLeaf[]): RetiredKey[] {
  return keys.flatMap(({ identity, generation, resource }) => {
    const own = inUse.filter(({ name }) => name.replace(/-tls$/, "") === identity);
    return own.length > 0 && own.every((one) => one.generation !== generation)
      ? { resource, issuer: "tlsCa" }
      : [];
  });
}
