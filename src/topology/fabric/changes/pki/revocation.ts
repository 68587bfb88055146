import type { Revocation } from "../../../../config/fabric/certificates.js";
import type { Finding, RuleDescription } from "../../../../config/findings.js";
import { isByzantine } from "../../../../protocols/fabric/consensus-traits.js";
import type { Enrollment } from "../../../../protocols/fabric/pki/certificate.js";
import { attributesIn } from "../../../../protocols/fabric/pki/certificate.js";
import {
  type CertificateSummary,
  fingerprintOf,
  summarize,
} from "../../../../protocols/formats/certificate-summary.js";
import type { Plan } from "../../../plan/model/plan.js";
import type { PlannedService } from "../../../plan/model/service.js";
import { indexBy } from "../../../plan/services-on.js";
import { type Rule, runRules } from "../../../rules/rule.js";
import { material, withMspFiles } from "../../plan/material.js";
import type { FabricPlan, PlannedOrganization, PlanWithFabric } from "../../plan/types.js";
import { clientCaRules, withRecordedCrls } from "./client-cas.js";
import { type CaDatabase, domainOf, type Issued, latestKey, localRevocations } from "./issued.js";
import {
  casOf,
  identitiesOf,
  intermediateCaKept,
  organizationsOf,
  rotationRules,
  trustedChains,
} from "./rotation.js";
import { signerRules } from "./signer-keys.js";
import { earlierKeyValid, replacedNodeKeys } from "./unnamed-keys.js";

const withDomain = indexBy(({ domain }: PlannedOrganization) => domain);

/** Returns the organisation whose CA issues an identity's certificates. */
export function organizationOf(fabric: FabricPlan, identity: string): PlannedOrganization | undefined {
  const domain = domainOf(identity);
  return withDomain(fabric.organizations, domain)[0] ?? withDomain(fabric.ordering.organizations, domain)[0];
}

/** Merges revocations into one entry per key, with all its known serial numbers and the first entry's date. */
export function mergeRevocations(
  entries: readonly Revocation[],
  certificates: readonly CertificateSummary[],
): Revocation[] {
  const merged = new Map<string, Revocation>();
  for (const entry of entries) {
    const first = merged.get(entry.key) ?? entry;
    const issued = certificates.filter(({ key }) => key === entry.key).map(({ serial }) => serial);
    merged.set(entry.key, {
      ...entry,
      ...first,
      serials: [...new Set([...first.serials, ...entry.serials, ...issued])].sort(),
    });
  }
  return [...merged.values()];
}

/** Adds CRLs, intermediate CAs and the second CA of a rotation, to the local MSPs of the nodes whose organisation has them. */
export function withLocalMsps<Part extends Pick<Plan, "services" | "quorums">>(
  part: Part,
  fabric: FabricPlan,
  recorded?: CaDatabase,
): Part {
  const local = localRevocations(fabric.revoked, recorded);
  const amend = (service: PlannedService): PlannedService => {
    const organization = organizationOf(fabric, service.name);
    if (!organization) return service;
    const { name, domain } = organization;
    const revoked = local.filter(({ identity }) => domainOf(identity) === domain);
    const isRotating = casOf(fabric, name).other !== undefined;
    const intermediates = Object.values(trustedChains(fabric, [organization])).flatMap((chain) =>
      chain.slice(0, -1),
    );
    if (revoked.length + intermediates.length === 0 && !isRotating) return service;
    return {
      ...service,
      files: withMspFiles(service.files, {
        ...Object.fromEntries(
          [...new Set(intermediates)].map((pem, index) => [`intermediatecerts/${index}.pem`, { text: pem }]),
        ),
        ...(isRotating ? { "cacerts/other.pem": material.otherCa(name) } : {}),
        ...(revoked.length > 0 ? { "crls/crl.pem": material.crl(name) } : {}),
        ...(revoked.length > 0 && isRotating ? { "crls/other.pem": material.otherCrl(name) } : {}),
      }),
      ...revocationOf(service, revoked),
    };
  };
  return {
    ...part,
    services: part.services.map(amend),
    quorums: part.quorums.map((quorum) => ({ ...quorum, members: quorum.members.map(amend) })),
  };
}

/** Returns what probes need to recognise a node that still runs with a revoked certificate. */
export function revocationOf(
  { name, files }: PlannedService,
  revoked: readonly Revocation[],
): Pick<PlannedService, "rekeyed" | "revocation"> {
  const serials = revoked.filter(({ identity }) => identity === name).flatMap((one) => one.serials);
  const certificate = files.find(({ path }) => path.includes("/signcerts/"))?.path;
  return certificate && serials.length > 0 ? { rekeyed: true, revocation: { certificate, serials } } : {};
}

