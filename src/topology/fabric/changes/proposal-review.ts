/** Decides whether a stack may sign another owner's proposal, or join its channel. */
import { common } from "@hyperledger/fabric-protos";
import { shown } from "../../../protocols/fabric/blocks/changes/config-diff.js";
import { differenceText, groupDifferences } from "../../../protocols/fabric/blocks/changes/group-review.js";
import type { UpdateProposal } from "../../../protocols/fabric/blocks/changes/proposal.js";
import {
  type FabricVersion,
  unsupportedCapabilities,
} from "../../../protocols/fabric/blocks/channel-groups.js";
import { group } from "../../../protocols/fabric/blocks/group.js";
import { signaturesIn } from "../../../protocols/fabric/blocks/history.js";
import { consenterCertificates } from "../../../protocols/fabric/blocks/membership.js";
import { create } from "../../../protocols/fabric/blocks/message.js";
import {
  mspConfig,
  type PublicOrganization,
  readMsp,
  wrapMsp,
} from "../../../protocols/fabric/blocks/msp.js";
import {
  counterpart,
  groupsIn,
  type OrganizationGroup,
  partnerGroup,
} from "../../../protocols/fabric/blocks/partners.js";
import { lockoutBy } from "../../../protocols/fabric/blocks/policy/authorize.js";
import { type Identity, keyFingerprint } from "../../../protocols/fabric/blocks/policy/identity.js";
import { ordererOrganizationPolicies } from "../../../protocols/fabric/blocks/policy/policies.js";
import { parseCertificate } from "../../../protocols/fabric/blocks/policy/x509.js";
import { listedEndpoints } from "../plan/endpoints.js";
import type { FabricPlan, Partner } from "../plan/types.js";

/** An organisation as its bundle or the stack file describes it. */
export type DeclaredOrganization = Pick<Partner, "name" | "mspId" | "msp" | "anchors" | "orderers">;

/** Returns the stack's own organisations. @param deployed their certificates */
export function declaredOrganizations(
  fabric: FabricPlan,
  deployed: { readonly [list in "organizations" | "ordering"]?: readonly PublicOrganization[] },
): DeclaredOrganization[] {
  return [...fabric.organizations, ...fabric.ordering.organizations].flatMap(
    ({ name, mspId, anchors, orderers }) => {
      const own = [...(deployed.organizations ?? []), ...(deployed.ordering ?? [])].find(
        (one) => one.mspId === mspId,
      );
      if (!own) return [];
      const msp = Buffer.from(mspConfig(own).serializeBinary()).toString("base64");
      return { name, mspId, msp, anchors, orderers: listedEndpoints(fabric, orderers) };
    },
  );
}

function differencesOf(found: OrganizationGroup, declared: DeclaredOrganization): string[] {
  const { section, mspId, isDuplicate } = found;
  if (isDuplicate) return [`${section} has several groups with the MSP ID ${mspId}`];
  if (section === "Application")
    return groupDifferences(section, found.group, partnerGroup(declared)).map(differenceText);
  if (declared.orderers.length === 0)
    return [`${mspId} is an ordering organisation, but has declared no orderer`];
  const values = {
    MSP: wrapMsp(readMsp(Buffer.from(declared.msp, "base64"))),
    Endpoints: create(common.OrdererAddresses, { addressesList: [...declared.orderers] }),
  };
  // Fabric's samples let every member sign blocks.
  const [strict = [], sample = []] = ([["orderer", "admin"], ["member"]] as const).map((roles) =>
    groupDifferences(
      section,
      found.group,
      group({ values, policies: ordererOrganizationPolicies(mspId, roles) }),
    ),
  );
  return (sample.length === 0 ? sample : strict).map(differenceText);
}

/** Returns how a channel's groups of these organisations differ from the declared ones. The first entry of an MSP ID counts. */
export function undeclaredIn(
  root: common.ConfigGroup,
  organizations: readonly DeclaredOrganization[],
): string[] {
  const all = groupsIn(root).flatMap((found) => {
    const declared = organizations.find(({ mspId }) => mspId === found.mspId);
    return declared ? differencesOf(found, declared) : [];
  });
  return [...new Set(all)];
}

/** The stack that reviews a proposal. */
export interface Reviewer {
  readonly admins: readonly Identity[];
  /** Its own organisations and those of the imported bundles. */
  readonly declared: readonly DeclaredOrganization[];
  readonly version: FabricVersion;
}

/** Returns the reasons not to sign or submit a proposal, which would lead from one configuration to another. */
export function objectionsTo(
  {
    envelope,
    channel,
    author,
  }: Pick<UpdateProposal, "envelope" | "channel"> & { readonly author?: "this stack" | "unknown" },
  { from, to }: Readonly<Record<"from" | "to", common.ConfigGroup>>,
  { admins, declared, version }: Reviewer,
): string[] {
  const signers = signaturesIn(envelope, from);
  // The channel's MSP cannot tell, because another owner may have added a CA to it.
  const keys = admins.map(({ certificate }) => keyFingerprint(certificate));
  const isOwnProposal =
    author === "this stack" ||
    signers.some(({ identity }) => keys.includes(keyFingerprint(identity.certificate)));
  const before = groupsIn(from);
  const after = groupsIn(to);
  const removed = before
    .filter(
      (one) => !isOwnProposal && admins.some(({ mspId }) => mspId === one.mspId) && !counterpart(one, after),
    )
    .map(
      ({ mspId }) =>
        `it removes a group of your organisation ${mspId}. To leave, run npx consortium channel remove ${channel} ${mspId}, and send that proposal`,
    );
  const inGroups = after.flatMap((found) => {
    const { section, name, mspId } = found;
    const was = before.find((one) => one.section === section && one.name === name && one.mspId === mspId);
    if (
      isOwnProposal ||
      (was && Buffer.from(was.group.serializeBinary()).equals(found.group.serializeBinary()))
    )
      return [];
    if (admins.some((one) => one.mspId === mspId) && before.some((one) => one.mspId === mspId))
      return `it changes the group of your organisation ${mspId}, and this stack did not propose that`;
    if (!was && found.isDuplicate)
      return `it gives ${shown(mspId)} a second group, and with it a second vote`;
    // Fabric lets only a group's own policy authorise a change, but a new group needs no consent of its owner.
    if (was || signers.some(({ principals }) => principals.includes(`${mspId}.admin`))) return [];
    if (before.some((one) => one.mspId === mspId))
      return `it adds a group for the member ${shown(mspId)}, whose admin must sign first`;
    const expected = declared.find((one) => one.mspId === mspId);
    if (!expected)
      return `the group of ${shown(mspId)} is unverified; first import its bundle with npx consortium org import`;
    return differencesOf(found, expected).map(
      (one) => `the group of ${mspId} differs from its bundle: ${one}`,
    );
  });
  const capabilities = unsupportedCapabilities(to, version)
    .filter((one) => !unsupportedCapabilities(from, version).includes(one))
    .map((one) => `your nodes of Fabric ${version} would exit because of the ${one}`);
  const unparsable = (root: common.ConfigGroup) =>
    consenterCertificates(root).flatMap(([address, one]) => (parseCertificate(one) ? [] : address));
  const consenters = unparsable(to)
    .filter((one) => !unparsable(from).includes(one))
    .map((one) => `the certificate of the consenter ${shown(one)} cannot be parsed, so its owner is unknown`);
  return [
    ...new Set([lockoutBy(from, to, { admins }) ?? [], removed, inGroups, capabilities, consenters].flat()),
  ];
}
