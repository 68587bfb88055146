/** The parts of a channel configuration that belong to other owners. */
import { type common, peer, msp as protos } from "@hyperledger/fabric-protos";
import { admins, bytesOf, children, configValue, group } from "./group.js";
import { consenterCertificates, removeFromConsenterSet } from "./membership.js";
import { create } from "./message.js";
import { mspIdOf, mspsOf, pathSegment, readMsp, wrapMsp } from "./msp.js";
import { crlsSignedBy, keyFingerprint } from "./policy/identity.js";
import { ordererOrganizationPolicies, peerOrganizationPolicies, policyOf } from "./policy/policies.js";
import { minimalSigners, signerInRole } from "./policy/satisfied.js";
import { policyAt } from "./policy/signers.js";
import { probableCertificate } from "./policy/x509.js";

/** An organisation of another owner, as it is admitted to a channel. Afterwards, only its owner changes it. */
export interface PartnerOrganization {
  readonly mspId: string;
  /** Its serialised `MSPConfig`, base64. */
  readonly msp: string;
  readonly anchors: readonly { readonly host: string; readonly port: number }[];
  /** The time until which it may be admitted, ISO 8601. */
  readonly expires: string;
}

const mspOf = ({ msp }: Pick<PartnerOrganization, "msp">) => readMsp(Buffer.from(msp, "base64"));

/** Returns the fingerprints of the keys that an MSP trusts. */
const trustedBy = (one: ReturnType<typeof readMsp>) =>
  [
    one.getRootCertsList_asU8(),
    one.getIntermediateCertsList_asU8(),
    one.getTlsRootCertsList_asU8(),
    one.getTlsIntermediateCertsList_asU8(),
    one.getAdminsList_asU8(),
  ].flatMap((list) => list.map(keyFingerprint));

/** Builds a partner's group. Without NodeOUs, an MSP has only members and admins. */
export function partnerGroup(partner: Omit<PartnerOrganization, "expires">): common.ConfigGroup {
  const { mspId, anchors } = partner;
  const member = policyOf(`OR('${mspId}.member')`);
  const created = group({
    values: { MSP: wrapMsp(mspOf(partner)) },
    policies: {
      ...peerOrganizationPolicies(mspId),
      ...(!mspOf(partner).getFabricNodeOus()?.getEnable() && {
        Readers: member,
        Writers: member,
        Endorsement: member,
      }),
    },
  });
  const anchorPeersList = anchors.map((one) => create(peer.AnchorPeer, one));
  if (anchors.length > 0)
    created
      .getValuesMap()
      .set("AnchorPeers", configValue(create(peer.AnchorPeers, { anchorPeersList }), admins));
  return created;
}

/** Returns the groups of organisations below `Application` or `Orderer`. A group's name may differ from its MSP ID. */
export function organizationsIn(root: common.ConfigGroup, section: "Application" | "Orderer") {
  return children(root.getGroupsMap().get(section)).map(([name, own]) => ({
    name,
    group: own,
    mspId: mspIdOf(bytesOf(own, "MSP")),
  }));
}

/** An organisation's group in an application channel. */
export type OrganizationGroup = ReturnType<typeof groupsIn>[number];

/** Returns the groups of both sections. `isDuplicate` is set if the same section has another one with its MSP ID. */
export function groupsIn(root: common.ConfigGroup) {
  return (["Application", "Orderer"] as const).flatMap((section) =>
    organizationsIn(root, section).map((one, _, all) => ({
      ...one,
      section,
      isDuplicate: all.some((other) => other !== one && other.mspId === one.mspId),
    })),
  );
}

/** Returns the group at the same path in another configuration. */
export const counterpart = ({ section, name }: OrganizationGroup, others: readonly OrganizationGroup[]) =>
  others.find((one) => one.section === section && one.name === name);

