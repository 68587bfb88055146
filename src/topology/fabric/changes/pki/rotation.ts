/** Rotation of an organisation's CAs and of its nodes' TLS keys. */

import type { OrganizationRotation } from "../../../../config/fabric/schema.js";
import { hasRaftLog, isByzantine } from "../../../../protocols/fabric/consensus-traits.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../../state/status.js";
import type { PendingRotation } from "../../../changes/ca-rotation.js";
import {
  type CaGenerations,
  caGenerations,
  caLabel,
  pendingCaRotation,
  phaseCount,
  phaseOutOfOrder,
  phaseValues,
  resetTo,
} from "../../../changes/ca-rotation.js";
import { allNamed } from "../../../plan/services-on.js";
import type { Rule } from "../../../rules/rule.js";
import { foreignMembers } from "../../plan/partners.js";
import type { FabricPlan, PlannedOrganization } from "../../plan/types.js";
import { issuedIn } from "../../state/pki.js";
import {
  caDatabaseName,
  domainOf,
  type Issued,
  keysInDomain,
  latestKey,
  localRevocations,
  pendingRevocations,
  type RetiredCertificate,
} from "./issued.js";

/** Returns an organisation's entry. Its name may be a property of Object, such as `constructor`. */
export function rotationOf(
  rotations: Issued["caRotations"],
  organization: string,
): OrganizationRotation | undefined {
  return new Map(Object.entries(rotations ?? {})).get(organization);
}

/** Returns the generations of an organisation's trusted CAs. */
export function casOf({ caRotations }: Pick<Issued, "caRotations">, organization: string): CaGenerations {
  return caGenerations(rotationOf(caRotations, organization));
}

/** Returns each organisation of the stack once. */
export const organizationsOf = ({ organizations, ordering }: FabricPlan) => [
  ...new Map([...ordering.organizations, ...organizations].map((one) => [one.name, one])).values(),
];

/** Returns the names of an organisation's admin, users and nodes. */
export function identitiesOf({ domain, users, peers, orderers }: PlannedOrganization): string[] {
  return [...["Admin", ...users].map((user) => `${user}@${domain}`), ...peers, ...orderers];
}

/** Returns the common names of an organisation's trusted identity CAs, the issuing one first. */
export function trustedCaNames(
  fabric: Pick<Issued, "caRotations">,
  { name, domain }: PlannedOrganization,
): string[] {
  const { issuing, other } = casOf(fabric, name);
  return [issuing, other ?? []].flat().map((generation) => `${caLabel("ca", generation)}.${domain}`);
}

/** Returns the chains of the intermediate CAs that a plan trusts, by common name. */
export function trustedChains(fabric: FabricPlan, organizations = organizationsOf(fabric)) {
  return Object.fromEntries(
    organizations.flatMap((organization) =>
      trustedCaNames(fabric, organization).flatMap((name) => {
        const chain = organization.intermediateCas?.[name]?.chain;
        return chain ? [[name, chain] as const] : [];
      }),
    ),
  );
}

/** Returns the generation in a CA's common name, such as 2 for `ca-2.example.com`. */
const generationOf = (commonName: string) => Number(/^[a-z]+-(\d+)\./.exec(commonName)?.[1] ?? 1);

/** Checks whether a CA belongs to a rotation that was cancelled in its phase `trust`. */
export function isCancelled(fabric: FabricPlan, commonName: string): boolean {
  const owner = organizationsOf(fabric).find(({ domain }) => domain === domainOf(commonName));
  return (
    owner !== undefined &&
    generationOf(commonName) > (rotationOf(fabric.caRotations, owner.name)?.generation ?? 1)
  );
}