/**
 * Adds the revocations in the state to those of the stack file, so that no edit of the file undoes one. Also revokes the
 * earlier keys of rebuilt nodes.
 */
export function reconcileRevocations(
  plan: PlanWithFabric,
  issued: Issued,
): { readonly plan: PlanWithFabric; readonly findings: readonly Finding[] } {
  const written = plan.networks.fabric;
  const certificates = issued.certificates.map(summarize);
  const entries = [...issued.revoked, ...written.revoked, ...replacedNodeKeys(written, issued)];
  const revoked = mergeRevocations(entries, certificates);
  const fabric = withRecordedCrls({ ...written, revoked }, issued);
  return {
    plan: withLocalMsps({ ...plan, networks: { ...plan.networks, fabric } }, fabric, issued),
    findings: runRules(rules, { stack: plan.stack, written, fabric, issued, certificates, revoked }, [
      "fabric",
    ]),
  };
}

/** Returns the errors in the entries of `fabric.revoked` themselves. */
export function mistakenEntries(plan: PlanWithFabric, issued: Issued): Finding[] {
  const ids = [revocationMismatch.id, revokedConsenter.id];
  return reconcileRevocations(plan, issued).findings.filter(({ rule }) => ids.includes(rule));
}

/** Checks whether a channel configuration lists this key for a BFT consenter. A consenter cannot change its key. */
export function isConsenterKey(fabric: FabricPlan, issued: Issued, { identity, key }: Revocation): boolean {
  return (
    isByzantine(fabric.ordering.consensus) &&
    [issued, ...fabric.ordering.organizations].some(({ orderers }) => orderers.includes(identity)) &&
    latestKey(issued, identity)?.fingerprint === key
  );
}

/** Instructions for revoking the key of a BFT consenter. */
export const consenterRemedy =
  "replace the orderer by one with another name (docs/networks/fabric.md#bft), run pulumi up, then revoke the old orderer";

interface Subject {
  readonly stack: string;
  /** As in the stack file. */
  readonly written: FabricPlan;
  /** With the revocations from the Pulumi state. */
  readonly fabric: FabricPlan;
  readonly issued: Issued;
  readonly certificates: readonly CertificateSummary[];
  /** The revocations from both the Pulumi state and the stack file. */
  readonly revoked: readonly Revocation[];
}

const userNotRevoked: Rule<Subject> = {
  id: "user-not-revoked",
  severity: "error",
  holds: "a user must be revoked before it is removed or renamed",
  source: "Fabric docs, msp.rst: every certificate of the CA is valid until a CRL lists it",
  check({ stack, written, issued, certificates, revoked }, at) {
    const users = new Set(issued.keys.map(({ identity }) => identity).filter((name) => name.includes("@")));
    const named = new Set(organizationsOf(written).flatMap(identitiesOf));
    return [...users].flatMap((user) => {
      // An organisation that leaves the stack must leave all channels (`organization-in-channel`), with its users.
      const organization = organizationOf(written, user);
      if (!organization || named.has(user)) return [];
      if (certificates.every(({ name, key }) => name !== user || revoked.some((one) => one.key === key)))
        return [];
      return at(["organizations", organization.name, "users"], {
        message: `${user} was removed or renamed, but is not revoked and could still submit transactions`,
        found: `[${organization.users.join(", ")}]`,
        allowed: "a list with every user that is not revoked",
        remedy: `restore the user, or revoke it permanently: npx consortium certs revoke ${user} --stack ${stack}`,
      });
    });
  },
};

const attributeNotRevoked: Rule<Subject> = {
  id: "attribute-not-revoked",
  severity: "error",
  holds: "a user must be revoked before one of its attributes is changed or removed",
  source:
    "Fabric docs, msp.rst: an earlier certificate stays valid, with its attributes, until a CRL lists it",
  check({ stack, written, issued, certificates, revoked }, at) {
    const users = new Set(
      written.organizations.flatMap(({ users, domain }) => users.map((one) => `${one}@${domain}`)),
    );
    const lost = certificates.flatMap(({ name, key }, index) => {
      const organization = organizationOf(written, name);
      const user = name.split("@")[0] ?? "";
      if (!organization || !users.has(name) || revoked.some((one) => one.key === key)) return [];
      const planned = organization.enrollments?.[user]?.attributes ?? {};
      return Object.entries(attributesIn(issued.certificates[index] ?? ""))
        .filter(([attribute, value]) => planned[attribute] !== value)
        .map(([attribute, value]) => ({
          name,
          organization,
          user,
          attribute,
          value,
          now: planned[attribute],
        }));
    });
    return [...new Map(lost.map((one) => [one.name, one])).values()].map(
      ({ name, organization, user, attribute, value, now }) =>
        at(["organizations", organization.name, "users", organization.users.indexOf(user)], {
          message: `${name} could still use its earlier certificate with ${attribute}=${value}`,
          found: now === undefined ? `no ${attribute}` : `${attribute}=${now}`,
          allowed: "additional attributes, or any attributes after a revocation",
          remedy: `restore the attribute, or revoke the earlier certificates: npx consortium certs revoke ${name} --stack ${stack}`,
        }),
    );
  },
};

