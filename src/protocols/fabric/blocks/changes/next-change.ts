import type { common } from "@hyperledger/fabric-protos";
import { compareVersions } from "../../../formats/version.js";
import { consortiumName } from "../channel-groups.js";
import { capabilitiesIn } from "../group.js";
import {
  consensusTypeIn,
  type Membership,
  membershipIn,
  rekeyed,
  removeFromConsenterSet,
  setConsensusMetadata,
} from "../membership.js";
import { mspValues } from "../msp.js";
import { nameByMspId, organizationsIn, removeOrganization } from "../partners.js";
import { policyText } from "../policy/policies.js";
import { consenterSetting, mergeValue, optionSetting, policySetting } from "../settings.js";
import type { Scope } from "./merge.js";

/** One change from the current configuration towards the desired one. */
export interface ChannelChange {
  /** A short description. */
  readonly what: string;
  /** The configuration after the change. */
  readonly to: common.ConfigGroup;
  /** The `host:port` of the consenter that the change adds. That orderer must first catch up with the channel. */
  readonly consenter?: string;
  /** The MSP ID of the partner that the change removes, or whose consenter it removes. */
  readonly leaving?: string;
}

/** Modifies a copy of the configuration. Returns a description, or undefined if nothing changed. */
type Phase = (
  to: common.ConfigGroup,
  desired: common.ConfigGroup,
  inScope: Scope,
) => Omit<ChannelChange, "to"> | undefined;

/**
 * Returns the next change that a channel needs. The order keeps the channel available: organisations are added before
 * their orderers, consenters are added and removed one at a time, and organisations are removed last. Settings out of
 * scope and every `mod_policy` are preserved.
 * @param skipped the phases of changes that cannot be applied now
 */
export function nextChange(
  present: common.ConfigGroup,
  desired: common.ConfigGroup,
  inScope: Scope,
  skipped: readonly number[] = [],
): (ChannelChange & { readonly phase: number }) | undefined {
  const to = present.cloneMessage();
  const restoreNames = nameByMspId(to);
  for (const [phase, apply] of phases.entries()) {
    const done = !skipped.includes(phase) && apply(to, desired, inScope);
    if (!done) continue;
    restoreNames();
    return { ...done, to, phase };
  }
  return undefined;
}

/** Returns all changes that a channel needs, in order, each with the preceding configuration. */
export function planChanges(
  from: common.ConfigGroup,
  desired: common.ConfigGroup,
  inScope: Scope,
  skipped: readonly number[] = [],
): (ChannelChange & { readonly from: common.ConfigGroup; readonly phase: number })[] {
  const change = nextChange(from, desired, inScope, skipped);
  return change ? [{ ...change, from }, ...planChanges(change.to, desired, inScope, skipped)] : [];
}

/** Groups whose members are organisations. */
export const organizationGroups = [["Application"], ["Orderer"], ["Consortiums", consortiumName]];

const addOrganizations: Phase = (to, desired, inScope) => {
  const joined = inOrganizationGroups(to, desired, (here, there, path) => {
    const missing = [...there.getGroupsMap().entries()].filter(
      ([name]) =>
        !mspValues(here).has(name) && !here.getGroupsMap().has(name) && inScope([...path, name].join("/")),
    );
    for (const [name, group] of missing) {
      const joins = group.cloneMessage();
      // An organisation with peers and orderers has one MSP, with the CRLs that the channel already holds.
      const known = mspValues(to).get(name);
      if (known) joins.getValuesMap().get("MSP")?.setValue(known);
      // Omit the endpoints for now: peers send transactions to every endpoint, and a new orderer rejects them until it
      // is a consenter. On Fabric 3 they must stay, because an organisation needs at least one endpoint.
      if (compareVersions(versionOf(capabilityOf(to)), "3") < 0) joins.getValuesMap().del("Endpoints");
      here.getGroupsMap().set(name, joins);
    }
    return missing.map(([name]) => name);
  });
  return describeChange(joined, "join");
};

/**
 * Removes a consenter whose keys have changed. With new keys, the orderer is a new consenter and may lack blocks that
 * the old one acknowledged. The old one is removed first, because it is permanently down and would enlarge the quorum.
 */
const removeRekeyedConsenter: Phase = (to, desired, inScope) => {
  const membership = sameConsensus(to, desired);
  const former = rekeyed(to, desired).find((address) => inScope(consenterSetting(address)));
  if (!membership || former === undefined) return undefined;
  removeFromConsenterSet(to, former);
  return { what: `the orderer at ${former} has new keys and is not a consenter until it catches up` };
};

