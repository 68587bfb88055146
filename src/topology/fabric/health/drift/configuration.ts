import type { common } from "@hyperledger/fabric-protos";
import { groupDifferences } from "../../../../protocols/fabric/blocks/changes/group-review.js";
import {
  changedSettings,
  channelRoot,
  type Genesis,
  planChanges,
  settingsOf,
  withoutImplied,
} from "../../../../protocols/fabric/blocks/index.js";
import {
  alignedWith,
  groupsIn,
  organizationsIn,
  withOpaquePartners,
} from "../../../../protocols/fabric/blocks/partners.js";
import { usesBrokers } from "../../../../protocols/fabric/consensus-traits.js";
import type { Drift } from "../../../health/drift/types.js";
import { type Managed, managedSettings, nextRevisions, updateScope } from "../../changes/managed.js";
// Declares the drift kind `channel`.
import type {} from "./channel.js";

/** A channel as the stack describes it. */
interface ManagedChannel {
  readonly channel: string;
  readonly kind: "system" | "application";
  readonly desired: Genesis;
  readonly managed: Omit<Managed, "revisions"> & Partial<Managed>;
}

/**
 * Compares a channel's configuration with the stack's: every setting that the stack manages, and additions that grant
 * trust, such as CAs, admins, organisations and orderers. Externally added CRLs and channel policies are not drift. In
 * a channel with other owners, only the groups of the stack's own organisations are searched for additions.
 */
export function configDrift(
  { channel, kind, desired: wanted, managed }: ManagedChannel,
  present: common.ConfigGroup,
): Omit<Drift, "server">[] {
  const partners = wanted.partners?.map(({ mspId }) => mspId) ?? [];
  const desired = alignedWith(present, channelRoot(wanted, kind), partners);
  const own = [...wanted.organizations, ...wanted.ordering.organizations].map(({ mspId }) => mspId);
  const found = settingsOf(withOpaquePartners(present, own));
  const expected = managedSettings(wanted, kind);
  const inOwnGroups = (root: common.ConfigGroup) => ownDifferences(root, desired, own);
  const differences = inOwnGroups(present);
  const isForeign = (name: string) =>
    (wanted.invited ?? partners.length > 0) &&
    !(name in expected) &&
    !own.some((mspId) => name.startsWith(`MSP/${mspId}/`) || name.startsWith(`Orderer/${mspId}/Endpoints/`));
  const reported = (name: string) =>
    name in expected ||
    found[name] === "member" ||
    /^MSP\/[^/]+\/(?!CRL\/)|(^|\/)(Consenters|Endpoints|OrdererAddresses)\/|\/mod_policy$/.test(name) ||
    (name.startsWith("Application/ACLs/") && "Application/ACLs" in expected) ||
    (name.startsWith("Orderer/KafkaBrokers/") && usesBrokers({ type: expected["Orderer/ConsensusType"] }));
  const names = withoutImplied(
    changedSettings(found, expected).filter((name) => reported(name) && !isForeign(name)),
    { ...found, ...expected },
  );
  const others = names
    .filter((name) => !differences.some((one) => one.name === name))
    .map((name) => {
      const absent = name.endsWith("/mod_policy") ? "Admins" : "none";
      return { name, expected: expected[name] ?? absent, found: found[name] ?? absent };
    });
  if (others.length + differences.length === 0) return [];
  const everything = updateScope({ revisions: nextRevisions({}, expected), ...managed }, undefined);
  const reset = withOpaquePartners(planChanges(present, desired, everything).at(-1)?.to ?? present, own);
  const settings = settingsOf(reset);
  const remaining = inOwnGroups(reset).map(({ name }) => name);
  return [...others, ...differences]
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, ...one }) => ({
      kind: "channel",
      name: `${channel} ${name}`,
      expected: one.expected,
      found:
        /^MSP\/[^/]+\/\w+CAs\//.test(name) && !(name in expected) ? `foreign CA ${one.found}` : one.found,
      remedy:
        settings[name] === expected[name] && !remaining.includes(name) && !name.endsWith("/unknown fields")
          ? `pulumi up --replace '**::${channel}-config'`
          : "pulumi up does not change this setting. If the change is not intended, undo it with a channel update (docs/guides/channels.md#undo-another-tools-changes)",
    }));
}

/** Compares every group with one of the stack's MSP IDs. Anchor peers have their own check, and a retired CA's CRLs stay. */
function ownDifferences(present: common.ConfigGroup, desired: common.ConfigGroup, own: readonly string[]) {
  const all = groupsIn(present).flatMap(({ section, mspId, group, isDuplicate }) => {
    if (!own.includes(mspId)) return [];
    const declared = organizationsIn(desired, section).find((one) => one.mspId === mspId)?.group;
    const name = `${section}/${mspId}`;
    if (!declared) return { name, expected: "none", found: "member" };
    return isDuplicate
      ? { name, expected: "one group", found: "several" }
      : groupDifferences(section, group, declared);
  });
  const distinct = new Map(all.map((one) => [one.name, one]));
  return [...distinct.values()].filter(
    ({ name }) => !/^\w+\/[^/]+\/(AnchorPeers\/.*:\d+$|OtherCRLs\/)/.test(name),
  );
}