/** Returns a group's children. An organisation's key is its MSP ID; if it has several groups, only the first one's is. */
export function keyedByMspId(parent: common.ConfigGroup) {
  const used = new Set<string>();
  return children(parent)
    .map(([name, child]) => {
      const key = child.getValuesMap().has("MSP") ? pathSegment(mspIdOf(bytesOf(child, "MSP"))) : name;
      return { name, child, key };
    })
    .sort((one, other) => Number(other.key === other.name) - Number(one.key === one.name))
    .map((one) => {
      const key = used.has(one.key) ? `${one.key}#${one.name}` : one.key;
      used.add(key);
      return { ...one, key };
    });
}

/** Renames the organisations' groups to their MSP IDs, in place. @returns a function that restores the names */
export function nameByMspId(root: common.ConfigGroup): () => void {
  const groups = root.getGroupsMap();
  const keyed = keyedByMspId(root);
  const below = keyed.map(({ child }) => nameByMspId(child));
  groups.clear();
  for (const { key, child } of keyed) groups.set(key, child);
  return () => {
    for (const restore of below) restore();
    const all = children(root);
    groups.clear();
    for (const [key, child] of all) {
      let free = key;
      while (keyed.some(({ name }) => name === free)) free += ".2";
      groups.set(keyed.find((one) => one.key === key)?.name ?? free, child);
    }
  };
}

/**
 * Returns a copy in which other owners' groups have only their MSP ID and the default policies. An owner can put anything
 * into its group, and can always restore the defaults, so plans do not depend on the content.
 */
export function withOpaquePartners(root: common.ConfigGroup, own: readonly string[]): common.ConfigGroup {
  const copy = root.cloneMessage();
  for (const section of ["Application", "Orderer"] as const)
    for (const { name, mspId } of organizationsIn(root, section).filter((one) => !own.includes(one.mspId))) {
      const id = mspId.replace(/[^A-Za-z0-9.-]|^$/g, "-");
      const policies =
        section === "Orderer" ? ordererOrganizationPolicies(id, ["member"]) : peerOrganizationPolicies(id);
      const values = { MSP: wrapMsp(create(protos.FabricMSPConfig, { name: mspId })) };
      copy.getGroupsMap().get(section)?.getGroupsMap().set(name, group({ values, policies }));
    }
  return copy;
}

/**
 * Returns the desired configuration with empty groups for the partners that are members already. A bundle therefore never
 * overwrites what its owner changed later.
 */
export function alignedWith(
  present: common.ConfigGroup,
  desired: common.ConfigGroup,
  partners: readonly string[],
): common.ConfigGroup {
  const aligned = desired.cloneMessage();
  for (const { mspId } of organizationsIn(present, "Application"))
    if (partners.includes(mspId))
      aligned.getGroupsMap().get("Application")?.getGroupsMap().set(mspId, group({}));
  return aligned;
}

/**
 * Returns a partner with the CRLs that it has ever had, or the reason why it must not be admitted.
 * @param histories its MSPs in this or another channel according to one node each, newest first
 */
export function admissible(
  partner: PartnerOrganization,
  histories: readonly (readonly ReturnType<typeof readMsp>[])[],
  now: Date,
): PartnerOrganization | string {
  if (Date.parse(partner.expires) < now.getTime()) return `its bundle expired at ${partner.expires}`;
  const config = mspOf(partner);
  const crls = config.getRevocationListList_asU8().map((crl) => Buffer.from(crl).toString());
  const cas = [...config.getRootCertsList_asU8(), ...config.getIntermediateCertsList_asU8()];
  for (const [last, ...earlier] of histories) {
    if (!last) continue;
    const removed = earlier.flatMap(trustedBy).filter((key) => !trustedBy(last).includes(key));
    if (trustedBy(config).some((key) => removed.includes(key)))
      return "its bundle has a CA or an admin that it has since removed";
    for (const former of [last, ...earlier])
      crls.push(...cas.flatMap((ca) => crlsSignedBy(former, Buffer.from(ca).toString())));
  }
  config.setRevocationListList([...new Set(crls)].map((crl) => Buffer.from(crl)));
  return { ...partner, msp: Buffer.from(wrapMsp(config).serializeBinary()).toString("base64") };
}