const requestRevoked: Rule<Subject> = {
  id: "csr-revoked",
  severity: "warning",
  holds: "the key of a user's CSR must not be revoked",
  source: "project rule: a new certificate for that key would undo the revocation",
  check: ({ written, revoked }, at) =>
    requestsOf(written)
      .filter(({ key }) => revoked.some((one) => one.key === key))
      .map(({ identity, path }) =>
        at(path, {
          message: `the key is revoked, so ${identity} gets no certificate`,
          found: "a CSR for a revoked key",
          allowed: "a CSR for a new key",
          remedy: "replace the file with a CSR for a new key, or remove the user",
        }),
      ),
};

const requestReused: Rule<Subject> = {
  id: "csr-reused",
  severity: "error",
  holds: "the key of a user's CSR must not have been certified for another identity",
  source: "project rule: a revocation names one key and one identity",
  check: ({ written, certificates }, at) =>
    requestsOf(written).flatMap(({ identity, key, path }) => {
      const other = certificates.find((one) => one.key === key && one.name !== identity);
      if (!other) return [];
      return at(path, {
        message: "the key belongs to another identity",
        found: `the key of ${other.name}`,
        allowed: "a CSR for a new key",
        remedy: "replace the file with a CSR for a new key",
      });
    }),
};

/** Returns the users that have a CSR, with the fingerprints of their keys. */
export function requestsOf({ organizations }: FabricPlan) {
  return organizations.flatMap(({ name, domain, users, enrollments = {} }) =>
    users.flatMap((user, index) => {
      const publicKey = enrollments[user]?.publicKey;
      const path = ["organizations", name, "users", index, "csr"];
      return publicKey === undefined
        ? []
        : [{ identity: `${user}@${domain}`, key: fingerprintOf(publicKey), path }];
    }),
  );
}

/** Checks whether a user's own key is revoked. */
export function hasRevokedKey(enrollment: Enrollment | undefined, revoked: readonly Revocation[]): boolean {
  const publicKey = enrollment?.publicKey;
  return publicKey !== undefined && revoked.some(({ key }) => key === fingerprintOf(publicKey));
}

const revocationMismatch: Rule<Subject> = {
  id: "revocation-mismatch",
  severity: "error",
  holds: "in each `revoked` entry, the key and serial numbers must belong to the named identity",
  source: "project rule: a revocation is permanent, so a typo must not cause one",
  check: ({ written, certificates }, at) =>
    written.revoked.flatMap(({ identity, key, serials }, index) => {
      const other = certificates
        .filter((one) => one.key === key || serials.includes(one.serial))
        .find((one) => one.key !== key || one.name !== identity);
      if (!other) return [];
      return at(["revoked", index], {
        message: `the entry does not match certificate ${other.serial}, which it would revoke`,
        found: `${identity} with key ${key}`,
        allowed: `${other.name} with key ${other.key}`,
        remedy: "delete the entry, and let npx consortium certs revoke write it",
      });
    }),
};

const revokedConsenter: Rule<Subject> = {
  id: "revoked-consenter",
  severity: "error",
  holds: "a BFT consenter must be removed before its key is revoked",
  source: "Fabric docs, bft_configuration.md: the consenter mapping holds each orderer's identity",
  check: ({ written, issued }, at) =>
    written.revoked.flatMap((entry, index) =>
      isConsenterKey(written, issued, entry)
        ? at(["revoked", index], {
            message: "a BFT consenter cannot change its key",
            found: entry.identity,
            allowed: "an orderer that has left the stack",
            remedy: `delete the entry; ${consenterRemedy}`,
          })
        : [],
    ),
};

const rules: readonly Rule<Subject>[] = [
  userNotRevoked,
  attributeNotRevoked,
  requestRevoked,
  requestReused,
  earlierKeyValid,
  revocationMismatch,
  revokedConsenter,
  ...clientCaRules,
  ...rotationRules,
  ...signerRules,
];

/** Rules that compare the stack file with the certificates in the state. */
export const revocationRules: readonly RuleDescription[] = [...rules, intermediateCaKept];

/** Checks the intermediate CAs of a plan against the state. */
export function checkIntermediateCas(
  { networks: { fabric } }: PlanWithFabric,
  issued: Issued,
  now: Date,
): Finding[] {
  return runRules([intermediateCaKept], { fabric, issued, now: now.toISOString() }, ["fabric"]);
}