/** Returns the recorded retired certificates, and those that this plan retires. Their keys are never certified again. */
export function retiredCertificates(fabric: FabricPlan, issued: Issued): RetiredCertificate[] {
  const retired = new Map(issued.retired?.map((one) => [one.serial, one]));
  if (!fabric.caRotations && !issued.caRotations && fabric.revoked.every(({ tlsKey }) => !tlsKey))
    return [...retired.values()];
  for (const certificate of [...issued.certificates, ...issued.otherCertificates].map(summarize)) {
    const { name = "" } =
      organizationsOf(fabric).find(({ domain }) => domain === domainOf(certificate.issuer)) ?? {};
    const generation = generationOf(certificate.issuer);
    const cause = isCancelled(fabric, certificate.issuer)
      ? rotationOf(issued.caRotations, name)
      : generation < casOf(fabric, name).issuing
        ? rotationOf(fabric.caRotations, name)
        : fabric.revoked.find(({ tlsKey }) => tlsKey === certificate.key);
    if (cause && !retired.has(certificate.serial))
      retired.set(certificate.serial, { ...certificate, date: cause.date });
  }
  for (const [ca, chain] of Object.entries(issued.intermediateCas ?? {})) {
    const organization = organizationsOf(fabric).find(({ domain }) => domain === domainOf(ca));
    const cancelled = isCancelled(fabric, ca);
    const rotation = organization && rotationOf((cancelled ? issued : fabric).caRotations, organization.name);
    if (!rotation || (!cancelled && generationOf(ca) >= caGenerations(rotation).issuing)) continue;
    const inUse = organization.intermediateCas?.[trustedCaNames(fabric, organization)[0] ?? ""]?.chain ?? [];
    for (const certificate of chain.filter((pem) => !inUse.includes(pem)).map(summarize))
      if (!retired.has(certificate.serial))
        retired.set(certificate.serial, { ...certificate, date: rotation.date, isCa: true });
  }
  return [...retired.values()];
}

/** Returns the orderers whose channels know a TLS key that is retired, or that has a successor. */
export function orderersToRekey(fabric: FabricPlan, issued: Issued): string[] {
  const retired = retiredCertificates(fabric, issued).map(({ key }) => key);
  return fabric.ordering.organizations
    .flatMap(({ orderers }) => orderers)
    .filter((name) => {
      const { generation = 1, fingerprint = "" } = latestKey({ keys: issued.tlsKeys }, name) ?? {};
      return retired.includes(fingerprint) || generation > (issued.knownKeys?.get(name) ?? 1);
    });
}

/** Counts the other owners' orderers in each channel that the stack's orderers serve. */
export function foreignOrdererCounts(fabric: FabricPlan): number[] {
  return fabric.channels
    .filter(({ invitation, addOrderers }) => !invitation || addOrderers)
    .map((channel) => foreignMembers(fabric, channel).flatMap(({ orderers }) => orderers).length);
}

/** Returns the rotations and revocations that an update has started, and that have not reached every node and channel. */
export function pendingRotations(fabric: FabricPlan, status: Status): PendingRotation[] {
  const issued = issuedIn(status);
  const changed = (name: string) => status.resources.get(name)?.modified ?? "";
  const revoked = pendingRevocations(issued);
  const identities = [...new Set(revoked.map(({ identity }) => identity))];
  const nodes = organizationsOf(fabric)
    .filter(({ domain }) =>
      localRevocations(revoked, issued).some((one) => domainOf(one.identity) === domain),
    )
    .flatMap(({ peers, orderers }) => [...peers, ...orderers])
    .filter((name) => changed(`${name}-in-sync`) < changed(caDatabaseName));
  const local = nodes.length > 0 ? `; the local CRL is pending on ${nodes.join(", ")}` : "";
  const command = "pulumi up";
  return [
    ...(revoked.length > 0
      ? [
          {
            phase: "revocation",
            revoked,
            message: `the revocation of ${identities.join(", ")} is not complete${local}`,
            command,
          },
        ]
      : []),
    ...orderersToRekey(fabric, issued).map((name) => ({
      phase: "key",
      message: `${name} still needs its new TLS key in its channels`,
      command,
    })),
    ...Object.entries(issued.caRotations ?? {}).flatMap(([name, started]) =>
      pendingCaRotation(started, rotationOf(issued.appliedRotations, name), name).map((one) =>
        [started, rotationOf(issued.appliedRotations, name)].some((entry) => entry?.unrestrictedClientCas)
          ? { ...one, message: `${one.message}, and its client CAs can issue admins and nodes` }
          : one,
      ),
    ),
  ];
}