/** Returns the keys of an ordering organisation's TLS CAs, with undefined for each CA that cannot be parsed. */
function tlsCaKeys(root: common.ConfigGroup, mspId: string) {
  const found = organizationsIn(root, "Orderer").find((one) => one.mspId === mspId);
  if (!found) return [];
  const config = readMsp(bytesOf(found.group, "MSP"));
  return [...config.getTlsRootCertsList_asU8(), ...config.getTlsIntermediateCertsList_asU8()].map(
    (ca) => probableCertificate(ca)?.publicKey,
  );
}

/** Returns the `host:port` of an organisation's consenters, which are those with a certificate from its TLS CAs. */
export function consentersOfOrganization(root: common.ConfigGroup, mspId: string): string[] {
  const keys = tlsCaKeys(root, mspId);
  return consenterCertificates(root).flatMap(([address, certificate]) =>
    keys.some((key) => key && probableCertificate(certificate)?.verify(key)) ? [address] : [],
  );
}

/**
 * Returns the consenters that leave with an organisation. It can list another's TLS CA or make its own unparsable, so
 * the others' CAs decide. A consenter whose owner is uncertain stays: Fabric rejects an update that leaves one without a CA.
 */
function leavingConsenters(root: common.ConfigGroup, mspId: string): string[] {
  const ordering = organizationsIn(root, "Orderer").map((one) => one.mspId);
  if (!ordering.includes(mspId)) return [];
  const others = ordering.filter((one) => one !== mspId);
  const remaining = others.flatMap((one) => consentersOfOrganization(root, one));
  const candidates = others.some((one) => tlsCaKeys(root, one).includes(undefined))
    ? consentersOfOrganization(root, mspId)
    : consenterCertificates(root).flatMap(([address, one]) => (probableCertificate(one) ? address : []));
  return candidates.filter((address) => !remaining.includes(address));
}

/**
 * Applies the next update that removes an organisation. Fabric allows one consenter change per update, so the groups go
 * with its last consenter.
 * @returns a description
 */
export function removeOrganization(root: common.ConfigGroup, mspId: string): string {
  const [consenter, ...others] = leavingConsenters(root, mspId);
  if (consenter !== undefined) removeFromConsenterSet(root, consenter);
  if (others.length > 0) return `the orderer at ${consenter} of ${mspId} is no longer a consenter`;
  for (const section of ["Application", "Orderer"] as const)
    for (const { name } of organizationsIn(root, section).filter((one) => one.mspId === mspId))
      root.getGroupsMap().get(section)?.getGroupsMap().del(name);
  return `${mspId} leaves`;
}

/** Selects the groups whose content {@link removeOrganization} reads. */
export const decidesConsentersOf =
  (root: common.ConfigGroup, leaving: string) =>
  ({ section, mspId }: OrganizationGroup) =>
    section === "Orderer" &&
    mspId !== leaving &&
    organizationsIn(root, section).some((one) => one.mspId === leaving);

/** Returns a warning for each owner that the others could not remove. @param own the stack's MSP IDs, which are one owner */
export function irremovableOwners(root: common.ConfigGroup, own: readonly string[]): string[] {
  const all = [...mspsOf(root).keys()];
  const foreign = all.filter((mspId) => !own.includes(mspId));
  if (foreign.length === 0) return [];
  const assumed = withOpaquePartners(root, own);
  return [all.filter((mspId) => own.includes(mspId)), ...foreign.map((mspId) => [mspId])].flatMap((owner) => {
    const others = all.filter((mspId) => !owner.includes(mspId)).map((mspId) => signerInRole(mspId, "admin"));
    const unmet = (["Application", "Orderer"] as const)
      .filter((section) => organizationsIn(root, section).some(({ mspId }) => owner.includes(mspId)))
      .map((section) => `/Channel/${section}/Admins`)
      .filter((path) => !minimalSigners([policyAt(assumed, path)], others));
    if (unmet.length === 0) return [];
    return `if the owner of ${owner.join(" and ")} stops responding, the others cannot remove it or satisfy ${unmet.join(" and ")}`;
  });
}