/** Changes the hosts of consenters that keep their keys and ports. This is no membership change, so one update suffices. */
const renameConsenters: Phase = (to, desired, inScope) => {
  const membership = sameConsensus(to, desired);
  if (!membership) return undefined;
  const kept = membership.of(desired);
  const hosts = new Map(
    membership.keys(to).flatMap(([address, keys]) => {
      const [[next = ""] = [], ...others] = membership.keys(desired).filter(([, same]) => same === keys);
      if (others.length > 0 || membership.of(to).includes(next)) return [];
      const [host = "", port] = next.split(":");
      const renamed =
        !kept.includes(address) && address.endsWith(`:${port}`) && inScope(consenterSetting(next));
      return renamed ? [[address, host] as const] : [];
    }),
  );
  if (hosts.size === 0) return undefined;
  membership.rename(to, hosts);
  return { what: `consenters get new hosts: ${[...hosts.values()].join(", ")}` };
};

const addConsenter: Phase = (to, desired, inScope) => {
  const membership = sameConsensus(to, desired);
  const present = membership?.of(to) ?? [];
  const next = membership
    ?.of(desired)
    .find((address) => !present.includes(address) && inScope(consenterSetting(address)));
  if (!membership || next === undefined) return undefined;
  membership.set(to, desired, [...present, next]);
  return { what: `the orderer at ${next} becomes a consenter`, consenter: next };
};

const removeConsenter: Phase = (to, desired, inScope) => {
  const membership = sameConsensus(to, desired);
  const present = membership?.of(to) ?? [];
  const kept = membership?.of(desired) ?? [];
  const next = present.find((address) => !kept.includes(address) && inScope(consenterSetting(address)));
  if (!membership || next === undefined) return undefined;
  removeFromConsenterSet(to, next);
  return { what: `the orderer at ${next} is no longer a consenter` };
};

const consensusOptions: Phase = (to, desired, inScope) => {
  const metadata = sameConsensus(to, desired)?.mergeOptions(to, desired, (field) =>
    inScope(optionSetting(field)),
  );
  if (!metadata || sameBytes(metadata, consensusTypeIn(to).getMetadata_asU8())) return undefined;
  setConsensusMetadata(to, metadata);
  return { what: "the consensus options change" };
};

/** Returns the consenter set accessor. Undefined on Kafka and during a consensus migration. */
function sameConsensus(to: common.ConfigGroup, desired: common.ConfigGroup): Membership | undefined {
  const here = membershipIn(to);
  const there = membershipIn(desired);
  return here === there ? here : undefined;
}

/** The values that a dedicated phase changes. On BFT, the `Orderers` value lists the consenters. */
const valuesWithOwnPhase = ["ConsensusType", "Capabilities", "Orderers", "MSP"];

const valuesNamed =
  (chosen: (name: string) => boolean): Phase =>
  (to, desired, inScope) => {
    const changed = inEveryGroup(to, desired, (here, there, path) =>
      [...there.getValuesMap().entries()].flatMap(([name, value]) => {
        const present = here.getValuesMap().get(name);
        if (!chosen(name)) return [];
        const merged = mergeValue([...path, name], present?.getValue_asU8(), value.getValue_asU8(), inScope);
        if (!merged || (present && sameBytes(present.getValue_asU8(), merged))) return [];
        const next = value.cloneMessage();
        next.setValue(merged);
        if (present) next.setModPolicy(present.getModPolicy());
        here.getValuesMap().set(name, next);
        return [`${name}${groupSuffix(path)}`];
      }),
    );
    return describeChange(changed, "change");
  };

/** When `acls` is removed from the stack file, restores Fabric's defaults for the ACLs that the stack had set. */
const resetRemovedAcls: Phase = (to, desired, inScope) => {
  const [acls, written] = [to, desired].map((root) =>
    groupAt(root, ["Application"])?.getValuesMap().get("ACLs"),
  );
  if (!acls || written) return undefined;
  const entries: Scope = (name) => name !== "Application/ACLs" && inScope(name);
  const merged = mergeValue(["Application", "ACLs"], acls.getValue_asU8(), new Uint8Array(), entries);
  if (!merged || sameBytes(acls.getValue_asU8(), merged)) return undefined;
  acls.setValue(merged);
  return describeChange(["ACLs of Application"], "change");
};

const capabilities: Phase = (to, desired, inScope) => {
  const raised = inEveryGroup(to, desired, (here, there, path) => {
    const is = capabilityOf(here);
    const target = capabilityOf(there);
    const value = there.getValuesMap().get("Capabilities");
    // Fabric never lowers a capability, because nodes may already depend on it.
    if (!value || compareVersions(versionOf(target), versionOf(is)) <= 0) return [];
    if (!inScope([...path, "Capabilities"].join("/"))) return [];
    const next = value.cloneMessage();
    next.setModPolicy((here.getValuesMap().get("Capabilities") ?? value).getModPolicy());
    here.getValuesMap().set("Capabilities", next);
    return [`${target}${groupSuffix(path)}`];
  });
  return raised.length > 0 ? { what: `capabilities rise to ${raised.join(", ")}` } : undefined;
};

