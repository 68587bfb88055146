/** The parts of a channel configuration that belong to other owners. */
import { X509Certificate } from "node:crypto";
import { type common, peer } from "@hyperledger/fabric-protos";
import { admins, bytesOf, children, configValue, group } from "./group.js";
import { crlsSignedBy, keyFingerprint } from "./identity.js";
import { consenterCertificates, removeFromConsenterSet } from "./membership.js";
import { create } from "./message.js";
import { mspIdOf, mspsOf, readMsp, wrapMsp } from "./msp.js";
import { peerOrganizationPolicies, policyOf } from "./policies.js";
import { minimalSigners, signerInRole } from "./satisfied.js";
import { policyAt } from "./signers.js";

/** An organisation of another owner, as it is admitted to a channel. Afterwards, only its owner changes it. */
export interface PartnerOrganization {
  readonly mspId: string;
  /** Its serialised `MSPConfig`, base64. */
  readonly msp: string;
  readonly anchors: readonly { readonly host: string; readonly port: number }[];
  /** The time until which it may be admitted, ISO 8601. */
  readonly expires: string;
}

const mspOf = ({ msp }: PartnerOrganization) => readMsp(Buffer.from(msp, "base64"));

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
export function partnerGroup(partner: PartnerOrganization): common.ConfigGroup {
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

/**
 * Returns the desired configuration with the group names that the channel uses, and with the partners that are members
 * already as the channel has them. A bundle therefore never overwrites what its owner changed later.
 */
export function alignedWith(
  present: common.ConfigGroup,
  desired: common.ConfigGroup,
  partners: readonly string[],
): common.ConfigGroup {
  const aligned = desired.cloneMessage();
  const groups = aligned.getGroupsMap().get("Application")?.getGroupsMap();
  for (const { name, mspId, group: found } of organizationsIn(present, "Application")) {
    const planned = desired.getGroupsMap().get("Application")?.getGroupsMap().get(mspId);
    if (!planned) continue;
    groups?.del(mspId);
    groups?.set(name, (partners.includes(mspId) ? found : planned).cloneMessage());
  }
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

/** Returns the `host:port` of an organisation's consenters, which are those with a certificate from its TLS CAs. */
export function consentersOfOrganization(root: common.ConfigGroup, mspId: string): string[] {
  const config = mspsOf(root).get(mspId);
  const cas = config
    ? [...config.getTlsRootCertsList_asU8(), ...config.getTlsIntermediateCertsList_asU8()]
    : [];
  const keys = cas.map((ca) => new X509Certificate(ca).publicKey);
  return consenterCertificates(root).flatMap(([address, certificate]) =>
    keys.some((key) => new X509Certificate(certificate).verify(key)) ? [address] : [],
  );
}

/**
 * Applies the next update that removes an organisation. Fabric allows one consenter change per update, so the groups go
 * with its last consenter.
 * @returns a description
 */
export function removeOrganization(root: common.ConfigGroup, mspId: string): string {
  // Any member can add another's TLS CA to its own MSP.
  const remaining = [...mspsOf(root).keys()]
    .filter((one) => one !== mspId)
    .flatMap((one) => consentersOfOrganization(root, one));
  const [consenter, ...others] = consentersOfOrganization(root, mspId).filter(
    (one) => !remaining.includes(one),
  );
  if (consenter !== undefined) removeFromConsenterSet(root, consenter);
  if (others.length > 0) return `the orderer at ${consenter} of ${mspId} is no longer a consenter`;
  for (const section of ["Application", "Orderer"] as const)
    for (const { name } of organizationsIn(root, section).filter((one) => one.mspId === mspId))
      root.getGroupsMap().get(section)?.getGroupsMap().del(name);
  return `${mspId} leaves`;
}

/** Returns a warning for each owner that the others could not remove. @param own the stack's MSP IDs, which are one owner */
export function irremovableOwners(root: common.ConfigGroup, own: readonly string[]): string[] {
  const all = [...mspsOf(root).keys()];
  const foreign = all.filter((mspId) => !own.includes(mspId));
  if (foreign.length === 0) return [];
  return [all.filter((mspId) => own.includes(mspId)), ...foreign.map((mspId) => [mspId])].flatMap((owner) => {
    const others = all.filter((mspId) => !owner.includes(mspId)).map((mspId) => signerInRole(mspId, "admin"));
    const unmet = (["Application", "Orderer"] as const)
      .filter((section) => organizationsIn(root, section).some(({ mspId }) => owner.includes(mspId)))
      .map((section) => `/Channel/${section}/Admins`)
      .filter((path) => !minimalSigners([policyAt(root, path)], others));
    if (unmet.length === 0) return [];
    return `if the owner of ${owner.join(" and ")} stops responding, the others cannot remove it or satisfy ${unmet.join(" and ")}`;
  });
}

/** Returns a warning for each organisation that an update admits, unless it has exactly the CAs of an imported bundle. */
export function unverifiedMembers(
  from: common.ConfigGroup,
  to: common.ConfigGroup,
  partners: readonly PartnerOrganization[],
): string[] {
  const present = mspsOf(from);
  return [...mspsOf(to)].flatMap(([mspId, admitted]) => {
    if (present.has(mspId)) return [];
    const partner = partners.find((one) => one.mspId === mspId);
    if (!partner)
      return `the CAs of ${mspId} are unverified; first import its bundle with npx consortium org import`;
    const [found, expected] = [admitted, mspOf(partner)].map((one) => trustedBy(one).sort().join());
    return found === expected
      ? []
      : `the CAs or admins of ${mspId} differ from those in the bundle that you imported`;
  });
}