/** Returns why an orderer cannot get a new TLS key, or undefined if it can. */
export function cannotRekeyOrderer(fabric: FabricPlan, issued: Issued) {
  const { ordering } = fabric;
  if (isByzantine(ordering.consensus))
    return {
      message: "a BFT consenter cannot change its keys",
      remedy: "replace the orderers by orderers of a new organisation (docs/networks/fabric.md#bft)",
    };
  const planned = ordering.organizations.flatMap(({ orderers }) => orderers);
  // `restore` removes the channels' updates from the state, but not the keys.
  const deployed =
    issued.orderers.length > 0 ? issued.orderers : issued.tlsKeys.map(({ identity }) => identity);
  const [foreign = 0] = foreignOrdererCounts(fabric).sort((a, b) => a - b);
  // Between its restart and the channel update, the consenter has no vote. The others must order that update.
  if (
    hasRaftLog(ordering.consensus) &&
    planned.filter((name) => deployed.includes(name)).length + foreign < 3
  )
    return {
      message: "with fewer than 3 deployed orderers, the channels would lose their quorum",
      remedy: "add orderers until there are 3, and run pulumi up first",
    };
  return undefined;
}

/** Returns why an organisation's CA rotation cannot be in the phase that the plan names, or undefined if it can. */
export function cannotRotateCa(fabric: FabricPlan, issued: Issued, organization: string) {
  const [planned] = [fabric, fabric.ordering].flatMap((one) => allNamed(one.organizations, organization));
  const [desired, started] = [fabric, issued].map(({ caRotations }) => rotationOf(caRotations, organization));
  const steps = phaseCount(desired) - phaseCount(started);
  // In a new organisation, no node or channel trusts an earlier CA.
  if (!planned || keysInDomain(issued.keys, planned.domain).length === 0) return undefined;
  // The new CAs have issued nothing yet, and a signer can lose their keys.
  if (steps === -1 && started?.phase === "trust" && planned.signer) return undefined;
  const misplaced = phaseOutOfOrder(desired, started);
  if (misplaced) return misplaced;
  const stillRetired = () => orderersToRekey(fabric, issued).some((name) => planned.orderers.includes(name));
  if (
    steps === 1 &&
    (phaseCount(started) !== phaseCount(rotationOf(issued.appliedRotations, organization)) ||
      (desired?.phase === "complete" && stillRetired()))
  )
    return {
      message: `the phase ${started?.phase} has not reached every node and channel yet`,
      remedy: `${resetTo(started)}, and run pulumi up first`,
    };
  if (casOf(fabric, organization).other === undefined) return undefined;
  if (planned.clientCas && !desired?.unrestrictedClientCas)
    return {
      message:
        "Fabric can restrict admins and nodes to only one CA, so the client CAs could issue them until the phase complete",
      remedy: `to accept that, run npx consortium certs rotate-ca ${organization} --accept client-ca-roles`,
    };
  // A phase that has started must be able to finish.
  return steps === 1 && planned.orderers.length > 0 ? cannotRekeyOrderer(fabric, issued) : undefined;
}

interface Subject {
  readonly written: FabricPlan;
  readonly fabric: FabricPlan;
  readonly issued: Issued;
}

const caRotationOrder: Rule<Subject> = {
  id: "ca-rotation",
  severity: "error",
  holds: "a CA rotation must advance one phase at a time, each after the previous one was applied",
  source: "project rule: a node or channel that does not trust a CA rejects all its certificates",
  check: ({ fabric, issued }, at) =>
    organizationsOf(fabric).flatMap(({ name }) => {
      const refusal = cannotRotateCa(fabric, issued, name);
      const values = phaseValues(rotationOf(fabric.caRotations, name));
      return refusal ? at(["caRotations", name], { ...refusal, ...values }) : [];
    }),
};

