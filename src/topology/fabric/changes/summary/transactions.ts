/** The transactions of an update, as the summary lists them. Both the program and `consortium plan` use them. */

import type { Genesis } from "../../../../protocols/fabric/blocks/index.js";
import {
  definitionChanges,
  desiredDefinition,
  withSequence,
} from "../../../../protocols/fabric/definition.js";
import type { StoredAction } from "../../../../state/actions.js";
import type { Status } from "../../../../state/status.js";
import type { Transaction } from "../../../network-type.js";
import { allNamed, indexBy } from "../../../plan/services-on.js";
import { endpointText } from "../../plan/endpoints.js";
import { organizationsIn } from "../../plan/organizations.js";
import { isShared } from "../../plan/partners.js";
import type {
  Endpoint,
  FabricPlan,
  PlannedChannel,
  PlannedOrganization,
  PlanWithFabric,
} from "../../plan/types.js";
import { actionNamed, deployedFabric } from "../../state/status.js";
import type { ChannelHistory } from "../history/channel-changes.js";
import { type AnchorRevisions, nextAnchorRevisions } from "../managed.js";
import { domainOf } from "../pki/issued.js";
import { organizationsOf } from "../pki/rotation.js";

const lastManaged = (status: Status, channel: string) =>
  actionNamed(deployedFabric(status).managed, `${channel}-managed`);

/** Reads a channel's update history. Returns undefined if the state has no successful update of it. */
export function channelHistory(status: Status, channel: string): ChannelHistory | undefined {
  const config = actionNamed(deployedFabric(status).configs, `${channel}-config`);
  const revisions = lastManaged(status, channel)?.result.revisions ?? {};
  return config && { desired: config.spec.desired, applied: config.result, revisions };
}

/** Returns the revoked serial numbers, by MSP ID. */
export function revokedByMsp(fabric: FabricPlan): Map<string, string[]> {
  return new Map(
    organizationsOf(fabric).map(({ mspId, domain }) => [
      mspId,
      fabric.revoked.flatMap(({ identity, serials }) => (domainOf(identity) === domain ? serials : [])),
    ]),
  );
}

/** Describes the first update of a channel. */
export const firstUpdateText = ({ invited }: Genesis) =>
  invited
    ? "joined; the stack manages only its own organisations in it"
    : "created, or reset to the values in the stack file, including any that were changed manually";

/** Returns the stack's organisations in a channel. */
export const membersOf = ({ networks: { fabric } }: PlanWithFabric, channel: PlannedChannel) =>
  organizationsIn(fabric, channel);

const occurrences = indexBy((name: string) => name);

/** Returns the organisation's anchor peers that join the channel. */
export function anchorsOf(
  plan: PlanWithFabric,
  channel: PlannedChannel,
  { anchors, peers }: PlannedOrganization,
) {
  const joining = peers
    .filter((name) => occurrences(channel.peers, name).length > 0)
    .flatMap((name) => allNamed(plan.services, name))
    .flatMap(
      ({ name, ports }) =>
        plan.networks.fabric.external?.[name] ??
        ports.filter((one) => one.name === "grpc").map(({ address, port }) => ({ host: address, port })),
    );
  const endpoints = new Set(joining.map(endpointText));
  return anchors.filter((anchor) => endpoints.has(endpointText(anchor)));
}

const addressList = (anchors: readonly Endpoint[]) => anchors.map(endpointText).join(", ");

/** Returns the revision of each organisation's anchor peers after the update. */
export function anchorRevisions(
  plan: PlanWithFabric,
  channel: PlannedChannel,
  status: Status,
): AnchorRevisions {
  return nextAnchorRevisions(
    lastManaged(status, channel.name)?.spec.anchors ?? {},
    Object.fromEntries(
      membersOf(plan, channel).map((one) => [one.name, addressList(anchorsOf(plan, channel, one))]),
    ),
  );
}

/** Returns the changes to a channel's anchor peers and chaincodes. */
export function memberTransactions(
  plan: PlanWithFabric,
  channel: PlannedChannel,
  status: Status,
): Transaction[] {
  const members = membersOf(plan, channel);
  const revisions = anchorRevisions(plan, channel, status);
  const deployed = deployedFabric(status);
  const last = <Spec>(actions: readonly StoredAction<Spec>[], name: string) =>
    actionNamed(actions, `${channel.name}-${name}`)?.spec;
  const ofAnchors = members.flatMap((member) => {
    const anchors = anchorsOf(plan, channel, member);
    const before = last(deployed.anchors, `anchors-${member.name}`);
    if (anchors.length === 0 || !before || (before.revision ?? 0) === revisions[member.name]?.revision)
      return [];
    const line = `Application/${member.mspId}/AnchorPeers: ${addressList(before.anchors)} → ${addressList(anchors)}`;
    return { subject: `channel ${channel.name}`, lines: [line], signers: [member.mspId] };
  });
  const ofChaincodes = channel.chaincodes.flatMap((chaincode) => {
    const id = `${chaincode.name}${chaincode.isNext ? ".next" : ""}`;
    const subject = `chaincode ${chaincode.name} on ${channel.name}`;
    const approvals = members.flatMap(({ name, mspId }) => {
      const approved = last(deployed.approvals, `${id}-approve-${name}`)?.packageId;
      if (approved === chaincode.packageId) return [];
      return { subject, lines: [`${approved ? "a new" : "the"} package is approved`], signers: [mspId] };
    });
    const before = last(deployed.commits, `${id}-commit`)?.chaincode;
    // With other owners, the state does not say which definition is committed.
    if (!before || (isShared(channel) && !chaincode.sequence)) return approvals;
    const lines = definitionChanges(before, withSequence(chaincode, desiredDefinition(before)));
    return [...approvals, { subject, lines, signers: members.map(({ mspId }) => mspId) }];
  });
  return [...ofAnchors, ...ofChaincodes];
}