const policies: Phase = (to, desired, inScope) => {
  const changed = inEveryGroup(to, desired, (here, there, path) =>
    [...there.getPoliciesMap().entries()].flatMap(([name, entry]) => {
      const present = here.getPoliciesMap().get(name);
      const is = present?.getPolicy();
      const target = entry.getPolicy();
      // On BFT this policy changes with the consenters; otherwise it never changes.
      if (name === "BlockValidation") return [];
      if (!inScope(policySetting(path, name)) || policyText(is) === policyText(target)) return [];
      const next = entry.cloneMessage();
      if (present) next.setModPolicy(present.getModPolicy());
      here.getPoliciesMap().set(name, next);
      return [`policy ${name}${groupSuffix(path)}`];
    }),
  );
  return describeChange(changed, "change");
};

/** Returns the leaving organisations for which their owners have added orderers, or a second group. */
function leavingPartners(to: common.ConfigGroup, desired: common.ConfigGroup, inScope: Scope) {
  const ordering = organizationsIn(to, "Orderer").map(({ mspId }) => mspId);
  return organizationsIn(to, "Application")
    .filter(
      ({ mspId }) =>
        !mspValues(desired).has(mspId) &&
        !groupAt(desired, ["Application", mspId]) &&
        inScope(`Application/${mspId}`),
    )
    .filter(
      ({ name, mspId }) => name !== mspId || (ordering.includes(mspId) && !inScope(`Orderer/${mspId}`)),
    );
}

const removePartner: Phase = (to, desired, inScope) => {
  const [leaving] = leavingPartners(to, desired, inScope);
  return leaving && { what: removeOrganization(to, leaving.mspId), leaving: leaving.mspId };
};

const removeOrganizations: Phase = (to, desired, inScope) => {
  const partners = leavingPartners(to, desired, inScope).map(({ name }) => name);
  const left = inOrganizationGroups(to, desired, (here, there, path) => {
    const removed = [...here.getGroupsMap().keys()].filter(
      (name) =>
        !there.getGroupsMap().has(name) && !partners.includes(name) && inScope([...path, name].join("/")),
    );
    for (const name of removed) here.getGroupsMap().del(name);
    return removed;
  });
  return describeChange(left, "leave");
};

const phases: readonly Phase[] = [
  addOrganizations,
  renameConsenters,
  removeRekeyedConsenter,
  addConsenter,
  // Policies change before values, because peers reject a call whose ACL references a missing policy.
  policies,
  // This phase updates the orderer endpoints, so clients stop using an orderer before it is removed.
  valuesNamed((name) => !valuesWithOwnPhase.includes(name)),
  resetRemovedAcls,
  removeConsenter,
  // MSPs change after consenters, so that a BFT consenter is removed before its identity is revoked.
  valuesNamed((name) => name === "MSP"),
  consensusOptions,
  capabilities,
  removePartner,
  removeOrganizations,
];

/** The phases that do not remove an organisation. */
export const phasesBeforeRemovals = [...phases.keys()].slice(0, phases.indexOf(removePartner));

function describeChange(names: readonly string[], action: string): Omit<ChannelChange, "to"> | undefined {
  const all = [...new Set(names)];
  return all.length === 0 ? undefined : { what: `${all.join(", ")} ${action}${all.length === 1 ? "s" : ""}` };
}

function groupSuffix(path: readonly string[]): string {
  return path.length === 0 ? "" : ` of ${path.at(-1)}`;
}

function groupAt(root: common.ConfigGroup, path: readonly string[]): common.ConfigGroup | undefined {
  return path.reduce<common.ConfigGroup | undefined>((at, name) => at?.getGroupsMap().get(name), root);
}

/** Modifies a group, given its desired counterpart. Returns the names of the changes. */
type Visitor = (
  here: common.ConfigGroup,
  there: common.ConfigGroup,
  path: readonly string[],
) => readonly string[];

/** Visits the groups of organisations that both configurations have. */
function inOrganizationGroups(to: common.ConfigGroup, desired: common.ConfigGroup, visit: Visitor): string[] {
  return organizationGroups.flatMap((path) => {
    const here = groupAt(to, path);
    const there = groupAt(desired, path);
    return here && there ? visit(here, there, path) : [];
  });
}

/** Visits every group that both configurations have. */
function inEveryGroup(
  to: common.ConfigGroup,
  desired: common.ConfigGroup,
  visit: Visitor,
  path: readonly string[] = [],
): string[] {
  return [
    ...visit(to, desired, path),
    ...[...desired.getGroupsMap().entries()].flatMap(([name, there]) => {
      const here = to.getGroupsMap().get(name);
      return here ? inEveryGroup(here, there, visit, [...path, name]) : [];
    }),
  ];
}

function sameBytes(one: Uint8Array, other: Uint8Array): boolean {
  return Buffer.from(one).equals(other);
}

/** Returns the highest capability of a group, e.g. `V2_5`. */
function capabilityOf(group: common.ConfigGroup): string {
  return (
    capabilitiesIn(group)
      .sort((one, other) => compareVersions(versionOf(one), versionOf(other)))
      .at(-1) ?? "V0"
  );
}

/** Converts a capability such as `V2_5` to a version. */
function versionOf(capability: string): string {
  return capability.slice(1).replaceAll("_", ".");
}