const ordererTlsKey: Rule<Subject> = {
  id: "orderer-tls-key",
  severity: "error",
  holds: "the TLS key of a consenter may change only in a Raft network with at least 3 orderers",
  source: "Fabric docs, raft_configuration.md: TLS certificate rotation for an orderer node",
  check: ({ written, fabric, issued }, at) =>
    written.revoked.flatMap(({ tlsKey }, index) => {
      if (issued.revoked.some((recorded) => recorded.tlsKey === tlsKey)) return [];
      const orderer = fabric.ordering.organizations
        .flatMap(({ orderers }) => orderers)
        .find((name) => tlsKey && latestKey({ keys: issued.tlsKeys }, name)?.fingerprint === tlsKey);
      const refusal = orderer && cannotRekeyOrderer(fabric, issued);
      if (!refusal) return [];
      const allowed = "an orderer of a Kafka network, or of a Raft network with 3 or more orderers";
      const remedy = `delete tlsKey; ${refusal.remedy}`;
      return at(["revoked", index, "tlsKey"], { ...refusal, found: orderer, allowed, remedy });
    }),
};

export const intermediateCaKept: Rule<Omit<Subject, "written"> & { readonly now: string }> = {
  id: "intermediate-ca",
  severity: "error",
  holds:
    "an intermediate CA must be valid when it is deployed, and only a CA rotation may replace a deployed CA",
  source:
    "Fabric source, msp/mspimplvalidate.go: an identity is invalid unless its whole chain was valid at its `notBefore`",
  check: ({ fabric, issued, now }, at) =>
    organizationsOf(fabric).flatMap((organization) =>
      trustedCaNames(fabric, organization).flatMap((name, index) => {
        const planned = organization.intermediateCas?.[name];
        const recorded = issued.intermediateCas?.[name];
        if (!planned && !recorded) return [];
        const path = ["intermediateCas", ...(planned ? [planned.entry] : [])];
        const rotate = `npx consortium certs rotate-ca ${organization.name}`;
        const isSelfSigned = issued.otherCertificates.some((pem) => summarize(pem).name === name);
        if (isSelfSigned || (recorded && String(recorded) !== String(planned?.chain)))
          return at(path, {
            message: `${name} is deployed, and changing its chain would lock ${organization.name} out of its channels`,
            found: planned ? "another certificate" : "no entry",
            allowed: recorded ? "the deployed certificates" : "no entry for this name",
            remedy: `revert the change. Then add an entry for the next generation, and run ${rotate}`,
          });
        const chain = planned?.chain.map(summarize) ?? [];
        // A channel's CAs are identified by their keys, so it would not get the second certificate.
        const others = Object.entries({ ...issued.intermediateCas, ...trustedChains(fabric) })
          .filter(([other]) => other !== name && domainOf(other) === organization.domain)
          .flatMap(([, pems]) => pems.map(summarize));
        const reused = chain.find(({ key, serial }) =>
          others.some((one) => one.key === key && one.serial !== serial),
        );
        if (reused && !recorded)
          return at(path, {
            message: `${reused.name} has the key of an earlier CA of ${organization.name}, with another certificate`,
            found: reused.key,
            allowed: "new keys, and the same certificates for the issuers that stay",
            remedy: "replace the file",
          });
        // Identities stay valid after their CA has expired, so a rotation can still start.
        const invalid = chain.find(({ notBefore, notAfter }) => now < notBefore || now > notAfter);
        if (
          !invalid ||
          (recorded && (index > 0 || rotationOf(fabric.caRotations, organization.name)?.phase === "trust"))
        )
          return [];
        return at(path, {
          message: `${invalid.name} is not valid now`,
          found: `${invalid.notBefore} to ${invalid.notAfter}`,
          allowed: "a chain that is valid now",
          remedy: recorded ? `add an entry for the next generation, and run ${rotate}` : "replace the file",
        });
      }),
    ),
};

export const rotationRules: readonly Rule<Subject>[] = [caRotationOrder, ordererTlsKey];
